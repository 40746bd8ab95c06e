//! The picture: one view of the job, a note, and perhaps what each worker did over time.
//!
//! The usual view is `flow`, which draws every record, or `crowd` if the job is too large for that.
//! `disks`, `scaling` and `timeline` are shown on request. The note is one sentence about the
//! latest event, with a line to the task that it is about.

mod crowd;
mod disks;
mod flow;
mod pieces;
mod ribbons;
mod scaling;
mod timeline;

use crate::model::HOTTEST;
use crate::run::Attempt;
use crate::run::Run;
use crate::settings::Job;
use crate::subjects::key_name;
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::{Area, Em, Place, Point, Sketch, Text, Track};

const NOTE_GAP: Em = Em(1.2);

/// What all views draw from: the job, the time since its start, and the options of the picture.
#[derive(Clone, Copy)]
struct Moment<'a> {
    world: &'a World,
    run: &'a Run,
    at: Micros,
    /// Whether only the most frequent key has a colour.
    follows_one_key: bool,
    names_workers: bool,
    /// Whether the note is below the view. The column titles or the time axis are drawn on the
    /// opposite side, so that the note's line does not cross them.
    has_note_below: bool,
}

impl Moment<'_> {
    fn colour(self, key: usize) -> Token {
        if self.follows_one_key && key != HOTTEST { Token::Soft } else { pieces::key_colour(key) }
    }

    /// The attempt that the latest notice is about.
    fn attempt_in_note(self) -> Option<Attempt> {
        self.world.notices_so_far().last()?.about
    }

    /// Divides an area into a line for titles, and the rest.
    fn titled(self, sketch: &Sketch, area: Area) -> [Area; 2] {
        let line = |is_there| sketch.lines(1).only_if(is_there);
        let [above, body, below] = area.rows(
            sketch.space.small,
            [line(self.has_note_below), Track::rest(), line(!self.has_note_below)],
        );
        [if self.has_note_below { above } else { below }, body]
    }

    /// The middle of the edge of `area` that faces the note.
    fn facing_note(self, area: Area) -> Point {
        if self.has_note_below { area.bottom_middle() } else { area.top_middle() }
    }
}

explainer::parts! {
    pub enum Extra {
        Timeline = Part::button("timeline", "Workers over time").shown_first(),
        Disks = Part::button("disks", "Where the splits are stored"),
        Scaling = Part::button("scaling", "Time by number of workers"),
        OnlyTimeline = Part::for_steps("only-timeline"),
        OneKey = Part::for_steps("one-key"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let stage = sketch.stage();
        let run = &*self.run;
        let shows = |part| view.parts.has(part);
        if shows(Extra::Scaling) {
            scaling::draw(&mut sketch, stage, run);
            return sketch.finish();
        }

        let names_workers = shows(Extra::Timeline) || !run.faults.is_empty();
        let has_note_below = names_workers || run.settings.backups || run.settings.stragglers.0 > 0;
        let moment = Moment {
            world: self,
            run,
            at: self.job_time(at),
            follows_one_key: shows(Extra::OneKey),
            names_workers,
            has_note_below,
        };

        let lanes = Track::fixed(timeline::height(&sketch, run)).only_if(shows(Extra::Timeline));
        let note = |is_there| sketch.note_row(1).only_if(is_there);
        let gap = if shows(Extra::Timeline) { sketch.space.small } else { NOTE_GAP * sketch.em };
        let [above, main, below, lanes] =
            stage.rows(gap, [note(!has_note_below), Track::rest(), note(has_note_below), lanes]);
        let mut target = if shows(Extra::OnlyTimeline) {
            timeline::draw(&mut sketch, main, moment)
        } else if shows(Extra::Disks) && disks::fits(run) {
            disks::draw(&mut sketch, main, moment);
            None
        } else if flow::fits(&sketch, main, run) {
            flow::draw(&mut sketch, main, moment)
        } else {
            crowd::draw(&mut sketch, main, moment)
        };
        if shows(Extra::Timeline) {
            let lanes = lanes.split_top(sketch.space.medium).1;
            target = timeline::draw(&mut sketch, lanes, Moment { has_note_below: false, ..moment });
        }
        draw_note(&mut sketch, if has_note_below { below } else { above }, target, moment);
        sketch.finish()
    }
}

fn draw_note(sketch: &mut Sketch, band: Area, target: Option<Point>, moment: Moment) {
    let Moment { world, run, .. } = moment;
    let Some(notice) = world.notices_so_far().last() else { return };
    // A count that ended without faults or backups gets a note about its hottest key.
    let is_calm_end = world.is_done() && run.settings.job == Job::Count && !moment.has_note_below;
    let key = || key_name(&run.file, HOTTEST);
    let head = match run.settings.salts {
        1 if is_calm_end && moment.follows_one_key => {
            format!("Every “{}” meets at one reducer.", key())
        }
        salts @ 2.. if is_calm_end => format!("“{}” is now {salts} keys.", key()),
        _ => format!("{}.", notice.head),
    };

    let text = Text::note(&format!("{head} {}", notice.detail)).or(&head);
    match target {
        Some(target) => sketch.note(band, text, target),
        None => sketch.label(text, Place::inside(band)),
    }
}
