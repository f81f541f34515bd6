fn language() {
  use faultline_language::{Catalogue, Message, PLURAL_TABLE_LENGTH, Piece, current, fill, fingerprint, format, format_plural, grouped, in_english, is_ideographic, join_sentences, number, pieces,
    placeholders, polish, set, translate, translate_in, translate_plural, with};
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
  use faultline_sim::{Audience, Belief, Broken, Cause, Change, Claim, Condition, Cx, Digest, Fact, FaultId, Field, Firing, Held, Input, InputError, Latency, LinkSettings, Look, Loss, Message,
    MessageLabel, Metric, MsgId, NodeCaption, NodeId, NodeView, Outcome, Panel, Ppm, Protocol, Request, RequestLog, RequestTrace, Roster, Scene, SentMessage, Service, SharedVec, Span, Spec, Standing,
    Step, StepIndex, Time, Topic, Value, Violation, World, append, claim, exactly, faults, fixtures, id, input, labels, language, linearizability, manual, msg, network, orders, panel, program,
    protocol, requests, rng, shared_vec, spec, stage, text, time, tr, trace, tracing, trn, view, world};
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
  |Firing{rule,because}: &Firing| ();
  |it: Held| match it { Held::Message(_) | Held::Timer(_) => () };
  |it: Input| match it { Input::Crash(_) | Input::Restart(_) | Input::Wipe(_) | Input::Pause(_) | Input::Resume(_) | Input::Slow(_,_) | Input::SlowDisk(_,_) | Input::Skew(_,_) | Input::Cut(_,_) |
    Input::Heal(_,_) | Input::HealAll | Input::Partition(_) | Input::Link(_,_,_) | Input::Drop(_) | Input::Duplicate(_) | Input::Delay(_,_) | Input::Hurry(_) | Input::Corrupt(_) |
    Input::FireTimer(_,_) | Input::Command(_,_) | Input::Fault(_,_) | Input::Set(_,_) => () };
  (Input::is_fault, Input::node, Input::message);
  |InputError{0:_}: &InputError| ();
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
  (Panel::changes_with_clock, Panel::tells_the_time, Panel::title, Panel::table);
  |Ppm{0:_}: &Ppm| ();
  (Ppm::NEVER, Ppm::ALWAYS, Ppm::percent);
  (Request::new, Request::of, Request::client, Request::count, Request::gives_up, Request::unattended, Request::in_background);
  (RequestLog::latest_obstacles, RequestLog::held_up, RequestLog::is_holding_up, RequestLog::has_held_up, RequestLog::is_client_delayed, RequestLog::delayed_clients, RequestLog::service,
    RequestLog::waiting, RequestLog::crowd_waiting, RequestLog::serves_everybody, RequestLog::is_failure_fading, RequestLog::is_service_fading, RequestLog::is_stalled,
    RequestLog::are_outcomes_outdated, RequestLog::serves_client, RequestLog::served_as_of, RequestLog::last_served_at, RequestLog::is_latest_answer_late, RequestLog::is_crowd_silent,
    RequestLog::audience, RequestLog::next_change, RequestLog::percent_harmed_by, RequestLog::move_window, RequestLog::new, RequestLog::history, RequestLog::damage, RequestLog::send,
    RequestLog::answer, RequestLog::answer_some, RequestLog::answer_flawed, RequestLog::remove_design_flaw, RequestLog::withdraw, RequestLog::withdraw_some, RequestLog::withdraw_all,
    RequestLog::add_damage, RequestLog::report_damage, RequestLog::clear_damage, RequestLog::set_backlog, RequestLog::set_wronged, RequestLog::sample, RequestLog::report, RequestLog::advance,
    RequestLog::freeze_deadlines);
  (Roster::new, Roster::without, Roster::named, Roster::members, Roster::ids, Roster::all, Roster::slot);
  |Scene{time,next_step,nodes,messages,links,default_link,faults,false_alarms,error,service,failures,requests,damage,violations,metrics,panels,stage}: &Scene| ();
  (Scene::is_network_manual, Scene::is_waiting, Scene::waiting_messages, Scene::waiting_timers, Scene::waiting_place, Scene::set_requests, Scene::drawing, Scene::select_in_drawing,
    Scene::set_drawing);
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
  |Findings{error,violated,requests,is_repairing,settle}: &Findings| ();
  |HistoryEntry{stage,time,step,by,note}: &HistoryEntry| ();
  (Ledger::is_starting, Ledger::next_change, Ledger::faults, Ledger::has_failing_fault_since_stop, Ledger::alarms, Ledger::fresh, Ledger::error, Ledger::service, Ledger::failures);
  |StageChange{fault,stage,by,note}: &StageChange| ();
}
fn sim_fixtures() {
  use faultline_sim::fixtures::{node, scene};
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
  use faultline_sim::language::{Catalogue, Message, PLURAL_TABLE_LENGTH, Piece, count, current, fill, fingerprint, format, format_plural, grouped, in_english, is_ideographic, join_sentences, number,
    pieces, placeholders, polish, set, translate, translate_in, translate_plural, translated, with};
}
fn sim_linearizability() {
  use faultline_sim::linearizability::{Answer, Bar, CONFIGURATIONS_MAX, ClientHistory, Finding, History, Object, OpId, Operation, PENDING_MAX, Register, RegisterOp, Store, Verdict};
  |it: Answer| match it { Answer::Value(_) | Answer::Done | Answer::Swapped(_) => () };
  |Bar{op,label,tone,begun,ended,..}: &Bar| ();
  (Bar::interval);
  |ClientHistory{key,bars,total,finding,..}: &ClientHistory| ();
  (ClientHistory::bar);
  |it: Finding| match it { Finding::Order(_) | Finding::Contradiction{answer:_,since:_} | Finding::Undecided | _ => () };
  |OpId{client,number}: &OpId| ();
  |it: RegisterOp| match it { RegisterOp::Get | RegisterOp::Put(_) | RegisterOp::Delete | RegisterOp::Cas{expected:_,new:_} => () };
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
  use faultline_sim::requests::{Audience, INTERVALS_MAX, Outcome, OutcomeCounts, Request, RequestHistory, RequestLog, WINDOW};
  (OutcomeCounts::harmed, OutcomeCounts::served);
  (RequestHistory::totals, RequestHistory::intervals, RequestHistory::recent_intervals);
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
  (Part::describe, Part::words, Part::new, Part::touch, Part::keys, Part::children, Part::row, Part::column, Part::unkeyed, Part::of, Part::along, Part::across, Part::side_by_side, Part::stacked,
    Part::space, Part::only, Part::for_node);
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
  use faultline_kit::{Assumption, BREAKS, DOWN, Definition, Formula, Lab, LabTopic, Listing, Message, NETWORK, NodeRole, Nothing, PROGRAM_PLACE, Param, Placeholder, Promise, Recipients, RuleText,
    Rulebook, Run, Running, SWITCH, Scenario, Setup, Study, Syntax, Variant, VariantKind, Witness, backoff, breaker, budget, catalogue, challenges, check_live_param, choices, config, design,
    detection, earlier, exercises, fire, first, goals, headline, jobs, join, lessons, outages, params, path, records, register_catalogue, roles, rules, run_until, say_why, scenarios, scene,
    script_word, sorted, syntax, value, variants, words};
  |it: Assumption| match it { Assumption::DisksSurvive | Assumption::LiarsWithinLimit | Assumption::WithoutSettings(_) => () };
  |Definition{name,means}: &Definition| ();
  (Definition::keyword, Definition::needs_request, Definition::example);
  |Formula{name,figure,value}: &Formula| ();
  |Lab{id,title,section,topics,summary,tagline,thumbnail,params,beside_stage,variants,rules,invariants,goals,recovers_to,promises,selectors,commands,faults,targets,liars_max,scenarios,studies,formulas,lessons,challenges,outages,earlier,labels,notes,ring_only,program,designer,start}:
    &Lab| ();
  (Lab::EMPTY, Lab::all_selectors, Lab::words_for_nodes, Lab::variant, Lab::param, Lab::scenario, Lab::tunable_params, Lab::turned, Lab::rulebook, Lab::listing, Lab::node_name, Lab::node_in_sentence,
    Lab::with_node_names, Lab::is_target, Lab::commands_of, Lab::faults_of);
  |it: LabTopic| match it { LabTopic::Crashes | LabTopic::Partitions | LabTopic::Overload => () };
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
  (BackoffPolicy::nominal_delay, BackoffPolicy::wait, BackoffPolicy::delay_range, BackoffPolicy::sample_delay, BackoffPolicy::draw);
  |it: Jitter| match it { Jitter::None | Jitter::Additive | Jitter::Equal | Jitter::Full | Jitter::Decorrelated => () };
  (Jitter::WORDS);
}
fn kit_breaker() {
  use faultline_kit::breaker::{Admission, Breaker, CallCounts, CallOutcome, Decision, OPEN_TIME_FACTOR_MAX, Probes, Settings, State, Ticket, Window, WindowKind};
  |it: Admission| match it { Admission::Admitted(_) | Admission::Open(_) | Admission::NoPermit => () };
  |Breaker{state,generation,window,..}: &Breaker| ();
  (Breaker::new, Breaker::deciding_line, Breaker::admit, Breaker::try_half_open, Breaker::record, Breaker::close);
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
  use faultline_kit::catalogue::{Catalogue, Exercise, Listed, OutageEntry, Outages, challenges, find, labs, lessons, list, listing, outages};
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
  |Advice{explanation,label,design,..}: &Advice| ();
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
  (Beat::next, Beat::classify, Beat::news);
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
  (Phi::expect, Phi::beat, Phi::record, Phi::last, Phi::intervals, Phi::mean_us, Phi::deviation_us, Phi::phi, Phi::phi_after, Phi::timeout, Phi::patience, Phi::max_timeout, Phi::patience_max);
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
  (Suspicion::new, Suspicion::confirm, Suspicion::confirmations, Suspicion::timeout, Suspicion::lasts);
}
fn kit_detection_watch() {
  use faultline_kit::detection::watch::{ALL_DETECTORS, Detector, Thresholds, Watch};
  |it: Detector| match it { Detector::Timeout | Detector::Expected | Detector::Phi(_) | Detector::Loop => () };
  (Detector::ALL, Detector::word);
  |Thresholds{timeout,margin,threshold,phi}: &Thresholds| ();
  (Watch::beat, Watch::expect, Watch::last, Watch::phi, Watch::timeout, Watch::patience, Watch::max_timeout, Watch::patience_max);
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
    LEASE, LeaderState, MONOTONIC, RULES, Record, Request, Storage, TAKES_ANY_TOKEN, WORKERS, WRITES_KEPT, WRITES_LOST_METRIC, reasons};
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
  (Storage::holds_late, Storage::duplicated_tasks, Storage::twice, Storage::view);
}
fn kit_jobs_reasons() {
  use faultline_kit::jobs::reasons::{AnswerAtOnce, Answered, Ask, AskAnother, DoWork, Fence, FencedOff, FollowHint, HandOutAgain, KnowAgain, LeaseOver, LookAtClock, PutOnRecord, Refuse, RefuseOlder,
    Store, UseVersion, WriteUnderLease};
  |it: AnswerAtOnce| match it { AnswerAtOnce::Usual{me:_,answer:_,from:_} | AnswerAtOnce::Transferring{me:_} | AnswerAtOnce::NotApplied{me:_,last_applied:_} => () };
  (AnswerAtOnce::RULE, AnswerAtOnce::text);
  |it: Answered| match it { Answered::Usual{me:_,answer:_,from:_} => () };
  (Answered::RULE, Answered::text);
  |it: Ask| match it { Ask::Usual{me:_,leader:_,request:_} => () };
  (Ask::RULE, Ask::text);
  |it: AskAnother| match it { AskAnother::Usual{me:_,next:_,silent:_} => () };
  (AskAnother::RULE, AskAnother::text);
  |it: DoWork| match it { DoWork::Usual{me:_,storage:_,task:_} => () };
  (DoWork::RULE, DoWork::text);
  |it: Fence| match it { Fence::Usual{me:_,by:_,from:_,newest:_,token:_} => () };
  (Fence::RULE, Fence::text);
  |it: FencedOff| match it { FencedOff::Usual{me:_,from:_,seen:_,token:_} => () };
  (FencedOff::RULE, FencedOff::text);
  |it: FollowHint| match it { FollowHint::Usual{me:_,from:_,leader:_} => () };
  (FollowHint::RULE, FollowHint::text);
  |it: HandOutAgain| match it { HandOutAgain::Usual{me:_,record:_} => () };
  (HandOutAgain::RULE, HandOutAgain::text);
  |it: KnowAgain| match it { KnowAgain::Usual{me:_,known:_,number:_} => () };
  (KnowAgain::RULE, KnowAgain::text);
  |it: LeaseOver| match it { LeaseOver::Usual{me:_,remaining:_,token:_} => () };
  (LeaseOver::RULE, LeaseOver::text);
  |it: LookAtClock| match it { LookAtClock::Usual{me:_,remaining:_,write_delay:_} => () };
  (LookAtClock::RULE, LookAtClock::text);
  |it: PutOnRecord| match it { PutOnRecord::InMemory{me:_,record:_} | PutOnRecord::InLog{me:_,record:_} => () };
  (PutOnRecord::RULE, PutOnRecord::text);
  |it: Refuse| match it { Refuse::Usual{me:_,leader:_} | Refuse::NoLeader{me:_} | Refuse::LeaderOfTerm{me:_,leader:_,term:_} | Refuse::NoLeaderInTerm{me:_,term:_} => () };
  (Refuse::RULE, Refuse::text);
  |it: RefuseOlder| match it { RefuseOlder::Usual{me:_,from:_,newest:_,version:_} => () };
  (RefuseOlder::RULE, RefuseOlder::text);
  |it: Store| match it { Store::StaleToken{me:_,by:_,from:_,newest:_,token:_} | Store::HighestToken{me:_,from:_,token:_} | Store::FirstResult{me:_,task:_} | Store::RepeatedResult{me:_,task:_,times:_}
    => () };
  (Store::RULE, Store::text);
  |it: UseVersion| match it { UseVersion::Usual{me:_,from:_,version:_} => () };
  (UseVersion::RULE, UseVersion::text);
  |it: WriteUnderLease| match it { WriteUnderLease::Usual{me:_,token:_,write_delay:_} => () };
  (WriteUnderLease::RULE, WriteUnderLease::text);
}
fn kit_path() {
  use faultline_kit::path::{AfterCall, Arrivals, BATCH, CAPACITY, CLIENT, CLIENT_RECIPIENTS, COMMAND_KEYWORDS, CallId, CallResult, Capacity, Class, Config, DELAY, DROP, DecidingLine, Dequeue, FAILING,
    FAULT_KEYWORDS, Flow, Job, Key, Latencies, Load, MEND, Mechanism, Msg, Nothing, Outcome, PATTERN, PathCx, PathNode, PathRule, Plan, Pool, QUEUE_HOLDS, REQUEST, REQUEST_INVALID, RULES, Rejection,
    Request, Rule, SERVER_RECIPIENTS, SLOW, SequenceMap, Step, THREADS_HOLD, Timer, USERS, USER_DEADLINE, Validity, Work, callees_in_chain, carries_answers, carries_calls, flow, forwarded_outcome,
    health, is_too_late, latency, littles_law, load, mechanism, message, meter, next_service, panels, params, pools, queue, record_requests, rule, shares, stage, unit, validate};
  |it: AfterCall| match it { AfterCall::Answer(_) | AfterCall::Again(_) | AfterCall::Stay => () };
  |it: Arrivals| match it { Arrivals::ByHand | Arrivals::Constant | Arrivals::Poisson | Arrivals::Burst | Arrivals::Ramp | Arrivals::Batch | Arrivals::Closed => () };
  (Arrivals::of);
  |CallId{0:_}: &CallId| ();
  |Capacity{threads,queue}: &Capacity| ();
  (Capacity::within);
  |Class{0:_}: &Class| ();
  (DecidingLine::get);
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
  (LifetimeCount::observe, LifetimeCount::see, LifetimeCount::total);
}
fn kit_path_health() {
  use faultline_kit::path::health::{HEALTHY, Health};
  |Health{slow,failing,lost,..}: &Health| ();
  (Health::is_healthy, Health::is_well, Health::set_capacity, Health::threads, Health::set_pattern, Health::fails, Health::is_failing, Health::word);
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
  use faultline_kit::path::message::{BATCH_MAX, COMMAND_KEYWORDS, CallId, Class, Command, FAULT_KEYWORDS, Fault, Key, Msg, Nothing, Outcome, Reply, Request, Timer, Validity};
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
  use faultline_kit::path::rule::{PathRule, Rule, reasons};
}
fn kit_path_rule_reasons() {
  use faultline_kit::path::rule::reasons::{Answer, FailWork, LateAnswer, RefuseFull, SendRequest, StartWork, TimeOut, WaitInQueue};
  |it: Answer| match it { Answer::Usual{me:_,key:_} => () };
  (Answer::RULE, Answer::text);
  |it: FailWork| match it { FailWork::Usual{me:_,key:_} => () };
  (FailWork::RULE, FailWork::text);
  |it: LateAnswer| match it { LateAnswer::Usual{me:_,call:_} => () };
  (LateAnswer::RULE, LateAnswer::text);
  |it: RefuseFull| match it { RefuseFull::Usual{me:_,busy:_,queue:_,threads:_,waiting:_} => () };
  (RefuseFull::RULE, RefuseFull::text);
  |it: SendRequest| match it { SendRequest::Usual{me:_,key:_} => () };
  (SendRequest::RULE, SendRequest::text);
  |it: StartWork| match it { StartWork::Usual{me:_,busy:_,key:_,threads:_} => () };
  (StartWork::RULE, StartWork::text);
  |it: TimeOut| match it { TimeOut::Usual{me:_,call:_,to:_,waited:_} => () };
  (TimeOut::RULE, TimeOut::text);
  |it: WaitInQueue| match it { WaitInQueue::Usual{me:_,busy:_,threads:_} => () };
  (WaitInQueue::RULE, WaitInQueue::text);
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
  use faultline_kit::records::{Answer, Client, ClientSettings, ClientTimer, Memory, Number, RULES, RecordProtocol, RecordRule, Request, Truth, parse_request, reasons};
  |it: Answer| match it { Answer::Value{record:_,number:_,value:_} | Answer::Lost{record:_,number:_} | Answer::Written{record:_,number:_} => () };
  (Answer::kind);
  (Client::waits, Client::last_read_result, Client::got);
  |ClientSettings{keeper,records,greatest,read,write,patience}: &ClientSettings| ();
  |it: ClientTimer| match it { ClientTimer::Read | ClientTimer::Write | ClientTimer::Answer => () };
  |it: RecordRule| match it { RecordRule::ReadRecord | RecordRule::WriteRecord | RecordRule::OneWriteAtATime | RecordRule::WriteAgain | RecordRule::HearWritten | RecordRule::HearValue |
    RecordRule::HearLost | RecordRule::IgnoreOldAnswer | RecordRule::NoSuchRecord => () };
  |it: Request| match it { Request::Read{record:_,number:_} | Request::Write{record:_,number:_,value:_} => () };
  (Request::kind);
  (Truth::audience, Truth::new, Truth::writes, Truth::wrote, Truth::value, Truth::answered, Truth::wrong_answers, Truth::misled, Truth::client_waits, Truth::service);
}
fn kit_records_reasons() {
  use faultline_kit::records::reasons::{HearLost, HearValue, HearWritten, IgnoreOldAnswer, NoSuchRecord, OneWriteAtATime, ReadRecord, WriteAgain, WriteRecord};
  |it: HearLost| match it { HearLost::Usual{me:_,record:_} => () };
  (HearLost::RULE, HearLost::text);
  |it: HearValue| match it { HearValue::Usual{me:_,record:_,value:_} => () };
  (HearValue::RULE, HearValue::text);
  |it: HearWritten| match it { HearWritten::Usual{me:_,record:_} => () };
  (HearWritten::RULE, HearWritten::text);
  |it: IgnoreOldAnswer| match it { IgnoreOldAnswer::Usual{me:_,number:_} => () };
  (IgnoreOldAnswer::RULE, IgnoreOldAnswer::text);
  |it: NoSuchRecord| match it { NoSuchRecord::Usual{me:_,greatest:_,records:_} => () };
  (NoSuchRecord::RULE, NoSuchRecord::text);
  |it: OneWriteAtATime| match it { OneWriteAtATime::Usual{me:_} => () };
  (OneWriteAtATime::RULE, OneWriteAtATime::text);
  |it: ReadRecord| match it { ReadRecord::Usual{me:_,record:_} => () };
  (ReadRecord::RULE, ReadRecord::text);
  |it: WriteAgain| match it { WriteAgain::Usual{me:_,waited:_} => () };
  (WriteAgain::RULE, WriteAgain::text);
  |it: WriteRecord| match it { WriteRecord::Usual{me:_,record:_,value:_} => () };
  (WriteRecord::RULE, WriteRecord::text);
}
fn kit_scene() {
  use faultline_kit::scene::{SceneExt, parse_partition, partition_groups};
}
fn kit_sorted() {
  use faultline_kit::sorted::{SortedMap, sort_by_key};
}
fn kit_syntax() {
  use faultline_kit::syntax::{ArgumentError, Match, find, to_script};
  |Match{index,..}: &Match| ();
}
fn kit_words() {
  use faultline_kit::words::{capitalized, comma_list, format_list, format_share, keyword_length, kind_in_words, kind_label, kind_name, to_keyword_bytes, without_full_stop};
}
fn picture() {
  use faultline_picture::{Anchor, Box, Brush, ClickAction, Drawing, ENVELOPE, Emblem, FittedLine, Glyph, Key, Layout, Look, Mark, MarkShape, Outline, Paint, Palette, Picture, PictureScale, Point,
    Rect, Request, STANDING_PERSON, Sheet, Sign, Subject, Target, TextStyle, Tone, ZOOM_MIN, arc_points, bezier_points, bold, drawing, drawing_height_range, enable_text_fitting, excerpt, fill,
    fit_drawing_to_area, fit_graph_to_area, fit_to_area, fit_to_area_with_names, graph, graph_height_range, heartbeats, height_range, history, is_queued, next_picture, offset_sideways, palette,
    path_length, picture, picture_with_names, point_along, regular, released, requests, s_curve, stroke, subject_of, svg, svg_path, text_metrics, xy, xywh, zigzag};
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
  |PictureScale{dot,flat,folds}: &PictureScale| ();
  |Point{x,y}: &Point| ();
  (Point::moved, Point::distance, Point::towards);
  |Rect{left,top,right,bottom}: &Rect| ();
  (Rect::around, Rect::inset, Rect::from_origin_size, Rect::from_centre_size, Rect::moved, Rect::offset, Rect::union, Rect::cell, Rect::grid_for, Rect::centre, Rect::at, Rect::width, Rect::height,
    Rect::overlaps, Rect::meets, Rect::is_crossed, Rect::is_within);
  (Sheet::history, Sheet::history_with_endings, Sheet::card, Sheet::panel, Sheet::drum, Sheet::process, Sheet::cracked_disc, Sheet::person, Sheet::sign, Sheet::badge, Sheet::pill,
    Sheet::outlined_pill, Sheet::meter, Sheet::timer_arc, Sheet::clock, Sheet::stopwatch, Sheet::switch, Sheet::control, Sheet::selectable_requests, Sheet::rect, Sheet::rects, Sheet::circle,
    Sheet::path, Sheet::arrow, Sheet::chevron, Sheet::icon, Sheet::icons, Sheet::glyph, Sheet::lever, Sheet::title_style, Sheet::note_style, Sheet::text_width, Sheet::text, Sheet::text_if_free,
    Sheet::text_in, Sheet::caption, Sheet::link, Sheet::one_way_link, Sheet::lane, Sheet::stream_lane, Sheet::cut_mark, Sheet::record_rift, Sheet::request, Sheet::stream, Sheet::stream_of,
    Sheet::is_wide, Sheet::is_upright, Sheet::area, Sheet::scene, Sheet::seconds, Sheet::condition, Sheet::selected_node, Sheet::is_revealed);
  |Target{key,area,touch,words,within}: &Target| ();
  (Target::at);
  (TextStyle::anchor, TextStyle::centred, TextStyle::right, TextStyle::wrap, TextStyle::fit);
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
  (Server::is_running, Server::note_or, Server::row, Server::draw_card, Server::draw_heading, Server::draw_chip);
  (Traffic::requests);
  |it: Trouble| match it { Trouble::Crashed | Trouble::Paused | Trouble::Hangs | Trouble::Fails | Trouble::Slower(_) | Trouble::Sluggish | Trouble::Shrunk | _ => () };
  (Trouble::label);
  |Users{served,failed,waiting,is_stale,get_answers,condition,is_client_slow,..}: &Users| ();
  (Users::label, Users::sign, Users::draw_people);
}
fn picture_svg() {
  use faultline_picture::svg::{HATCH, document, mark, wrap_in_document};
}
fn picture_text_metrics() {
  use faultline_picture::text_metrics::{columns, unbreakable_words, width, wrap_lines};
}
fn testkit() {
  use faultline_testkit::{FULL_TEST_SEED_COUNT, Suite, adversary, consistency, content, coverage, declarations, drawn, effort, headlines, lab_tests, languages, manual, moments, orders, pictures,
    played_script, ranges, seed_count, setups, story, tests, verdicts};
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
fn faultline() {
  use faultline::{cli, docs, draw, every_lab, labs, play, sim};
}
fn faultline_cli() {
  use faultline::cli::{main, run, serve, server};
}
fn faultline_cli_serve() {
  use faultline::cli::serve::{ServeArgs, open};
  |ServeArgs{port,no_open}: &ServeArgs| ();
}
fn faultline_cli_server() {
  use faultline::cli::server::{Files, POLICY, Server, Site};
  (Server::start, Server::url, Server::wait);
  |it: Site| match it { Site::Folder(_) | Site::Files(_) => () };
}
fn faultline_docs() {
  use faultline::docs::{adding_a_lab, architecture, course_pages, embedding, frames, scripts, stage, style};
}
fn faultline_draw() {
  use faultline::draw::{ARRIVED_AT, ActField, ActionField, Amount, ArrowEnd, Bar, BarFill, BeliefCrown, CHART_SAMPLE, CHART_WIDTH, CaptionLine, Card, Chart, ChartLabel, Cursor, DataMiniature, Density,
    DensityBin, Detail, Diagram, DiagramReader, Direction, FieldKind, FlightPath, Flow, GROUPS, Heap, Ink, LABEL_FONT_SIZE, LOG_COLUMNS, Label, Lane, LanePoint, LaneState, Limit, LinkNote, LogCell,
    LogRow, MessageArrow, Newest, NodeCard, Pill, Point, PointKind, Polyline, Rect, Region, Ring, RingLink, Seat, Side, Sign, Single, SingleMessage, Slant, SlantEnd, Stretch, StripEntry, Tank, Tick,
    Tie, Toward, Traffic, Upright, VerticalLine, Words, act_fields, act_words, action_fields, action_text, caption, chart, chart_name, count_call_results, describe_panel, flight_at, in_brief,
    label_at, label_of_node, label_rect, legend, line, link_notes, log_rows, loss_at, loss_label_and_fraction, loss_position, message_path, passages, pill_half, place_pills, preview, qr, sequence,
    short_badge, slides, spark_line, stage, stage_label, streams, svg, tag, timeline, traffic, way, worksheet, zigzag};
  |ActField{label,value,kind}: &ActField| ();
  |it: Amount| match it { Amount::Now(_) | Amount::Rate{arrived:_,lost:_} => () };
  |it: ArrowEnd| match it { ArrowEnd::Arrived | ArrowEnd::Lost(_) | ArrowEnd::Flying(_) => () };
  |Bar{at,size,ink}: &Bar| ();
  |it: BarFill| match it { BarFill::Full | BarFill::Fresh | BarFill::Middling | BarFill::Old | BarFill::Hollow | BarFill::Free => () };
  |BeliefCrown{about,believes,right,note}: &BeliefCrown| ();
  |CaptionLine{text,at,anchor,size,is_title,paint}: &CaptionLine| ();
  |Card{side,left,top,width,height}: &Card| ();
  (Card::rect);
  |Chart{height,foot,bars,lines,across,up,words,limits,marks,note}: &Chart| ();
  |ChartLabel{text,at,before}: &ChartLabel| ();
  |Cursor{node,step}: &Cursor| ();
  (Cursor::at, Cursor::toward);
  |it: DataMiniature| match it { DataMiniature::Nothing | DataMiniature::Log(_) | DataMiniature::Level{percent:_,text:_} | DataMiniature::Levels(_) | DataMiniature::State(_) => () };
  |Density{stretch,most,lanes}: &Density| ();
  (Density::new);
  |DensityBin{at,arrived,lost}: &DensityBin| ();
  |it: Detail| match it { Detail::Full | Detail::Belief | Detail::Words | Detail::Bare | Detail::Dots => () };
  |Diagram{from,to,now,lanes,slants,points,failing,faults,moments,density}: &Diagram| ();
  (Diagram::new, Diagram::without_slants, Diagram::kinds, Diagram::time_at, Diagram::row);
  (DiagramReader::read, DiagramReader::read_for_paper, DiagramReader::read_each);
  |it: Direction| match it { Direction::Up | Direction::Down | Direction::Before | Direction::After | Direction::First | Direction::Last => () };
  (Direction::turned);
  |it: FieldKind| match it { FieldKind::Verb | FieldKind::Node | FieldKind::Text | FieldKind::Setting | FieldKind::Group => () };
  (FlightPath::new, FlightPath::in_scene, FlightPath::position_at);
  |Flow{from,to,amount,kind}: &Flow| ();
  |Label{below,text}: &Label| ();
  |Lane{id,states,badges,timers}: &Lane| ();
  |LanePoint{step,time,node,kind,text,ahead}: &LanePoint| ();
  |it: LaneState| match it { LaneState::Role(_) | LaneState::Paused | LaneState::Down => () };
  |Limit{at,name,name_at}: &Limit| ();
  |LinkNote{between,at,text,rect}: &LinkNote| ();
  |LogCell{column,text,is_committed}: &LogCell| ();
  |LogRow{node,is_down,cells}: &LogRow| ();
  |MessageArrow{id,kind,text,from,to,sent_at,ends_at,end,sent_in,step,ahead}: &MessageArrow| ();
  |NodeCard{role,states,half,crown,strip}: &NodeCard| ();
  (NodeCard::new, NodeCard::word);
  |Pill{at,half,words,losing}: &Pill| ();
  (Pill::rect);
  |it: PointKind| match it { PointKind::Timer | PointKind::Input | PointKind::Start | PointKind::Held | PointKind::Arrival | PointKind::Violation => () };
  |Polyline{pieces,name,name_at}: &Polyline| ();
  |Region{area,nodes,text,label}: &Region| ();
  |Ring{width,height,unit,radius,detail,seats,ties,regions,borders,logs,protocol_names,..}: &Ring| ();
  (Ring::reaching, Ring::are_in_different_regions, Ring::path_fraction_at_cut, Ring::new, Ring::from_scene, Ring::relayout_for_nodes, Ring::relayout_for_scene, Ring::radius_of, Ring::small,
    Ring::seat_of, Ring::at, Ring::boxes, Ring::is_free);
  |RingLink{a,b,handle}: &RingLink| ();
  |Seat{id,at,outside,card,button}: &Seat| ();
  |it: Side| match it { Side::Left | Side::Right | Side::Above | Side::Below => () };
  |it: Sign| match it { Sign::Look(_) | Sign::Crashed | Sign::Paused | Sign::Timer | Sign::Belief{right:_} | Sign::Log | Sign::Level | Sign::Suspected | Sign::Fault | Sign::Slow | Sign::Clock |
    Sign::Cut | Sign::Message | Sign::Text(_) => () };
  |Single{id,tag,topic,is_reply,way,fate,label}: &Single| ();
  (Single::has_trail);
  |Stretch{from,to,text,apart,lasts}: &Stretch| ();
  |StripEntry{index,term,committed}: &StripEntry| ();
  |Tank{each,dots,waiting}: &Tank| ();
  (Tank::new);
  |Tick{at,text}: &Tick| ();
  |Traffic{singles,flows,pills,taken}: &Traffic| ();
  |Upright{at,name}: &Upright| ();
}
fn faultline_draw_preview() {
  use faultline::draw::preview::{BEGIN, HEIGHT, WIDTH, file, first, initial_picture, picture};
}
fn faultline_draw_qr() {
  use faultline::draw::qr::{code};
}
fn faultline_draw_sequence() {
  use faultline::draw::sequence::{EventKind, RowContent, Sequence, SequenceOptions, SequenceRow};
  |it: EventKind| match it { EventKind::Fault | EventKind::Action | EventKind::Detection | EventKind::Change => () };
  |it: RowContent| match it { RowContent::Message{from:_,to:_,label:_,name:_,travelled:_} | RowContent::Loss{from:_,to:_,text:_} | RowContent::Event{node:_,kind:_,text:_} | RowContent::Folded{text:_}
    => () };
  |Sequence{columns,rows}: &Sequence| ();
  (Sequence::new);
  |SequenceOptions{folds_routine_rounds,unfolded_step,selected_node}: &SequenceOptions| ();
  |SequenceRow{step,time,content}: &SequenceRow| ();
  (SequenceRow::nodes, SequenceRow::description);
}
fn faultline_draw_slides() {
  use faultline::draw::slides::{HEIGHT, Moments, PICTURES_MAX, Picture, Slide, WIDTH, captions, pictures, series, stage_elements};
  |it: Moments| match it { Moments::Changes | Moments::Sentences => () };
  |Picture{name,caption,svg}: &Picture| ();
  (Slide::scene, Slide::headline, Slide::now);
}
fn faultline_draw_stage() {
  use faultline::draw::stage::{Act, Anchor, Barrier, Box, Bracket, Call, Card, Cell, Cells, Chain, ClickAction, Coins, Column, Curve, Dot, Edge, Emblem, Fan, Figure, Glyph, Grain, Graph, GraphSlot,
    Grid, GridRow, Headline, Hop, Ink, Key, Lane, Layer, Look, Machine, Mark, MarkShape, NodeCard, NodeGroup, Outline, Paint, Part, PartKind, People, Phases, Picture, PictureScale, Pieces, PlaceKind,
    Places, Plot, Post, Priority, Race, Range, Ranges, Request, ResponsiveTable, Ripples, Route, Runner, SHRINKS_TO, Saying, Scale, Shape, Side, Sign, Size, Stage, Step, StepArrow, Stream, Stretch,
    Stroke, SuggestedAction, Tank, Target, Text, Ticks, Timeline, TimelineInterval, TimelineMarker, Tone, Touch, Transmission, Unit, UnitOutline, VisibilityCondition, Way, Weight, What, Wire,
    ZOOM_MIN, fit_to_area, next_picture, picture, svg, text_metrics};
}
fn faultline_draw_stage_svg() {
  use faultline::draw::stage::svg::{HATCH, document, mark, wrap_in_document};
}
fn faultline_draw_stage_text_metrics() {
  use faultline::draw::stage::text_metrics::{width, wrap_lines};
}
fn faultline_draw_svg() {
  use faultline::draw::svg::{DiagramOptions, Sheet, WIDTH, diagram, most_informative_window, on_paper, telling_part};
  |DiagramOptions{title,from,to,blank}: &DiagramOptions| ();
}
fn faultline_draw_timeline() {
  use faultline::draw::timeline::{RequestBar, TimeScale, group_overlapping};
  |RequestBar{left,width,served,failed}: &RequestBar| ();
  |TimeScale{from,to}: &TimeScale| ();
  (TimeScale::for_run, TimeScale::fraction_at, TimeScale::ticks, TimeScale::request_bars);
}
fn faultline_draw_worksheet() {
  use faultline::draw::worksheet::{Copy, Edition, document, worksheet};
  |it: Copy| match it { Copy::Sheet | Copy::Key => () };
}
fn faultline_labs() {
  use faultline::labs::{ALL, Aspect, BREAKS, Claim, DOWN, Definition, Formula, LISTING, Lab, LabTopic, Listing, Measure, PAIRS, PROGRAM_PLACE, Pair, Param, Recipients, RuleText, Rulebook, Run,
    Running, SWITCH, Scenario, Setup, Story, Study, Variant, VariantKind, Witness, breaker, brief, bulkhead, bully, check_live_param, checkpoint, clocks, commit, conflicts, detection, detectors, ecc,
    find, find_pair, generals, health, heartbeat, kit, path, paxos, pbft, phi, prevention, progression, queue, raft, raid, redundancy, replication, request, retry, run_until, saga, say_why, shards,
    shed, supervisor, swim, system, toggle, versions, workbench};
  |Aspect{name,words,measures,reason}: &Aspect| ();
  |it: Measure| match it { Measure::Machinery | Measure::CrashesBorne | Measure::LeadersInCuts | Measure::WritesLost | Measure::Messages{nodes:_} | Measure::Recovery{alike:_} => () };
  |Pair{id,labs,summary,writes,stories,table,source}: &Pair| ();
  (Pair::both, Pair::story);
  |Story{id,title,shows,seed,script}: &Story| ();
}
fn faultline_labs_brief() {
  use faultline::labs::brief::{breaker, bulkhead, bully, checkpoint, clocks, commit, conflicts, detectors, ecc, generals, health, heartbeat, paxos, pbft, phi, prevention, progression, queue, raft,
    raid, redundancy, replication, request, retry, saga, shards, shed, supervisor, swim, system, toggle, versions, workbench};
}
fn faultline_labs_detection() {
  use faultline::labs::detection::{beat, network, next_beat_within, pairs, phi, remaining_wait, rest, stage, still_due, suspicion, watch};
}
fn faultline_labs_detection_beat() {
  use faultline::labs::detection::beat::{Beat, BeatStatus, News, next_incarnation, next_life};
}
fn faultline_labs_detection_network() {
  use faultline::labs::detection::network::{Network};
}
fn faultline_labs_detection_pairs() {
  use faultline::labs::detection::pairs::{ALL_JUDGED_RIGHT, KEEPS_JUDGING, OLD_BEATS_REVIVE_NOBODY, ONE_EVENT_A_CHANGE, Opinion, Pairs, SUSPECTS_THE_DEAD, Tally, Verdict, name, truth};
}
fn faultline_labs_detection_phi() {
  use faultline::labs::detection::phi::{Phi, SHAPES, Settings, Shape, phi};
}
fn faultline_labs_detection_stage() {
  use faultline::labs::detection::stage::{Beats, belief, brief, cures, monitored_node_figure, node, repair_actions, suspicion_claim, truth};
}
fn faultline_labs_detection_suspicion() {
  use faultline::labs::detection::suspicion::{Suspicion, least, min_timeout, retransmissions};
}
fn faultline_labs_detection_watch() {
  use faultline::labs::detection::watch::{ALL_DETECTORS, Detector, Patience, Thresholds, Watch};
}
fn faultline_labs_kit() {
  use faultline::labs::kit::{Assumption, BREAKS, DOWN, Definition, Formula, Lab, LabTopic, Listing, Message, NodeRole, Nothing, PROGRAM_PLACE, Param, Placeholder, Promise, Recipients, RuleText,
    Rulebook, Run, Running, SWITCH, Scenario, Setup, Study, Syntax, Variant, VariantKind, Witness, backoff, breaker, budget, catalogue, challenges, check_live_param, choices, config, design,
    detection, earlier, exercises, fire, first, goals, headline, jobs, join, lessons, outages, params, path, records, register_catalogue, roles, rules, run_until, say_why, scenarios, script_word,
    syntax, value, variants, words};
}
fn faultline_labs_kit_backoff() {
  use faultline::labs::kit::backoff::{Backoff, BackoffPolicy, Jitter};
}
fn faultline_labs_kit_breaker() {
  use faultline::labs::kit::breaker::{Admission, Breaker, CallCounts, CallOutcome, Decision, OPEN_TIME_FACTOR_MAX, Probes, Settings, State, Ticket, Window, WindowKind};
}
fn faultline_labs_kit_budget() {
  use faultline::labs::kit::budget::{Budget, BudgetEvent, BudgetKind, RetryCost, TOKEN};
}
fn faultline_labs_kit_catalogue() {
  use faultline::labs::kit::catalogue::{Catalogue, Exercise, Listed, OutageEntry, Outages, challenges, find, labs, lessons, list, listing, outages};
}
fn faultline_labs_kit_config() {
  use faultline::labs::kit::config::{ParamValue, set_live};
}
fn faultline_labs_kit_design() {
  use faultline::labs::kit::design::{Advice, Audit, AuditFn, Control, DesignError, DesignRun, DesignSearch, Designer, EditFn, Form, FormEdit, FormSubject, GoalStatus, PART_METRICS_TITLE, SearchReport,
    Section, Slider, TextError};
}
fn faultline_labs_kit_headline() {
  use faultline::labs::kit::headline::{Sentence};
}
fn faultline_labs_kit_jobs() {
  use faultline::labs::kit::jobs::{Account, Answer, CONFIG_FORWARD, DONE_ONCE, Decision, Employed, Employer, FENCED, FENCING, IDEMPOTENT, IN_ORDER, JOB, Job, JobClient, JobMonitor, JobMsg,
    JobProtocol, JobRule, JobTimer, JobView, Jobs, LEASE, LeaderState, MONOTONIC, Office, Outsider, RULES, Record, Request, Storage, TAKES_ANY_TOKEN, WORKERS, WRITES_KEPT};
}
fn faultline_labs_kit_records() {
  use faultline::labs::kit::records::{Answer, Client, ClientSettings, ClientTimer, Memory, Number, Pace, RULES, RecordProtocol, RecordRule, Request, Truth, User, Wait, parse_request};
}
fn faultline_labs_kit_syntax() {
  use faultline::labs::kit::syntax::{ArgumentError};
}
fn faultline_labs_kit_words() {
  use faultline::labs::kit::words::{capitalized, format_list, keyword_length, to_keyword_bytes};
}
fn faultline_labs_path() {
  use faultline::labs::path::{AfterCall, Arrivals, At, BATCH, CAPACITY, CLIENT, CLIENT_RECIPIENTS, COMMAND_KEYWORDS, CallId, CallResult, Capacity, Class, Config, DELAY, DROP, Dequeue, FAILING,
    FAULT_KEYWORDS, Flow, Job, Key, Latencies, Load, MEND, Mechanism, Msg, Nature, Next, Nothing, Numbered, Outcome, Over, PATTERN, Part, PathCx, PathNode, PathRule, Plan, Pool, QUEUE_HOLDS, REQUEST,
    REQUEST_INVALID, RULES, Rejection, Request, Room, Rule, SERVER_RECIPIENTS, SLOW, SequenceMap, Step, THREADS_HOLD, Timer, Turned, USERS, Validity, Verdict, Work, behind, callees_in_chain,
    calls_of_row, carries_answers, carries_calls, flow, forwarded_outcome, health, impossible, is_too_late, latency, littles_law, load, mechanism, message, meter, next_service, panels, params,
    passed_on, pools, queue, record_requests, rule, shares, stage, unit, validate};
}
fn faultline_labs_path_flow() {
  use faultline::labs::path::flow::{Counts, Flow, Lasting, LifetimeCount, RECENT, RECENT_BUCKETS, acting, active_node, ailing, unhealthy_node};
}
fn faultline_labs_path_health() {
  use faultline::labs::path::health::{HEALTHY, Health, WELL};
}
fn faultline_labs_path_impossible() {
  use faultline::labs::path::impossible::{no_time, overload, timeout_too_short};
}
fn faultline_labs_path_latency() {
  use faultline::labs::path::latency::{Latencies, PERCENTILES, SHOWN, of_run, over_time};
}
fn faultline_labs_path_load() {
  use faultline::labs::path::load::{ARRIVALS, Agenda, Arrivals, DeadlineQueue, Plan, WORK, Work, exponential, first, first_arrival_delay, next, next_arrival_delay};
}
fn faultline_labs_path_mechanism() {
  use faultline::labs::path::mechanism::{AfterCall, At, CLASS_DRAWS, CallResult, Capacity, Config, Dequeue, Job, Load, Mechanism, Next, Over, PathCx, Rejection, Room, Step, Turned, Verdict,
    is_too_late};
}
fn faultline_labs_path_message() {
  use faultline::labs::path::message::{BATCH_MAX, CallId, Class, Command, Fault, Key, Msg, Nature, Nothing, Outcome, Reply, Request, Timer, Validity};
}
fn faultline_labs_path_meter() {
  use faultline::labs::path::meter::{ClientLatencies, LATENCY_BUCKETS, LATENCY_BUCKET_WIDTH, Tally, WAITS, WAITS_WIDTH, Waits};
}
fn faultline_labs_path_params() {
  use faultline::labs::path::params::{ARRIVAL, LATENCY, LAYERS, MEMORY, QUEUE, RATE, REQUEST_KB, THINK, THREADS, WORK_KIND, WORK_MS, at_server, requests_in, set_live};
}
fn faultline_labs_path_rule() {
  use faultline::labs::path::rule::{PathRule, Rule};
}
fn faultline_labs_path_shares() {
  use faultline::labs::path::shares::{CLASSES, ClassCounts, Ended, Shares};
}
fn faultline_labs_path_stage() {
  use faultline::labs::path::stage::{HANGS, PoolUsage, Room, as_node_part, counted, cure, describe_state, does, fates, format_with_separators, grouped, hang, history_plot, is_awaited, lane_between,
    no_letter, no_lever, offered_rate, outcome_dots, plain, pool_usage, recent_outcomes, repair_action, repair_actions, room, server, set, state, threads, users, users_figure, waiting, way};
}
fn faultline_play() {
  use faultline::play::{About, Acted, ActionFilter, ActionResult, CHANGE_MAX, Changed, Chip, ChipEdit, Deed, EditResult, ExpectationResult, FIRINGS_MAX, Finder, Forbids, Halt, Limits, LogFilter,
    METRICS_MAX, Mark, MarkKind, Marks, MoveResult, Moved, Origin, Outcome, Problem, ProblemKind, REPLAY_MAX, RUNS_MAX, Recorded, Rhythm, RunId, RunTab, STEPS_MAX, STEPS_PER_MOVE_MAX, Samples,
    ScheduledAction, Script, ScriptError, Session, Tried, UndoResult, Undone, WhyLink, WhySubject, announce, batch, bench, chain, compare, course, embed, export, frame, glossary, headline, import,
    jobs, labels, lesson, link, narrate, outage, press, program, run_script, script, search, selftest, sources, strip, watch_script, words};
  |it: About| match it { About::Step(_) | About::Message(_) | About::State(_,_) | About::Arrival(_,_) => () };
  |Acted{step,kept}: &Acted| ();
  |Changed{kept,refused,chip}: &Changed| ();
  |Chip{time,step,words,scripted,ahead,refused}: &Chip| ();
  |it: ChipEdit| match it { ChipEdit::Delete | ChipEdit::Change{time:_,words:_} => () };
  |ExpectationResult{line,met}: &ExpectationResult| ();
  (Finder::look, Finder::around);
  |it: Halt| match it { Halt::There | Halt::Unchanged | Halt::Quiet | Halt::Busy | Halt::Stop | Halt::Full => () };
  |Limits{steps,settle,wait}: &Limits| ();
  |LogFilter{key_events,node,kind,words}: &LogFilter| ();
  |Mark{time,node,kind,turning,parent,blames}: &Mark| ();
  (Mark::of);
  |it: MarkKind| match it { MarkKind::Start | MarkKind::Deliver | MarkKind::Timer | MarkKind::Input | MarkKind::Undelivered | MarkKind::Held => () };
  (Marks::len, Marks::is_empty, Marks::get, Marks::range, Marks::after, Marks::between, Marks::turning_from);
  |MoveResult{from,to,halt}: &MoveResult| ();
  (MoveResult::steps);
  |Origin{from,step,time,what}: &Origin| ();
  |Outcome{steps,time,digest,violations,problems,late,goals,run}: &Outcome| ();
  (Outcome::scene, Outcome::is_success, Outcome::holds, Outcome::has_broken);
  |Problem{kind,line,step,time,message}: &Problem| ();
  |it: ProblemKind| match it { ProblemKind::Refused | ProblemKind::Expectation | ProblemKind::NeverReached | ProblemKind::Digest | ProblemKind::Limit | ProblemKind::Late => () };
  |Recorded{step,time,input,crowded,line,joined}: &Recorded| ();
  (Recorded::is_scripted);
  (Rhythm::speed_at, Rhythm::end, Rhythm::actions, Rhythm::passes, Rhythm::mean, Rhythm::on_screen);
  |RunId{0:_}: &RunId| ();
  (RunId::name);
  |RunTab{id,name,end,current,origin}: &RunTab| ();
  (Samples::is_other, Samples::note, Samples::panels);
  |Script{setup,lines,digest}: &Script| ();
  (Script::for_design, Script::with_variant);
  |ScriptError{line,column,message}: &ScriptError| ();
  (Session::forbid, Session::permits, Session::permit_chip, Session::act, Session::act_too, Session::act_from_text, Session::input_of, Session::check_input, Session::has_own_faults,
    Session::start_over, Session::why, Session::back_to_change, Session::chips, Session::edit_chip, Session::move_press, Session::add_chip, Session::learner_actions, Session::add_actions,
    Session::repeat_actions, Session::clear_faults, Session::act_like, Session::deciding_lines, Session::next_firing, Session::direct, Session::skip_to_result, Session::resumable, Session::shared,
    Session::story, Session::timed_story, Session::script_with_setting, Session::end_at_stop, Session::is_over, Session::continue_with, Session::caption, Session::captions, Session::MOVE_INTERVAL,
    Session::is_network_manual, Session::begin_move, Session::finish_move, Session::step_move, Session::step_move_back, Session::origin_of, Session::rhythm, Session::run_id, Session::runs,
    Session::switch_run, Session::retranslate, Session::open_run, Session::script, Session::script_to_here, Session::script_of, Session::step, Session::outlines, Session::step_back,
    Session::step_to_delivery, Session::back_to_delivery, Session::last_delivery, Session::step_to_event_of, Session::step_to_change, Session::step_to_change_within, Session::play_for,
    Session::follow_script, Session::seek_time, Session::seek_time_fully, Session::back_to, Session::seek_step, Session::seek_far, Session::run_until_healthy, Session::tempo, Session::undo,
    Session::redo, Session::can_redo, Session::can_undo, Session::merge_actions_into_opening, Session::new, Session::play_script, Session::setup, Session::param, Session::setup_now, Session::lab,
    Session::clock, Session::position, Session::end, Session::is_at_end, Session::next_at, Session::problems, Session::followed, Session::has_digest_mismatch, Session::is_untouched,
    Session::waits_for, Session::expectations, Session::tried, Session::tried_here, Session::scene, Session::run, Session::program, Session::service, Session::failures, Session::holds, Session::find,
    Session::digest, Session::marks, Session::inputs, Session::steps, Session::step_at, Session::sentence, Session::sentence_with_ids, Session::metrics_known, Session::left);
  |UndoResult{what,kept,refused}: &UndoResult| ();
  |WhyLink{step,time,node,sentence}: &WhyLink| ();
}
fn faultline_play_announce() {
  use faultline::play::announce::{Announcer, Level, PAUSE_MS, WORDS_MAX};
  (Announcer::answer, Announcer::report, Announcer::queue_events, Announcer::due);
  |it: Level| match it { Level::Off | Level::KeyEvents | Level::All => () };
  (Level::ALL, Level::id, Level::word, Level::read, Level::last_announced);
}
fn faultline_play_batch() {
  use faultline::play::batch::{Axes, Batch, BatchPart, Buckets, Chart, Curve, Curves, Distribution, Measure, Moment, PartResult, Played, RunResult, SEEDS_MAX, SIDE, Shape, Spread, Sweep, Tick, apart,
    figures, setup_difference};
  (Batch::new, Batch::swept, Batch::advance, Batch::total_runs, Batch::played, Batch::setups, Batch::sweep, Batch::measures, Batch::distribution, Batch::script);
  |Buckets{first,width,count}: &Buckets| ();
  (Buckets::fitting, Buckets::start, Buckets::end);
  |Chart{shapes,ticks,logarithmic,tallest}: &Chart| ();
  (Chart::new);
  |Curve{path,medians,over}: &Curve| ();
  (Curve::words);
  |Curves{lines,expected,across,up}: &Curves| ();
  (Curves::new);
  (Distribution::values, Distribution::runs_without_value, Distribution::runs, Distribution::quantile, Distribution::counts, Distribution::share_until);
  |it: Measure| match it { Measure::Figure(_,_) | Measure::Violations | Measure::Between(_,_) => () };
  (Measure::read, Measure::offered, Measure::unit, Measure::words);
  |it: Moment| match it { Moment::Start | Moment::LastAct | Moment::Stage(_,_) | Moment::Holds(_) => () };
  |Played{setup,seed,values,violations,problems,steps,time}: &Played| ();
  (Played::first_nonzero_measure);
  |Shape{bars,line,median}: &Shape| ();
  (Sweep::read, Sweep::param, Sweep::values, Sweep::setups);
  |Tick{at,label}: &Tick| ();
}
fn faultline_play_bench() {
  use faultline::play::bench::{LAB, LONG_RUN, WORKLOADS, Workload, long_session};
  |Workload{id,lab,elements,prepare}: &Workload| ();
}
fn faultline_play_chain() {
  use faultline::play::chain::{ChainStep, chain, service_status};
  |ChainStep{stage,title,detail,note,reached}: &ChainStep| ();
}
fn faultline_play_compare() {
  use faultline::play::compare::{ActedAll, ActionResults, AspectRow, Comparison, Difference, Divergence, Figure, FigureCell, Kind, Measured, MeasuredRun, Move, NOT_APPLICABLE, Outcome, Part, Parting,
    Request, Reversal, RunBehind, SIDES_MAX, Side, SideSetup, Sweep, Tally, pairs, story_for, suggestions};
  |ActedAll{told,changed_past}: &ActedAll| ();
  (ActedAll::is_refused);
  |AspectRow{name,words,measured,contradiction}: &AspectRow| ();
  |Comparison{kind,..}: &Comparison| ();
  (Comparison::act, Comparison::learner_actions, Comparison::designs, Comparison::changed_design_lines, Comparison::decisive_goal, Comparison::design_result, Comparison::first_divergence,
    Comparison::has_leaders, Comparison::figures, Comparison::labelled_figures, Comparison::verdicts, Comparison::single_session, Comparison::has_single_side, Comparison::go, Comparison::play_for,
    Comparison::go_to, Comparison::seek_extending_run, Comparison::go_to_step, Comparison::go_to_event_of, Comparison::query, Comparison::undo, Comparison::redo, Comparison::undo_last,
    Comparison::redo_last, Comparison::can_undo, Comparison::can_redo, Comparison::begin_again, Comparison::new, Comparison::of_one, Comparison::retranslate, Comparison::sides, Comparison::session,
    Comparison::clock, Comparison::end, Comparison::prepare, Comparison::seek, Comparison::next_at, Comparison::step, Comparison::back, Comparison::next_change, Comparison::next_message,
    Comparison::last_message, Comparison::next_event_of, Comparison::forbid);
  |Difference{step,time,told,node,acts}: &Difference| ();
  (Difference::sentence);
  |Divergence{time,outcomes}: &Divergence| ();
  |Figure{name,means,cells,differs,main}: &Figure| ();
  |FigureCell{text,difference}: &FigureCell| ();
  |it: Kind| match it { Kind::Runs | Kind::Setups | Kind::Labs(_) => () };
  |Measured{what,figures,runs}: &Measured| ();
  |MeasuredRun{script,gave}: &MeasuredRun| ();
  |it: Move| match it { Move::Step | Move::Back | Move::NextMessage | Move::LastMessage | Move::NextChange | Move::LastChange => () };
  |Outcome{leaders,failed,broken}: &Outcome| ();
  (Outcome::words);
  |Part{name,what,script}: &Part| ();
  |Request{kind,parts,at,story,notices,is_other,address}: &Request| ();
  (Request::of_designs, Request::read, Request::of_runs, Request::of_setups);
  |Reversal{what,kept,refused}: &Reversal| ();
  |Side{name,what,..}: &Side| ();
  (Side::session, Side::outcome, Side::differs);
  (Sweep::new, Sweep::progress, Sweep::run_next, Sweep::table);
  |Tally{messages,client_messages,most_leaders,leaderless,rivals,failing,broken}: &Tally| ();
}
fn faultline_play_compare_pairs() {
  use faultline::play::compare::pairs::{Aspect, Measure, PAIRS, Pair, Story, available_pairs, find_pair};
}
fn faultline_play_compare_suggestions() {
  use faultline::play::compare::suggestions::{Suggestion, suggestions};
  |Suggestion{title,shows,setup,witness}: &Suggestion| ();
}
fn faultline_play_course() {
  use faultline::play::course::{Chapter, HEADINGS, Heading, Place, Progress, TEXT, WEEKS, allowed_week_counts, challenges_of, lessons_of, notes_of, sections, tasks, tasks_of, tracked_tasks, weeks};
  |Chapter{heading,is_numbered,items}: &Chapter| ();
  |Place{is_done,step}: &Place| ();
  |Progress{0:_}: &Progress| ();
  (Progress::is_done, Progress::next, Progress::add, Progress::read);
}
fn faultline_play_embed() {
  use faultline::play::embed::{Asked, Embed, Frame, Keys, Motion, Notice, Package, ParsedOptions, Public, Request, SNIPPETS, Snippet, Task, Theme, Ui, goals, messages, options, package, snippets};
  |Asked{embed,rest,notices}: &Asked| ();
  |Embed{ui,panels,controls,actions,theme,motion,keys,open,until,speed,play,lock,origin,id}: &Embed| ();
  (Embed::of, Embed::read, Embed::knows, Embed::query, Embed::around, Embed::forbids);
  |Frame{url,title,height}: &Frame| ();
  |it: Keys| match it { Keys::Focus | Keys::Forward | Keys::Off => () };
  (Keys::ALL, Keys::word);
  |it: Motion| match it { Motion::Auto | Motion::Reduce | Motion::Full => () };
  (Motion::ALL, Motion::word);
  |it: Notice| match it { Notice::Done | Notice::Event{index:_,time:_,text:_} | Notice::Stage{fault:_,stage:_,time:_} | Notice::State{state:_} | Notice::Grade(_) | Notice::Check{line:_,pass:_,grade:_}
    | Notice::Uncheck{line:_,grade:_} | Notice::Completed(_) | Notice::Xapi{statement:_} | Notice::Key{key:_} | Notice::FocusExit | Notice::Error{why:_} => () };
  (Notice::topic, Notice::write);
  |Package{title,id,hash,page,graded}: &Package| ();
  (Package::zip, Package::zip_with, Package::zip_with_licences, Package::name);
  |it: Public| match it { Public::Ready{version:_,lab:_} | Public::Height{px:_} => () };
  |it: Request| match it { Request::Hello | Request::Play | Request::Pause | Request::Step | Request::Back | Request::Seek{t:_,step:_} | Request::Reset | Request::Inject{act:_} | Request::GetState |
    Request::SetState{state:_} | Request::GetGrade | Request::Subscribe{to:_} | Request::SetTheme{theme:_} | Request::SetLang{lang:_} | Request::Focus => () };
  |Snippet{place,how,write}: &Snippet| ();
  |Task{text,goals}: &Task| ();
  |it: Theme| match it { Theme::Auto | Theme::Light | Theme::Dark | Theme::Projector | Theme::Contrast => () };
  (Theme::ALL, Theme::word);
  |it: Ui| match it { Ui::Std | Ui::Full | Ui::Min | Ui::None => () };
  (Ui::ALL, Ui::word);
}
fn faultline_play_embed_goals() {
  use faultline::play::embed::goals::{goals};
}
fn faultline_play_embed_messages() {
  use faultline::play::embed::messages::{Grade, HostRequest, LENGTH_MAX, Letter, NAMESPACE, Notice, Public, Request, RequestError, Topic, Unread, VERSION, Verb, statement};
  |Grade{met,of}: &Grade| ();
  (Grade::percent);
  |HostRequest{id,request}: &HostRequest| ();
  (HostRequest::read);
  |it: RequestError| match it { RequestError::NotOurs | RequestError::Malformed{id:_,why:_} => () };
  |it: Topic| match it { Topic::Event | Topic::Stage | Topic::Check | Topic::Xapi | Topic::Key => () };
  |it: Verb| match it { Verb::Initialized | Verb::Interacted | Verb::Passed | Verb::Failed | Verb::Completed => () };
  (Verb::word);
}
fn faultline_play_embed_options() {
  use faultline::play::embed::options::{Action, Asked, Control, Embed, Keys, LOCKED, Motion, Open, ParsedOptions, Part, Theme, Ui};
  |it: Action| match it { Action::Kill | Action::Cut | Action::Partition | Action::Message | Action::Load => () };
  (Action::ALL, Action::word, Action::of, Action::class);
  |it: Control| match it { Control::Play | Control::Step | Control::Back | Control::Message | Control::Scrub | Control::Speed => () };
  (Control::ALL, Control::word);
  |it: Open| match it { Open::Beginning | Open::Moment(_) | Open::Position(_) => () };
  |it: Part| match it { Part::Stage | Part::Space | Part::Strip | Part::Rules | Part::State | Part::Log | Part::Metrics => () };
  (Part::ALL, Part::word);
}
fn faultline_play_embed_package() {
  use faultline::play::embed::package::{Item, Lessons, Package, Task};
  |Item{title,hash,is_challenge}: &Item| ();
  |Lessons{title,items}: &Lessons| ();
  (Lessons::name, Lessons::zip, Lessons::zip_with_licences);
}
fn faultline_play_embed_snippets() {
  use faultline::play::embed::snippets::{Frame, SNIPPETS, Snippet};
}
fn faultline_play_export() {
  use faultline::play::export::{Exporter, FORMATS, Format, card, metrics, quoted, svg, zip};
  (Exporter::new, Exporter::head, Exporter::step, Exporter::tail);
  |it: Format| match it { Format::Text | Format::Csv | Format::JsonLines | Format::ShiViz => () };
  (Format::extension);
}
fn faultline_play_frame() {
  use faultline::play::frame::{ARRIVED_AT, ActField, ActionField, Amount, ArrowEnd, Bar, BarFill, BeliefCrown, CHART_SAMPLE, CHART_WIDTH, CaptionLine, Card, Cell, CellState, Chart, ChartLabel, Cursor,
    DataMiniature, Density, DensityBin, Detail, Diagram, DiagramReader, Direction, FieldKind, FlightPath, Flow, GROUPS, Heap, Ink, LABEL_FONT_SIZE, LOG_COLUMNS, Label, Lane, LanePoint, LaneState,
    Limit, LinkNote, LogCell, LogRow, MessageArrow, NameAt, Newest, NodeCard, Pill, Point, PointKind, Polyline, ROWS_MAX, Rect, Region, Ring, RingLink, Rule, STAGES, SceneExt, Seat, Side, Sign,
    Single, SingleMessage, Slant, SlantEnd, Stretch, StripEntry, StripRow, Tank, Tick, Tie, Toward, Traffic, Upright, VerticalLine, Words, act_fields, act_words, action_fields, action_text, brief,
    caption, chart, chart_name, clock_words, concern, count_call_results, cropped, describe, describe_panel, flight_at, flight_name, format_clock, format_kind, format_metric, format_span,
    groups_apart, in_brief, initials, kind_words, label_at, label_of_node, label_rect, legend, line, link_differences, link_name, link_notes, log_rows, loss_at, loss_label_and_fraction, loss_position,
    message_path, metric_words, node_name, node_states, partition_groups, passages, pill_half, place_pills, plain, preview, qr, role_badge, sequence, short, short_badge, slides, spark_line,
    spoken_name, stage, stage_label, stage_meaning, streams, strip_faults, strip_row, summary, svg, tag, timeline, traffic, way, worksheet, zigzag};
  |Cell{stage,state,reached,gap,shown_at}: &Cell| ();
  (Cell::when);
  |it: CellState| match it { CellState::Ahead | CellState::Done | CellState::Now => () };
  |Chart{height,foot,bars,lines,across,up,marks,note}: &Chart| ();
  |it: NameAt| match it { NameAt::End(_) | NameAt::Below(_,_) => () };
  |Polyline{name,points,name_at}: &Polyline| ();
  |Rule{upright,at,text,name_at}: &Rule| ();
  |StripRow{cells,exit}: &StripRow| ();
}
fn faultline_play_glossary() {
  use faultline::play::glossary::{Term, chapters};
  |Term{name,means,source,labs}: &Term| ();
  (Term::id, Term::english_name);
}
fn faultline_play_headline() {
  use faultline::play::headline::{CheckedHeadline, HeadlinePacer, acts, headline, key_phrase, leader, suggested_actions};
  |CheckedHeadline{id,added,priority,sentence,more,other_faults,..}: &CheckedHeadline| ();
  (CheckedHeadline::of, CheckedHeadline::reviewed, CheckedHeadline::candidates, CheckedHeadline::candidates_with, CheckedHeadline::notice);
  (HeadlinePacer::next, HeadlinePacer::reset, HeadlinePacer::choose);
}
fn faultline_play_import() {
  use faultline::play::import::{FILE_MAX, Import, import};
  |Import{lab,script}: &Import| ();
  (Import::review);
}
fn faultline_play_jobs() {
  use faultline::play::jobs::{Job, RunningTask, Schedule, Task, available_cores, decode, encode, pause, run, run_serialized, run_through_json};
}
fn faultline_play_labels() {
  use faultline::play::labels::{action_label, choice_label, fault_label, message_kind_label, message_label, metrics, setting_label, speed_label};
}
fn faultline_play_lesson() {
  use faultline::play::lesson::{Assignment, AssignmentChecks, Button, CHALLENGES, Card, CardView, CheckOutcome, CheckReport, ChecksView, Choice, Criterion, Deed, DesignGoal, Failure, Goal, GoalReport,
    GoalView, GuessingStrategy, Guidance, Hint, LESSONS, Lesson, LessonCheck, LessonPlayer, LessonSource, LessonSummary, Listed, Missed, MissedGoal, Move, NameSeedCheck, Offers, Outcome, Outline,
    PANELS, Playing, Prompt, Proof, Question, QuestionView, STEPS_MAX, SavedState, SeedsView, Shown, ShownGoal, ShownQuestion, ShownSeeds, ShownTask, SolutionCheckJob, SolutionStep, Spotlight, Task,
    TaskView, Then, Variation, Version, check, earlier_texts, giveaway_warnings, hand_in, is_lesson, listed, outline, paper, read, shuffled_order, submission, text_of, warnings, without_solutions};
  |Assignment{solution,attempts,variations,adversary,allows_skipped_faults}: &Assignment| ();
  |AssignmentChecks{report,..}: &AssignmentChecks| ();
  (AssignmentChecks::new, AssignmentChecks::fail_fast, AssignmentChecks::advance, AssignmentChecks::skipped_runs, AssignmentChecks::first_failure);
  |Button{line,label,action}: &Button| ();
  |Card{step,line,script,texts,then,spotlight,panel}: &Card| ();
  (Card::assignment, Card::with_program);
  |CardView{title,step,steps,heading,texts,question,task,is_done,is_first,is_last,panel,ending}: &CardView| ();
  |CheckReport{finished_runs,passed_runs,total_runs,goals}: &CheckReport| ();
  (CheckReport::RUN_CHECK, CheckReport::is_complete, CheckReport::has_passed, CheckReport::main_failure, CheckReport::view);
  |ChecksView{finished_runs,total_runs,failures,explained_goal}: &ChecksView| ();
  |Choice{line,proof,text,but}: &Choice| ();
  |it: Criterion| match it { Criterion::Design(_) | Criterion::Holds(_,_) | Criterion::Fired(_,_,_) | Criterion::Took(_,_) | Criterion::During(_,_,_) | Criterion::Unviolated(_) |
    Criterion::Upheld(_,_) | Criterion::Given(_) => () };
  |Deed{line,after,words}: &Deed| ();
  |Failure{script,missed,is_violation,error}: &Failure| ();
  (Failure::is_judged, Failure::summary);
  |Goal{line,proof,text}: &Goal| ();
  |GoalReport{text,failed_runs,first_failure}: &GoalReport| ();
  |GoalView{text,is_reached}: &GoalView| ();
  |it: GuessingStrategy| match it { GuessingStrategy::First | GuessingStrategy::Last | GuessingStrategy::Shortest | GuessingStrategy::Longest | GuessingStrategy::WithoutReason => () };
  (GuessingStrategy::ALL, GuessingStrategy::picked_indexes);
  |Guidance{spotlight,buttons,conceals_outcome}: &Guidance| ();
  |Hint{line,text,spotlight}: &Hint| ();
  |Lesson{title,minutes,seed_from_name,steps,cards,recap,outage}: &Lesson| ();
  (Lesson::par, Lesson::without_solutions, Lesson::with_seed);
  (LessonPlayer::card_view, LessonPlayer::guidance, LessonPlayer::plays_after_action, LessonPlayer::direct, LessonPlayer::direct_finished_try, LessonPlayer::solved_position,
    LessonPlayer::design_recovery, LessonPlayer::record, LessonPlayer::programs, LessonPlayer::work_with_program, LessonPlayer::restore, LessonPlayer::show_restored_answers, LessonPlayer::begin,
    LessonPlayer::resume, LessonPlayer::go, LessonPlayer::run_program, LessonPlayer::retranslate, LessonPlayer::is_pointing_hint, LessonPlayer::reveal_hint, LessonPlayer::choose, LessonPlayer::follow,
    LessonPlayer::examine, LessonPlayer::failing_run, LessonPlayer::is_auditing, LessonPlayer::is_under_way, LessonPlayer::time_scale, LessonPlayer::forbids, LessonPlayer::step);
  |LessonSource{text,seed}: &LessonSource| ();
  |LessonSummary{recap,question_count,right_answers,task_count,solved_tasks,solutions_shown}: &LessonSummary| ();
  |Missed{goal,event,reason}: &Missed| ();
  |it: Move| match it { Move::Next | Move::Back | Move::Again | Move::ShowHow | Move::Failed => () };
  |NameSeedCheck{passed_seeds,error,..}: &NameSeedCheck| ();
  (NameSeedCheck::new);
  |it: Offers| match it { Offers::Choices(_) | Offers::Rule(_) => () };
  |Outcome{is_right,said,so,reply,answer,turned}: &Outcome| ();
  |Outline{title,is_challenge,is_outage,minutes,seed_from_name,homework,labs}: &Outline| ();
  |it: Prompt| match it { Prompt::Read | Prompt::Ask(_) | Prompt::Try(_) => () };
  |Question{line,text,offers,until,answer}: &Question| ();
  |QuestionView{text,offers,chosen,outcome}: &QuestionView| ();
  |SavedState{0:_}: &SavedState| ();
  (SavedState::encode, SavedState::decode);
  |SeedsView{passed,of,has_failed,missed}: &SeedsView| ();
  |ShownTask{text,allowed,kinds,is_assignment,settings,is_auditing,goals,seeds,checks,done,trouble,missed,hints,hint_count,solution,has_solution,has_buttons}: &ShownTask| ();
  |SolutionCheckJob{player,source}: &SolutionCheckJob| ();
  |Spotlight{nodes,links,element_names}: &Spotlight| ();
  (Spotlight::new, Spotlight::is_highlighted);
  |Task{line,text,allowed,acts,time,seeds,goals,solution,attempt,assignment,meanwhile,done,hints,buttons}: &Task| ();
  |it: Variation| match it { Variation::Delay(_,_) | Variation::Nodes(_) => () };
  |Version{line,text}: &Version| ();
}
fn faultline_play_lesson_hand_in() {
  use faultline::play::lesson::hand_in::{About, Answer, AttemptPolicy, Broken, CardWork, ClassList, ClassListError, Done, FILE_MAX, FILE_TOO_LARGE, Fraction, Gradebook, Grading, GradingOutput,
    GradingTask, HandIn, InvalidSubmission, Key, LessonRef, Made, QuestionRow, Record, Replay, Row, SEEDS_TRIED, Score, Share, Submission, TaskWork, TimedAction, Tried, Work, WorkRecorder, csv,
    decode_text, find, find_in_plain, for_name, gradebook, is_hidden_path, kept, name_seed_error, name_seed_error_with, normalize_name, questions, questions_csv, saved_work, tidy_name, why_not,
    why_not_with, write};
  |About{id,sum,seed}: &About| ();
  (About::new, About::earlier_text, About::is_compatible_with);
  |Answer{question,choice,is_right}: &Answer| ();
  |it: AttemptPolicy| match it { AttemptPolicy::Best | AttemptPolicy::Last => () };
  |Broken{name,why}: &Broken| ();
  |it: CardWork| match it { CardWork::Answered(_) | CardWork::Tried(_) => () };
  (ClassList::note_unlisted_students, ClassList::read, ClassList::allow_teams, ClassList::grade_columns);
  |it: ClassListError| match it { ClassListError::TooLarge | ClassListError::Archive | ClassListError::NoNameColumn | ClassListError::Empty => () };
  |Fraction{got,of}: &Fraction| ();
  |Gradebook{csv,remarks}: &Gradebook| ();
  (Grading::add, Grading::add_file, Grading::add_lesson, Grading::add_ungradable, Grading::give_up, Grading::progress, Grading::needs, Grading::advance, Grading::rows);
  |HandIn{name,version,about,claims,..}: &HandIn| ();
  (HandIn::shown_how, HandIn::work);
  |Key{about,lesson,..}: &Key| ();
  (Key::new, Key::choice);
  |Made{line,joined}: &Made| ();
  |QuestionRow{task,question,answered,wrong,most_common_wrong_answer}: &QuestionRow| ();
  |Record{work,..}: &Record| ();
  (Record::begin, Record::answered, Record::tried, Record::reached);
  (Replay::new, Replay::advance, Replay::points, Replay::is_outage_solved, Replay::answers, Replay::has_own_work, Replay::into_moments, Replay::finish);
  |Row{name,task,seed_of_name,score,shown_how,is_as_claimed,equal_to,nearly_equal_to,note,file,id,points,is_other_version,group,answers_given}: &Row| ();
  (Row::digest_status);
  |Score{answers,goals,seeds,digest}: &Score| ();
  (Score::is_full);
  |TaskWork{was_reached,was_shown,acts,orders,program,until}: &TaskWork| ();
  (TaskWork::from_shift, TaskWork::of);
}
fn faultline_play_lesson_paper() {
  use faultline::play::lesson::paper::{Leaf, OnPaper, PaperCard, PaperChoice, PaperPrompt, PaperQuestion, PaperTask, leaves, link_of, paper_cards};
  |Leaf{heading,texts,then}: &Leaf| ();
  |it: OnPaper| match it { OnPaper::Nothing | OnPaper::Question(_) | OnPaper::Task(_) => () };
  |PaperChoice{text,code,is_right,but}: &PaperChoice| ();
  |PaperQuestion{text,choices,answer,run,asked}: &PaperQuestion| ();
  |PaperTask{text,allowed,acts,time,goals,solution,program,done}: &PaperTask| ();
}
fn faultline_play_link() {
  use faultline::play::link::{Acts, Arrival, CUT, HASH_MAX, Link, LinkActions, Look, READABLE_MAX, Reader, Reading, SPEEDS, encode, is_packed, opened_at, other_version, pairs, place, read_actions,
    read_acts, seal, unpack, unseal};
  |it: Arrival| match it { Arrival::Whole | Arrival::Edited | Arrival::Unplaced | Arrival::Cut => () };
  |Link{setup,scenario,lines,digest,at,look}: &Link| ();
  (Link::new, Link::of_script, Link::of_scenario, Link::script, Link::story, Link::is_graded, Link::hash, Link::short_hash, Link::share_route, Link::read, Link::read_by);
  |Look{theme,speed,view}: &Look| ();
  |Reader{acts,script}: &Reader| ();
  |Reading{link,notices}: &Reading| ();
  (Reading::startable);
}
fn faultline_play_narrate() {
  use faultline::play::narrate::{Narrator, PRINT_RULE, capital, capitalized};
  (Narrator::new, Narrator::sentence);
}
fn faultline_play_outage() {
  use faultline::play::outage::{Chart, ChartSeries, Counterfactual, Dashboard, Debrief, ErrorBudget, IncidentMessage, IncidentReport, IssueActionError, IssuedAction, IssuedActionView, LogRule,
    OnCallShift, OperatorAction, Outage, OutageMetric, Plan, PlanError, PlanStep, RunSummary, ShiftEnd, ShiftError, ShiftLink, ShiftLinkError, THINKING_TIME_SECONDS, Traffic, check, check_seed,
    format_time_of_day, pack_text, unpack_text};
  |Chart{line,title,figure,mark}: &Chart| ();
  |ChartSeries{title,unit,shows_failures,values,baseline,reference_line}: &ChartSeries| ();
  (ChartSeries::format_value, ChartSeries::format_latest, ChartSeries::axis_top);
  |Counterfactual{line,text,setup}: &Counterfactual| ();
  |Dashboard{start_minute,now,alert,failing_since,is_failing,traffic,charts,budget,actions,issued_actions,is_action_in_progress,incident_channel,logs,end}: &Dashboard| ();
  (Dashboard::time_of_day);
  |Debrief{learner_run,without_action,counterfactual}: &Debrief| ();
  (Debrief::new);
  |ErrorBudget{total,remaining,exhausted_at}: &ErrorBudget| ();
  |IncidentMessage{at,from,text}: &IncidentMessage| ();
  (IncidentMessage::author);
  |IncidentReport{source,facts,model_differences,labs}: &IncidentReport| ();
  |it: IssueActionError| match it { IssueActionError::UnknownAction | IssueActionError::OffDuty | IssueActionError::Busy => () };
  |IssuedAction{action,at}: &IssuedAction| ();
  |IssuedActionView{action,at,done_at}: &IssuedActionView| ();
  |LogRule{line,metric,is_above,threshold,text}: &LogRule| ();
  (OnCallShift::dashboard, OnCallShift::summary, OnCallShift::cancel_action, OnCallShift::update_recorder, OnCallShift::counts_jobs, OnCallShift::turned_away, OnCallShift::remaining_hold,
    OnCallShift::new, OnCallShift::replay, OnCallShift::play, OnCallShift::catch_up, OnCallShift::now, OnCallShift::end, OnCallShift::issued_actions, OnCallShift::digest, OnCallShift::issue_action,
    OnCallShift::advance, OnCallShift::budget_spent);
  |OperatorAction{line,label,duration_seconds,lines}: &OperatorAction| ();
  |Outage{setup,start_minute,availability_goal,budget_seconds,hold_seconds,extra_seeds,alert,runbook,charts,log_rules,hidden_lines,actions,solutions,failing_plans,hints,counterfactual,report}:
    &Outage| ();
  (Outage::with_seed, Outage::with_counterfactual_design, Outage::has_counterfactual, Outage::without_fault);
  (OutageMetric::unit, OutageMetric::shows_failures);
  |Plan{line,steps}: &Plan| ();
  (Plan::read, Plan::action_indexes, Plan::describe);
  |it: PlanError| match it { PlanError::UnknownAction{step:_,labels:_} | PlanError::InvalidWait(_) => () };
  |it: PlanStep| match it { PlanStep::Wait(_) | PlanStep::Action(_) => () };
  |RunSummary{end,duration,budget_spent,failed_percent,script,alert_step}: &RunSummary| ();
  (RunSummary::alert_second, RunSummary::script_with_cause, RunSummary::describe_result);
  |it: ShiftEnd| match it { ShiftEnd::Restored | ShiftEnd::BudgetSpent | ShiftEnd::TimeUp | ShiftEnd::NoAlert => () };
  |it: ShiftError| match it { ShiftError::Setup(_) | ShiftError::RejectedAction(_) => () };
  |ShiftLink{seed,issued_actions,now}: &ShiftLink| ();
  (ShiftLink::query, ShiftLink::read);
  |Traffic{served,failed,failed_share}: &Traffic| ();
}
fn faultline_play_press() {
  use faultline::play::press::{Press, Presses};
  |Press{inputs,button,..}: &Press| ();
  (Press::label, Press::contains);
  (Presses::of, Presses::updated, Presses::all, Presses::at_step);
}
fn faultline_play_program() {
  use faultline::play::program::{Change, DiffLine, Mark, MarkKind, Place, changes, indent, marks, marks_as_json, marks_at_start, new_line, outdent, places, warnings};
  |Change{replaced,new,marked}: &Change| ();
  |it: DiffLine| match it { DiffLine::Same(_,_) | DiffLine::Added(_,_) | DiffLine::Removed(_) | DiffLine::Gap => () };
  |Mark{line,kind,label,message,callers}: &Mark| ();
  |it: MarkKind| match it { MarkKind::Error | MarkKind::Warning | MarkKind::Waiting => () };
  |Place{node,line,error}: &Place| ();
}
fn faultline_play_script() {
  use faultline::play::script::{ACTS, Act, Action, Condition, Finding, LINES_MAX, Line, Names, Party, Reviewed, Script, ScriptError, TEXT_MAX, TIME_MAX, Template, Trigger, VERDICTS, VerdictCondition,
    any_input, change_setup, check, choose, comments, find, lab_named, lab_of, no_scenario, read_act, read_action, read_condition, read_line, read_with, review, values};
  |it: Act| match it { Act::Input(_) | Act::Expect(_) | Act::Say(_) | Act::Stop => () };
  |it: Condition| match it { Condition::Sent{kind:_,from:_,to:_} | Condition::Means(_,_) | Condition::MeansSome(_) | Condition::Goal(_) | Condition::Shows(_,_) | Condition::Not(_) |
    Condition::Verdict(_) => () };
  |Finding{error,is_fatal}: &Finding| ();
  |Line{number,trigger,act}: &Line| ();
  (Line::is_one_time_expectation, Line::is_expectation_or_caption);
  |it: Party| match it { Party::Anybody | Party::Node(_) | Party::Selector(_) => () };
  |Reviewed{script,findings}: &Reviewed| ();
  (Template::input, Template::fixed, Template::words);
  |it: Trigger| match it { Trigger::At(_) | Trigger::After(_) | Trigger::Before(_) | Trigger::When(_) | Trigger::Every(_) => () };
  |it: VerdictCondition| match it { VerdictCondition::AnyFaultAtStage(_) | VerdictCondition::FaultAtStage(_,_) | VerdictCondition::FaultCount(_) | VerdictCondition::Unserved | VerdictCondition::Damage
    | VerdictCondition::RequestCount(_,_) => () };
  (VerdictCondition::holds, VerdictCondition::describe);
}
fn faultline_play_script_values() {
  use faultline::play::script::values::{link_setting, node, param, share, skew, span, time, whole};
}
fn faultline_play_search() {
  use faultline::play::search::{Act, Attack, AttackResult, Attacked, Counterexample, DEFAULT_FAILURE_DURATION, DesignJob, DesignTrial, Failure, Found, Hunt, LASTS, Plan, Progress, RUNS, RUNS_MAX,
    RoundReport, Search, SearchRound, Target, TimedInput, Walkthrough, applicable_promises, attack, heal_everything, healing, replay, run_until, script, shrink};
  |Act{at,input}: &Act| ();
  |Attack{time,pace,wipe}: &Attack| ();
  |AttackResult{acts,run,failure}: &AttackResult| ();
  (AttackResult::again, AttackResult::act);
  |Counterexample{setup,acts,target,step,time,end,why,is_survived}: &Counterexample| ();
  (Counterexample::script, Counterexample::story);
  |DesignJob{setup,search}: &DesignJob| ();
  |Failure{setup,acts,violation}: &Failure| ();
  (Failure::script);
  (Hunt::new, Hunt::for_promise, Hunt::default_promise, Hunt::plan, Hunt::advance, Hunt::stop_exploring, Hunt::resume, Hunt::progress, Hunt::effort, Hunt::found, Hunt::walkthrough,
    Hunt::nothing_found, Hunt::remarks);
  |Plan{setup,target,lasts,wipe,runs}: &Plan| ();
  (Plan::new);
  |Progress{runs,events,acts}: &Progress| ();
  |it: Target| match it { Target::Invariants | Target::Invariant(_) | Target::Users | Target::Goal(_) | Target::Not(_) => () };
  (Target::read, Target::likely, Target::offered, Target::means, Target::lasts);
  |Walkthrough{steps,start,rhythm,..}: &Walkthrough| ();
}
fn faultline_play_selftest() {
  use faultline::play::selftest::{Outcome, RUNS, run, runs, setup};
  |Outcome{setup,steps,digest}: &Outcome| ();
}
fn faultline_play_sources() {
  use faultline::play::sources::{Source, parse, write};
}
fn faultline_play_strip() {
  use faultline::play::strip::{Cell, CellState, ROWS_MAX, STAGES, StripRow, concern, describe, stage_meaning, strip_faults, strip_row};
}
fn faultline_play_words() {
  use faultline::play::words::{SceneExt, brief, clock_words, cropped, flight_name, format_clock, format_kind, format_metric, format_span, groups_apart, initials, kind_words, link_differences,
    link_name, metric_words, node_name, node_states, partition_groups, plain, role_badge, short, spoken_name, summary};
}
fn faultline_sim() {
  use faultline::sim::{Audience, Belief, Broken, Cause, Change, Claim, Condition, Cx, Digest, Fact, FaultId, Field, Firing, Held, Input, InputError, Latency, LinkSettings, Look, Loss, Message,
    MessageLabel, Metric, MsgId, NodeCaption, NodeId, NodeView, Outcome, Panel, Ppm, Protocol, Request, RequestLog, RequestTrace, Roster, Scene, Sent, SentMessage, Service, SharedVec, Span, Spec,
    Standing, Step, StepIndex, Time, Topic, Value, Violation, World, append, claim, exactly, faults, fixtures, id, input, labels, linearizability, network, panel, program, protocol, requests, rng,
    shared_vec, sorting, spec, stage, text, time, trace, tracing, view, world};
}
fn faultline_sim_faults() {
  use faultline::sim::faults::{Alarm, FAILURES_MAX, FaultRecord, FaultStage, Findings, HISTORY_MAX, HOLD_MAX, HistoryEntry, Ledger, NOT_SERVED, RECORDS_MAX, Reached, SETUP, Stage, StageChange};
}
fn faultline_sim_fixtures() {
  use faultline::sim::fixtures::{node, scene};
}
fn faultline_sim_id() {
  use faultline::sim::id::{FaultId, MsgId, NodeId, Ppm, StepIndex};
}
fn faultline_sim_input() {
  use faultline::sim::input::{DELAY_MAX, Input, InputError, SKEW_MAX_PPM};
}
fn faultline_sim_labels() {
  use faultline::sim::labels::{MessageLabel, NodeCaption, Topic};
}
fn faultline_sim_linearizability() {
  use faultline::sim::linearizability::{Act, Answer, CONFIGURATIONS_MAX, History, Object, OpId, Operation, PENDING_MAX, Register, RegisterOp, Store, UNDER_WAY_MAX, Verdict};
}
fn faultline_sim_network() {
  use faultline::sim::network::{LATENCY_MAX, Latency, LinkSettings};
}
fn faultline_sim_panel() {
  use faultline::sim::panel::{Block, BreakerState, Curve, Demand, Form, Lever, Line, LogEntry, Mark, NOW, Panel, PanelTable, Passage, Pool, Scale, Waiting, format_time, moment};
}
fn faultline_sim_program() {
  use faultline::sim::program::{Frame, NodeProgram, OutputLine, ProgramError, ProgramState};
}
fn faultline_sim_protocol() {
  use faultline::sim::protocol::{Cx, Message, Protocol, Roster, exactly};
}
fn faultline_sim_requests() {
  use faultline::sim::requests::{Audience, INTERVALS_MAX, Outcome, OutcomeCounts, Request, RequestHistory, RequestLog, WINDOW};
}
fn faultline_sim_rng() {
  use faultline::sim::rng::{Purpose, Rng, mix};
}
fn faultline_sim_shared_vec() {
  use faultline::sim::shared_vec::{SharedVec};
}
fn faultline_sim_sorting() {
  use faultline::sim::sorting::{sort, sort_by};
}
fn faultline_sim_spec() {
  use faultline::sim::spec::{Broken, Service, Spec, Violation};
}
fn faultline_sim_stage() {
  use faultline::sim::stage::{Act, Barrier, Bracket, Call, Card, Cell, Cells, Chain, ClickAction, Coins, Column, Curve, Dot, Edge, Emblem, Fan, Figure, Graph, GraphSlot, Grid, GridRow, Headline, Hop,
    Key, Lane, Layer, Look, Machine, NodeCard, NodeGroup, Part, PartKind, People, Phases, Pieces, PlaceKind, Places, Plot, Post, Priority, Race, Range, Ranges, Request, ResponsiveTable, Ripples,
    Route, Runner, Saying, Scale, Shape, Side, Sign, Size, Stage, Step, StepArrow, Stream, Stretch, Stroke, SuggestedAction, Tank, Text, Ticks, Timeline, TimelineInterval, TimelineMarker, Tone, Touch,
    Transmission, Unit, UnitOutline, VisibilityCondition, Way, Weight, What, Wire};
}
fn faultline_sim_text() {
  use faultline::sim::text::{CAPACITY, Text, append_display};
}
fn faultline_sim_time() {
  use faultline::sim::time::{Span, Time};
}
fn faultline_sim_trace() {
  use faultline::sim::trace::{Cause, Change, Digest, Firing, Held, Loss, Sent, SentMessage, Step, TimerSet};
}
fn faultline_sim_tracing() {
  use faultline::sim::tracing::{SpanEvent, SpanId, SpanKind, SpanOutcome, TraceId};
}
fn faultline_sim_view() {
  use faultline::sim::view::{Belief, Condition, DeliveryOutcome, Envelope, Fate, Field, Flight, Look, Metric, NodeView, Scene, SceneLink, SceneNode, SceneTimer, Standing, Value};
}
fn faultline_sim_world() {
  use faultline::sim::world::{Flight, FlightKey, Happening, IN_FLIGHT_MAX, Last, LastStep, StepKind, World};
}
