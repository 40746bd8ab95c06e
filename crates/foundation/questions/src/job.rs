//! Simulates the points of a chart. A job is plain text and its results are numbers, so a worker
//! can do it.

use explainer::settings::SAMPLE_KEY;
use explainer::sweep::Samples;
use explainer::{Entry, Opening, Player, Readout, handout};
use link::Link;

/// One readout of one link.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Trial {
    pub fragment: String,
    pub readout: String,
}

/// What the runs of a trial gave. The mean is NaN if one of them had no value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    pub mean: f64,
    /// Eight of ten runs lie between these two.
    pub low: f64,
    pub high: f64,
}

enum Stage {
    Computing(Box<dyn Opening>),
    Computed(Box<dyn Player>),
    /// An action of the workload is impossible at these settings.
    Refused,
}

pub struct Job {
    entry: &'static Entry,
    pub runs: usize,
    pub trials: Vec<Trial>,
    pub samples: Samples,
    /// The latest run with its fragment and round. The next trial may read it, too.
    current: Option<((String, u64), Stage)>,
}

impl Job {
    pub fn new(entry: &'static Entry, trials: Vec<Trial>, runs: usize) -> Job {
        Job { entry, runs, samples: Samples::new(trials.len(), runs), trials, current: None }
    }

    pub fn write(&self) -> String {
        let lines =
            self.trials.iter().flat_map(|trial| ["\n", &trial.readout, "\t", &trial.fragment]);
        self.runs.to_string() + &lines.into_iter().collect::<String>()
    }

    pub fn read(entry: &'static Entry, text: &str) -> Option<Job> {
        let (runs, lines) = text.split_once('\n')?;
        let pairs = lines.lines().filter_map(|line| line.split_once('\t'));
        let trials = pairs.map(|(readout, fragment)| Trial {
            fragment: fragment.into(),
            readout: readout.into(),
        });
        Some(Job::new(entry, trials.collect(), runs.parse().ok()?))
    }

    pub fn is_done(&self) -> bool {
        self.samples.due().is_none()
    }

    /// Computes until all is done, or until `is_time_up`.
    pub fn work(&mut self, is_time_up: &dyn Fn() -> bool) {
        while let Some((index, round)) = self.samples.due() {
            if is_time_up() {
                return;
            }
            self.step(index, round);
        }
        self.current = None;
    }

    fn step(&mut self, index: usize, round: u64) {
        let trial = &self.trials[index];
        let wanted = (trial.fragment.clone(), round);
        let stage =
            match self.current.take().filter(|(key, _)| *key == wanted).map(|(_, stage)| stage) {
                None => Stage::Computing((self.entry.begin)(&trial.link(self.entry, round))),
                Some(Stage::Computing(opening)) => advanced(opening),
                Some(Stage::Computed(run)) => {
                    self.samples
                        .values
                        .push(trial.read(&*run).and_then(|it| it.value).unwrap_or(f64::NAN));
                    Stage::Computed(run)
                }
                Some(Stage::Refused) => {
                    self.samples.values.push(f64::NAN);
                    Stage::Refused
                }
            };
        self.current = Some((wanted, stage));
    }

    /// `None` before the trial's first run.
    pub fn point(&self, trial: &Trial) -> Option<Point> {
        let index = self.trials.iter().position(|known| known == trial)?;
        let mean = self.samples.mean(index)?;
        let mut values: Vec<_> = self.samples.of_point(index).collect();
        values.sort_unstable_by(f64::total_cmp);
        let tenth = values.len() / 10;
        Some(Point { mean, low: values[tenth], high: values[values.len() - 1 - tenth] })
    }
}

fn advanced(mut opening: Box<dyn Opening>) -> Stage {
    if opening.step() {
        return Stage::Computing(opening);
    }
    let (mut run, complaints) = opening.finish();
    handout::refine(&mut *run);
    if complaints.is_empty() { Stage::Computed(run) } else { Stage::Refused }
}

impl Trial {
    /// The first round has the picture's random numbers, and each further one others.
    /// A link without a moment is read at its end.
    pub(crate) fn link(&self, entry: &Entry, round: u64) -> Link {
        let (mut link, _) = link::parse(&self.fragment);
        if round > 0 {
            link.seed = Some(sim::digest(&(link.seed.unwrap_or(0), round)));
        }
        link.at = link.at.or(Some(sim::time::MAX));
        if round > 0 && entry.schema.iter().any(|spec| spec.key == SAMPLE_KEY) {
            crate::set_part(&mut link, SAMPLE_KEY, &round.to_string());
        }
        link
    }

    /// A readout, or else a key result.
    pub(crate) fn read(&self, run: &dyn Player) -> Option<Readout> {
        run.readouts().into_iter().find(|it| it.key == self.readout).or_else(|| {
            let it = run.key_results().into_iter().find(|it| it.id() == self.readout)?;
            Some(Readout {
                key: it.key,
                value: it.value,
                text: it.text,
                unit: it.unit,
                label: it.name,
            })
        })
    }
}
