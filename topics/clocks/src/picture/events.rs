//! Draws the events on the machines' lines, with their timestamps and written values. The
//! *spotlight* is the selected event.

use super::layout::Detail;
use super::note::Decorate;
use super::{Picture, colour};
use crate::model::{Event, Relation, Scheme};
use crate::words;
use crate::world::mark_subject;
use draw::scene::Token;
use sketch::sizes::{MEDIUM, THICK, THIN};
use sketch::{Area, Look, Place, Point, Sketch, Style, Text};

/// The distance of the ring around the event in the spotlight, in pixels.
const RING: f32 = 4.0;
// Sizes as shares of an event's radius.
const BADGE: f32 = 0.5;
const NAME: f32 = 0.8;
const STAMP: f32 = 0.9;
/// As a multiple of ordinary text.
const MAX_STAMP_SCALE: f32 = 1.25;

impl Picture<'_> {
    /// Future events are drawn as outlines, except for a write that waits for a phone call about an
    /// unfinished write: its position would give away how long the commit wait takes.
    pub(super) fn is_shown(&self, event: &Event) -> bool {
        let Some(cause) = event.kind.cause().and_then(|cause| self.run.event(cause)) else {
            return true;
        };
        let is_waiting = cause.at < cause.done && self.now < cause.done;
        self.is_shown(cause) && !(is_waiting && event.value.is_some())
    }

    pub(super) fn draw_events(&mut self) {
        let lost = self.run.lost_writes(self.now);
        for event in &self.run.events {
            let is_held = (event.arrived..event.at).contains(&self.now);
            if !self.is_shown(event) || is_held {
                continue;
            }

            let disc = Area::of_disc(
                self.layout.event_point(event, self.exact_now),
                self.layout.radius_of(event),
            );
            self.sketch.hit_area(disc, mark_subject(event.id), &format!("Event {}", event.name()));
            if self.spotlight == Some(event) {
                let ring = Style::filled(Token::Card).outlined(Token::Ink, MEDIUM);
                self.sketch.rect(disc.grown(RING), corner(event, disc) + RING, ring);
            }

            let name = self.draw_event(event, disc);
            self.sketch.label(name, Place::inside(disc.grown(RING)));
            self.sketch.keep_clear(disc.inset(MEDIUM));
            if lost.iter().any(|lost| lost.loser == event.id) {
                self.sketch
                    .failure_badge(disc.top_right().right(MEDIUM), BADGE * self.layout.radius);
            }
        }
    }

    /// A disc, or a square for a write. It is hollow if it is concurrent with the event in the
    /// spotlight. Returns the name to write on it.
    pub(super) fn draw_event(&mut self, event: &Event, disc: Area) -> Text {
        let colour = colour(event.machine);
        let is_concurrent = self.spotlight.is_some_and(|selected| {
            selected.vector.relation(&event.vector) == Relation::Concurrent
        });
        let (style, ink) = match (event.at <= self.now, is_concurrent) {
            (false, _) => (Look::Ghost(colour).style(), Token::Soft),
            (true, true) => (Style::filled(Token::Card).outlined(colour, MEDIUM), Token::Ink),
            (true, false) => (Style::filled(colour), colour.text_on()),
        };
        self.sketch.rect(disc, corner(event, disc), style);
        if self.layout.detail == Detail::Writes {
            let value = event.value.map(|value| format!("x={value}")).unwrap_or_default();
            return Text::name(&value).small().ink(ink);
        }

        // Names count a machine's events (B1, B2). So a future event has none if it would give away
        // that a message is held back, or that an earlier event is hidden.
        let mut earlier = self
            .run
            .events
            .iter()
            .filter(|other| other.machine == event.machine && other.at < event.at);
        let hides_none = earlier.all(|other| self.is_shown(other));
        let is_named = event.at <= self.now || (hides_none && !self.run.rules.delivers_causally);
        let name = if is_named { event.name() } else { String::new() };
        Text::name(&name).scaled(NAME * disc.w / 2.0 / self.sketch.em).ink(ink)
    }

    pub(super) fn label_events(&mut self) {
        let run = self.run;
        let inversions = run.inversions(self.now);
        let lost = run.lost_writes(self.now);
        let mut values = Vec::new();
        for event in run.events_until(self.now) {
            let is_wrong = inversions.iter().any(|inversion| inversion.effect.id == event.id)
                || lost.iter().any(|discard| discard.loser == event.id);
            let is_bare = self.layout.detail == Detail::Order || self.layout.is_dot(event);
            let words = if run.rules.scheme == Scheme::CommitWait || is_bare {
                String::new()
            } else {
                words::stamp(run, event)
            };
            let stamp =
                self.stamp(&words, if is_wrong { Token::Red } else { colour(event.machine) });
            let disc = Area::of_disc(
                self.layout.point(event.machine, event.at),
                self.layout.radius_of(event),
            );
            let disc = if self.spotlight == Some(event) { disc.grown(RING) } else { disc };
            let width = self.sketch.width_of(&stamp);
            let scale = self.stamp_scale();
            let underline: Decorate =
                Box::new(move |sketch, area| underline_entries(sketch, area, &words, scale));
            let underline = (run.rules.scheme == Scheme::Vector).then_some(underline);
            self.label_mark(
                event.id,
                disc,
                stamp,
                self.around_event(event, disc, width),
                underline,
            );
            if let Some(value) = event.value
                && self.layout.detail != Detail::Writes
            {
                values.push((event, disc, width, value));
            }
        }

        // Values are placed after all timestamps, which matter more. A value goes beside the
        // preferred place of its timestamp, or else across the line.
        for (write, disc, stamp_width, value) in values {
            let text = Text::name(&format!("x={value}")).scaled(self.stamp_scale());
            let outer = self.layout.outer_side(write.machine);
            let stamp = Area::around(
                outer.away_from(disc.middle(), disc.h / 2.0 + self.sketch.em),
                stamp_width,
                0.0,
            );
            let across = self.around_event(write, disc, self.sketch.width_of(&text) + disc.w);
            let wider = stamp.padded(-disc.w, 0.0);
            let left = Place::left_of(stamp).or(Place::left_of(wider));
            self.sketch
                .label(text, left.or(Place::right_of(stamp)).or(Place::right_of(wider)).or(across));
        }
    }

    /// Timestamps grow with the events.
    pub(super) fn stamp_scale(&self) -> f32 {
        (STAMP * self.layout.radius / self.sketch.em).min(MAX_STAMP_SCALE)
    }

    /// A timestamp in its box, which is filled if it is red.
    pub(super) fn stamp(&self, words: &str, colour: Token) -> Text {
        let text = Text::name(words).scaled(self.stamp_scale());
        match colour {
            Token::Red => text.ink(colour.text_on()).boxed(Style::filled(colour)),
            _ => text.boxed(Style::filled(Token::Card).outlined(colour, THIN)),
        }
    }

    /// The places for a label of this width beside an event: straight above or below it, and then
    /// shifted sideways.
    fn around_event(&self, event: &Event, disc: Area, width: f32) -> Place {
        const SHIFT: f32 = 0.4;
        let outer = self.layout.outer_side(event.machine);
        let disc = disc.padded(0.0, THIN);
        let [right, left] = [SHIFT, -SHIFT].map(|shift| disc.moved(shift * width, 0.0));
        let inner = outer.opposite();
        outer
            .of(disc)
            .or(inner.of(disc))
            .or(outer.of(right))
            .or(outer.of(left))
            .or(inner.of(right))
            .or(inner.of(left))
    }
}

/// Gives each entry of a vector the colour of its machine.
fn underline_entries(sketch: &mut Sketch, area: Area, stamp: &str, scale: f32) {
    let width = |sketch: &Sketch, words: &str| sketch.width_of(&Text::name(words).scaled(scale));
    let left = Point::new(area.middle().x - width(sketch, stamp) / 2.0, area.bottom() - THIN);
    let digits = stamp.match_indices(|character: char| character.is_ascii_digit());
    for (machine, (index, digit)) in (0..).zip(digits) {
        let start = left.right(width(sketch, stamp.get(..index).unwrap_or_default()));
        sketch.line(start, start.right(width(sketch, digit)), Style::line(colour(machine), THICK));
    }
}

/// The corner radius that makes a write a rounded square, and any other event a disc.
fn corner(event: &Event, disc: Area) -> f32 {
    if event.value.is_some() { disc.w / 8.0 } else { disc.w / 2.0 }
}
