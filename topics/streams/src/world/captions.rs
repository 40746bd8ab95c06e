//! The captions that describe each step of a job, for the event log and the notes in the pictures.
//! A "view" is one event of the stream: somebody has watched a video.

use super::Job;
use super::windowing::{Sent, Windowing, in_seconds, span};
use crate::model::dataflow::{Dataflow, Progress, Saves};
use crate::model::storage::{Keep, Storage, WINDOW_STEPS};
use crate::model::windows::{Assigner, Fate};
use crate::subjects::SubjectKind;
use crate::subjects::{CHECKPOINT, DATABASE, PAGE, nth};
use crate::workload::END_MS;
use draw::scene::Subject;
use explainer::words::count;
use explainer::{Event, Tone};
use sim::Micros;

pub struct Caption {
    pub head: String,
    pub text: String,
    tone: Tone,
    subject: Option<Subject>,
}

impl Caption {
    pub fn new(tone: Tone, head: &str, text: &str) -> Caption {
        Caption { head: head.into(), text: text.into(), tone, subject: None }
    }

    pub fn about(self, subject: Subject) -> Caption {
        Caption { subject: Some(subject), ..self }
    }

    pub fn at(self, at: Micros) -> Event {
        Event { at, head: self.head, text: self.text, tone: self.tone, subject: self.subject }
    }
}

pub fn start(job: &Job) -> Caption {
    let (head, text) = match job {
        Job::Windows(_) => (
            "Each mark is a view",
            "The further right of the dashed line, the longer it took to arrive.",
        ),
        Job::Storage(_) => ("People watch a video", "Its page shows how often."),
        Job::Workers(_) => ("Each mark is a view", "It goes to the worker that counts its video."),
    };
    Caption::new(Tone::Plain, head, text)
}

pub fn arrival(run: &Windowing, view: u32, fate: Fate) -> Caption {
    let times = run.views[view as usize];
    let name = format!("The view from second {}", in_seconds(times.happened));
    let overlaps =
        matches!(run.settings.assigner(), Assigner::Sliding { size, slide } if slide < size);
    let (tone, verb, text) = match fate {
        Fate::OnTime => (Tone::Minor, " arrives", "It is counted in an open window."),
        Fate::Merges => (Tone::Plain, " fills a pause", "Two sessions become one."),
        Fate::Corrects => (Tone::Warn, " is late", "Its window was kept, and sends a new count."),
        Fate::Dropped if overlaps => (Tone::Bad, " is late", "Windows that have closed miss it."),
        Fate::Dropped => (Tone::Bad, " is late", "Its window has closed, so it is dropped."),
    };
    Caption::new(tone, &(name + verb), text).about(nth(SubjectKind::View, view as usize))
}

pub fn closing(run: &Windowing, sent: &Sent) -> Caption {
    let end = in_seconds(sent.pane.window.end);
    let head = if sent.at == END_MS {
        "The input ends".into()
    } else if run.settings.has_watermark() {
        format!("The watermark has reached {end}")
    } else {
        format!("The job’s clock has reached {end}")
    };
    let text = format!(
        "Window {} closes with {}.",
        span(sent.pane.window),
        count(sent.pane.count, "view")
    );
    Caption::new(Tone::Plain, &head, &text)
}

pub fn storage_step(storage: &Storage, has_recounted: bool) -> Option<Caption> {
    let ends_window = storage.step.is_multiple_of(WINDOW_STEPS) && storage.step == storage.head();
    let (tone, head) = if has_recounted && storage.keep == Keep::Lambda {
        (Tone::Plain, "The batch job has counted the log")
    } else if has_recounted {
        (Tone::Plain, "The new job has caught up")
    } else if storage.is_done() {
        (Tone::Plain, "All views are in")
    } else if ends_window {
        (Tone::Minor, "A window ends")
    } else {
        return None;
    };

    let text = format!(
        "The page shows {} views, and there were {}.",
        storage.shown_total(),
        storage.true_total()
    );
    Some(Caption::new(tone, head, &text).about(PAGE))
}

pub fn progress(flow: &Dataflow, progress: Progress) -> Caption {
    let number = flow.saved.number;
    let read: u32 = flow.saved.positions.iter().sum();
    let holds = match flow.saves {
        Saves::Positions => format!("It says that {read} views were read, but has no counts."),
        _ => {
            format!(
                "It has {read} views as read, and {} as counted.",
                flow.saved.counts.iter().flatten().sum::<u32>()
            )
        }
    };

    let (head, text) = match progress {
        Progress::BarriersSent => (
            format!("Checkpoint {} begins", number + 1),
            "A barrier follows the views into every channel.".into(),
        ),
        Progress::Saved => (format!("Checkpoint {number} is complete"), holds),
        Progress::Restored if number == 0 => {
            return Caption::new(
                Tone::Warn,
                "There is no checkpoint",
                "The job reads the whole log again.",
            );
        }
        Progress::Restored => (format!("The job is back at checkpoint {number}"), holds),
        Progress::Done => {
            let [views, counted, stored] =
                [flow.batch(), flow.counts, flow.database].map(|counts| counts.iter().sum::<u32>());
            let tone = if flow.database == flow.batch() { Tone::Plain } else { Tone::Bad };
            let text =
                format!("The workers have counted {counted}, and the database says {stored}.");
            return Caption::new(tone, &format!("There were {views} views"), &text).about(DATABASE);
        }
    };
    Caption::new(Tone::Plain, &head, &text).about(CHECKPOINT)
}
