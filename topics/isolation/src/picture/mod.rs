//! The picture of a schedule. Time runs down: each session has a line with its steps, and each row
//! a column with its versions, which are drawn as *cards*. Snapshots wrap the versions that they
//! see, and locks run down the columns. A note at the bottom explains the latest event.
//!
//! A *beat* is the moment at which a step is sent, or at which its delayed answer arrives.

mod anomalies;
mod icons;
mod labels;
mod layout;
mod locks;
mod pointer;
mod sessions;
mod versions;

pub use anomalies::cell_subject;
pub use pointer::Pointer;

use crate::model::{Failure, Session, Status};
use crate::schedule::{Beat, Outcome, letter};
use crate::settings::Show;
use crate::words;
use crate::world::{Scenario, World};
use draw::motion::{between, ease, lerp};
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use layout::{Arrangement, Layout};
use sim::Micros;
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, WIRE};

explainer::parts! {
    pub enum Extra {
        Plain = Part::for_steps("plain"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        if self.settings.show == Show::Table {
            return anomalies::scene(self, view);
        }
        let mut picture = Picture::new(self, at, view);
        let spans = picture.spans();
        picture.draw_columns();
        picture.draw_time();
        picture.draw_gap_locks(&spans);
        let rims = picture.draw_reads();
        picture.draw_lifelines();
        picture.draw_row_locks(&spans);
        picture.draw_writes(&rims);
        picture.draw_waits();
        picture.draw_versions();
        picture.draw_conflicts();
        picture.draw_steps();
        picture.draw_padlocks(&spans);
        picture.draw_setup();
        picture.draw_note();
        if let Some(drag) = view.drag {
            picture.draw_dragged_step(drag);
        }
        picture.sketch.finish()
    }

    fn still_until(&self, at: Micros) -> Micros {
        if self.ended.is_some() || self.settings.show == Show::Table { sim::time::MAX } else { at }
    }
}

pub fn colour(session: Session) -> Token {
    [Token::Blue, Token::Pink, Token::Green][usize::from(session) % 3]
}

struct Picture<'a> {
    sketch: Sketch,
    world: &'a World,
    scenario: &'a Scenario,
    layout: Layout,
    /// The beats that have happened.
    beats: &'a [Beat],
    /// The height that time has reached.
    now: f32,
    /// How much of the latest beat is drawn, from 0 to 1.
    progress: f32,
    /// The signs on arrows and bars so far.
    signs: Vec<Area>,
    /// The areas of the versions that have appeared, from the top.
    cards: Vec<Area>,
}

/// A few words about something in the columns. Thin lines pass behind them.
fn remark(words: &str, ink: Token) -> Text {
    bold(words, ink).on_patch()
}

fn bold(words: &str, ink: Token) -> Text {
    Text::name(words).small().ink(ink)
}

/// The sentence at the bottom of the picture.
struct Note {
    text: String,
    /// The point that it is about, to which a line leads.
    target: Option<Point>,
}

impl<'a> Picture<'a> {
    fn new(world: &'a World, at: Micros, view: &View) -> Picture<'a> {
        let sketch = Sketch::new(view);
        let layout = Layout::new(&sketch, world, view);

        // A beat's motion leads up to its time, so that a run which is stopped at a beat shows all
        // of it.
        let all_beats = &world.scenario.run.beats;
        let has_begun = |beat: &&Beat| world.time_of(beat) < at + world.motion();
        let begun = all_beats.iter().take_while(has_begun).count();
        let beats = all_beats.get(..begun.max(world.played as usize)).unwrap_or_default();

        let progress = match beats.last() {
            Some(latest) if world.ended.is_none() => {
                let end = world.time_of(latest);
                ease(between(at, end.saturating_sub(world.motion()), end))
            }
            _ => 1.0,
        };
        let now = if world.ended.is_some() {
            layout.after(layout.ys.len())
        } else {
            let start = beats.len().checked_sub(1).map_or(layout.after(0), |last| layout.y(last));
            lerp(start, layout.after(beats.len()), progress)
        };

        let mut picture = Picture {
            sketch,
            world,
            scenario: &world.scenario,
            layout,
            beats,
            now,
            progress,
            signs: Vec::new(),
            cards: Vec::new(),
        };
        for (number, _) in picture.versions() {
            if picture.has_card(number) {
                picture.cards.push(picture.card(number));
            }
        }
        picture
    }
    /// How much of a beat is drawn, from 0 to 1.
    fn progress_of(&self, beat_index: usize) -> f32 {
        if beat_index + 1 == self.beats.len() { self.progress } else { 1.0 }
    }

    /// Keeps labels off the area of a bar, an arrow or a sign. The parts that pass behind a card
    /// are left out, because the card's own value must be written there.
    fn protect(&mut self, mut rest: Area) {
        for card in &self.cards {
            if card.overlaps(rest) {
                let above = rest.top_part(card.y - rest.y);
                if !above.is_empty() {
                    self.sketch.keep_clear(above);
                }
                (_, rest) = rest.split_top(card.bottom() - rest.y);
            }
        }
        if !rest.is_empty() {
            self.sketch.keep_clear(rest);
        }
    }

    fn protect_line(&mut self, from: Point, to: Point) {
        self.protect(Area::between(from, to).grown(HAIRLINE));
    }

    /// The line of the present, and an arrow that says where time runs.
    fn draw_time(&mut self) {
        let Layout { table, corner, arrangement, .. } = self.layout;
        let style = Style::line(WIRE, HAIRLINE);
        if self.world.ended.is_none() {
            self.sketch.line(
                Point::new(table.x, self.now),
                Point::new(table.right(), self.now),
                style.dashed(),
            );
        }
        if arrangement == Arrangement::BothSides {
            let top = Point::new(corner.x + self.sketch.em, table.y - self.sketch.space.small);
            self.sketch.label(Text::soft("time"), Place::above(top));
            self.sketch.arrow(top, Point { y: self.layout.first_y(), ..top }, style);
        }
    }

    /// The database and its isolation level.
    fn draw_setup(&mut self) {
        let setup = self.world.setup();
        match self.layout.arrangement {
            Arrangement::BothSides => self
                .sketch
                .label(Text::soft(&setup), Place::aligned_in(self.layout.setup, 1.0, 1.0)),
            Arrangement::Narrow if self.layout.is_plain => {}
            Arrangement::Narrow => {
                self.sketch.label(Text::soft(&setup), Place::inside(self.layout.setup))
            }
            Arrangement::OneSide => {
                let (product, level) = setup.split_once(", ").unwrap_or((&setup, ""));
                self.sketch.label(
                    Text::soft(product).over(Text::soft(level)),
                    Place::aligned_in(self.layout.setup, 0.0, 0.0),
                );
            }
        }
    }

    /// The sentence that matters most at this moment.
    fn note(&self) -> Option<Note> {
        let (head, why) = self.scenario.verdict();
        let verdict = |target| Note { text: format!("{head}. {why}"), target };
        let has_ended = self.world.ended.is_some();

        if !self.scenario.schedule.faults.is_empty() {
            return Some(verdict(None));
        }
        if has_ended && let Some(finding) = &self.scenario.finding {
            return Some(verdict(
                finding.version.map(|version| self.card(version).bottom_middle()),
            ));
        }
        if let Some(note) = self.failure_note().or_else(|| self.wait_note()) {
            return Some(note);
        }
        if !has_ended {
            return None;
        }
        Some(self.ending_note().unwrap_or_else(|| verdict(None)))
    }

    /// Why the latest failed statement has failed. It points at the version that was undone with
    /// it, or else at the step.
    fn failure_note(&self) -> Option<Note> {
        let has_own_failure =
            |beat: &Beat| beat.failure().is_some_and(|failure| failure != Failure::Aborted);
        let index = self.beats.iter().rposition(has_own_failure)?;
        let beat = self.beats.get(index)?;

        let target = match self.versions().pop() {
            Some((number, newest))
                if newest.status == Status::Undone && newest.writer == Some(beat.session) =>
            {
                self.card(number).bottom_middle()
            }
            _ => self.beside_step(index),
        };
        Some(Note { text: words::cause(beat, beat.failure()?), target: Some(target) })
    }

    /// What the latest session to begin waiting waits for, if it still does.
    fn wait_note(&self) -> Option<Note> {
        let waits = &self.scenario.run.state_after(self.beats.len()).waits;
        let beat = self.beats.iter().rfind(|beat| {
            beat.outcome == Outcome::Waits && waits.iter().any(|wait| wait.session == beat.session)
        })?;
        Some(Note { text: words::wait(beat, &self.scenario.schedule.names), target: None })
    }

    /// In a plain picture of a run without an anomaly: what has become of the newest version.
    fn ending_note(&self) -> Option<Note> {
        if !self.layout.is_plain {
            return None;
        }
        let (number, version) = self.versions().pop()?;
        let writer = letter(version.writer?);
        let first_delayed = self.beats.iter().enumerate().find(|(_, beat)| beat.has_waited);

        let text = if version.status == Status::Undone {
            format!("{writer} never commits this version, so nobody else sees it.")
        } else if let Some((_, beat)) = first_delayed {
            let waiter = letter(beat.session);
            if beat.matched() == Some(0) {
                format!("The version has changed, so {waiter}’s write matches no row.")
            } else if waiter == writer {
                format!("{waiter} waits for the lock, and then starts from the newest value.")
            } else {
                format!("{waiter} waits for {writer}’s lock, and then sees this new version.")
            }
        } else {
            format!("Only a snapshot taken after {writer}’s commit has this version.")
        };

        // If the note's line would cross the arrow of a wait below the version, it ends at the step
        // that has waited.
        let card = self.card(number);
        let would_cross_arrow = self.signs.first().is_some_and(|sign| sign.y > card.y);
        let target = match first_delayed {
            Some((index, _)) if would_cross_arrow => self.beside_step(index),
            _ => card.bottom_middle(),
        };
        Some(Note { text, target: Some(target) })
    }

    /// A point beside a step's mark, on the side of the rows.
    fn beside_step(&self, beat_index: usize) -> Point {
        const BESIDE_LINES: Em = Em(0.62);
        let session = self.beats.get(beat_index).map_or(0, |beat| beat.session);
        let x = self.layout.innermost_line_x(session)
            + self.layout.inwards(session) * (BESIDE_LINES * self.sketch.em);
        Point::new(x, self.layout.y(beat_index))
    }

    fn draw_note(&mut self) {
        let Some(note) = self.note() else { return };
        let text = Text::note(&note.text);
        match note.target {
            Some(target) => self.sketch.note(self.layout.note, text, target),
            None => self.sketch.label(text, Place::aligned_in(self.layout.note, 0.0, 0.0)),
        }
    }
}
