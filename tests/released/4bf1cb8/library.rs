//! Every public item of version 0.1, from its documentation. This compiles as long as each has its old path.

#![allow(unused_imports)]

use faultline::cli::main as _;
use faultline::every_lab as _;
use faultline::labs::breaker::LAB as _;
use faultline::labs::brief::breaker::LAB as _;
use faultline::labs::brief::bulkhead::LAB as _;
use faultline::labs::brief::bully::LAB as _;
use faultline::labs::brief::detectors::LAB as _;
use faultline::labs::brief::health::LAB as _;
use faultline::labs::brief::heartbeat::LAB as _;
use faultline::labs::brief::phi::LAB as _;
use faultline::labs::brief::raft::LAB as _;
use faultline::labs::brief::retry::LAB as _;
use faultline::labs::brief::shed::LAB as _;
use faultline::labs::brief::supervisor::LAB as _;
use faultline::labs::brief::swim::LAB as _;
use faultline::labs::brief::toggle::LAB as _;
use faultline::labs::bulkhead::LAB as _;
use faultline::labs::bully::LAB as _;
use faultline::labs::detection::beat::{Beat as _, News as _};
use faultline::labs::detection::network::Network as _;
use faultline::labs::detection::pairs::{
    ALL_JUDGED_RIGHT as _, KEEPS_JUDGING as _, OLD_BEATS_REVIVE_NOBODY as _,
    ONE_EVENT_A_CHANGE as _, Pairs as _, SUSPECTS_THE_DEAD as _, Tally as _, Verdict as _,
    name as _, truth as _,
};
use faultline::labs::detection::phi::{Phi as _, SHAPES as _, Settings as _, Shape as _, phi as _};
use faultline::labs::detection::suspicion::{Suspicion as _, least as _, retransmissions as _};
use faultline::labs::detection::watch::{
    ALL_DETECTORS as _, Detector as _, Patience as _, Watch as _,
};
use faultline::labs::detection::{rest as _, still_due as _};
use faultline::labs::detectors::LAB as _;
use faultline::labs::health::LAB as _;
use faultline::labs::heartbeat::LAB as _;
use faultline::labs::path::flow::{
    Counts as _, Flow as _, Lasting as _, RECENT as _, acting as _, ailing as _,
};
use faultline::labs::path::health::{Health as _, WELL as _};
use faultline::labs::path::load::{
    ARRIVALS as _, Agenda as _, Arrivals as _, Plan as _, WORK as _, Work as _, exponential as _,
    first as _, next as _,
};
use faultline::labs::path::mechanism::{
    At as _, CLASS_DRAWS as _, Config as _, Job as _, Load as _, Mechanism as _, Next as _,
    Over as _, Room as _, Step as _, Turned as _, Verdict as _,
};
use faultline::labs::path::message::{
    BATCH_MAX as _, CallId as _, Class as _, Command as _, Fault as _, Key as _, Msg as _,
    Nature as _, Nothing as _, Outcome as _, Reply as _, Request as _, Timer as _,
};
use faultline::labs::path::meter::{Tally as _, WAITS as _, WAITS_WIDTH as _, Waits as _};
use faultline::labs::path::params::{
    ARRIVAL as _, LATENCY as _, LAYERS as _, MEMORY as _, QUEUE as _, RATE as _, REQUEST_KB as _,
    THINK as _, THREADS as _, WORK_KIND as _, WORK_MS as _, requests_in as _, set_live as _,
};
use faultline::labs::path::rule::{PathRule as _, Rule as _};
use faultline::labs::path::shares::{CLASSES as _, Ended as _, Shares as _};
use faultline::labs::path::{
    Arrivals as _, At as _, BATCH as _, CAPACITY as _, CallId as _, Class as _, Config as _,
    FAILING as _, Flow as _, Job as _, Key as _, Load as _, MEND as _, Mechanism as _, Msg as _,
    Nature as _, Next as _, Nothing as _, Numbered as _, Outcome as _, Over as _, PATTERN as _,
    Part as _, PathRule as _, Plan as _, Pool as _, QUEUE_HOLDS as _, REQUEST as _,
    REQUEST_INVALID as _, Request as _, Room as _, Rule as _, SLOW as _, Step as _,
    THREADS_HOLD as _, Timer as _, Turned as _, Verdict as _, Work as _, behind as _,
    calls_of_row as _, littles_law as _, panels as _, passed_on as _, pools as _, queue as _,
    unit as _,
};
use faultline::labs::phi::LAB as _;
use faultline::labs::raft::LAB as _;
use faultline::labs::retry::LAB as _;
use faultline::labs::shed::LAB as _;
use faultline::labs::supervisor::LAB as _;
use faultline::labs::swim::LAB as _;
use faultline::labs::toggle::LAB as _;
use faultline::labs::{
    ALL as _, Aspect as _, BREAKS as _, Claim as _, LISTING as _, Lab as _, Listing as _,
    Measure as _, PAIRS as _, Pair as _, Param as _, RuleText as _, Rulebook as _, Run as _,
    Running as _, SWITCH as _, Scenario as _, Setup as _, Story as _, Study as _, Variant as _,
    VariantKind as _, Witness as _, check_live_param as _, find as _, find_pair as _,
};
use faultline::play::announce::{Announcer as _, Level as _, PAUSE_MS as _, WORDS_MAX as _};
use faultline::play::batch::{
    Axes as _, Batch as _, Buckets as _, Chart as _, Curve as _, Curves as _, Measure as _,
    Moment as _, Played as _, SEEDS_MAX as _, SIDE as _, Shape as _, Spread as _, Sweep as _,
    Tick as _, apart as _, figures as _,
};
use faultline::play::bench::{
    LAB as _, LONG_RUN as _, WORKLOADS as _, Workload as _, long_session as _,
};
use faultline::play::compare::{
    ActedAll as _, AspectRow as _, Comparison as _, Difference as _, Figure as _, FigureCell as _,
    Kind as _, Measured as _, NOT_APPLICABLE as _, Outcome as _, Part as _, Parting as _,
    Request as _, RunBehind as _, SIDES_MAX as _, Side as _, Sweep as _, Tally as _,
    story_for as _,
};
use faultline::play::embed::messages::{
    Grade as _, LENGTH_MAX as _, Letter as _, NAMESPACE as _, Notice as _, Public as _,
    Request as _, Topic as _, Unread as _, VERSION as _, Verb as _, statement as _,
};
use faultline::play::embed::options::{
    Action as _, Asked as _, Control as _, Embed as _, Keys as _, LOCKED as _, Motion as _,
    Open as _, Part as _, Theme as _, Ui as _,
};
use faultline::play::embed::package::Package as _;
use faultline::play::embed::snippets::{Frame as _, SNIPPETS as _, Snippet as _};
use faultline::play::embed::{
    Asked as _, Embed as _, Frame as _, Keys as _, Motion as _, Notice as _, Package as _,
    Public as _, Request as _, SNIPPETS as _, Snippet as _, Theme as _, Ui as _,
};
use faultline::play::export::card::{
    BEGIN as _, HEIGHT as _, WIDTH as _, file as _, first as _, picture as _,
};
use faultline::play::export::svg::{Sheet as _, WIDTH as _, diagram as _, telling_part as _};
use faultline::play::export::{
    Exporter as _, FORMATS as _, Format as _, metrics as _, quoted as _,
};
use faultline::play::frame::{
    ARRIVED_AT as _, ActField as _, Amount as _, Bar as _, BeliefCrown as _, CHART_SAMPLE as _,
    CHART_WIDTH as _, Card as _, Cell as _, CellState as _, Chart as _, Cursor as _, Density as _,
    Detail as _, Diagram as _, DiagramReader as _, FieldKind as _, Flow as _, GROUPS as _,
    Heap as _, Ink as _, Label as _, Lane as _, LanePoint as _, LaneState as _, LinkNote as _,
    NameAt as _, Newest as _, NodeCard as _, Pill as _, Point as _, PointKind as _, Polyline as _,
    Rect as _, Ring as _, Rule as _, STAGES as _, SceneExt as _, Seat as _, Side as _, Single as _,
    Slant as _, SlantEnd as _, Stretch as _, StripEntry as _, StripRow as _, Tank as _, Tick as _,
    Tie as _, Toward as _, Traffic as _, act_fields as _, act_words as _, brief as _, chart as _,
    chart_name as _, clock_words as _, cropped as _, flight_at as _, flight_name as _,
    groups_apart as _, initials as _, kind_words as _, label_at as _, label_of_node as _,
    line as _, link_differences as _, link_name as _, link_notes as _, loss_at as _,
    metric_words as _, node_name as _, node_states as _, passages as _, pill_half as _, plain as _,
    role_badge as _, short as _, spark_line as _, stage_meaning as _, streams as _,
    strip_faults as _, strip_row as _, summary as _, tag as _, traffic as _, way as _,
};
use faultline::play::glossary::{Term as _, chapters as _};
use faultline::play::import::{FILE_MAX as _, Import as _, import as _};
use faultline::play::link::{
    Acts as _, HASH_MAX as _, Link as _, READABLE_MAX as _, Reader as _, Reading as _, encode as _,
    pairs as _, read_acts as _, unpack as _,
};
use faultline::play::narrate::{Narrator as _, capital as _};
use faultline::play::script::{
    ACTS as _, Act as _, Condition as _, LINES_MAX as _, Line as _, Names as _, Party as _,
    Script as _, ScriptError as _, TEXT_MAX as _, TIME_MAX as _, Template as _, Trigger as _,
    any_input as _, change_setup as _, check as _, choose as _, read_act as _, read_condition as _,
    read_line as _, read_with as _,
};
use faultline::play::search::{
    Act as _, Attack as _, Attacked as _, Failure as _, attack as _, heal_everything as _,
    healing as _, replay as _, run_until as _, script as _, shrink as _,
};
use faultline::play::selftest::{Outcome as _, RUNS as _, run as _};
use faultline::play::sources::{Source as _, parse as _, write as _};
use faultline::play::{
    About as _, Acted as _, CHANGE_MAX as _, Changed as _, Chip as _, ChipEdit as _, Deed as _,
    FIRINGS_MAX as _, Forbids as _, Halt as _, Limits as _, METRICS_MAX as _, Mark as _,
    MarkKind as _, Marks as _, Moved as _, Origin as _, Outcome as _, Problem as _,
    ProblemKind as _, REPLAY_MAX as _, RUNS_MAX as _, Recorded as _, RunId as _, RunTab as _,
    STEPS_MAX as _, STEPS_PER_MOVE_MAX as _, Samples as _, Script as _, ScriptError as _,
    Session as _, Tried as _, Undone as _, WhyLink as _, run_script as _, watch_script as _,
};
use faultline::sim::faults::{
    Alarm as _, FaultRecord as _, HISTORY_MAX as _, Ledger as _, RECORDS_MAX as _, Reached as _,
    Stage as _, StageChange as _,
};
use faultline::sim::id::{FaultId as _, MsgId as _, NodeId as _, Ppm as _, StepIndex as _};
use faultline::sim::input::{DELAY_MAX as _, Input as _, InputError as _, SKEW_MAX_PPM as _};
use faultline::sim::linearizability::{
    Act as _, Answer as _, CONFIGURATIONS_MAX as _, History as _, Object as _, OpId as _,
    Operation as _, Register as _, Store as _, UNDER_WAY_MAX as _, Verdict as _,
};
use faultline::sim::network::{LATENCY_MAX as _, Latency as _, LinkSettings as _};
use faultline::sim::panel::{
    Block as _, Curve as _, Demand as _, Form as _, Lever as _, Line as _, LogEntry as _,
    Mark as _, NOW as _, Panel as _, PanelTable as _, Passage as _, Pool as _, Scale as _,
    Waiting as _,
};
use faultline::sim::protocol::{Cx as _, Message as _, Protocol as _, Roster as _, exactly as _};
use faultline::sim::rng::{Purpose as _, Rng as _, mix as _};
use faultline::sim::shared_vec::SharedVec as _;
use faultline::sim::sorting::{sort as _, sort_by as _};
use faultline::sim::spec::{Broken as _, Service as _, Spec as _, Violation as _};
use faultline::sim::time::{Span as _, Time as _};
use faultline::sim::trace::{
    Cause as _, Change as _, Digest as _, Firing as _, Held as _, Loss as _, Sent as _, Step as _,
    TimerSet as _,
};
use faultline::sim::view::{
    Belief as _, Condition as _, Envelope as _, Fate as _, Field as _, Flight as _, Look as _,
    Metric as _, NodeView as _, Scene as _, SceneLink as _, SceneNode as _, SceneTimer as _,
    Standing as _, Value as _,
};
use faultline::sim::world::{
    Flight as _, Happening as _, IN_FLIGHT_MAX as _, Last as _, World as _,
};
use faultline::sim::{
    Belief as _, Broken as _, Cause as _, Change as _, Condition as _, Cx as _, Digest as _,
    FaultId as _, Field as _, Firing as _, Held as _, Input as _, InputError as _, Latency as _,
    LinkSettings as _, Look as _, Loss as _, Message as _, Metric as _, MsgId as _, NodeId as _,
    NodeView as _, Panel as _, Ppm as _, Protocol as _, Roster as _, Scene as _, Sent as _,
    Service as _, SharedVec as _, Span as _, Spec as _, Standing as _, Step as _, StepIndex as _,
    Time as _, Value as _, Violation as _, World as _, exactly as _,
};
