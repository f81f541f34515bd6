fn language() {
  use faultline_language::{Catalogue, Message, PLURAL_TABLE_LENGTH, Piece, current, fill, fingerprint, grouped, in_english, is_ideographic, join_sentences, number, pieces, placeholders, polish, set,
    translate, translate_in, translate_plural, with};
  |Catalogue{language,has_decimal_comma,plural_forms,contractions,entries,..}: &Catalogue| ();
  (Catalogue::leak);
  |Message{english,plural,context,note,..}: &Message| ();
  (Message::new, Message::with_plural, Message::in_context, Message::fingerprint);
  |Piece{text,placeholder,..}: &Piece| ();
}
fn rulebook() {
  use faultline_rulebook::{RuleNameError, RuleText, Rulebook, listing, reasons, say_why, sources, variant_name};
  |RuleNameError{rule,prefix}: &RuleNameError| ();
  |RuleText{name,cite,code,why,say}: &RuleText| ();
  |Rulebook{rules}: &Rulebook| ();
  (Rulebook::parse, Rulebook::get);
}
fn rulebook_listing() {
  use faultline_rulebook::listing::{SourceFile, SourceLine, parse};
  |SourceFile{path,lines,..}: &SourceFile| ();
  (SourceFile::is_at);
  |SourceLine{rule,html,..}: &SourceLine| ();
}
fn rulebook_reasons() {
  use faultline_rulebook::reasons::{Reason, parse};
  |Reason{rule,case,template,arguments,..}: &Reason| ();
  (Reason::plain_placeholders);
}
fn rulebook_sources() {
  use faultline_rulebook::sources::{Source, parse, write};
  |Source{rule,at,lines,marks}: &Source| ();
}
fn sim() {
  use faultline_sim::{Audience, Belief, Broken, Cause, Change, Claim, Condition, Cx, Digest, Fact, FaultId, Field, FieldType, FieldTypes, Firing, Held, Input, InputError, LabContent, Latency,
    LinkSettings, Look, Loss, Message, MessageLabel, Metric, MsgId, NodeCaption, NodeId, NodeView, Outcome, Panel, Phrase, Ppm, Protocol, Request, RequestLog, RequestTrace, Roster, Scene, SentMessage,
    Service, SharedVec, Span, Spec, Standing, Step, StepIndex, Time, Topic, UserCount, UserState, Value, Violation, World, append, claim, exactly, faults, id, input, labels, language, linearizability,
    manual, msg, network, orders, panel, phrase, program, protocol, requests, rng, shared_vec, spec, stage, text, time, tr, trace, tracing, trn, view, world};
  |it: Audience| match it { Audience::Clients(_,_) | Audience::Items(_,_) | Audience::Crowd(_) | Audience::Dependents => () };
  |Belief{about,believes,truth,right,note}: &Belief| ();
  |Broken{invariant,why}: &Broken| ();
  |it: Cause| match it { Cause::Start | Cause::Deliver(_) | Cause::Timer(_) | Cause::Input{input:_,fault:_,message:_} | Cause::Undelivered{message:_,why:_} | Cause::Held(_) => () };
  |Change{field,old,new,notable}: &Change| ();
  |Claim{id,arguments,..}: &Claim| ();
  (Claim::new, Claim::argument);
  |it: Condition| match it { Condition::Up | Condition::Paused | Condition::Down => () };
  (Condition::word);
  (Digest::value, Digest::text);
  |it: Fact| match it { Fact::Flag(_) | Fact::Number(_) | Fact::Span(_) | Fact::Text(_) | Fact::Nodes(_) | _ => () };
  (Fact::nodes, Fact::node, Fact::number, Fact::text);
  |FaultId{0:_}: &FaultId| ();
  |Field{name,value,notable}: &Field| ();
  |it: FieldType| match it { FieldType::Flag | FieldType::Number | FieldType::NumberOr(_) | FieldType::Nodes | FieldType::Words(_) | FieldType::Text | FieldType::Any | _ => () };
  (FieldType::of);
  |Firing{rule,because}: &Firing| ();
  |it: Held| match it { Held::Message(_) | Held::Timer(_) => () };
  |it: Input| match it { Input::Crash(_) | Input::Restart(_) | Input::Wipe(_) | Input::Pause(_) | Input::Resume(_) | Input::Slow(_,_) | Input::SlowDisk(_,_) | Input::Skew(_,_) | Input::Cut(_,_) |
    Input::Heal(_,_) | Input::HealAll | Input::Partition(_) | Input::Link(_,_,_) | Input::Drop(_) | Input::Duplicate(_) | Input::Delay(_,_) | Input::Hurry(_) | Input::Corrupt(_) |
    Input::FireTimer(_,_) | Input::Command(_,_) | Input::Fault(_,_) | Input::Set(_,_) => () };
  (Input::is_fault, Input::node, Input::nodes, Input::stops, Input::cuts, Input::injects, Input::message);
  |InputError{0:_}: &InputError| ();
  |LabContent{headlines,story,tempo,..}: &LabContent| ();
  (LabContent::new, LabContent::with_tempo);
  |it: Latency| match it { Latency::Constant(_) | Latency::Uniform{min:_,max:_} | Latency::LogNormal{median:_,sigma:_} | Latency::Pareto{min:_,alpha:_} => () };
  (Latency::draw);
  |LinkSettings{latency,loss,duplication,corruption}: &LinkSettings| ();
  (LinkSettings::weakness, LinkSettings::reliable, LinkSettings::set);
  |it: Look| match it { Look::Leader | Look::Candidate | Look::Follower | Look::Client | Look::Server | Look::Store | Look::Relay => () };
  |it: Loss| match it { Loss::Lost | Loss::Cut | Loss::Dropped | Loss::Corrupted | Loss::Down | Loss::Overflow => () };
  (Loss::of);
  |MessageLabel{text,topic,is_reply}: &MessageLabel| ();
  |Metric{name,unit,value}: &Metric| ();
  |MsgId{0:_}: &MsgId| ();
  |NodeCaption{text,short,progress,is_trouble,peer}: &NodeCaption| ();
  (NodeId::new, NodeId::NAME_MAX, NodeId::named, NodeId::is_named, NodeId::replica, NodeId::group, NodeId::covers, NodeId::server, NodeId::client, NodeId::letter, NodeId::number);
  |NodeView{role,look,badge,fields}: &NodeView| ();
  |it: Outcome| match it { Outcome::Correct | Outcome::Wrong | Outcome::Degraded | Outcome::Refused | Outcome::Late | Outcome::Unanswered => () };
  (Outcome::ALL, Outcome::word, Outcome::is_harmful);
  |it: Panel| match it { Panel::Log{title:_,first:_,entries:_,committed:_,applied:_} | Panel::Table{title:_,columns:_,rows:_} | Panel::Gauge{title:_,scale:_,value:_,max:_,marks:_} |
    Panel::Pools{title:_,pools:_} | Panel::Queue{title:_,total:_,each:_,capacity:_,deadline:_,items:_} | Panel::Histogram{title:_,scale:_,across:_,up:_,first:_,width:_,counts:_,open:_,marks:_} |
    Panel::Series{title:_,scale:_,lines:_,marks:_} | Panel::Switch{title:_,lever:_,since:_,note:_,recent:_} | Panel::Page{title:_,blocks:_} | Panel::Curve{title:_,across:_,up:_,curves:_,marks:_} => ()
    };
  (Panel::changes_with_clock, Panel::title, Panel::table);
  (Phrase::key);
  |Ppm{0:_}: &Ppm| ();
  (Ppm::NEVER, Ppm::ALWAYS, Ppm::percent);
  (Request::new, Request::of, Request::client, Request::count, Request::gives_up, Request::unattended, Request::in_background);
  (RequestLog::latest_obstacles, RequestLog::held_up, RequestLog::is_holding_up, RequestLog::has_held_up, RequestLog::is_client_delayed, RequestLog::delayed_clients, RequestLog::service,
    RequestLog::waiting, RequestLog::crowd_waiting, RequestLog::serves_everybody, RequestLog::is_failure_fading, RequestLog::is_service_fading, RequestLog::is_stalled,
    RequestLog::are_outcomes_outdated, RequestLog::serves_client, RequestLog::served_as_of, RequestLog::last_served_at, RequestLog::is_latest_answer_late, RequestLog::is_crowd_silent,
    RequestLog::audience, RequestLog::next_change, RequestLog::percent_harmed_by, RequestLog::move_window, RequestLog::new, RequestLog::history, RequestLog::damage, RequestLog::send,
    RequestLog::answer, RequestLog::answer_some, RequestLog::answer_flawed, RequestLog::remove_design_flaw, RequestLog::withdraw, RequestLog::withdraw_some, RequestLog::withdraw_all,
    RequestLog::add_damage, RequestLog::report_damage, RequestLog::clear_damage, RequestLog::set_backlog, RequestLog::set_wronged, RequestLog::sample, RequestLog::set_goal_window, RequestLog::report,
    RequestLog::advance, RequestLog::freeze_deadlines);
  (Roster::new, Roster::without, Roster::named, Roster::members, Roster::ids, Roster::all, Roster::slot);
  |Scene{time,next_step,nodes,messages,links,default_link,faults,false_alarms,error,service,failures,requests,damage,violations,metrics,panels,stage}: &Scene| ();
  (Scene::set_requests, Scene::fault_input, Scene::conceal, Scene::is_concealed, Scene::show_only, Scene::shown_parts, Scene::is_network_manual, Scene::is_waiting, Scene::waiting_messages,
    Scene::waiting_timers, Scene::waiting_place, Scene::drawing, Scene::select_in_drawing, Scene::set_drawing);
  |SentMessage{message,fate,copy_of}: &SentMessage| ();
  |Service{users,failing,total,failed}: &Service| ();
  (Service::served);
  |Span{0:_}: &Span| ();
  (Span::ZERO, Span::from_us, Span::from_ms, Span::from_secs, Span::us, Span::to_script);
  |it: Standing| match it { Standing::Votes | Standing::VotesInBoth | Standing::VotesInNew | Standing::VotesInOld | Standing::Learns | Standing::Outside => () };
  (Standing::word);
  |Step{index,time,node,cause,parent,blames,fired,sent,changes,timers,picks,saved,faults,violation}: &Step| ();
  (Step::is_turning_point);
  |Time{0:_}: &Time| ();
  (Time::ZERO, Time::since, Time::earliest, Time::to_script);
  |it: Topic| match it { Topic::Routine | Topic::Work | Topic::Election => () };
  |UserCount{served,late,waiting,failed,idle,silence,are_clients_stopped,..}: &UserCount| ();
  (UserCount::total);
  |it: UserState| match it { UserState::Failed | UserState::Waiting | UserState::Late | UserState::Served | UserState::Idle | _ => () };
  |it: Value| match it { Value::None | Value::Flag(_) | Value::Number(_) | Value::Word(_) | Value::Node(_) | Value::Nodes(_) | Value::Text(_) => () };
  |Violation{invariant,why,step,time}: &Violation| ();
}
fn sim_faults() {
  use faultline_sim::faults::{Alarm, FAILURES_MAX, FaultRecord, FaultStage, Findings, HISTORY_MAX, HOLD_MAX, HistoryEntry, Ledger, NOT_SERVED, RECORDS_MAX, SETUP, StageChange};
  |Alarm{by,of,time,step,fault}: &Alarm| ();
  |FaultRecord{id,what,present,ended,history,known}: &FaultRecord| ();
  (FaultRecord::introduced, FaultRecord::stage, FaultRecord::reached, FaultRecord::harms, FaultRecord::has);
  |it: FaultStage| match it { FaultStage::Introduced | FaultStage::Activated | FaultStage::Error | FaultStage::Failure | FaultStage::Detected | FaultStage::Recovered | FaultStage::Latent |
    FaultStage::Masked | FaultStage::FalseAlarm => () };
  (FaultStage::word, FaultStage::meaning);
  |HistoryEntry{stage,time,step,by,note}: &HistoryEntry| ();
  (Ledger::is_starting, Ledger::next_change, Ledger::input, Ledger::is_stop_detected, Ledger::faults, Ledger::has_failing_fault_since_stop, Ledger::alarms, Ledger::fresh, Ledger::error,
    Ledger::service, Ledger::failures);
  |StageChange{fault,stage,by,note}: &StageChange| ();
}
fn sim_id() {
  use faultline_sim::id::{FaultId, MsgId, NodeId, Ppm, StepIndex};
}
fn sim_input() {
  use faultline_sim::input::{DELAY_MAX, Input, InputError, SKEW_MAX_PPM};
}
fn sim_labels() {
  use faultline_sim::labels::{MessageLabel, NodeCaption, Topic};
}
fn sim_language() {
  use faultline_sim::language::{Phrase};
}
fn sim_linearizability() {
  use faultline_sim::linearizability::{Answer, Bar, CONFIGURATIONS_MAX, ClientHistory, Finding, History, Object, OpId, Operation, PENDING_MAX, Register, RegisterOp, RequestRecord, Store, Verdict};
  |it: Answer| match it { Answer::Value(_) | Answer::Done | Answer::Swapped(_) => () };
  |Bar{op,label,tone,begun,ended,..}: &Bar| ();
  (Bar::interval);
  |ClientHistory{key,bars,total,finding,..}: &ClientHistory| ();
  (ClientHistory::bar);
  |it: Finding| match it { Finding::Order(_) | Finding::Contradiction{answer:_,since:_} | Finding::Undecided | _ => () };
  |OpId{client,number}: &OpId| ();
  |it: RegisterOp| match it { RegisterOp::Get | RegisterOp::Put(_) | RegisterOp::Delete | RegisterOp::Cas{expected:_,new:_} => () };
  |RequestRecord{client,key,request,answer,begun,ended,..}: &RequestRecord| ();
  |it: Verdict| match it { Verdict::Explained | Verdict::Broken | Verdict::Unknown => () };
}
fn sim_manual() {
  use faultline_sim::manual::{WaitingTimer};
  |WaitingTimer{node,name,label,..}: &WaitingTimer| ();
  (WaitingTimer::fire);
}
fn sim_network() {
  use faultline_sim::network::{LATENCY_MAX, Latency, LinkSettings};
}
fn sim_orders() {
  use faultline_sim::orders::{Bounds, CRASHES_MAX, History, MEMORY_MAX_MB, Model, Move, Scope, Search, System, Verdict};
  |Bounds{rounds,crashes,..}: &Bounds| ();
  (Bounds::new);
  |it: Move| match it { Move::Deliver{from:_,to:_,kind:_,content:_} | Move::Fire(_,_) | Move::Reboot(_) | _ => () };
  |Scope{goal,rounds_label,rounds_max,default,omissions,..}: &Scope| ();
  (Scope::new);
  (Search::new, Search::without_reductions, Search::limit_memory, Search::states, Search::deliveries, Search::advance, Search::reachable_histories);
  (System::scope);
  |it: Verdict| match it { Verdict::Broken(_) | Verdict::Safe | Verdict::Incomplete | _ => () };
}
fn sim_panel() {
  use faultline_sim::panel::{Block, BreakerState, Curve, Demand, Form, Line, LogEntry, Mark, NOW, Panel, PanelTable, Passage, Pool, Scale, Waiting, format_time};
  |Block{name,form,shows,why,worth}: &Block| ();
  |it: BreakerState| match it { BreakerState::Closed | BreakerState::Open | BreakerState::HalfOpen => () };
  (BreakerState::word);
  |Curve{name,points}: &Curve| ();
  |Demand{in_ten_seconds,held}: &Demand| ();
  (Demand::tenths, Demand::words);
  |it: Form| match it { Form::Full | Form::Simple | Form::Gone => () };
  (Form::word);
  |Line{name,points,every}: &Line| ();
  |LogEntry{term,text}: &LogEntry| ();
  |Mark{name,at}: &Mark| ();
  |PanelTable{columns,rows}: &PanelTable| ();
  |it: Passage| match it { Passage::Succeeded | Passage::Failed | Passage::Refused => () };
  |Pool{name,places,taken,waiting,demand}: &Pool| ();
  (Pool::busy);
  |Scale{unit,decimals}: &Scale| ();
  (Scale::whole, Scale::text, Scale::digits);
  |Waiting{age,class}: &Waiting| ();
}
fn sim_program() {
  use faultline_sim::program::{Frame, NodeProgram, OutputLine, ProgramError, ProgramState};
  |Frame{line,function}: &Frame| ();
  |NodeProgram{node,line,error,warning}: &NodeProgram| ();
  |OutputLine{time,node,text,is_error}: &OutputLine| ();
  |ProgramError{message,frames}: &ProgramError| ();
  (ProgramError::at, ProgramError::line);
  |ProgramState{nodes,failed_invariant,output,omitted_lines}: &ProgramState| ();
}
fn sim_protocol() {
  use faultline_sim::protocol::{Cx, Message, Protocol, RequestTrace, Roster, exactly};
}
fn sim_requests() {
  use faultline_sim::requests::{Audience, INTERVALS_MAX, Outcome, OutcomeCounts, Request, RequestHistory, RequestLog, UserCount, UserState, WINDOW};
  (OutcomeCounts::harmed, OutcomeCounts::served);
  (RequestHistory::goal_window, RequestHistory::totals, RequestHistory::intervals, RequestHistory::recent_intervals);
}
fn sim_rng() {
  use faultline_sim::rng::{Purpose, Rng, mix};
  |it: Purpose| match it { Purpose::Link(_,_) | Purpose::Node(_) | Purpose::Users(_) | Purpose::Outside(_) => () };
  (Rng::new, Rng::span, Rng::below, Rng::chance, Rng::unit, Rng::normal);
}
fn sim_shared_vec() {
  use faultline_sim::shared_vec::{SharedVec};
}
fn sim_spec() {
  use faultline_sim::spec::{Broken, Service, Spec, Violation};
}
fn sim_stage() {
  use faultline_sim::stage::{Barrier, Bracket, Call, Card, Cell, Cells, Chain, ClickAction, Coins, Column, Curve, Dot, Drawing, DrawingContent, Edge, Emblem, Fan, Figure, Graph, GraphSlot, Grid,
    GridRow, Headline, Hop, Key, Lane, Layer, Look, Machine, NodeCard, NodeGroup, Part, PartKind, People, Phases, Pieces, PlaceKind, Places, Plot, Priority, Race, Range, Ranges, Request,
    ResponsiveTable, Ripples, Route, Runner, Scale, Shape, Side, Sign, Size, Stage, Step, StepArrow, Stream, Stroke, SuggestedAction, Tank, Text, Ticks, Timeline, TimelineInterval, TimelineMarker,
    Tone, Transmission, Unit, UnitOutline, VisibilityCondition, Wire};
  |Barrier{gap,tone,sign,title,note}: &Barrier| ();
  |Bracket{over,text,below,tone}: &Bracket| ();
  (Bracket::key);
  |Call{parent,is_retry,look}: &Call| ();
  |Card{sign,head,lines,tone}: &Card| ();
  |Cell{key,value,computed,tone,sign,touch}: &Cell| ();
  |Cells{cells,across,text}: &Cells| ();
  (Cells::part);
  |Chain{steps,back}: &Chain| ();
  |it: ClickAction| match it { ClickAction::Do(_) | ClickAction::Node(_) | ClickAction::Link(_,_) | ClickAction::Message(_) | ClickAction::Request(_) => () };
  |Coins{ids,empty_slots,value,tone}: &Coins| ();
  |Column{key,head,note,tone,framed,touch}: &Column| ();
  |Curve{until,values,levels,now,now_text,intervals,intervals_text,timeout}: &Curve| ();
  |Dot{key,look,letter,place,touch}: &Dot| ();
  (Drawing::new, Drawing::content, Drawing::selected_node);
  |Edge{from,to,labels,calls_per_second,tone}: &Edge| ();
  |it: Emblem| match it { Emblem::Person | Emblem::Crown | Emblem::Mask | Emblem::Flag | Emblem::City | Emblem::Star | Emblem::Truck | Emblem::Card | Emblem::Headphones => () };
  |Fan{layers}: &Fan| ();
  |Figure{shape,tone,name,emblem,sign,timer,title,note,caption_side,scale}: &Figure| ();
  (Figure::new, Figure::process, Figure::person, Figure::tone, Figure::caption_side, Figure::scale, Figure::into_part, Figure::into_node_part);
  |Graph{columns,edges}: &Graph| ();
  (Graph::groups);
  |it: GraphSlot| match it { GraphSlot::Group(_) | GraphSlot::Lane(_) => () };
  |Grid{columns,rows}: &Grid| ();
  (Grid::row_key);
  |GridRow{text,cells,does,note,sign,lit}: &GridRow| ();
  |Headline{weight,text,more}: &Headline| ();
  |Hop{title,members}: &Hop| ();
  |Key{0:_,1:_}: &Key| ();
  (Key::NONE, Key::node);
  |Lane{between,streams,cut}: &Lane| ();
  |Layer{node,title,is_faulty,calls}: &Layer| ();
  |it: Look| match it { Look::Waits | Look::Abandoned | Look::Served | Look::Failed | Look::Rejected => () };
  (Look::word, Look::ALL);
  |Machine{title,note,tone,inside}: &Machine| ();
  |NodeCard{node,notes,details,gauge,tone,sign,requests_per_second}: &NodeCard| ();
  (NodeCard::describe);
  |NodeGroup{id,kind,is_crowd,has_gauge,cards}: &NodeGroup| ();
  |Part{key,what,touch}: &Part| ();
  (Part::describe, Part::new, Part::touch, Part::keys, Part::children, Part::row, Part::column, Part::unkeyed, Part::along, Part::across, Part::side_by_side, Part::stacked, Part::space, Part::only,
    Part::for_node);
  |it: PartKind| match it { PartKind::Row(_) | PartKind::Column(_) | PartKind::Table{heads:_,rows:_} | PartKind::Text(_) | PartKind::Users{text:_,note:_} | PartKind::Lane(_) | PartKind::Places(_) |
    PartKind::Cells(_) | PartKind::Grid(_) | PartKind::Machine(_) | PartKind::Lever(_,_) | PartKind::Wall | PartKind::Gate{open:_,text:_} | PartKind::Toggle{on:_,text:_,note:_} | PartKind::Tank(_) |
    PartKind::Card(_) | PartKind::Chain(_) | PartKind::Bracketed{parts:_,brackets:_} | PartKind::Ticks(_) | PartKind::Timeline(_) | PartKind::Plot(_) | PartKind::Ranges(_) | PartKind::Phases(_) |
    PartKind::Along(_) | PartKind::Across(_) | PartKind::Space | PartKind::Only(_,_) | PartKind::ResponsiveTable(_) | PartKind::Ranks(_) | PartKind::Circle(_) | PartKind::Figure(_) | PartKind::Unit(_)
    | PartKind::Wire(_) | PartKind::People(_) | PartKind::Coins(_) | PartKind::Barrier(_) | PartKind::Fan(_) | PartKind::Ripples(_) | PartKind::Curve(_) | PartKind::Race(_) | PartKind::Graph(_) |
    PartKind::Pieces(_) | PartKind::Exchange(_) | PartKind::Says{says:_,truth:_,right:_} => () };
  |People{outcomes,rows,is_unaffected}: &People| ();
  |Phases{names,current,is_normal}: &Phases| ();
  |Pieces{saved,done,most}: &Pieces| ();
  |it: PlaceKind| match it { PlaceKind::Slots | PlaceKind::Queue | PlaceKind::Bare => () };
  |Places{kind,dots,places,lost,each,limit,across,text,tone}: &Places| ();
  |Plot{bars,tones,names,mark,ends,dotted}: &Plot| ();
  |it: Priority| match it { Priority::Calm | Priority::Notable | Priority::Wrong | Priority::Failing | Priority::Point => () };
  |Race{heads,runners}: &Race| ();
  |Range{least,value,greatest,text,tone}: &Range| ();
  |Ranges{ranges,max,ends}: &Ranges| ();
  |Request{node,number,came}: &Request| ();
  |ResponsiveTable{headings,rows,card_columns}: &ResponsiveTable| ();
  |Ripples{subject,hops,rest}: &Ripples| ();
  |it: Route| match it { Route::Curve | Route::VerticalCurve | Route::Straight | Route::AxisAligned | Route::ArcAbove | Route::ArcBelow => () };
  |Runner{id,name,mistakes,time,time_text,has_finished}: &Runner| ();
  |it: Scale| match it { Scale::Small | Scale::Medium | Scale::Large => () };
  |it: Shape| match it { Shape::None | Shape::Disc | Shape::Tile | Shape::Drum | Shape::Crowd | Shape::Emblem | Shape::Sign | Shape::BankCard => () };
  |it: Side| match it { Side::Below | Side::Above | Side::Left | Side::Right => () };
  |it: Sign| match it { Sign::Fault | Sign::Wrong | Sign::Right | Sign::Unknown | Sign::Liar | Sign::Alert | Sign::Seen | Sign::Retry | Sign::Paused | Sign::Cut => () };
  (Sign::word);
  |it: Size| match it { Size::Small | Size::Normal | Size::Large => () };
  |Stage{parts,acts,sayings}: &Stage| ();
  (Stage::table, Stage::add_edge_labels, Stage::shows_network, Stage::conceal, Stage::requests);
  |Step{key,sign,head,tone,inside,way,touch}: &Step| ();
  |it: StepArrow| match it { StepArrow::Taken | StepArrow::Open | StepArrow::None => () };
  |Stream{look,a_second,back,text}: &Stream| ();
  |it: Stroke| match it { Stroke::Line | Stroke::Arrow | Stroke::Dashed | Stroke::Track | Stroke::Bold => () };
  |SuggestedAction{label,inputs}: &SuggestedAction| ();
  |Tank{value,max,limit,text,tone,upright}: &Tank| ();
  |Text{text,size,tone}: &Text| ();
  |Ticks{span,heard,lost,limit,silence}: &Ticks| ();
  |Timeline{from,until,stretches,posts}: &Timeline| ();
  |TimelineInterval{from,until,text,tone}: &TimelineInterval| ();
  |TimelineMarker{at,sign,text}: &TimelineMarker| ();
  |it: Tone| match it { Tone::Plain | Tone::Quiet | Tone::Good | Tone::Bad | Tone::Special | Tone::Gone | Tone::Pending | Tone::Doubt | Tone::Seen => () };
  |Transmission{id,label,is_reply,sent_at,arrives_at,loss,result,reason}: &Transmission| ();
  |Unit{outline,tone,title,note,sign,corner,children}: &Unit| ();
  (Unit::band, Unit::tone, Unit::corner, Unit::children, Unit::into_part, Unit::into_node_part);
  |it: UnitOutline| match it { UnitOutline::Card | UnitOutline::Drum | UnitOutline::Band => () };
  |it: VisibilityCondition| match it { VisibilityCondition::Wide | VisibilityCondition::Upright | VisibilityCondition::Revealed => () };
  (VisibilityCondition::is_visible);
  |Wire{from,to,stroke,route,tone,label,is_reply,sign,stream,link}: &Wire| ();
  (Wire::between, Wire::route, Wire::stream, Wire::link, Wire::into_part);
}
fn sim_text() {
  use faultline_sim::text::{CAPACITY, Text, append_display};
}
fn sim_time() {
  use faultline_sim::time::{Span, Time};
}
fn sim_trace() {
  use faultline_sim::trace::{Cause, Change, Digest, Firing, Held, Loss, SentMessage, Step, TimerSet};
  |TimerSet{name,range,drawn}: &TimerSet| ();
}
fn sim_tracing() {
  use faultline_sim::tracing::{SpanEvent, SpanId, SpanKind, SpanOutcome, TraceId};
  |it: SpanEvent| match it { SpanEvent::Began{id:_,trace:_,parent:_,callee:_} | SpanEvent::Ended(_,_) | SpanEvent::Reset(_) | SpanEvent::JobsLost | _ => () };
  |SpanId{kind,owner,number,attempt,..}: &SpanId| ();
  (SpanId::new);
  |it: SpanKind| match it { SpanKind::Request | SpanKind::Job | SpanKind::Attempt | SpanKind::Hedge | SpanKind::Backoff | SpanKind::Handling | SpanKind::Waiting | SpanKind::Work | _ => () };
  |it: SpanOutcome| match it { SpanOutcome::Done | SpanOutcome::CacheHit | SpanOutcome::Degraded | SpanOutcome::Failed | SpanOutcome::Refused | SpanOutcome::TimedOut | SpanOutcome::Cancelled |
    SpanOutcome::BreakerOpen | SpanOutcome::BulkheadFull | SpanOutcome::NoReplica | SpanOutcome::Crashed | _ => () };
  (SpanOutcome::is_served);
  |TraceId{source,number,..}: &TraceId| ();
  (TraceId::new);
}
fn sim_view() {
  use faultline_sim::view::{Belief, Condition, DeliveryOutcome, Envelope, Field, Flight, Look, Metric, NodeView, Scene, SceneLink, SceneNode, SceneTimer, Standing, Value};
  |it: DeliveryOutcome| match it { DeliveryOutcome::Travelling | DeliveryOutcome::Waiting | DeliveryOutcome::Lost | DeliveryOutcome::Cut | DeliveryOutcome::Dropped | DeliveryOutcome::Corrupted |
    DeliveryOutcome::Overflow => () };
  |Envelope{id,from,to,kind,text,part,label,sent_at,arrives_at}: &Envelope| ();
  |Flight{message,fate}: &Flight| ();
  |SceneLink{from,to,cut,settings}: &SceneLink| ();
  |SceneNode{id,condition,slow,slow_disk,skew_ppm,view,calls,panels,timers,beliefs,standing,suspects,waiting,ails,caption}: &SceneNode| ();
  |SceneTimer{name,range,set_at,due}: &SceneTimer| ();
}
fn sim_world() {
  use faultline_sim::world::{Flight, FlightKey, IN_FLIGHT_MAX, LastStep, StepKind, World};
  |Flight{id,from,to,sent_at,arrives_at,fate,..}: &Flight| ();
  (Flight::key, Flight::is_waiting);
  |LastStep{index,time,node,happening,..}: &LastStep| ();
  |it: StepKind| match it { StepKind::Start | StepKind::Deliver{from:_,msg:_} | StepKind::Timer | StepKind::Asked | StepKind::Disturbed | StepKind::Undelivered | StepKind::Held => () };
}
fn kit() {
  use faultline_kit::{Assumption, BREAKS, DOWN, Definition, Formula, Lab, LabTopic, LabelKey, Listing, Message, NETWORK, NodeRole, Nothing, PROGRAM_PLACE, Param, Placeholder, Promise, Recipients,
    RuleText, Rulebook, Run, Running, SWITCH, Scenario, Setup, Study, Syntax, Variant, VariantKind, Witness, backoff, breaker, budget, catalogue, challenges, check_live_param, choices, config,
    content, design, detection, earlier, fire, goals, headline, jobs, join, lessons, outages, params, path, records, register_catalogue, roles, rules, run_until, say_why, scenarios, scene,
    script_word, variants, words};
  |it: Assumption| match it { Assumption::DisksSurvive | Assumption::LiarsWithinLimit | Assumption::WithoutSettings(_) => () };
  |Definition{name,means}: &Definition| ();
  (Definition::keyword, Definition::needs_request, Definition::example);
  |Formula{name,figure,value}: &Formula| ();
  |Lab{id,title,section,topics,summary,tagline,thumbnail,params,beside_stage,variants,rules,invariants,goals,recovers_to,promises,selectors,commands,faults,targets,liars_max,scenarios,studies,formulas,lessons,challenges,outages,earlier,labels,notes,ring_only,program,designer,start}:
    &Lab| ();
  (Lab::EMPTY, Lab::all_selectors, Lab::variant, Lab::param, Lab::scenario, Lab::tunable_params, Lab::rulebook, Lab::label, Lab::keyed_labels, Lab::listing, Lab::node_name, Lab::node_in_sentence,
    Lab::with_node_names, Lab::is_target, Lab::commands_of, Lab::faults_of);
  |it: LabTopic| match it { LabTopic::Crashes | LabTopic::Partitions | LabTopic::Overload => () };
  |it: LabelKey| match it { LabelKey::Node(_) | LabelKey::Metric(_) | LabelKey::Action(_) | LabelKey::Done(_) | LabelKey::Choice(_,_) | _ => () };
  |Listing{id,title,section,summary,tagline,thumbnail,scenarios,breaks,ring_only}: &Listing| ();
  |Param{name,label,unit,choices,range,default,live,meaning}: &Param| ();
  (Param::number, Param::choice, Param::of, Param::words, Param::live, Param::meaning, Param::is_network_switch, Param::text, Param::read);
  |it: Placeholder| match it { Placeholder::Key | Placeholder::Value | Placeholder::Numbers | Placeholder::Record | Placeholder::Bit | Placeholder::Request | Placeholder::Span | Placeholder::Share |
    Placeholder::Factor | Placeholder::Setting | Placeholder::Server | Placeholder::Servers | Placeholder::Pattern | Placeholder::Word | Placeholder::OneOf(_) | _ => () };
  (Placeholder::named, Placeholder::all_in, Placeholder::fill, Placeholder::example, Placeholder::arbitrary_value, Placeholder::round_value, Placeholder::round_span);
  |Promise{challenge,target_property,failure_description,min_duration,effect_delay,actions,outlasts_faults,assumption}: &Promise| ();
  (Promise::new, Promise::with_failure_description, Promise::with_min_duration, Promise::outlasting_faults_by, Promise::with_effect_delay, Promise::with_actions, Promise::relying_on);
  |Recipients{keywords,..}: &Recipients| ();
  (Recipients::node, Recipients::with_letter, Recipients::all_except, Recipients::includes);
  |Scenario{id,title,shows,script}: &Scenario| ();
  (Scenario::from_file);
  |Setup{seed,..}: &Setup| ();
  (Setup::new, Setup::lab, Setup::variant, Setup::corrected, Setup::with_automatic_network, Setup::set_variant, Setup::set_param, Setup::param, Setup::text, Setup::program, Setup::written_program,
    Setup::set_program, Setup::check_order, Setup::start);
  |Study{title,scenario,seeds,versus,across,measure,against}: &Study| ();
  |Variant{name,kind,what,witnesses}: &Variant| ();
  (Variant::mutation);
  |it: VariantKind| match it { VariantKind::Corrected | VariantKind::AsPrinted | VariantKind::Mutation => () };
  |Witness{flaw,shows,script,breaks}: &Witness| ();
  (Witness::from_file);
}
fn kit_backoff() {
  use faultline_kit::backoff::{Backoff, BackoffPolicy, Jitter};
  |it: Backoff| match it { Backoff::None | Backoff::Fixed | Backoff::Exponential | Backoff::Capped => () };
  (Backoff::WORDS);
  |BackoffPolicy{backoff,jitter,base,cap}: &BackoffPolicy| ();
  (BackoffPolicy::nominal_delay, BackoffPolicy::delay_range, BackoffPolicy::sample_delay);
  |it: Jitter| match it { Jitter::None | Jitter::Additive | Jitter::Equal | Jitter::Full | Jitter::Decorrelated => () };
  (Jitter::WORDS);
}
fn kit_breaker() {
  use faultline_kit::breaker::{Admission, Breaker, CallCounts, CallOutcome, Decision, OPEN_TIME_FACTOR_MAX, Probes, Settings, State, Ticket, Window, WindowKind};
  |it: Admission| match it { Admission::Admitted(_) | Admission::Open(_) | Admission::NoPermit => () };
  |Breaker{state,generation,window,..}: &Breaker| ();
  (Breaker::new, Breaker::admit, Breaker::try_half_open, Breaker::record, Breaker::close);
  |CallCounts{calls,failed,slow}: &CallCounts| ();
  (CallCounts::failed_at_least, CallCounts::slow_at_least, CallCounts::failed_percent, CallCounts::slow_percent);
  |it: CallOutcome| match it { CallOutcome::Success | CallOutcome::Failure | CallOutcome::Ignored => () };
  |it: Decision| match it { Decision::Counted | Decision::Ignored | Decision::Stale | Decision::TooManyFailed(_) | Decision::TooManySlow(_) | Decision::ConsecutiveFailures(_) |
    Decision::ProbesSucceeded | Decision::ProbesFailed => () };
  |Probes{permits,results_needed,free,in_flight,completed,failed,slow}: &Probes| ();
  |Settings{window,size,minimum,failure_percent,slow_percent,slow_after,open_for,grows,permits}: &Settings| ();
  (Settings::min_calls, Settings::probes_needed);
  |it: State| match it { State::Closed | State::Open{since:_,wait:_} | State::HalfOpen(_) => () };
  |Ticket{generation}: &Ticket| ();
  (Window::new, Window::push, Window::rates, Window::last_rates, Window::consecutive_failures);
  |it: WindowKind| match it { WindowKind::InARow | WindowKind::Count | WindowKind::Time => () };
  (WindowKind::WORDS);
}
fn kit_budget() {
  use faultline_kit::budget::{Budget, BudgetEvent, BudgetKind, RetryCost, TOKEN};
  (Budget::new, Budget::has_settings, Budget::tokens, Budget::capacity, Budget::apply);
  |it: BudgetEvent| match it { BudgetEvent::Request | BudgetEvent::Failure | BudgetEvent::Success(_) | BudgetEvent::Retry{after_timeout:_} => () };
  (BudgetEvent::retry_after);
  |it: BudgetKind| match it { BudgetKind::None | BudgetKind::Ratio | BudgetKind::Aws | BudgetKind::Grpc => () };
  (BudgetKind::WORDS);
  (RetryCost::ZERO);
}
fn kit_catalogue() {
  use faultline_kit::catalogue::{Catalogue, Exercise, Listed, OutageEntry, Outages, challenges, find, labs, lessons, listing, outages};
  |Catalogue{listing,lessons,challenges,outages,loaded}: &Catalogue| ();
  |Exercise{id,title,minutes,topic,text}: &Exercise| ();
  |Listed{id,lab,topic,title,minutes}: &Listed| ();
  |OutageEntry{exercise,setting,failure_rate_digits}: &OutageEntry| ();
  |Outages{entries,texts}: &Outages| ();
}
fn kit_config() {
  use faultline_kit::config::{ParamValue, set_live};
}
fn kit_design() {
  use faultline_kit::design::{Advice, Audit, AuditFn, Control, DesignError, DesignRun, DesignSearch, Designer, EditFn, Form, FormEdit, FormSubject, GoalStatus, PART_METRICS_TITLE, SearchReport,
    Section, Slider, TextError};
  |Advice{explanation,label,design,script,..}: &Advice| ();
  (Advice::new);
  |it: Control| match it { Control::Slider(_) | Control::Choice{key:_,label:_,options:_,chosen:_} | Control::Switch{key:_,label:_,is_on:_} | Control::Name{key:_,label:_,value:_} |
    Control::Button{key:_,label:_,about:_} | Control::Link{label:_,detail:_,subject:_} | Control::Action(_) | Control::Note(_) | Control::Warning(_) | Control::Attempts{attempts:_,goal:_} => () };
  |it: DesignError| match it { DesignError::InvalidDesign(_) | DesignError::InvalidEdit(_) | DesignError::InvalidGoal(_) | DesignError::MissedGoal(_) => () };
  (DesignError::message);
  |Designer{check,form,edit,search,audit}: &Designer| ();
  |Form{eyebrow,title,line,header_buttons,sections,add_part_buttons,load_slider}: &Form| ();
  |FormEdit{text,subject}: &FormEdit| ();
  |it: FormSubject| match it { FormSubject::Whole | FormSubject::Part(_) | FormSubject::Call(_,_) => () };
  |GoalStatus{part,required_fraction,time_limit,total_requests,served_in_time}: &GoalStatus| ();
  (GoalStatus::is_met, GoalStatus::share_ppm, GoalStatus::from_scene, GoalStatus::of_whole_run);
  |SearchReport{verdict,is_broken,title,description,advice,search_scope,single_points_of_failure,script,runs,events}: &SearchReport| ();
  (SearchReport::single_points_sentence);
  |Section{title,controls,is_collapsed}: &Section| ();
  |Slider{key,label,steps,position}: &Slider| ();
  |TextError{line,column,message}: &TextError| ();
}
fn kit_detection() {
  use faultline_kit::detection::{beat, network, next_beat_within, pairs, phi, remaining_wait, stage, suspicion, watch};
}
fn kit_detection_beat() {
  use faultline_kit::detection::beat::{Beat, BeatStatus, next_incarnation};
  |Beat{incarnation,number}: &Beat| ();
  (Beat::next, Beat::classify);
  |it: BeatStatus| match it { BeatStatus::First | BeatStatus::Next | BeatStatus::Missed(_) | BeatStatus::NewLife | BeatStatus::Old => () };
}
fn kit_detection_network() {
  use faultline_kit::detection::network::{Network};
  |Network{loss,latency}: &Network| ();
  (Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX, Network::new, Network::lose, Network::link);
}
fn kit_detection_pairs() {
  use faultline_kit::detection::pairs::{ALL_JUDGED_RIGHT, KEEPS_JUDGING, OLD_BEATS_REVIVE_NOBODY, ONE_EVENT_A_CHANGE, Opinion, Pairs, SUSPECTS_THE_DEAD, Tally, name, truth};
  |Opinion{suspected,newest}: &Opinion| ();
  |Pairs{asks_others,..}: &Pairs| ();
  (Pairs::tally, Pairs::just_suspected, Pairs::check_events, Pairs::suspected);
  |Tally{false_alarms,detections,last,longest,total}: &Tally| ();
  (Tally::mean);
}
fn kit_detection_phi() {
  use faultline_kit::detection::phi::{Phi, SHAPES, Settings, Shape, phi};
  (Phi::expect, Phi::beat, Phi::record, Phi::last, Phi::intervals, Phi::mean_us, Phi::deviation_us, Phi::phi, Phi::phi_after, Phi::timeout, Phi::max_timeout);
  |Settings{shape,window,deviation_min,pause,estimate,longest}: &Settings| ();
  (Settings::first_due);
  |it: Shape| match it { Shape::Logistic | Shape::Normal | Shape::Exponential => () };
  (Shape::ALL);
}
fn kit_detection_stage() {
  use faultline_kit::detection::stage::{Beats, belief, brief, has_backlog, monitored_node_figure, node, repair_actions, suspicion_claim, truth};
  (Beats::silence, Beats::ticks);
}
fn kit_detection_suspicion() {
  use faultline_kit::detection::suspicion::{Suspicion, min_timeout, retransmissions};
  |Suspicion{since,by}: &Suspicion| ();
  (Suspicion::new, Suspicion::confirm, Suspicion::confirmations, Suspicion::timeout);
}
fn kit_detection_watch() {
  use faultline_kit::detection::watch::{ALL_DETECTORS, Detector, Thresholds, Watch};
  |it: Detector| match it { Detector::Timeout | Detector::Expected | Detector::Phi(_) | Detector::Loop => () };
  (Detector::ALL, Detector::word);
  |Thresholds{timeout,margin,threshold,phi}: &Thresholds| ();
  (Watch::beat, Watch::expect, Watch::last, Watch::phi, Watch::timeout, Watch::max_timeout);
}
fn kit_headline() {
  use faultline_kit::headline::{Entry, Facts, Harm, HeadlineFile, Sentence};
  |Entry{id,priority,harm,is_lasting,..}: &Entry| ();
  (Entry::messages, Entry::say, Entry::more, Entry::check, Entry::may_be_shown, Entry::checks, Entry::causes);
  (Facts::new, Facts::waiting, Facts::is_fading);
  |it: Harm| match it { Harm::Stated | Harm::Added | _ => () };
  |HeadlineFile{entries,..}: &HeadlineFile| ();
  (HeadlineFile::parse, HeadlineFile::cached, HeadlineFile::entry);
  |Sentence{text,emphasis,..}: &Sentence| ();
  (Sentence::with_node_names);
}
fn kit_jobs() {
  use faultline_kit::jobs::{Answer, CONFIG_FORWARD, DONE_ONCE, Decision, FENCED, FENCING, IDEMPOTENT, IN_ORDER, JOB, Job, JobClient, JobMonitor, JobMsg, JobProtocol, JobRule, JobTimer, JobView, Jobs,
    LEASE, LeaderState, MONOTONIC, RULES, Record, Request, Storage, TAKES_ANY_TOKEN, WORKERS, WRITES_KEPT, WRITES_LOST_METRIC};
  |it: Answer| match it { Answer::Accepted(_) | Answer::Granted{token:_,left:_,asked:_} | Answer::Busy | Answer::Task(_) | Answer::Version(_) | Answer::NotLeader(_) => () };
  |it: Decision| match it { Decision::Record{record:_,again:_} | Decision::Answer(_) => () };
  |it: Job| match it { Job::Primary | Job::Lock | Job::Tasks | Job::Config => () };
  |JobClient{doing,newest,done,..}: &JobClient| ();
  (JobClient::leader, JobClient::works_on, JobClient::view);
  (JobMonitor::client_count);
  |it: JobMsg| match it { JobMsg::Ask(_) | JobMsg::Answer(_) | JobMsg::Copy(_) | JobMsg::Store(_) | JobMsg::Stored | JobMsg::Fenced(_) => () };
  (JobMsg::kind);
  |it: JobRule| match it { JobRule::Ask | JobRule::AskAnother | JobRule::FollowHint | JobRule::Answered | JobRule::LookAtClock | JobRule::WriteUnderLease | JobRule::LeaseOver | JobRule::FencedOff |
    JobRule::DoWork | JobRule::UseVersion | JobRule::RefuseOlder | JobRule::Refuse | JobRule::PutOnRecord | JobRule::AnswerAtOnce | JobRule::HandOutAgain | JobRule::Store | JobRule::Fence |
    JobRule::KnowAgain => () };
  |it: JobTimer| match it { JobTimer::Pause | JobTimer::Answer | JobTimer::Work | JobTimer::Write => () };
  |Jobs{job,fencing,takes_any_token,idempotent,monotonic,lease,pause,patience}: &Jobs| ();
  (Jobs::new, Jobs::nodes);
  (LeaderState::decide, LeaderState::record, LeaderState::fill_rows, LeaderState::left, LeaderState::has_row, LeaderState::has_open, LeaderState::field);
  |it: Record| match it { Record::Row{writer:_,number:_} | Record::Grant{holder:_,token:_,asked:_} | Record::Free{holder:_,token:_} | Record::Assigned{task:_,worker:_} | Record::Done{task:_,worker:_}
    | Record::Published{version:_,publisher:_} => () };
  (Record::subject, Record::is_outdated_by, Record::answer);
  |it: Request| match it { Request::Write(_) | Request::Acquire(_) | Request::Release(_) | Request::Take | Request::Finish(_) | Request::Publish | Request::Read => () };
  |Storage{newest,last,writes,fenced,late,effects}: &Storage| ();
  (Storage::holds_late, Storage::duplicated_tasks, Storage::view);
}
fn kit_path() {
  use faultline_kit::path::{AfterCall, Arrivals, BATCH, CAPACITY, CLIENT, CLIENT_RECIPIENTS, CallId, CallResult, Capacity, Class, Config, DELAY, DROP, Dequeue, FAILING, Flow, Job, Key, Latencies,
    Load, MEND, Mechanism, Msg, Nothing, Outcome, PATTERN, PathCx, PathNode, PathRule, Plan, Pool, QUEUE_HOLDS, REQUEST, REQUEST_INVALID, RULES, Rejection, Request, Rule, SERVER_RECIPIENTS, SLOW,
    SequenceMap, Step, THREADS_HOLD, Timer, USERS, USER_DEADLINE, Validity, Work, callees_in_chain, carries_answers, carries_calls, flow, forwarded_outcome, health, is_too_late, latency, littles_law,
    load, mechanism, message, meter, next_service, panels, params, pools, queue, record_requests, rule, shares, stage, unit, validate};
  |it: AfterCall| match it { AfterCall::Answer(_) | AfterCall::Again(_) | AfterCall::Stay => () };
  |it: Arrivals| match it { Arrivals::ByHand | Arrivals::Constant | Arrivals::Poisson | Arrivals::Burst | Arrivals::Ramp | Arrivals::Batch | Arrivals::Closed => () };
  (Arrivals::of);
  |CallId{0:_}: &CallId| ();
  |Capacity{threads,queue}: &Capacity| ();
  (Capacity::within);
  |Class{0:_}: &Class| ();
  |it: Dequeue| match it { Dequeue::Take(_) | Dequeue::Drop(_,_) | Dequeue::Nobody => () };
  |Flow{total,called,again,late,wasted,gone,latencies,..}: &Flow| ();
  (Flow::waiting, Flow::last_second, Flow::serves, Flow::over_time, Flow::service, Flow::panel);
  |Key{0:_}: &Key| ();
  (Latencies::add, Latencies::percentile, Latencies::line, Latencies::panels, Latencies::metrics);
  |Load{busy,room,waiting}: &Load| ();
  |it: Msg| match it { Msg::Request(_) | Msg::Reply(_) => () };
  |it: Outcome| match it { Outcome::Ok | Outcome::Degraded | Outcome::Failed | Outcome::Refused | Outcome::Expired | Outcome::Invalid | Outcome::Conflict | Outcome::TimedOut | Outcome::Cancelled => ()
    };
  (Outcome::is_good, Outcome::ended, Outcome::word);
  |it: PathRule| match it { PathRule::SendRequest | PathRule::StartWork | PathRule::WaitInQueue | PathRule::RefuseFull | PathRule::Answer | PathRule::FailWork | PathRule::TimeOut |
    PathRule::LateAnswer => () };
  |Plan{arrivals,rate,think}: &Plan| ();
  |Pool{room,busy,queue,..}: &Pool| ();
  |Rejection{outcome,pushback}: &Rejection| ();
  |Request{call,key,attempt,left,class,nature}: &Request| ();
  |it: Timer| match it { Timer::Arrival | Timer::Work | Timer::Timeout | Timer::Again | Timer::Own => () };
  |it: Validity| match it { Validity::Sound | Validity::Invalid => () };
  (Validity::outcome);
  |it: Work| match it { Work::Constant | Work::Exponential | Work::LogNormal => () };
  (Work::of, Work::draw);
}
fn kit_path_flow() {
  use faultline_kit::path::flow::{Counts, Flow, LifetimeCount, RECENT_BUCKETS, active_node, unhealthy_node};
  |Counts{offered,good,bad,refused,reached,done}: &Counts| ();
  (LifetimeCount::observe, LifetimeCount::total);
}
fn kit_path_health() {
  use faultline_kit::path::health::{HEALTHY, HEALTH_TYPE, Health};
  |Health{slow,failing,lost,..}: &Health| ();
  (Health::is_healthy, Health::set_capacity, Health::threads, Health::set_pattern, Health::fails, Health::is_failing, Health::word);
}
fn kit_path_latency() {
  use faultline_kit::path::latency::{Latencies, PERCENTILES, of_run, over_time};
}
fn kit_path_load() {
  use faultline_kit::path::load::{ARRIVALS, Arrivals, DeadlineQueue, Plan, WORK, Work, exponential, first_arrival_delay, next_arrival_delay};
  |DeadlineQueue{armed,..}: &DeadlineQueue| ();
  (DeadlineQueue::add, DeadlineQueue::remove, DeadlineQueue::earliest, DeadlineQueue::take);
}
fn kit_path_mechanism() {
  use faultline_kit::path::mechanism::{AfterCall, CLASS_DRAWS, CallResult, Capacity, Config, Dequeue, Job, Load, Mechanism, PathCx, Rejection, Step, is_too_late};
}
fn kit_path_message() {
  use faultline_kit::path::message::{BATCH_MAX, COMMAND_KEYWORDS, CallId, Class, Command, FAULT_KEYWORDS, Fault, Key, Msg, Outcome, Reply, Request, Timer, Validity};
  |Reply{call,outcome,pushback}: &Reply| ();
}
fn kit_path_meter() {
  use faultline_kit::path::meter::{ClientLatencies, LATENCY_BUCKETS, LATENCY_BUCKET_WIDTH, Tally};
  |ClientLatencies{served,last,just_served,just_changed}: &ClientLatencies| ();
  (ClientLatencies::add);
  |Tally{issued,arrived,turned,ok,degraded,bad,refused,wasted,spent_well,called,again,timed_out,late}: &Tally| ();
}
fn kit_path_params() {
  use faultline_kit::path::params::{ARRIVAL, LATENCY, LAYERS, MEMORY, QUEUE, RATE, REQUEST_KB, THINK, THREADS, WORK_KIND, WORK_MS, at_server, requests_in, set_live};
}
fn kit_path_rule() {
  use faultline_kit::path::rule::{PathRule, Rule};
}
fn kit_path_shares() {
  use faultline_kit::path::shares::{CLASSES, ClassCounts, Shares};
  |ClassCounts{good,bad}: &ClassCounts| ();
  (ClassCounts::count);
  |Shares{total,..}: &Shares| ();
  (Shares::observe, Shares::last_second);
}
fn kit_path_stage() {
  use faultline_kit::path::stage::{HANGS, PoolUsage, as_node_part, counted, describe_state, format_with_separators, hang, history_plot, is_awaited, lane_between, no_letter, no_lever, offered_rate,
    outcome_dots, pool_usage, recent_outcomes, repair_action, repair_actions, server, set, state, threads, users, users_figure, waiting};
  |PoolUsage{threads,lost,busy,busy_for_nobody,waiting,abandoned}: &PoolUsage| ();
}
fn kit_path_validate() {
  use faultline_kit::path::validate::{overload, timeout_too_short};
}
fn kit_records() {
  use faultline_kit::records::{Answer, Client, ClientSettings, ClientTimer, Memory, Number, RULES, RecordProtocol, RecordRule, Request, Truth, parse_request};
  |it: Answer| match it { Answer::Value{record:_,number:_,value:_} | Answer::Lost{record:_,number:_} | Answer::Written{record:_,number:_} => () };
  (Answer::kind);
  (Client::waits, Client::last_read_result);
  |ClientSettings{keeper,records,greatest,read,write,patience}: &ClientSettings| ();
  |it: ClientTimer| match it { ClientTimer::Read | ClientTimer::Write | ClientTimer::Answer => () };
  |it: RecordRule| match it { RecordRule::ReadRecord | RecordRule::WriteRecord | RecordRule::OneWriteAtATime | RecordRule::WriteAgain | RecordRule::HearWritten | RecordRule::HearValue |
    RecordRule::HearLost | RecordRule::IgnoreOldAnswer | RecordRule::NoSuchRecord => () };
  |it: Request| match it { Request::Read{record:_,number:_} | Request::Write{record:_,number:_,value:_} => () };
  (Request::kind);
  (Truth::audience, Truth::new, Truth::writes, Truth::wrote, Truth::value, Truth::answered, Truth::wrong_answers, Truth::client_waits, Truth::service);
}
fn kit_scene() {
  use faultline_kit::scene::{SceneExt, parse_partition, partition_groups};
}
fn kit_words() {
  use faultline_kit::words::{capitalized, comma_list, format_list, format_share, keyword_length, kind_in_words, kind_label, kind_name, to_keyword_bytes, without_full_stop};
}
fn picture() {
  use faultline_picture::{Anchor, Box, Brush, ClickAction, Drawing, DrawnLink, ENVELOPE, Emblem, FittedLine, Glyph, Key, Layout, Look, Mark, MarkShape, Outline, Paint, Palette, Picture, PictureScale,
    Point, Rect, Request, STANDING_PERSON, Sheet, Sign, Subject, Target, TextStyle, Tone, ZOOM_MIN, arc_points, bezier_points, bold, boxes, drawing, drawing_height_range, enable_text_fitting, excerpt,
    fill, fit_drawing_to_area, fit_to_area, fit_to_area_with_names, graph, heartbeats, height_range, history, is_queued, next_picture, offset_sideways, palette, path_length, picture,
    picture_with_names, point_along, regular, released, requests, s_curve, stroke, subject_of, svg, svg_path, text_metrics, xy, xywh, zigzag};
  |it: Anchor| match it { Anchor::Start | Anchor::Middle | Anchor::End => () };
  |Box{width,height,round,fill,edge,thick,dashed,hatched}: &Box| ();
  (Box::new);
  (Brush::RESERVED, Brush::edge, Brush::dashed, Brush::opacity);
  |FittedLine{shown,percent,uncut,..}: &FittedLine| ();
  (FittedLine::of);
  |it: Glyph| match it { Glyph::Emblem(_) | Glyph::Bolt | Glyph::Check | Glyph::Cross | Glyph::Alert | Glyph::Eye | Glyph::Retry | Glyph::Pause | Glyph::Question | Glyph::Crack | Glyph::Drop => () };
  |it: Layout| match it { Layout::Wide | Layout::Compact | Layout::Upright | _ => () };
  (Layout::ALL, Layout::size, Layout::least_scale);
  |Mark{key,at,ink}: &Mark| ();
  (Mark::line, Mark::solid_area, Mark::area);
  |it: MarkShape| match it { MarkShape::Box(_) | MarkShape::Boxes(_,_) | MarkShape::Dot{size:_,look:_,letter:_} | MarkShape::Text{text:_,size:_,bold:_,paint:_,anchor:_} |
    MarkShape::Sign{size:_,sign:_} | MarkShape::Users{size:_} | MarkShape::Line{through:_,paint:_,thick:_,dashed:_,arrow:_} | MarkShape::Outline(_) | MarkShape::Glyph{glyph:_,size:_,paint:_} |
    MarkShape::Arm{length:_,degrees:_,thick:_,knob:_} => () };
  |Outline{points,fill,edge,thick,dashed,opacity}: &Outline| ();
  |it: Paint| match it { Paint::None | Paint::Ink | Paint::Soft | Paint::Ground | Paint::Surface | Paint::Sunken | Paint::Line | Paint::Wire | Paint::Blue | Paint::OnBlue | Paint::OnBright |
    Paint::PaleBlue | Paint::Special | Paint::Good | Paint::GoodInk | Paint::PaleGood | Paint::Bad | Paint::BadInk | Paint::PaleBad | Paint::Gone | Paint::Doubt | Paint::DoubtInk | Paint::DoubtLine |
    Paint::Lit | Paint::Seen | Paint::PaleSeen => () };
  (Paint::css);
  |Palette{text,line,solid,on_solid,tint,..}: &Palette| ();
  |Picture{width,height,marks,touches,room,grain,needed_height,zoom,areas,..}: &Picture| ();
  (Picture::links);
  |PictureScale{dot,flat,folds}: &PictureScale| ();
  |Point{x,y}: &Point| ();
  (Point::moved, Point::distance, Point::towards);
  |Rect{left,top,right,bottom}: &Rect| ();
  (Rect::under, Rect::over, Rect::after, Rect::before, Rect::above, Rect::below, Rect::column_at, Rect::around, Rect::inset, Rect::from_origin_size, Rect::from_centre_size, Rect::moved, Rect::offset,
    Rect::union, Rect::cell, Rect::grid_for, Rect::centre, Rect::at, Rect::width, Rect::height, Rect::overlaps, Rect::is_crossed, Rect::is_within);
  (Sheet::gap, Sheet::width_of, Sheet::write, Sheet::write_if_free, Sheet::padded, Sheet::card_heading, Sheet::titled_card, Sheet::history, Sheet::history_with_endings, Sheet::card, Sheet::panel,
    Sheet::drum, Sheet::process, Sheet::cracked_disc, Sheet::person, Sheet::sign, Sheet::badge, Sheet::pill, Sheet::outlined_pill, Sheet::meter, Sheet::timer_arc, Sheet::clock, Sheet::stopwatch,
    Sheet::switch, Sheet::control, Sheet::selectable_requests, Sheet::rect, Sheet::rects, Sheet::circle, Sheet::path, Sheet::arrow, Sheet::chevron, Sheet::icon, Sheet::icons, Sheet::glyph,
    Sheet::lever, Sheet::title_style, Sheet::note_style, Sheet::text_width, Sheet::text, Sheet::text_if_free, Sheet::text_in, Sheet::caption, Sheet::link, Sheet::one_way_link, Sheet::lane,
    Sheet::stream_lane, Sheet::cut_mark, Sheet::link_target, Sheet::record_rift, Sheet::request, Sheet::stream, Sheet::stream_of, Sheet::is_wide, Sheet::is_upright, Sheet::area, Sheet::scene,
    Sheet::seconds, Sheet::condition, Sheet::selected_node, Sheet::is_revealed);
  |Target{key,area,touch,words,within}: &Target| ();
  (Target::at);
  (TextStyle::anchor, TextStyle::centred, TextStyle::right, TextStyle::wrap, TextStyle::fit);
}
fn picture_boxes() {
  use faultline_picture::boxes::{Place, Text, figure, heading, label, note, title};
  |it: Place| match it { Place::TopLeft | Place::Top | Place::TopRight | Place::Left | Place::Centre | Place::Right | Place::BottomLeft | Place::Bottom | Place::BottomRight | _ => () };
  (Text::paint);
}
fn picture_excerpt() {
  use faultline_picture::excerpt::{EXCERPT_KEY, is_excerpt, part_keys};
}
fn picture_graph() {
  use faultline_picture::graph::{BranchTone, GraphSheet, Icon, drawing};
  (GraphSheet::frames, GraphSheet::lanes, GraphSheet::cards, GraphSheet::labels);
}
fn picture_heartbeats() {
  use faultline_picture::heartbeats::{BASELINE, NodeState, draw_heartbeats, draw_lost_heartbeats, draw_numbered_node, draw_silence, draw_users};
  |it: NodeState| match it { NodeState::Works | NodeState::CutOff | NodeState::Slow | NodeState::Paused | NodeState::Crashed | _ => () };
  (NodeState::is_running, NodeState::label);
}
fn picture_history() {
  use faultline_picture::history::{HistoryPanel, explanation, scope};
  |HistoryPanel{marks,size,shown,..}: &HistoryPanel| ();
  (HistoryPanel::new);
}
fn picture_released() {
  use faultline_picture::released::{HAS_ALL_PARTS};
}
fn picture_requests() {
  use faultline_picture::requests::{CLIENT, Call, DrawCall, Passage, Pool, Server, Traffic, Trouble, Users, draw_call_lane, draw_calls, draw_dot, squares};
  |Call{request,class,is_retry,is_abandoned,is_stuck,..}: &Call| ();
  (Call::look);
  |Passage{first_tries,retries,answers,late_answers,rejections,errors,lost_replies,is_calling,loses_calls,loses_replies,returning,..}: &Passage| ();
  (Passage::flow);
  |Pool{threads,lost,running,queued,bound,is_paused,..}: &Pool| ();
  (Pool::busy, Pool::wasted, Pool::waiting, Pool::abandoned, Pool::is_stuck, Pool::calls_per_mark, Pool::queue_marks, Pool::requests, Pool::threads_label, Pool::threads_caption, Pool::queue_caption,
    Pool::queue_label, Pool::draw_threads, Pool::draw_queue);
  |Server{id,name,trouble,..}: &Server| ();
  (Server::is_running, Server::note_or, Server::row, Server::draw_card, Server::draw_heading, Server::heading, Server::draw_chip);
  (Traffic::requests);
  |it: Trouble| match it { Trouble::Crashed | Trouble::Paused | Trouble::Hangs | Trouble::Fails | Trouble::Slower(_) | Trouble::Sluggish | Trouble::Shrunk | _ => () };
  (Trouble::label);
  |Users{served,failed,waiting,is_stale,get_answers,condition,is_client_slow,..}: &Users| ();
  (Users::label, Users::sign, Users::draw_card, Users::draw_people);
}
fn picture_svg() {
  use faultline_picture::svg::{HATCH, document, mark, wrap_in_document};
}
fn picture_text_metrics() {
  use faultline_picture::text_metrics::{columns, unbreakable_words, width, wrap_lines};
}
fn testkit() {
  use faultline_testkit::{FULL_TEST_SEED_COUNT, Suite, adversary, consistency, content, coverage, declarations, drawn, effort, headlines, lab_tests, languages, manual, moments, orders, pictures,
    played_script, ranges, seed_count, setups, story, verdicts};
  |Suite{lab,expected_violations,expected_verdicts,recovers_within,min_recovered_goal_percent,vary,is_enumerated,has_error_budget}: &Suite| ();
  (Suite::setup, Suite::adversary_seeds, Suite::new);
}
fn testkit_adversary() {
  use faultline_testkit::adversary::{advance, assert_no_violation, the_adversary_finds_mutations_and_shrinks_the_failures, the_corrected_variant_survives_an_adversary_and_recovers,
    the_corrected_variant_survives_server_faults};
}
fn testkit_consistency() {
  use faultline_testkit::consistency::{all_views_agree_in_every_script, all_views_agree_under_random_faults, downtime_equals_the_shaded_time};
}
fn testkit_content() {
  use faultline_testkit::content::{drawn_links_match_used_links, every_decision_is_narrated_as_an_action, every_firing_has_a_reason, every_goal_is_evaluated, every_scenario_meets_its_expectations,
    fired_rules_match_the_rulebook, names_are_unique, the_lab_is_complete, witnesses_distinguish_every_variant};
}
fn testkit_coverage() {
  use faultline_testkit::coverage::{scripts_exercise_every_check_and_fault_stage};
}
fn testkit_declarations() {
  use faultline_testkit::declarations::{every_placeholder_is_filled, targets_match_the_nodes, topics_match_the_scenarios};
}
fn testkit_drawn() {
  use faultline_testkit::drawn::{Drawn};
  |Drawn{scene,..}: &Drawn| ();
  (Drawn::after, Drawn::marks, Drawn::texts, Drawn::has_traffic_beyond, Drawn::has_badge);
}
fn testkit_headlines() {
  use faultline_testkit::headlines::{headlines_about_the_past_expire, headlines_are_true_in_every_script_and_all_are_shown, headlines_are_true_under_overlapping_faults};
}
fn testkit_languages() {
  use faultline_testkit::languages::{all, chinese, pseudo, unmarked_words};
}
fn testkit_manual() {
  use faultline_testkit::manual::{random_moves_break_nothing_and_can_be_replayed};
}
fn testkit_moments() {
  use faultline_testkit::moments::{assert_always, assert_counts_agree};
}
fn testkit_orders() {
  use faultline_testkit::orders::{assert_reductions_are_sound, fewest_deliveries, setup, system};
}
fn testkit_pictures() {
  use faultline_testkit::pictures::{every_scenario_has_a_readable_and_accurate_picture, picture_problems, picture_problems_with_names, tested_sizes,
    the_picture_is_readable_at_the_limits_of_each_parameter, the_picture_stays_readable_and_accurate_under_random_faults};
}
fn testkit_played_script() {
  use faultline_testkit::played_script::{PlayedScript, message_text, play_script, recipients, sets_timer};
  |PlayedScript{steps,scene,..}: &PlayedScript| ();
  (PlayedScript::firings, PlayedScript::first_firing, PlayedScript::steps_from, PlayedScript::field);
}
fn testkit_ranges() {
  use faultline_testkit::ranges::{fault_strip_contradiction, no_alarm_is_raised_without_faults, problem_without_faults, the_fault_strip_matches_the_service_under_random_faults};
}
fn testkit_setups() {
  use faultline_testkit::setups::{adversary_seeds_cover_every_pair_of_choices};
}
fn testkit_story() {
  use faultline_testkit::story::{each_press_of_the_story_makes_its_point};
}
fn testkit_verdicts() {
  use faultline_testkit::verdicts::{a_failure_is_reported_exactly_when_clients_are_harmed, common_faults_have_the_expected_verdicts, every_scenario_states_its_verdicts,
    no_goal_or_selector_shadows_a_verdict};
}
