fn sim() {
  use faultline_sim::{Audience, Belief, Broken, Cause, Change, Condition, Cx, Digest, FaultId, Field, Firing, Held, Input, InputError, Latency, LinkSettings, Look, Loss, Message, MessageLabel, Metric,
    MsgId, NodeCaption, NodeId, NodeView, Outcome, Panel, Ppm, Protocol, Request, RequestLog, Roster, Scene, SentMessage, Service, SharedVec, Span, Spec, Standing, Step, StepIndex, Time, Topic, Value,
    Violation, World, append, exactly, faults, id, input, labels, linearizability, network, panel, program, protocol, requests, rng, shared_vec, spec, stage, text, time, trace, view, world};
  |it: Audience| match it { Audience::Clients(_,_) | Audience::Items(_,_) | Audience::Crowd(_) | Audience::Dependents => () };
  |Belief{about,believes,truth,right,note}: &Belief| ();
  |Broken{invariant,why}: &Broken| ();
  |it: Cause| match it { Cause::Start | Cause::Deliver(_) | Cause::Timer(_) | Cause::Input{input:_,fault:_,message:_} | Cause::Undelivered{message:_,why:_} | Cause::Held(_) => () };
  |Change{field,old,new,notable}: &Change| ();
  |it: Condition| match it { Condition::Up | Condition::Paused | Condition::Down => () };
  (Condition::word);
  (Digest::value, Digest::text);
  |FaultId(_): &FaultId| ();
  |Field{name,value,notable}: &Field| ();
  |Firing{rule,because}: &Firing| ();
  |it: Held| match it { Held::Message(_) | Held::Timer(_) => () };
  |it: Input| match it { Input::Crash(_) | Input::Restart(_) | Input::Wipe(_) | Input::Pause(_) | Input::Resume(_) | Input::Slow(_,_) | Input::SlowDisk(_,_) | Input::Skew(_,_) | Input::Cut(_,_) |
    Input::Heal(_,_) | Input::HealAll | Input::Partition(_) | Input::Link(_,_,_) | Input::Drop(_) | Input::Duplicate(_) | Input::Delay(_,_) | Input::Hurry(_) | Input::Corrupt(_) |
    Input::FireTimer(_,_) | Input::Command(_,_) | Input::Fault(_,_) | Input::Set(_,_) => () };
  (Input::is_fault, Input::node, Input::message);
  |InputError(_): &InputError| ();
  |it: Latency| match it { Latency::Constant(_) | Latency::Uniform{min:_,max:_} | Latency::LogNormal{median:_,sigma:_} | Latency::Pareto{min:_,alpha:_} => () };
  (Latency::draw);
  |LinkSettings{latency,loss,duplication,corruption}: &LinkSettings| ();
  (LinkSettings::weakness, LinkSettings::reliable, LinkSettings::set);
  |it: Look| match it { Look::Leader | Look::Candidate | Look::Follower | Look::Client | Look::Server | Look::Store | Look::Relay => () };
  |it: Loss| match it { Loss::Lost | Loss::Cut | Loss::Dropped | Loss::Corrupted | Loss::Down | Loss::Overflow => () };
  (Loss::of);
  |MessageLabel{text,topic,is_reply}: &MessageLabel| ();
  |Metric{name,unit,value}: &Metric| ();
  |MsgId(_): &MsgId| ();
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
  |Ppm(_): &Ppm| ();
  (Ppm::NEVER, Ppm::ALWAYS, Ppm::percent);
  (Request::new, Request::of, Request::client, Request::count, Request::gives_up);
  (RequestLog::service, RequestLog::next_change, RequestLog::new, RequestLog::history, RequestLog::damage, RequestLog::send, RequestLog::answer, RequestLog::answer_some, RequestLog::answer_flawed,
    RequestLog::withdraw, RequestLog::withdraw_some, RequestLog::withdraw_all, RequestLog::add_damage, RequestLog::set_wronged, RequestLog::sample, RequestLog::report, RequestLog::advance);
  (Roster::new, Roster::named, Roster::members, Roster::ids, Roster::all, Roster::slot);
  |Scene{time,next_step,nodes,messages,links,default_link,faults,false_alarms,error,service,failures,requests,damage,violations,metrics,panels,stage}: &Scene| ();
  |SentMessage{message,fate,copy_of}: &SentMessage| ();
  |Service{users,failing,total,failed}: &Service| ();
  (Service::served);
  |Span(_): &Span| ();
  (Span::ZERO, Span::from_us, Span::from_ms, Span::from_secs, Span::us, Span::to_script);
  |it: Standing| match it { Standing::Votes | Standing::VotesInBoth | Standing::VotesInNew | Standing::VotesInOld | Standing::Learns | Standing::Outside => () };
  (Standing::word);
  |Step{index,time,node,cause,parent,blames,fired,sent,changes,timers,picks,saved,faults,violation}: &Step| ();
  (Step::is_turning_point);
  |Time(_): &Time| ();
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
  (Ledger::is_starting, Ledger::next_change, Ledger::faults, Ledger::alarms, Ledger::fresh, Ledger::error, Ledger::service, Ledger::failures);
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
fn sim_linearizability() {
  use faultline_sim::linearizability::{Answer, CONFIGURATIONS_MAX, History, Object, OpId, Operation, PENDING_MAX, Register, RegisterOp, Store, Verdict};
  |it: Answer| match it { Answer::Value(_) | Answer::Done | Answer::Swapped(_) => () };
  |OpId{client,number}: &OpId| ();
  |it: RegisterOp| match it { RegisterOp::Get | RegisterOp::Put(_) | RegisterOp::Delete | RegisterOp::Cas{expected:_,new:_} => () };
  |it: Verdict| match it { Verdict::Explained | Verdict::Broken | Verdict::Unknown => () };
}
fn sim_network() {
  use faultline_sim::network::{LATENCY_MAX, Latency, LinkSettings};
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
  use faultline_sim::protocol::{Cx, Message, Protocol, Roster, exactly};
}
fn sim_requests() {
  use faultline_sim::requests::{Audience, INTERVALS_MAX, Outcome, OutcomeCounts, Request, RequestHistory, RequestLog, WINDOW};
  (OutcomeCounts::harmed, OutcomeCounts::served);
  (RequestHistory::totals, RequestHistory::intervals);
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
  use faultline_sim::stage::{Barrier, Bracket, Call, Card, Cell, Cells, Chain, ClickAction, Coins, Column, Curve, Dot, Edge, Emblem, Fan, Figure, Graph, GraphSlot, Grid, GridRow, Headline, Hop, Key,
    Lane, Layer, Look, Machine, NodeCard, NodeGroup, Part, PartKind, People, Phases, Pieces, PlaceKind, Places, Plot, Priority, Race, Range, Ranges, Request, ResponsiveTable, Ripples, Route, Runner,
    Scale, Shape, Side, Sign, Size, Stage, Step, StepArrow, Stream, Stroke, SuggestedAction, Tank, Text, Ticks, Timeline, TimelineInterval, TimelineMarker, Tone, Transmission, Unit, UnitOutline,
    VisibilityCondition, Wire};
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
  |Key(_,_): &Key| ();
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
  (Stage::table, Stage::shows_network, Stage::conceal, Stage::requests);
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
  (Flight::key);
  |LastStep{index,time,node,happening,..}: &LastStep| ();
  |it: StepKind| match it { StepKind::Start | StepKind::Deliver{from:_,msg:_} | StepKind::Timer | StepKind::Asked | StepKind::Disturbed | StepKind::Undelivered | StepKind::Held => () };
}
fn kit() {
  use faultline_kit::{Assumption, BREAKS, DOWN, Definition, Formula, Lab, LabTopic, Listing, Message, Nothing, PROGRAM_PLACE, Param, Promise, Recipients, RuleText, Rulebook, Run, Running, SWITCH,
    Scenario, Setup, Study, Variant, VariantKind, Witness, backoff, breaker, budget, catalogue, challenges, check_live_param, choices, config, design, detection, earlier, goals, jobs, join, lessons,
    outages, params, path, records, register_catalogue, rules, run_until, say_why, script_word, variants, words};
  |it: Assumption| match it { Assumption::DisksSurvive | Assumption::LiarsWithinLimit | Assumption::WithoutSettings(_) => () };
  |Definition{name,means}: &Definition| ();
  (Definition::keyword, Definition::needs_request, Definition::example);
  |Formula{name,figure,value}: &Formula| ();
|Lab{id,title,section,topics,summary,tagline,thumbnail,params,beside_stage,variants,rules,invariants,goals,recovers_to,promises,selectors,commands,faults,targets,liars_max,scenarios,studies,formulas,lessons,challenges,outages,earlier,labels,notes,ring_only,program,designer,start}:
    &Lab| ();
  (Lab::EMPTY, Lab::all_selectors, Lab::words_for_nodes, Lab::variant, Lab::param, Lab::scenario, Lab::tunable_params, Lab::turned, Lab::rulebook, Lab::listing, Lab::is_target, Lab::commands_of,
    Lab::faults_of);
  |it: LabTopic| match it { LabTopic::Crashes | LabTopic::Partitions | LabTopic::Overload => () };
  |Listing{id,title,section,summary,tagline,thumbnail,scenarios,breaks,ring_only}: &Listing| ();
  |Param{name,label,unit,choices,range,default,live,meaning}: &Param| ();
  (Param::number, Param::choice, Param::of, Param::words, Param::live, Param::meaning, Param::text, Param::read);
  |Promise{challenge,target_property,failure_description,min_duration,effect_delay,actions,outlasts_faults,assumption}: &Promise| ();
  (Promise::new, Promise::with_failure_description, Promise::with_min_duration, Promise::outlasting_faults_by, Promise::with_effect_delay, Promise::with_actions, Promise::relying_on);
  |Recipients{keywords,..}: &Recipients| ();
  (Recipients::node, Recipients::with_letter, Recipients::all_except, Recipients::includes);
  |Scenario{id,title,shows,script}: &Scenario| ();
  |Setup{seed,..}: &Setup| ();
  (Setup::new, Setup::lab, Setup::variant, Setup::corrected, Setup::set_variant, Setup::set_param, Setup::param, Setup::text, Setup::program, Setup::written_program, Setup::set_program,
    Setup::check_order, Setup::start);
  |Study{title,scenario,seeds,versus,across,measure,against}: &Study| ();
  |Variant{name,kind,what,witnesses}: &Variant| ();
  (Variant::mutation);
  |it: VariantKind| match it { VariantKind::Corrected | VariantKind::AsPrinted | VariantKind::Mutation => () };
  |Witness{flaw,shows,script,breaks}: &Witness| ();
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
  use faultline_kit::design::{Audit, AuditFn, Control, DesignError, DesignRun, DesignSearch, Designer, EditFn, Form, FormEdit, FormSubject, GoalStatus, PART_METRICS_TITLE, SearchReport, Section,
    Slider, TextError};
  |it: Control| match it { Control::Slider(_) | Control::Choice{key:_,label:_,options:_,chosen:_} | Control::Switch{key:_,label:_,is_on:_} | Control::Name{key:_,label:_,value:_} |
    Control::Button{key:_,label:_,about:_} | Control::Link{label:_,detail:_,subject:_} | Control::Action(_) | Control::Note(_) | Control::Warning(_) | Control::Attempts{attempts:_,goal:_} => () };
  |it: DesignError| match it { DesignError::InvalidDesign(_) | DesignError::InvalidEdit(_) | DesignError::InvalidGoal(_) | DesignError::MissedGoal(_) => () };
  (DesignError::message);
  |Designer{check,form,edit,search,audit}: &Designer| ();
  |Form{eyebrow,title,line,header_buttons,sections,add_part_buttons,load_slider}: &Form| ();
  |FormEdit{text,subject}: &FormEdit| ();
  |it: FormSubject| match it { FormSubject::Whole | FormSubject::Part(_) | FormSubject::Call(_,_) => () };
  |GoalStatus{part,required_fraction,time_limit,total_requests,served_in_time}: &GoalStatus| ();
  (GoalStatus::is_met, GoalStatus::from_scene);
  |SearchReport{verdict,is_broken,title,description,advice,search_scope,single_points_of_failure,script,runs,events}: &SearchReport| ();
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
  use faultline_kit::detection::stage::{Beats, belief, brief, monitored_node_figure, node, repair_actions, truth};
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
fn kit_jobs() {
  use faultline_kit::jobs::{Answer, CONFIG_FORWARD, DONE_ONCE, Decision, FENCED, FENCING, IDEMPOTENT, IN_ORDER, JOB, Job, JobClient, JobMonitor, JobMsg, JobProtocol, JobRule, JobTimer, JobView, Jobs,
    LEASE, LeaderState, MONOTONIC, RULES, Record, Request, Storage, TAKES_ANY_TOKEN, WORKERS, WRITES_KEPT};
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
fn kit_path() {
  use faultline_kit::path::{AfterCall, Arrivals, BATCH, CAPACITY, CLIENT, CLIENT_RECIPIENTS, CallId, CallResult, Capacity, Class, Config, DELAY, DROP, Dequeue, FAILING, Flow, Job, Key, Latencies,
    Load, MEND, Mechanism, Msg, Nothing, Outcome, PATTERN, PathCx, PathNode, PathRule, Plan, Pool, QUEUE_HOLDS, REQUEST, REQUEST_INVALID, RULES, Rejection, Request, Rule, SERVER_RECIPIENTS, SLOW,
    SequenceMap, Step, THREADS_HOLD, Timer, USERS, Validity, Work, callees_in_chain, flow, forwarded_outcome, health, is_too_late, latency, littles_law, load, mechanism, message, meter, next_service,
    panels, params, pools, queue, record_requests, rule, shares, stage, unit, validate};
  |it: AfterCall| match it { AfterCall::Answer(_) | AfterCall::Again(_) | AfterCall::Stay => () };
  |it: Arrivals| match it { Arrivals::ByHand | Arrivals::Constant | Arrivals::Poisson | Arrivals::Burst | Arrivals::Ramp | Arrivals::Batch | Arrivals::Closed => () };
  (Arrivals::of);
  |CallId(_): &CallId| ();
  |Capacity{threads,queue}: &Capacity| ();
  (Capacity::within);
  |Class(_): &Class| ();
  |it: Dequeue| match it { Dequeue::Take(_) | Dequeue::Drop(_,_) | Dequeue::Nobody => () };
  |Flow{total,called,again,late,wasted,gone,latencies,..}: &Flow| ();
  (Flow::waiting, Flow::last_second, Flow::serves, Flow::over_time, Flow::service, Flow::panel);
  |Key(_): &Key| ();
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
  (Health::is_healthy, Health::is_well, Health::set_capacity, Health::threads, Health::set_pattern, Health::fails, Health::word);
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
  use faultline_kit::path::message::{BATCH_MAX, CallId, Class, Command, Fault, Key, Msg, Nothing, Outcome, Reply, Request, Timer, Validity};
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
    outcome_dots, pool_usage, recent_outcomes, repair_action, server, set, state, threads, users, users_figure, waiting};
  |PoolUsage{threads,lost,busy,busy_for_nobody,waiting,abandoned}: &PoolUsage| ();
}
fn kit_path_validate() {
  use faultline_kit::path::validate::{overload, timeout_too_short};
}
fn kit_records() {
  use faultline_kit::records::{Answer, Client, ClientSettings, ClientTimer, Memory, Number, RULES, RecordProtocol, RecordRule, Request, Truth, parse_request};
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
fn kit_words() {
  use faultline_kit::words::{capitalized, format_list, keyword_length, to_keyword_bytes};
}
fn play() {
  use faultline_play::{ActionFilter, ActionResult, CHANGE_MAX, Chip, ChipEdit, EditResult, ExpectationResult, FIRINGS_MAX, Finder, Halt, Limits, LogFilter, METRICS_MAX, Mark, MarkKind, Marks,
    MoveResult, Origin, Outcome, Problem, ProblemKind, REPLAY_MAX, RUNS_MAX, Recorded, Rhythm, RunId, RunTab, STEPS_MAX, STEPS_PER_MOVE_MAX, Samples, ScheduledAction, Script, ScriptError, Session,
    UndoResult, WhyLink, WhySubject, announce, batch, bench, chain, compare, course, embed, export, glossary, headline, import, jobs, labels, lesson, link, narrate, outage, program, run_script,
    script, search, selftest, sources, strip, watch_script, words};
  |ActionResult{step,kept}: &ActionResult| ();
  |Chip{time,step,words,scripted,ahead,refused}: &Chip| ();
  |it: ChipEdit| match it { ChipEdit::Delete | ChipEdit::Change{time:_,words:_} => () };
  |EditResult{kept,refused,chip}: &EditResult| ();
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
  (Outcome::scene, Outcome::is_success, Outcome::is_well, Outcome::holds, Outcome::has_broken);
  |Problem{kind,line,step,time,message}: &Problem| ();
  |it: ProblemKind| match it { ProblemKind::Refused | ProblemKind::Expectation | ProblemKind::NeverReached | ProblemKind::Digest | ProblemKind::Limit | ProblemKind::Late => () };
  |Recorded{step,time,input,crowded,line,joined}: &Recorded| ();
  (Recorded::is_scripted);
  (Rhythm::end, Rhythm::actions, Rhythm::passes, Rhythm::mean, Rhythm::on_screen);
  |RunId(_): &RunId| ();
  (RunId::name);
  |RunTab{id,name,end,current,origin}: &RunTab| ();
  (Samples::is_other, Samples::note, Samples::panels);
  |Script{setup,lines,digest}: &Script| ();
  (Script::with_variant);
  |ScriptError{line,column,message}: &ScriptError| ();
  (Session::forbid, Session::permits, Session::permit_chip, Session::act, Session::act_too, Session::act_from_text, Session::act_in_words, Session::input_of, Session::check_input, Session::would_take,
    Session::has_own_faults, Session::start_over, Session::back_to_change, Session::chips, Session::edit_chip, Session::add_chip, Session::learner_actions, Session::deeds, Session::add_actions,
    Session::add_deeds, Session::clear_faults, Session::act_like, Session::resumable, Session::shared, Session::story, Session::timed_story, Session::end_at_stop, Session::is_over,
    Session::continue_with, Session::go_on_with, Session::caption, Session::origin_of, Session::rhythm, Session::why, Session::run_id, Session::runs, Session::switch_run, Session::open_run,
    Session::script, Session::script_to_here, Session::script_of, Session::step, Session::step_back, Session::step_to_delivery, Session::back_to_delivery, Session::last_delivery,
    Session::step_to_event_of, Session::step_to_change, Session::step_to_change_within, Session::play_for, Session::follow_script, Session::seek_time, Session::back_to, Session::seek_step,
    Session::seek_far, Session::tempo, Session::undo, Session::redo, Session::can_redo, Session::can_undo, Session::new, Session::play_script, Session::setup, Session::param, Session::setup_now,
    Session::lab, Session::clock, Session::position, Session::end, Session::is_at_end, Session::next_at, Session::problems, Session::followed, Session::has_digest_mismatch, Session::is_another_run,
    Session::is_untouched, Session::waits_for, Session::expectations, Session::tried, Session::tried_here, Session::scene, Session::program, Session::service, Session::failures, Session::holds,
    Session::find, Session::digest, Session::marks, Session::inputs, Session::steps, Session::step_at, Session::sentence, Session::metrics_known, Session::left);
  |UndoResult{what,kept,refused}: &UndoResult| ();
  |WhyLink{step,time,node,sentence}: &WhyLink| ();
  |it: WhySubject| match it { WhySubject::Step(_) | WhySubject::Message(_) | WhySubject::State(_,_) | WhySubject::Arrival(_,_) => () };
}
fn play_announce() {
  use faultline_play::announce::{Announcer, Level, PAUSE_MS, WORDS_MAX};
  (Announcer::answer, Announcer::report, Announcer::queue_events, Announcer::happened, Announcer::due);
  |it: Level| match it { Level::Off | Level::KeyEvents | Level::All => () };
  (Level::ALL, Level::id, Level::word, Level::read, Level::last_announced, Level::told);
}
fn play_batch() {
  use faultline_play::batch::{Axes, Batch, BatchPart, Buckets, Chart, Curve, Curves, Distribution, Measure, Moment, PartResult, RunResult, SEEDS_MAX, SIDE, Shape, Sweep, Tick, figures,
    setup_difference};
  (Batch::new, Batch::swept, Batch::advance, Batch::total_runs, Batch::all, Batch::played, Batch::setups, Batch::sweep, Batch::measures, Batch::distribution, Batch::spread, Batch::script);
  |Buckets{first,width,count}: &Buckets| ();
  (Buckets::fitting, Buckets::start, Buckets::end);
  |Chart{shapes,ticks,logarithmic,tallest}: &Chart| ();
  (Chart::new);
  |Curve{path,medians,over}: &Curve| ();
  (Curve::words);
  |Curves{lines,expected,across,up}: &Curves| ();
  (Curves::new);
  (Distribution::values, Distribution::runs_without_value, Distribution::never, Distribution::runs, Distribution::quantile, Distribution::counts, Distribution::share_until);
  |it: Measure| match it { Measure::Figure(_,_) | Measure::Violations | Measure::Between(_,_) => () };
  (Measure::read, Measure::offered, Measure::unit, Measure::words);
  |it: Moment| match it { Moment::Start | Moment::LastAct | Moment::Stage(_,_) | Moment::Holds(_) => () };
  |RunResult{setup,seed,values,violations,problems,steps,time}: &RunResult| ();
  (RunResult::first_nonzero_measure, RunResult::telling);
  |Shape{bars,line,median}: &Shape| ();
  (Sweep::read, Sweep::param, Sweep::values, Sweep::setups);
  |Tick{at,label}: &Tick| ();
}
fn play_bench() {
  use faultline_play::bench::{LAB, LONG_RUN, WORKLOADS, Workload, long_session};
  |Workload{id,lab,elements,prepare}: &Workload| ();
}
fn play_chain() {
  use faultline_play::chain::{ChainStep, chain, service_status};
  |ChainStep{stage,title,detail,note,reached}: &ChainStep| ();
}
fn play_compare() {
  use faultline_play::compare::{ActionResults, AspectRow, Comparison, Difference, Divergence, Figure, FigureCell, Kind, Measured, MeasuredRun, Move, NOT_APPLICABLE, Outcome, Request, Reversal,
    SIDES_MAX, Side, SideSetup, Sweep, Tally, pairs, story_for, suggestions};
  |ActionResults{told,changed_past}: &ActionResults| ();
  (ActionResults::is_refused);
  |AspectRow{name,words,measured,contradiction}: &AspectRow| ();
  |Comparison{kind,..}: &Comparison| ();
  (Comparison::act, Comparison::make, Comparison::learner_actions, Comparison::deeds, Comparison::first_divergence, Comparison::parting, Comparison::has_leaders, Comparison::is_led,
    Comparison::figures, Comparison::labelled_figures, Comparison::verdicts, Comparison::single_session, Comparison::alone, Comparison::has_single_side, Comparison::is_alone, Comparison::go,
    Comparison::play_for, Comparison::go_to, Comparison::seek_extending_run, Comparison::go_to_step, Comparison::go_to_event_of, Comparison::query, Comparison::undo, Comparison::redo,
    Comparison::undo_last, Comparison::redo_last, Comparison::can_undo, Comparison::can_redo, Comparison::begin_again, Comparison::take_back, Comparison::make_again, Comparison::can_reverse,
    Comparison::ways_back, Comparison::new, Comparison::of_one, Comparison::sides, Comparison::session, Comparison::clock, Comparison::end, Comparison::prepare, Comparison::seek, Comparison::next_at,
    Comparison::step, Comparison::back, Comparison::next_change, Comparison::next_message, Comparison::last_message, Comparison::next_event_of, Comparison::forbid);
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
  |Request{kind,parts,at,story,notices,is_other,address}: &Request| ();
  (Request::read, Request::of_runs, Request::of_setups);
  |Reversal{what,kept,refused}: &Reversal| ();
  |Side{name,what,..}: &Side| ();
  (Side::session, Side::outcome, Side::differs);
  |SideSetup{name,what,script}: &SideSetup| ();
  (Sweep::new, Sweep::progress, Sweep::run_next, Sweep::table);
  |Tally{messages,client_messages,most_leaders,leaderless,rivals,failing,broken}: &Tally| ();
}
fn play_compare_pairs() {
  use faultline_play::compare::pairs::{Aspect, Measure, PAIRS, Pair, Story, available_pairs, find_pair};
  |Aspect{name,words,measures,reason}: &Aspect| ();
  |it: Measure| match it { Measure::Machinery | Measure::CrashesBorne | Measure::LeadersInCuts | Measure::WritesLost | Measure::Messages{nodes:_} | Measure::Recovery{alike:_} => () };
  |Pair{id,labs,summary,writes,stories,table,source}: &Pair| ();
  (Pair::both, Pair::story);
  |Story{id,title,shows,seed,script}: &Story| ();
}
fn play_compare_suggestions() {
  use faultline_play::compare::suggestions::{Suggestion, suggestions};
  |Suggestion{title,shows,setup,witness}: &Suggestion| ();
}
fn play_course() {
  use faultline_play::course::{Chapter, HEADINGS, Heading, Place, Progress, TEXT, allowed_week_counts, challenges_of, lessons_of, notes_of, sections, tasks, tasks_of, tracked_tasks, weeks};
  |Chapter{heading,is_numbered,items}: &Chapter| ();
  |Place{is_done,step}: &Place| ();
  |Progress(_): &Progress| ();
  (Progress::is_done, Progress::next, Progress::add, Progress::read);
}
fn play_embed() {
  use faultline_play::embed::{Embed, Frame, Keys, Motion, Notice, Package, ParsedOptions, Public, Request, SNIPPETS, Snippet, Task, Theme, Ui, goals, messages, options, package, snippets};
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
  (Package::zip, Package::zip_with, Package::name);
  |ParsedOptions{embed,rest,notices}: &ParsedOptions| ();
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
fn play_embed_goals() {
  use faultline_play::embed::goals::{goals};
}
fn play_embed_messages() {
  use faultline_play::embed::messages::{Grade, HostRequest, LENGTH_MAX, NAMESPACE, Notice, Public, Request, RequestError, Topic, VERSION, Verb, statement};
  |Grade{met,of}: &Grade| ();
  (Grade::percent);
  |HostRequest{id,request}: &HostRequest| ();
  (HostRequest::read);
  |it: RequestError| match it { RequestError::NotOurs | RequestError::Malformed{id:_,why:_} => () };
  |it: Topic| match it { Topic::Event | Topic::Stage | Topic::Check | Topic::Xapi | Topic::Key => () };
  |it: Verb| match it { Verb::Initialized | Verb::Interacted | Verb::Passed | Verb::Failed | Verb::Completed => () };
  (Verb::word);
}
fn play_embed_options() {
  use faultline_play::embed::options::{Action, Control, Embed, Keys, LOCKED, Motion, Open, ParsedOptions, Part, Theme, Ui};
  |it: Action| match it { Action::Kill | Action::Cut | Action::Partition | Action::Message | Action::Load => () };
  (Action::ALL, Action::word, Action::of, Action::class);
  |it: Control| match it { Control::Play | Control::Step | Control::Back | Control::Message | Control::Scrub | Control::Speed => () };
  (Control::ALL, Control::word);
  |it: Open| match it { Open::Beginning | Open::Moment(_) | Open::Position(_) => () };
  |it: Part| match it { Part::Stage | Part::Space | Part::Strip | Part::Rules | Part::State | Part::Log | Part::Metrics => () };
  (Part::ALL, Part::word);
}
fn play_embed_package() {
  use faultline_play::embed::package::{Item, Lessons, Package, Task};
  |Item{title,hash,is_challenge}: &Item| ();
  |Lessons{title,items}: &Lessons| ();
  (Lessons::name, Lessons::zip);
}
fn play_embed_snippets() {
  use faultline_play::embed::snippets::{Frame, SNIPPETS, Snippet};
}
fn play_export() {
  use faultline_play::export::{Exporter, FORMATS, Format, metrics, quoted, zip};
  (Exporter::new, Exporter::head, Exporter::step, Exporter::tail);
  |it: Format| match it { Format::Text | Format::Csv | Format::JsonLines | Format::ShiViz => () };
  (Format::extension);
}
fn play_glossary() {
  use faultline_play::glossary::{Term, chapters};
  |Term{name,means,source,labs}: &Term| ();
  (Term::id);
}
fn play_headline() {
  use faultline_play::headline::{HeadlinePacer, headline, key_phrase, leader, suggested_actions};
  (HeadlinePacer::next, HeadlinePacer::reset);
}
fn play_import() {
  use faultline_play::import::{FILE_MAX, Import, import};
  |Import{lab,script}: &Import| ();
  (Import::review);
}
fn play_jobs() {
  use faultline_play::jobs::{Job, RunningTask, Schedule, Task, available_cores, decode, encode, pause, run, run_serialized, run_through_json};
}
fn play_labels() {
  use faultline_play::labels::{action_label, choice_label, fault_label, message_kind_label, message_label, metrics, setting_label, speed_label};
}
fn play_lesson() {
  use faultline_play::lesson::{Assignment, AssignmentChecks, Button, Card, CardView, CheckOutcome, CheckReport, ChecksView, Choice, Criterion, DesignGoal, Failure, Goal, GoalReport, GoalView,
    GuessingStrategy, Guidance, Hint, Lesson, LessonCheck, LessonPlayer, LessonSource, LessonSummary, Listed, MissedGoal, Move, NameSeedCheck, Offers, Outcome, Outline, PANELS, Prompt, Question,
    QuestionView, STEPS_MAX, SavedState, SeedsView, SolutionCheckJob, SolutionStep, Spotlight, Task, TaskView, Variation, Version, check, earlier_texts, giveaway_warnings, is_lesson, listed, outline,
    paper, read, shuffled_order, submission, text_of, warnings, without_solutions};
  |Assignment{solution,attempts,variations,adversary,allows_skipped_faults}: &Assignment| ();
  |AssignmentChecks{report,..}: &AssignmentChecks| ();
  (AssignmentChecks::new, AssignmentChecks::fail_fast, AssignmentChecks::advance, AssignmentChecks::first_failure);
  |Button{line,label,action}: &Button| ();
  |Card{step,line,script,texts,then,spotlight,panel}: &Card| ();
  (Card::assignment, Card::with_program);
  |CardView{title,step,steps,heading,texts,question,task,is_done,is_first,is_last,panel,ending}: &CardView| ();
  |CheckReport{finished_runs,passed_runs,total_runs,goals}: &CheckReport| ();
  (CheckReport::is_complete, CheckReport::has_passed, CheckReport::main_failure, CheckReport::view);
  |ChecksView{finished_runs,total_runs,failures,explained_goal}: &ChecksView| ();
  |Choice{line,proof,text,but}: &Choice| ();
  |it: Criterion| match it { Criterion::Design(_) | Criterion::Holds(_,_) | Criterion::Fired(_,_,_) | Criterion::Took(_,_) | Criterion::During(_,_,_) | Criterion::Unviolated(_) |
    Criterion::Upheld(_,_) | Criterion::Given(_) => () };
  |Failure{script,missed,is_violation,error}: &Failure| ();
  (Failure::summary);
  |Goal{line,proof,text}: &Goal| ();
  |GoalReport{text,failed_runs,first_failure}: &GoalReport| ();
  |GoalView{text,is_reached}: &GoalView| ();
  |it: GuessingStrategy| match it { GuessingStrategy::First | GuessingStrategy::Last | GuessingStrategy::Shortest | GuessingStrategy::Longest | GuessingStrategy::WithoutReason => () };
  (GuessingStrategy::ALL, GuessingStrategy::picked_indexes);
  |Guidance{spotlight,buttons,conceals_outcome}: &Guidance| ();
  |Hint{line,text,spotlight}: &Hint| ();
  |Lesson{title,minutes,seed_from_name,steps,cards,recap,outage}: &Lesson| ();
  (Lesson::without_solutions, Lesson::with_seed);
  (LessonPlayer::begin, LessonPlayer::resume, LessonPlayer::go, LessonPlayer::run_program, LessonPlayer::programs, LessonPlayer::reveal_hint, LessonPlayer::guidance, LessonPlayer::choose,
    LessonPlayer::follow, LessonPlayer::examine, LessonPlayer::failing_run, LessonPlayer::record, LessonPlayer::is_auditing, LessonPlayer::is_under_way, LessonPlayer::time_scale, LessonPlayer::lasts,
    LessonPlayer::forbids, LessonPlayer::step, LessonPlayer::card_view, LessonPlayer::shown, LessonPlayer::restore);
  |LessonSource{text,seed}: &LessonSource| ();
  |LessonSummary{recap,question_count,right_answers,task_count,solved_tasks,solutions_shown}: &LessonSummary| ();
  |MissedGoal{goal,event,reason}: &MissedGoal| ();
  |it: Move| match it { Move::Next | Move::Back | Move::Again | Move::ShowHow | Move::Failed => () };
  |NameSeedCheck{passed_seeds,error,..}: &NameSeedCheck| ();
  (NameSeedCheck::new);
  |it: Offers| match it { Offers::Choices(_) | Offers::Rule(_) => () };
  |Outcome{is_right,said,so,reply,answer,turned}: &Outcome| ();
  |Outline{title,is_challenge,is_outage,minutes,seed_from_name,homework,labs}: &Outline| ();
  |it: Prompt| match it { Prompt::Read | Prompt::Ask(_) | Prompt::Try(_) => () };
  |Question{line,text,offers,until,answer}: &Question| ();
  |QuestionView{text,offers,chosen,outcome}: &QuestionView| ();
  |SavedState(_): &SavedState| ();
  (SavedState::encode, SavedState::decode);
  |SeedsView{passed,of,has_failed,missed}: &SeedsView| ();
  |SolutionCheckJob{player,source}: &SolutionCheckJob| ();
  |SolutionStep{line,after,words}: &SolutionStep| ();
  |Spotlight{nodes,links,element_names}: &Spotlight| ();
  (Spotlight::new, Spotlight::is_highlighted);
  |Task{line,text,allowed,acts,time,seeds,goals,solution,attempt,assignment,meanwhile,done,hints,buttons}: &Task| ();
  |TaskView{text,allowed,kinds,is_assignment,settings,is_auditing,goals,seeds,checks,done,trouble,missed,hints,hint_count,solution,has_solution,has_buttons}: &TaskView| ();
  |it: Variation| match it { Variation::Delay(_,_) | Variation::Nodes(_) => () };
  |Version{line,text}: &Version| ();
}
fn play_lesson_paper() {
  use faultline_play::lesson::paper::{PaperCard, PaperChoice, PaperPrompt, PaperQuestion, PaperTask, link_of, paper_cards};
  |PaperCard{heading,texts,then}: &PaperCard| ();
  |PaperChoice{text,code,is_right,but}: &PaperChoice| ();
  |it: PaperPrompt| match it { PaperPrompt::Nothing | PaperPrompt::Question(_) | PaperPrompt::Task(_) => () };
  |PaperQuestion{text,choices,answer,run,asked}: &PaperQuestion| ();
  |PaperTask{text,allowed,acts,time,goals,solution,program,done}: &PaperTask| ();
}
fn play_lesson_submission() {
  use faultline_play::lesson::submission::{Answer, AttemptPolicy, CardWork, ClassList, ClassListError, FILE_MAX, FILE_TOO_LARGE, Fraction, Gradebook, Grading, GradingOutput, GradingTask,
    InvalidSubmission, Key, LessonRef, QuestionRow, Replay, Row, SEEDS_TRIED, Score, Submission, TaskWork, TimedAction, Work, WorkRecorder, csv, decode_text, find, find_in_plain, for_name, gradebook,
    is_hidden_path, name_seed_error, name_seed_error_with, normalize_name, questions, questions_csv, saved_work, write};
  |Answer{question,choice,is_right}: &Answer| ();
  |it: AttemptPolicy| match it { AttemptPolicy::Best | AttemptPolicy::Last => () };
  |it: CardWork| match it { CardWork::Answered(_) | CardWork::Tried(_) => () };
  (ClassList::read, ClassList::note_unlisted_students);
  |it: ClassListError| match it { ClassListError::TooLarge | ClassListError::Archive | ClassListError::NoNameColumn | ClassListError::Empty => () };
  |Fraction{got,of}: &Fraction| ();
  |Gradebook{csv,remarks}: &Gradebook| ();
  (Grading::add, Grading::add_file, Grading::add_lesson, Grading::add_ungradable, Grading::cannot, Grading::give_up, Grading::progress, Grading::needs, Grading::advance, Grading::go_on,
    Grading::rows);
  |InvalidSubmission{name,why}: &InvalidSubmission| ();
  |Key{about,lesson,..}: &Key| ();
  (Key::new, Key::choice);
  |LessonRef{id,sum,seed}: &LessonRef| ();
  (LessonRef::new, LessonRef::earlier_text, LessonRef::is_compatible_with);
  |QuestionRow{task,question,answered,wrong,most_common_wrong_answer}: &QuestionRow| ();
  (Replay::new, Replay::advance, Replay::go_on, Replay::points, Replay::answers, Replay::has_own_work, Replay::into_moments, Replay::finish);
  |Row{name,task,seed_of_name,score,shown_how,is_as_claimed,equal_to,nearly_equal_to,note,file,id,points,is_other_version,group,answers_given}: &Row| ();
  (Row::digest_status);
  |Score{answers,goals,seeds,digest}: &Score| ();
  (Score::is_full);
  |Submission{name,version,about,claims,..}: &Submission| ();
  (Submission::shown_how, Submission::work);
  |TaskWork{was_reached,was_shown,acts,orders,program,until}: &TaskWork| ();
  (TaskWork::from_shift, TaskWork::of);
  |TimedAction{line,joined}: &TimedAction| ();
  |WorkRecorder{work,..}: &WorkRecorder| ();
  (WorkRecorder::begin, WorkRecorder::answered, WorkRecorder::tried, WorkRecorder::reached);
}
fn play_link() {
  use faultline_play::link::{Arrival, CUT, HASH_MAX, Link, LinkActions, Look, READABLE_MAX, Reader, Reading, SPEEDS, encode, is_packed, opened_at, other_version, pairs, place, read_actions, seal,
    unpack, unseal};
  |it: Arrival| match it { Arrival::Whole | Arrival::Edited | Arrival::Unplaced | Arrival::Cut => () };
  |Link{setup,scenario,lines,digest,at,look}: &Link| ();
  (Link::new, Link::of_script, Link::of_scenario, Link::script, Link::story, Link::is_graded, Link::hash, Link::short_hash, Link::share_route, Link::place, Link::read, Link::read_by);
  |Look{theme,speed,view}: &Look| ();
  |Reader{acts,script}: &Reader| ();
  |Reading{link,notices}: &Reading| ();
  (Reading::startable);
}
fn play_narrate() {
  use faultline_play::narrate::{Narrator, PRINT_RULE, capital, capitalized};
  (Narrator::new, Narrator::sentence);
}
fn play_outage() {
  use faultline_play::outage::{Chart, ChartSeries, Counterfactual, Dashboard, Debrief, ErrorBudget, IncidentMessage, IncidentReport, IssueActionError, IssuedAction, IssuedActionView, LogRule,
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
  |IncidentReport{source,facts,model_differences,labs}: &IncidentReport| ();
  |it: IssueActionError| match it { IssueActionError::UnknownAction | IssueActionError::OffDuty | IssueActionError::Busy => () };
  |IssuedAction{action,at}: &IssuedAction| ();
  |IssuedActionView{action,at,done_at}: &IssuedActionView| ();
  |LogRule{line,metric,is_above,threshold,text}: &LogRule| ();
  (OnCallShift::dashboard, OnCallShift::summary, OnCallShift::new, OnCallShift::replay, OnCallShift::play, OnCallShift::catch_up, OnCallShift::now, OnCallShift::end, OnCallShift::issued_actions,
    OnCallShift::digest, OnCallShift::issue_action, OnCallShift::advance);
  |OperatorAction{line,label,duration_seconds,lines}: &OperatorAction| ();
  |Outage{setup,start_minute,availability_goal,budget_seconds,hold_seconds,extra_seeds,alert,runbook,charts,log_rules,hidden_lines,actions,solutions,failing_plans,hints,counterfactual,report}:
    &Outage| ();
  (Outage::with_seed, Outage::with_counterfactual_design, Outage::without_fault);
  (OutageMetric::unit, OutageMetric::shows_failures);
  |Plan{line,steps}: &Plan| ();
  (Plan::read, Plan::action_indexes, Plan::describe);
  |it: PlanError| match it { PlanError::UnknownAction{step:_,labels:_} | PlanError::InvalidWait(_) => () };
  |it: PlanStep| match it { PlanStep::Wait(_) | PlanStep::Action(_) => () };
  |RunSummary{end,duration,budget_spent,failed_percent,script,alert_step}: &RunSummary| ();
  (RunSummary::describe_result);
  |it: ShiftEnd| match it { ShiftEnd::Restored | ShiftEnd::BudgetSpent | ShiftEnd::TimeUp | ShiftEnd::NoAlert => () };
  |it: ShiftError| match it { ShiftError::Setup(_) | ShiftError::RejectedAction(_) => () };
  |ShiftLink{seed,issued_actions,now}: &ShiftLink| ();
  (ShiftLink::query, ShiftLink::read);
  |Traffic{served,failed,failed_share}: &Traffic| ();
}
fn play_program() {
  use faultline_play::program::{DiffLine, Mark, MarkKind, changes, marks, marks_as_json, marks_at_start, warnings};
  |it: DiffLine| match it { DiffLine::Same(_,_) | DiffLine::Added(_,_) | DiffLine::Removed(_) | DiffLine::Gap => () };
  |Mark{line,kind,label,message,callers}: &Mark| ();
  |it: MarkKind| match it { MarkKind::Error | MarkKind::Warning | MarkKind::Waiting => () };
}
fn play_script() {
  use faultline_play::script::{ACTS, Action, Condition, Finding, LINES_MAX, Line, Names, Party, Reviewed, Script, ScriptError, TEXT_MAX, TIME_MAX, Template, Trigger, VERDICTS, VerdictCondition,
    any_input, change_setup, check, choose, comments, find, lab_named, lab_of, no_scenario, read_action, read_condition, read_line, read_with, review, values};
  |it: Action| match it { Action::Input(_) | Action::Expect(_) | Action::Say(_) | Action::Stop => () };
  |it: Condition| match it { Condition::Sent{kind:_,from:_,to:_} | Condition::Means(_,_) | Condition::MeansSome(_) | Condition::Goal(_) | Condition::Shows(_,_) | Condition::Not(_) |
    Condition::Verdict(_) => () };
  |Finding{error,is_fatal}: &Finding| ();
  |Line{number,trigger,act}: &Line| ();
  (Line::is_one_time_expectation, Line::is_look, Line::is_expectation_or_caption, Line::is_told);
  |it: Party| match it { Party::Anybody | Party::Node(_) | Party::Selector(_) => () };
  |Reviewed{script,findings}: &Reviewed| ();
  (Template::input, Template::fixed, Template::words);
  |it: Trigger| match it { Trigger::At(_) | Trigger::After(_) | Trigger::Before(_) | Trigger::When(_) | Trigger::Every(_) => () };
  |it: VerdictCondition| match it { VerdictCondition::AnyFaultAtStage(_) | VerdictCondition::FaultAtStage(_,_) | VerdictCondition::FaultCount(_) | VerdictCondition::Unserved | VerdictCondition::Damage
    | VerdictCondition::RequestCount(_,_) => () };
  (VerdictCondition::holds, VerdictCondition::describe);
}
fn play_script_values() {
  use faultline_play::script::values::{link_setting, node, param, share, skew, span, time, whole};
}
fn play_search() {
  use faultline_play::search::{Attack, AttackResult, Counterexample, DEFAULT_FAILURE_DURATION, DesignJob, DesignTrial, Failure, Plan, Progress, RUNS, RUNS_MAX, RoundReport, Search, SearchRound,
    Target, TimedInput, applicable_promises, attack, heal_everything, healing, replay, run_until, script, shrink};
  |Attack{time,pace,wipe}: &Attack| ();
  |AttackResult{acts,run,failure}: &AttackResult| ();
  (AttackResult::again, AttackResult::act);
  |Counterexample{setup,acts,target,step,time,end,why,is_survived}: &Counterexample| ();
  (Counterexample::script, Counterexample::story);
  |DesignJob{setup,search}: &DesignJob| ();
  |Failure{setup,acts,violation}: &Failure| ();
  (Failure::script);
  |Plan{setup,target,lasts,wipe,runs}: &Plan| ();
  (Plan::new);
  |Progress{runs,events,acts}: &Progress| ();
  (Search::new, Search::for_promise, Search::default_promise, Search::plan, Search::advance, Search::go_on, Search::stop_exploring, Search::wind_up, Search::resume, Search::search_on,
    Search::progress, Search::effort, Search::found, Search::nothing_found, Search::remarks);
  |it: Target| match it { Target::Invariants | Target::Invariant(_) | Target::Users | Target::Goal(_) | Target::Not(_) => () };
  (Target::read, Target::likely, Target::offered, Target::means, Target::lasts);
  |TimedInput{at,input}: &TimedInput| ();
}
fn play_selftest() {
  use faultline_play::selftest::{Outcome, run, runs, setup};
  |Outcome{setup,steps,digest}: &Outcome| ();
}
fn play_strip() {
  use faultline_play::strip::{Cell, CellState, ROWS_MAX, STAGES, StripRow, concern, describe, stage_meaning, strip_faults, strip_row};
  |Cell{stage,state,reached,gap,shown_at}: &Cell| ();
  (Cell::when);
  |it: CellState| match it { CellState::Ahead | CellState::Done | CellState::Now => () };
  |StripRow{cells,exit}: &StripRow| ();
}
fn play_words() {
  use faultline_play::words::{SceneExt, cropped, flight_name, format_clock, format_kind, format_metric, format_span, initials, link_differences, link_name, node_name, node_states, partition_groups,
    role_badge, short, spoken_name, summary};
}
fn draw() {
  use faultline_draw::{ARRIVED_AT, ActionField, Amount, ArrowEnd, Bar, BarFill, BeliefCrown, CHART_SAMPLE, CHART_WIDTH, CaptionLine, Card, Chart, ChartLabel, Cursor, DataMiniature, Density,
    DensityBin, Detail, Diagram, DiagramReader, Direction, FieldKind, FlightPath, Flow, GROUPS, LABEL_FONT_SIZE, LOG_COLUMNS, Label, Lane, LanePoint, LaneState, Limit, LinkNote, LogCell, LogRow,
    MessageArrow, NodeCard, Pill, Point, PointKind, Polyline, Rect, Region, Ring, RingLink, Seat, Side, Sign, SingleMessage, Stretch, StripEntry, Tank, Tick, Traffic, VerticalLine, action_fields,
    action_text, caption, chart, count_call_results, describe_panel, flight_at, label_at, label_of_node, label_rect, legend, line, link_notes, log_rows, loss_label_and_fraction, loss_position,
    message_path, pill_half, place_pills, preview, qr, sequence, short_badge, slides, spark_line, stage, stage_label, streams, svg, tag, timeline, traffic, worksheet, zigzag};
  |ActionField{label,value,kind}: &ActionField| ();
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
  (FlightPath::new, FlightPath::position_at);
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
  |Point{x,y}: &Point| ();
  (Point::moved, Point::distance, Point::towards);
  |it: PointKind| match it { PointKind::Timer | PointKind::Input | PointKind::Start | PointKind::Held | PointKind::Arrival | PointKind::Violation => () };
  |Polyline{pieces,name,name_at}: &Polyline| ();
  |Rect{left,top,right,bottom}: &Rect| ();
  (Rect::around, Rect::inset, Rect::from_origin_size, Rect::from_centre_size, Rect::centre, Rect::at, Rect::width, Rect::height, Rect::overlaps, Rect::meets, Rect::is_crossed, Rect::is_within);
  |Region{area,nodes,text,label}: &Region| ();
  |Ring{width,height,unit,radius,detail,seats,ties,regions,borders,logs,protocol_names,..}: &Ring| ();
  (Ring::reaching, Ring::are_in_different_regions, Ring::path_fraction_at_cut, Ring::new, Ring::from_scene, Ring::relayout_for_nodes, Ring::renewed, Ring::relayout_for_scene, Ring::radius_of,
    Ring::small, Ring::seat_of, Ring::at, Ring::boxes, Ring::is_free);
  |RingLink{a,b,handle}: &RingLink| ();
  |Seat{id,at,outside,card,button}: &Seat| ();
  |it: Side| match it { Side::Left | Side::Right | Side::Above | Side::Below => () };
  |it: Sign| match it { Sign::Look(_) | Sign::Crashed | Sign::Paused | Sign::Timer | Sign::Belief{right:_} | Sign::Log | Sign::Level | Sign::Suspected | Sign::Fault | Sign::Slow | Sign::Clock |
    Sign::Cut | Sign::Message | Sign::Text(_) => () };
  |SingleMessage{id,tag,topic,is_reply,way,fate,label}: &SingleMessage| ();
  |Stretch{from,to,text,apart,lasts}: &Stretch| ();
  |StripEntry{index,term,committed}: &StripEntry| ();
  |Tank{each,dots,waiting}: &Tank| ();
  (Tank::new);
  |Tick{at,text}: &Tick| ();
  |Traffic{singles,flows,pills,taken}: &Traffic| ();
  |VerticalLine{at,name}: &VerticalLine| ();
}
fn draw_preview() {
  use faultline_draw::preview::{BEGIN, HEIGHT, WIDTH, file, initial_picture, picture};
}
fn draw_qr() {
  use faultline_draw::qr::{code};
}
fn draw_sequence() {
  use faultline_draw::sequence::{EventKind, RowContent, Sequence, SequenceOptions, SequenceRow};
  |it: EventKind| match it { EventKind::Fault | EventKind::Action | EventKind::Detection | EventKind::Change => () };
  |it: RowContent| match it { RowContent::Message{from:_,to:_,label:_,name:_,travelled:_} | RowContent::Loss{from:_,to:_,text:_} | RowContent::Event{node:_,kind:_,text:_} | RowContent::Folded{text:_}
    => () };
  |Sequence{columns,rows}: &Sequence| ();
  (Sequence::new);
  |SequenceOptions{folds_routine_rounds,unfolded_step,selected_node}: &SequenceOptions| ();
  |SequenceRow{step,time,content}: &SequenceRow| ();
  (SequenceRow::nodes, SequenceRow::description);
}
fn draw_slides() {
  use faultline_draw::slides::{HEIGHT, Moments, PICTURES_MAX, Picture, Slide, WIDTH, captions, pictures, series, stage_elements};
  |it: Moments| match it { Moments::Changes | Moments::Sentences => () };
  |Picture{name,caption,svg}: &Picture| ();
  (Slide::scene, Slide::headline, Slide::now);
}
fn draw_stage() {
  use faultline_draw::stage::{Anchor, Box, Glyph, Mark, MarkShape, Outline, Paint, Picture, PictureScale, Target, ZOOM_MIN, fit_to_area, next_picture, picture, svg, text_metrics};
  |it: Anchor| match it { Anchor::Start | Anchor::Middle | Anchor::End => () };
  |Box{width,height,round,fill,edge,thick,dashed,hatched}: &Box| ();
  (Box::new);
  |it: Glyph| match it { Glyph::Emblem(_) | Glyph::Bolt | Glyph::Check | Glyph::Cross | Glyph::Alert | Glyph::Eye | Glyph::Retry | Glyph::Pause | Glyph::Question | Glyph::Crack | Glyph::Drop => () };
  |Mark{key,at,ink}: &Mark| ();
  (Mark::area);
  |it: MarkShape| match it { MarkShape::Box(_) | MarkShape::Boxes(_,_) | MarkShape::Dot{size:_,look:_,letter:_} | MarkShape::Text{text:_,size:_,bold:_,paint:_,anchor:_} |
    MarkShape::Sign{size:_,sign:_} | MarkShape::Users{size:_} | MarkShape::Line{through:_,paint:_,thick:_,dashed:_,arrow:_} | MarkShape::Outline(_) | MarkShape::Glyph{glyph:_,size:_,paint:_} |
    MarkShape::Arm{length:_,degrees:_,thick:_,knob:_} => () };
  |Outline{points,fill,edge,thick,dashed,opacity}: &Outline| ();
  |it: Paint| match it { Paint::None | Paint::Ink | Paint::Soft | Paint::Ground | Paint::Surface | Paint::Sunken | Paint::Line | Paint::Wire | Paint::Blue | Paint::OnBlue | Paint::OnBright |
    Paint::PaleBlue | Paint::Special | Paint::Good | Paint::GoodInk | Paint::PaleGood | Paint::Bad | Paint::BadInk | Paint::PaleBad | Paint::Gone | Paint::Doubt | Paint::DoubtInk | Paint::DoubtLine |
    Paint::Lit | Paint::Seen | Paint::PaleSeen => () };
  (Paint::css);
  |Picture{width,height,marks,touches,room,grain,needed_height,zoom,areas,..}: &Picture| ();
  |PictureScale{dot,flat,folds}: &PictureScale| ();
  |Target{key,area,touch,words,within}: &Target| ();
  (Target::at);
}
fn draw_stage_svg() {
  use faultline_draw::stage::svg::{HATCH, document, mark, wrap_in_document};
}
fn draw_stage_text_metrics() {
  use faultline_draw::stage::text_metrics::{width, wrap_lines};
}
fn draw_svg() {
  use faultline_draw::svg::{DiagramOptions, WIDTH, diagram, most_informative_window, on_paper};
  |DiagramOptions{title,from,to,blank}: &DiagramOptions| ();
}
fn draw_timeline() {
  use faultline_draw::timeline::{RequestBar, TimeScale, group_overlapping};
  |RequestBar{left,width,served,failed}: &RequestBar| ();
  |TimeScale{from,to}: &TimeScale| ();
  (TimeScale::for_run, TimeScale::fraction_at, TimeScale::ticks, TimeScale::request_bars);
}
fn draw_worksheet() {
  use faultline_draw::worksheet::{Edition, document, worksheet};
  |it: Edition| match it { Edition::Sheet | Edition::Key => () };
}
