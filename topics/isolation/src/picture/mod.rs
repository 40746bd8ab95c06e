//! The picture. Time runs down: each session has a line with its steps, and each row a column with
//! its versions. Snapshots wrap the versions that they see, and locks run down the columns.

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

use crate::model::{Failure, Fate, Session};
use crate::schedule::{Beat, Outcome, letter};
use crate::settings::Show;
use crate::words;
use crate::world::{Case, World};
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
        let sketch = Sketch::new(view);
        let layout = Layout::new(&sketch, self, view);
        // A beat's motion leads up to its time, so that a run which is stopped at a beat shows all
        // of it.
        let begun = self
            .case
            .run
            .beats
            .iter()
            .take_while(|beat| self.time_of(beat) < at + self.motion())
            .count();
        let beats = self.case.run.beats.get(..begun.max(self.told as usize)).unwrap_or_default();
        let latest = beats.last().filter(|_| self.ended.is_none()).map(|beat| self.time_of(beat));
        let progress =
            latest.map_or(1.0, |to| ease(between(at, to.saturating_sub(self.motion()), to)));
        let now = match self.ended {
            Some(_) => layout.after(layout.ys.len()),
            None => lerp(
                beats.len().checked_sub(1).map_or(layout.after(0), |it| layout.y(it)),
                layout.after(beats.len()),
                progress,
            ),
        };
        let mut picture = Picture {
            sketch,
            world: self,
            case: &self.case,
            layout,
            beats,
            now,
            progress,
            signs: Vec::new(),
            cards: Vec::new(),
        };
        for (number, _) in picture.versions() {
            picture.cards.extend(picture.has_card(number).then(|| picture.card(number)));
        }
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
    case: &'a Case,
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

impl Picture<'_> {
    /// How much of a beat is drawn, from 0 to 1.
    fn progress_of(&self, beat: usize) -> f32 {
        if beat + 1 == self.beats.len() { self.progress } else { 1.0 }
    }

    /// Keeps remarks off a bar, an arrow or a sign, except where it passes a version, whose value
    /// must stay.
    fn protect(&mut self, mut rest: Area) {
        for card in &self.cards {
            if card.overlaps(rest) {
                let above = rest.top_part(card.y - rest.y);
                if !above.is_empty() {
                    self.sketch.keep_clear(above);
                }
                rest = rest.split_top(card.bottom() - rest.y).1;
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

    /// The sentence that matters now, and where it happens.
    fn note(&self) -> Option<(String, Option<Point>)> {
        let (head, why) = self.case.verdict();
        if !self.case.schedule.faults.is_empty() {
            return Some((format!("{head}. {why}"), None));
        }
        if let Some(finding) = self.case.finding.as_ref().filter(|_| self.world.ended.is_some()) {
            return Some((
                format!("{head}. {why}"),
                finding.version.map(|version| self.card(version).bottom_middle()),
            ));
        }
        let mut latest = self.beats.iter().enumerate().rev();
        let failed = latest.clone().find_map(|(index, beat)| {
            let failure = beat.failure().filter(|failure| *failure != Failure::Aborted)?;
            let undone = self
                .versions()
                .pop()
                .filter(|(_, it)| it.fate == Fate::Undone && it.writer == Some(beat.session));
            Some((
                words::cause(beat, failure),
                Some(undone.map_or(self.beside_step(index), |it| self.card(it.0).bottom_middle())),
            ))
        });
        let waits = &self.case.run.inside(self.beats.len()).waits;
        let is_waiting = |beat: &Beat| {
            beat.outcome == Outcome::Waits && waits.iter().any(|it| it.session == beat.session)
        };
        let waiting = latest.find(|(_, beat)| is_waiting(beat));
        let waiting = waiting.map(|(_, beat)| (words::wait(beat, &self.case.schedule.names), None));
        failed
            .or(waiting)
            .or(self.world.ended.map(|_| self.ending().unwrap_or((format!("{head}. {why}"), None))))
    }

    /// What has become of the newest version, in a run without an anomaly.
    fn ending(&self) -> Option<(String, Option<Point>)> {
        let (number, version) = self.versions().pop().filter(|_| self.layout.is_plain)?;
        let writer = letter(version.writer?);
        let words = match self
            .beats
            .iter()
            .find(|beat| beat.has_waited)
            .map(|beat| (letter(beat.session), beat.matched()))
        {
            _ if version.fate == Fate::Undone => {
                format!("{writer} never commits this version, so nobody else sees it.")
            }
            Some((waiter, Some(0))) => {
                format!("The version has changed, so {waiter}’s write matches no row.")
            }
            Some((waiter, _)) if waiter == writer => {
                format!("{waiter} waits for the lock, and then starts from the newest value.")
            }
            Some((waiter, _)) => {
                format!("{waiter} waits for {writer}’s lock, and then sees this new version.")
            }
            None => format!("Only a snapshot taken after {writer}’s commit has this version."),
        };
        // The line would cross the arrow of a wait below the version, so it ends at the step that
        // has waited.
        let card = self.card(number);
        let is_barred = self.signs.first().is_some_and(|sign| sign.y > card.y);
        let waited = self.beats.iter().position(|beat| beat.has_waited).filter(|_| is_barred);
        Some((words, Some(waited.map_or(card.bottom_middle(), |beat| self.beside_step(beat)))))
    }

    /// A point beside a step's mark, on the side of the rows.
    fn beside_step(&self, beat: usize) -> Point {
        const BESIDE_LINES: Em = Em(0.62);
        let session = self.beats.get(beat).map_or(0, |beat| beat.session);
        let x = self.layout.innermost_line_x(session)
            + self.layout.inwards(session) * (BESIDE_LINES * self.sketch.em);
        Point::new(x, self.layout.y(beat))
    }

    fn draw_note(&mut self) {
        match self.note() {
            Some((words, Some(target))) => {
                self.sketch.note(self.layout.note, Text::note(&words), target)
            }
            Some((words, None)) => {
                self.sketch.label(Text::note(&words), Place::aligned_in(self.layout.note, 0.0, 0.0))
            }
            None => {}
        }
    }
}
