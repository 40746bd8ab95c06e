//! The run of a page, or two that are compared, and the work of computing them. Most changes need a
//! single slice of work. A heavy run keeps its old world until the last slice.

use explainer::player::Change;
use explainer::{PlainOpening, PlainPlayer, Player};
use link::{Complaint, Link};
use sim::Micros;

/// One of the runs of a comparison. A page without a comparison has only the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Side {
    #[default]
    First,
    Second,
}

impl Side {
    pub const BOTH: [Side; 2] = [Side::First, Side::Second];

    /// The names are not letters, because servers have those.
    pub fn name(self) -> &'static str {
        match self {
            Side::First => "Run 1",
            Side::Second => "Run 2",
        }
    }
}

/// Settings as links spell them: key and value.
pub type Overrides = Vec<(String, String)>;

/// The work since the runs were last complete.
#[derive(Default)]
pub(super) struct Pending {
    /// Whether more has changed than the moment.
    pub has_input_changed: bool,
    pub complaints: Vec<Complaint>,
    /// Whether the second run has yet to be made from the first.
    is_second_stale: bool,
    /// Where the user wants to be in a run that is still being opened.
    later_seek: Option<Micros>,
    /// The index and the value of each setting that the user has changed meanwhile.
    later_settings: Vec<(usize, i64)>,
    percent: Option<u8>,
}

impl Pending {
    fn finish(&mut self, opening: Box<dyn PlainOpening>) -> Box<dyn PlainPlayer> {
        let (player, complaints) = opening.finish_plain();
        self.complaints.extend(complaints);
        player
    }
}

pub struct Runs {
    first: Box<dyn PlainPlayer>,
    second: Option<Box<dyn PlainPlayer>>,
    /// The runs that will take these places when they are computed.
    next_first: Option<Box<dyn PlainOpening>>,
    next_second: Option<Box<dyn PlainOpening>>,
    /// Whether there is a second run, or one is on its way.
    wants_second: bool,
    /// How the second run differs from the first. Seed and actions are the same.
    pub(super) overrides: Overrides,
    pending: Pending,
}

/// The link of the second run, given that of the first.
pub(super) fn overridden(mut link: Link, overrides: &Overrides) -> Link {
    for (key, value) in overrides {
        link.parts.retain(|(known, _)| known != key);
        link.parts.push((key.clone(), value.clone()));
    }
    link
}

impl Runs {
    pub(super) fn new(first: Box<dyn PlainPlayer>) -> Runs {
        Runs {
            first,
            second: None,
            next_first: None,
            next_second: None,
            wants_second: false,
            overrides: Vec::new(),
            pending: Pending::default(),
        }
    }

    pub fn first(&self) -> &dyn PlainPlayer {
        &*self.first
    }

    pub fn into_first(self) -> Box<dyn PlainPlayer> {
        self.first
    }

    pub fn first_mut(&mut self) -> &mut Box<dyn PlainPlayer> {
        &mut self.first
    }

    pub fn get(&self, side: Side) -> Option<&dyn PlainPlayer> {
        self.iter().nth(side as usize)
    }

    pub(super) fn get_mut(&mut self, side: Side) -> Option<&mut Box<dyn PlainPlayer>> {
        self.iter_mut().nth(side as usize)
    }

    pub fn iter(&self) -> impl Iterator<Item = &dyn PlainPlayer> {
        std::iter::once(&self.first).chain(&self.second).map(|run| &**run)
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = &mut Box<dyn PlainPlayer>> {
        std::iter::once(&mut self.first).chain(&mut self.second)
    }

    pub fn are_compared(&self) -> bool {
        self.second.is_some()
    }

    pub fn now(&self) -> Micros {
        self.first().now()
    }

    /// Compared runs share one timeline, which ends with the longer run.
    pub fn end(&self) -> Micros {
        self.iter().map(|run| run.end()).max().unwrap_or_default()
    }

    /// How much of a heavy change has been computed. `None` while there is none.
    pub fn percent_computed(&self) -> Option<u8> {
        self.pending.percent
    }

    pub fn is_busy(&self) -> bool {
        self.pending.percent.is_some()
    }

    /// Whether a change of more than the moment is being computed.
    pub(super) fn is_input_pending(&self) -> bool {
        self.is_busy() && self.pending.has_input_changed
    }

    /// Copies with the user's own data. Changing them changes nothing on the page.
    pub fn copies(&self) -> Vec<Box<dyn Player>> {
        self.iter().filter_map(|run| Some(run.extras()?.open_beside(&run.link()).0)).collect()
    }

    /// Begins to compute the second run, at the same moment as the first.
    pub(super) fn begin_second(&self) -> Box<dyn PlainOpening> {
        self.first().begin_plain_beside(&overridden(self.first().link(), &self.overrides))
    }

    pub(super) fn set_second(&mut self, player: Option<Box<dyn PlainPlayer>>) {
        self.wants_second = player.is_some();
        self.second = player;
        self.next_second = None;
        self.pending.is_second_stale = false;
    }

    /// Asks for a second run with these settings. The next `work` after `invalidate` computes it.
    pub(super) fn ask_for_second(&mut self, overrides: Overrides) {
        self.overrides = overrides;
        self.wants_second = true;
    }

    pub(super) fn wants_second(&self) -> bool {
        self.wants_second
    }

    pub(super) fn begin_replacing_first(&mut self, opening: Box<dyn PlainOpening>) {
        self.next_first = Some(opening);
        self.pending.later_seek = None;
        self.pending.later_settings.clear();
    }

    /// Changes a setting of the first run, and of the one that is about to replace it.
    pub(super) fn begin_setting(&mut self, index: usize, value: i64) {
        let _ = self.first.begin(Change::Setting(index, value));
        if self.is_replacing_first() {
            self.pending.later_settings.push((index, value));
        }
    }

    pub(super) fn is_replacing_first(&self) -> bool {
        self.next_first.is_some()
    }

    /// Drops the runs that were to replace the present ones, and the seek that waits for them.
    /// Returns whether the work under way changes more than the moment.
    pub(super) fn abandon_openings(&mut self) -> bool {
        self.next_first = None;
        self.next_second = None;
        self.pending.later_seek = None;
        self.pending.complaints.clear();
        self.pending.has_input_changed
    }

    pub(super) fn begin_seek(&mut self, to: Micros) {
        if self.next_first.is_some() || self.next_second.is_some() {
            self.pending.later_seek = Some(to);
            return;
        }
        for player in self.iter_mut() {
            let _ = player.begin(Change::Seek(to));
        }
    }

    /// Notes that the first run or the overrides have changed.
    pub(super) fn invalidate(&mut self) {
        self.pending.has_input_changed = true;
        self.pending.is_second_stale = self.wants_second;
    }

    /// Computes until all is done, which it then returns, or until `is_time_up`.
    pub(super) fn work(&mut self, is_time_up: &dyn Fn() -> bool) -> Option<Pending> {
        while let Some(progress) = self.work_a_little() {
            if is_time_up() {
                self.pending.percent = Some((100.0 * progress) as u8);
                return None;
            }
        }
        Some(std::mem::take(&mut self.pending))
    }

    fn work_a_little(&mut self) -> Option<f64> {
        if let Some(progress) = step(&mut self.next_first) {
            return Some(progress);
        }
        if let Some(opening) = self.next_first.take() {
            self.first = self.pending.finish(opening);
            for (index, value) in std::mem::take(&mut self.pending.later_settings) {
                self.begin_setting(index, value);
            }
        }
        if self.first.work() {
            return Some(self.first.progress());
        }

        // The second run is made from the first, so it can only begin now.
        if std::mem::take(&mut self.pending.is_second_stale) {
            self.next_second = Some(self.begin_second());
        }
        if let Some(progress) = step(&mut self.next_second) {
            return Some(progress);
        }
        if let Some(opening) = self.next_second.take() {
            self.second = Some(self.pending.finish(opening));
        }
        if let Some(second) = &mut self.second
            && second.work()
        {
            return Some(second.progress());
        }

        let to = self.pending.later_seek.take()?;
        self.begin_seek(to);
        Some(0.0)
    }
}

/// Computes a little of a run that is being opened. Returns its progress while there is more to do.
fn step(opening: &mut Option<Box<dyn PlainOpening>>) -> Option<f64> {
    let opening = opening.as_mut()?;
    opening.step().then(|| opening.progress())
}
