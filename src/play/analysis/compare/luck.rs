//! The same actions with 20 seeds, which show whether a difference between two runs is luck.

use faultline_kit::Setup;
use faultline_sim::language::join_sentences;
use faultline_sim::{Time, tr};

use super::metrics::format_value;
use super::score::{Amount, Measures, WindowStart};
use super::{Runs, Score, ScoreRow};
use crate::replay::{PastActions, Progress, ReplayedRun};
use crate::{STEPS_MAX, Session};

/// Number of seeds, including the learner's. A difference that all of them show holds "always".
pub const DRAWS: u64 = 20;
/// Number of seeds that a difference needs to hold "usually".
const USUAL_DRAWS: usize = 15;
/// Maximum number of steps in all runs together, which a browser plays in a few seconds.
const TOTAL_STEPS_MAX: u64 = 4_000_000;
/// The cost of starting a run, in steps.
const STEPS_PER_START: u64 = 100;

/// The values of one measure in a pair of runs.
type PairValues = [Option<Amount>; 2];

/// The runs of both sides with all seeds. They follow the playhead, so playback adds only its own steps.
pub struct Luck {
    sides: Vec<LuckSide>,
    /// The runs that have been started, by draw and side.
    trials: Vec<[Option<Trial>; 2]>,
    round: Option<Round>,
    dots: Option<Dots>,
}

struct LuckSide {
    /// The setup with the learner's seed.
    setup: Setup,
    actions: PastActions,
    measures: Measures,
}

/// The measurement of all draws at one time.
struct Round {
    time: Time,
    /// The draw that the comparison shows, and so has measured already.
    shown: usize,
    score: Score,
    /// Each side's name as it follows a number.
    qualifiers: Vec<String>,
    /// The values so far, by draw and measure.
    values: Vec<Vec<PairValues>>,
}

struct Trial {
    run: ReplayedRun,
    /// The time at which the measures begin, and the state then, once the run has come that far.
    start: Option<(Time, WindowStart)>,
}

/// The result of all seeds at one time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Dots {
    /// The time at which the runs were measured.
    pub time: Time,
    /// For each measure and side, the dots by rising value. There is one if the seed changes nothing.
    pub rows: Vec<[Vec<Dot>; 2]>,
    /// The sentences that say how often each difference occurs. They are empty if the seed changes nothing.
    pub sentence: String,
}

/// The value of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    /// The [draw](super::Alternative::draw) that shows this run.
    pub draw: u64,
    /// The run's seed.
    pub seed: u64,
    /// The value, as a count or in microseconds.
    pub value: u64,
    /// The same, as it is shown.
    pub text: String,
    /// The value as a share of the highest on either side.
    pub share: f64,
}

impl Luck {
    /// Prepares the runs, if the comparison has two replays of the run `own`.
    pub fn new(runs: &Runs, own: &Session) -> Option<Luck> {
        let alternative = runs.alternative().filter(|it| it.sides.len() == 2)?;
        let actions = alternative.actions_of(own);
        let measures = runs.measures();

        let sides = alternative.sides.iter().zip(&runs.sides).map(|(side, shown)| LuckSide {
            setup: side.setup(0),
            actions: actions.without_settings(&side.constant),
            measures: shown.measures(&measures),
        });
        let trials = (0..DRAWS).map(|_| [None, None]).collect();
        Some(Luck { sides: sides.collect(), trials, round: None, dots: None })
    }

    /// Returns the latest result.
    pub fn dots(&self) -> Option<&Dots> {
        self.dots.as_ref()
    }

    /// Returns the time for which the runs are being measured, if they are.
    pub fn pending_time(&self) -> Option<Time> {
        self.round.as_ref().map(|it| it.time)
    }

    /// Begins to measure all seeds at the playhead of `runs`.
    pub fn measure(&mut self, runs: &mut Runs) {
        let time = runs.clock();
        let score = runs.score();
        let steps: u64 = runs.sides.iter().map(|it| it.session.position()).sum();
        self.round = None;

        if !score.rows.iter().any(ScoreRow::is_measured) {
            self.dots = Some(Dots { time, ..Dots::default() });
        } else if steps * (DRAWS - 1) > TOTAL_STEPS_MAX {
            let sentence = tr!("This run is too long to repeat with {count} seeds.", count = DRAWS);
            self.dots = Some(Dots { time, rows: Vec::new(), sentence });
        } else {
            let shown = runs.alternative().map_or(0, |it| it.draw as usize);
            let qualifiers = runs.sides.iter().map(|it| runs.qualifier_of(it)).collect();
            self.round = Some(Round { time, shown, score, qualifiers, values: Vec::new() });
        }
    }

    /// Continues the measurement by about `steps` steps. Returns whether it is finished.
    pub fn advance(&mut self, mut steps: u64) -> bool {
        let Some(round) = &mut self.round else { return true };

        while let Some(trials) = self.trials.get_mut(round.values.len()) {
            let draw = round.values.len();
            if draw == round.shown {
                round
                    .values
                    .push(round.score.rows.iter().map(|it| [it.amount(0), it.amount(1)]).collect());
                continue;
            }

            let mut values: Vec<Vec<Option<Amount>>> = Vec::new();
            for (trial, side) in trials.iter_mut().zip(&self.sides) {
                trial.take_if(|it| it.run.run().now() > round.time);
                let trial = trial.get_or_insert_with(|| {
                    steps = steps.saturating_sub(STEPS_PER_START);
                    Trial::new(side, draw as u64)
                });
                if !trial.advance(side, round.time, &mut steps) {
                    return false;
                }
                values.push(trial.values(side).unwrap_or_default());
            }

            let is_failing = trials.iter().flatten().any(|it| it.run.run().service().failed);
            let amount = |side: usize, measure: usize| {
                Some((*values[side].get(measure)?)?.shown(is_failing))
            };
            let pair = |measure| [amount(0, measure), amount(1, measure)];
            round.values.push((0..round.score.rows.len()).map(pair).collect());
        }

        self.dots = self.round.take().map(|it| it.dots(&self.sides));
        true
    }
}

impl Trial {
    fn new(side: &LuckSide, draw: u64) -> Trial {
        let mut setup = side.setup.clone();
        setup.seed = setup.seed.wrapping_add(draw);
        let run = ReplayedRun::new(&setup, side.actions.clone());
        Trial { run: run.expect("a valid setup is valid with any seed"), start: None }
    }

    /// Plays up to `time`. Returns false if the budget of `steps` ran out.
    fn advance(&mut self, side: &LuckSide, time: Time, steps: &mut u64) -> bool {
        while self.run.run().next_step() < STEPS_MAX {
            let Some(left) = steps.checked_sub(1) else { return false };
            *steps = left;

            let known = self.start.as_ref().map(|(time, _)| *time);
            let start = self.run.window_start().filter(|it| *it > Time::ZERO && Some(*it) != known);
            let pause = start.filter(|it| *it - WindowStart::LEAD <= time);

            match (self.run.advance(pause.map_or(time, |it| it - WindowStart::LEAD)), pause) {
                (Progress::Done, Some(start)) => {
                    let state = WindowStart::of(self.run.run(), side.setup.lab(), &side.measures);
                    self.start = Some((start, state));
                }
                (Progress::Done, None) => break,
                (Progress::Event | Progress::Action, _) => {}
            }
        }
        true
    }

    /// Returns the value of each measure, unless the run is not comparable.
    fn values(&self, side: &LuckSide) -> Option<Vec<Option<Amount>>> {
        let run = self.run.run();
        let has_begun = self.run.window_start().is_none_or(|it| it <= run.now());
        (has_begun && self.run.skipped().is_empty() && run.next_step() < STEPS_MAX).then_some(())?;

        let lab = side.setup.lab();
        match &self.start {
            Some((_, start)) => start.results(run, lab, &side.measures),
            None => WindowStart::default().results(run, lab, &side.measures),
        }
    }
}

impl Round {
    fn dots(self, sides: &[LuckSide]) -> Dots {
        let mut rows = Vec::new();
        let mut sentences = Vec::new();
        for (index, row) in self.score.rows.iter().enumerate() {
            let pairs: Vec<PairValues> = self.values.iter().map(|it| it[index]).collect();
            let is_constant = pairs.iter().all(|it| *it == pairs[0]);
            let highest = pairs.iter().flatten().flatten().map(|it| it.value).fold(1, u64::max);

            rows.push([0, 1].map(|side| {
                let dot = |(draw, pair): (u64, &PairValues)| {
                    let value =
                        pair[side].filter(|_| !is_constant || draw == self.shown as u64)?.value;
                    Some(Dot {
                        draw,
                        seed: sides[side].setup.seed.wrapping_add(draw),
                        value,
                        text: format_value(value, row.unit),
                        share: value as f64 / highest as f64,
                    })
                };
                let mut dots: Vec<Dot> = (0..).zip(&pairs).filter_map(dot).collect();
                dots.sort_by_key(|it| it.value);
                dots
            }));
            sentences.extend(self.verdict(row, &pairs).filter(|_| !is_constant));
        }

        // Runs with different actions are not comparable with any seed.
        sentences.retain(|_| self.score.skipped.is_empty());
        sentences.dedup();
        Dots { time: self.time, rows, sentence: join_sentences(&sentences) }
    }

    /// Says how often a measure differs in one direction.
    fn verdict(&self, row: &ScoreRow, pairs: &[PairValues]) -> Option<String> {
        let measured: Vec<[Amount; 2]> =
            pairs.iter().filter_map(|[one, other]| Some([(*one)?, (*other)?])).collect();
        let times_higher = |side: usize| {
            measured.iter().filter(|it| it[side].exceeds(it[1 - side], row.unit)).count()
        };

        let side = usize::from(times_higher(1) > times_higher(0));
        let count = times_higher(side);
        let measure = &row.title;
        let side = &self.qualifiers[side];
        if count == pairs.len() {
            // Translators: {side} is a phrase such as "without a breaker".
            Some(tr!("{measure}: always higher {side}, in all {count} seeds."))
        } else if count >= USUAL_DRAWS {
            Some(tr!("{measure}: usually higher {side}, in {count} of {all} seeds.", all = DRAWS))
        } else if !row.differs() {
            None
        } else if measured.len() < USUAL_DRAWS {
            Some(tr!(
                "Only {count} of {all} seeds give comparable runs.",
                count = measured.len(),
                all = DRAWS
            ))
        } else {
            Some(tr!("{measure}: the difference is luck."))
        }
    }
}
