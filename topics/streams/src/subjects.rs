//! Names and descriptions of the objects in the picture, for tooltips, the event log and screen
//! readers. A "view" is one event of the stream: somebody has watched a video.

use crate::model::dataflow::{Counts, PARTITIONS, Saves, VIDEOS};
use crate::model::storage::{Keep, WINDOWS};
use crate::model::windows::Fate;
use crate::world::windowing::{in_seconds, span};
use crate::world::{Job, World};
use draw::scene::Subject;
use explainer::Subjects;
use explainer::words::{capitalised, count, listed};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        View = "view",
        Watermark = "watermark",
        Log = "log",
        Job = "job",
        Page = "page",
        Partition = "partition",
        Worker = "worker",
        Database = "database",
        Checkpoint = "checkpoint",
    }
}

pub const WATERMARK: Subject = nth(SubjectKind::Watermark, 0);
pub const LOG: Subject = nth(SubjectKind::Log, 0);
pub const JOB: Subject = nth(SubjectKind::Job, 0);
pub const PAGE: Subject = nth(SubjectKind::Page, 0);
pub const DATABASE: Subject = nth(SubjectKind::Database, 0);
pub const CHECKPOINT: Subject = nth(SubjectKind::Checkpoint, 0);

pub const fn nth(kind: SubjectKind, index: usize) -> Subject {
    kind.subject(index as u32 + 1)
}

pub fn name(subject: Subject) -> String {
    match SubjectKind::of(subject) {
        Some(SubjectKind::View | SubjectKind::Worker | SubjectKind::Partition) => {
            format!("{} {}", capitalised(subject.kind), subject.id)
        }
        _ => capitalised(subject.kind),
    }
}

/// Lists counts in words, such as "3 for cake and 5 for jazz".
fn by_video(counts: &Counts, videos: impl IntoIterator<Item = usize>) -> String {
    let phrase = |video: usize| format!("{} for {}", counts[video], VIDEOS[video]);
    let phrases: Vec<_> = videos.into_iter().map(phrase).collect();
    listed(&phrases)
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        const FOLLOWABLE_VIEWS: usize = 12;
        let mut subjects = vec![WATERMARK, LOG, JOB, PAGE, DATABASE, CHECKPOINT];
        subjects.extend((0..PARTITIONS).map(|index| nth(SubjectKind::Partition, index)));
        subjects.extend((0..VIDEOS.len()).map(|index| nth(SubjectKind::Worker, index)));
        if let Job::Windows(run) = &self.job {
            for (view, _) in run.fates.iter().take(FOLLOWABLE_VIEWS) {
                subjects.push(nth(SubjectKind::View, *view as usize));
            }
        }

        // Only the subjects of the current picture have a state.
        subjects.retain(|subject| self.state(*subject).is_some());
        subjects
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.state(subject).map(|_| name(subject))
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let index = (subject.id as usize).checked_sub(1)?;
        Some(match (&self.job, SubjectKind::of(subject), index) {
            (Job::Windows(run), Some(SubjectKind::View), _) => {
                let fate = match run.fate(index) {
                    None => "not arrived yet",
                    Some(Fate::OnTime | Fate::Merges) => "counted",
                    Some(Fate::Corrects) => "late, but counted",
                    Some(Fate::Dropped) => "late, and dropped",
                };
                format!("from second {}, {fate}", in_seconds(run.views.get(index)?.happened))
            }
            (Job::Windows(run), Some(SubjectKind::Watermark), 0)
                if run.settings.has_watermark() =>
            {
                if run.is_done() {
                    "past all windows".into()
                } else {
                    format!("at second {}", in_seconds(run.watermarks.combined.max(0)))
                }
            }
            (Job::Storage(storage), Some(SubjectKind::Log), 0) => {
                let kept = (0..WINDOWS)
                    .filter(|window| storage.is_in_log(*window))
                    .map(|window| storage.true_count(window));
                format!("keeps {}", count(kept.sum::<u32>(), "view"))
            }
            (Job::Storage(storage), Some(SubjectKind::Job), 0) if storage.keep != Keep::Raw => {
                if storage.has_bug { "counts every view twice" } else { "counts every view once" }
                    .into()
            }
            (Job::Storage(storage), Some(SubjectKind::Page), 0) => {
                format!("shows {}", count(storage.shown_total(), "view"))
            }
            (Job::Workers(flow), Some(SubjectKind::Partition), 0..PARTITIONS) => {
                format!("read up to view {}", flow.positions[index])
            }
            (Job::Workers(flow), Some(SubjectKind::Worker), _) if index < flow.workers.len() => {
                match flow.crashed {
                    Some(_) => "stopped".into(),
                    None => by_video(&flow.counts, flow.videos_of(index)),
                }
            }
            (Job::Workers(flow), Some(SubjectKind::Database), 0) => {
                by_video(&flow.database, 0..VIDEOS.len())
            }
            (Job::Workers(flow), Some(SubjectKind::Checkpoint), 0)
                if flow.saves != Saves::Nothing =>
            {
                format!("covers {}", count(flow.saved.positions.iter().sum::<u32>(), "view"))
            }
            _ => return None,
        })
    }

    fn describe(&self, _at: Micros) -> String {
        let (layout, subjects): (&str, &[Subject]) = match self.job {
            Job::Windows(_) => {
                ("Views are placed by when they arrived and when they happened.", &[WATERMARK])
            }
            Job::Storage(_) => (
                "Views stand in four windows, above the page that adds them up.",
                &[LOG, JOB, PAGE],
            ),
            Job::Workers(_) => (
                "Views flow from two partitions to workers, and to a database.",
                &[DATABASE, CHECKPOINT],
            ),
        };

        let mut sentences = vec![layout.to_string()];
        sentences.extend(subjects.iter().filter_map(|subject| self.about(*subject)));
        if let Job::Windows(run) = &self.job {
            for pane in run.results() {
                sentences.push(format!("Window {} has sent {}.", span(pane.window), pane.count));
            }
        }
        sentences.join(" ")
    }
}
