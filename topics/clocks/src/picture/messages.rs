//! Draws messages as arrows from one machine's line to another's. A *phone call* is drawn likewise:
//! one user tells another of a write, outside the system, so that no timestamp travels with it.

use super::Picture;
use super::layout::Layout;
use crate::examples::message_label;
use crate::model::{Event, Kind, Ms, Run, Scheme};
use crate::words;
use crate::world::mark_subject;
use draw::scene::{Ink, Token};
use sketch::sizes::{MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Em, Look, Place, Point, Style, Text};
use std::ops::Range;

const WAY_TO_COME: Ink = Ink::with_alpha(Token::Soft, 130);
const ENVELOPE_WIDTH: Em = Em(1.9);
/// The places for the label of an arrow, as shares of its length.
const ALONG: [f32; 5] = [0.5, 0.33, 0.67, 0.25, 0.75];

/// The two ends of an arrow.
pub type Ends = [Point; 2];

/// The ends of the message or the call that leads to an event.
pub fn route(layout: &Layout, run: &Run, event: &Event, now: Ms) -> Option<Ends> {
    let cause = run.event(event.kind.cause()?)?;
    // During a commit wait, the start of the arrow moves along with the present.
    let leaves = if now < cause.at { cause.arrived } else { cause.done.min(now) };
    let from = layout.point(cause.machine, leaves);
    Some([from, layout.point(event.machine, event.arrived)])
}

pub fn crosses([from, to]: Ends, area: Area) -> bool {
    draw::pen::Area::from(area).crossed(from.into(), to.into(), MEDIUM)
}

impl<'a> Picture<'a> {
    /// The events that a message or a call leads to, each with its cause and its route.
    fn routes(&self) -> Vec<(&'a Event, &'a Event, Ends)> {
        let with_route = |event: &'a Event| {
            let cause = self.run.event(event.kind.cause()?)?;
            if !self.is_shown(event) {
                return None;
            }
            Some((cause, event, route(&self.layout, self.run, event, self.now)?))
        };
        self.run.events.iter().filter_map(with_route).collect()
    }

    pub(super) fn draw_messages(&mut self) {
        let now = self.now;
        for held in self.run.events.iter().filter(|event| event.was_held_by(now)) {
            self.draw_held(held);
        }

        let inversions = self.run.inversions(now);
        let overtakings = self.run.overtakings(now);
        for (cause, event, [from, to]) in self.routes() {
            let is_inverted = inversions
                .iter()
                .any(|inversion| inversion.effect.id == event.id && inversion.cause.id == cause.id);
            let overtakes = overtakings.iter().any(|overtaking| overtaking.early.id == event.id);
            let colour = if matches!(event.kind, Kind::WriteAfterCall(_)) {
                Token::Gold
            } else if (is_inverted || overtakes) && !self.layout.is_dot(event) {
                Token::Red
            } else {
                Token::Ink
            };

            let gap = if event.was_held_by(now) {
                2.0 * MEDIUM
            } else {
                self.layout.radius_of(event) + MEDIUM
            };
            self.draw_flight([from, to.towards(from, gap)], cause.done..event.arrived, colour);
        }
    }

    /// An arrow that is solid as far as the message has come, and dashed from there on.
    pub(super) fn draw_flight(&mut self, [from, to]: Ends, flight: Range<Ms>, colour: Token) {
        let style = Style::line(colour, MEDIUM);
        if self.now >= flight.end {
            return self.sketch.arrow(from, to, style);
        }
        let share = ((self.exact_now - flight.start as f32)
            / (flight.end - flight.start).max(1) as f32)
            .max(0.0);
        let head = from.along(to, share);
        self.sketch.arrow(head, to, Style::line(WAY_TO_COME, THIN).dashed());
        if share > 0.0 {
            self.sketch.line(from, head, style);
            self.sketch.circle(head, MARK_ARM * self.sketch.em, Style::filled(colour));
        }
    }

    /// A message that is held back waits on the line, from its arrival to its delivery.
    fn draw_held(&mut self, event: &Event) {
        let ends =
            [event.arrived, event.at.min(self.now)].map(|at| self.layout.point(event.machine, at));
        self.sketch.line(ends[0], ends[1], Style::line(Token::Orange, 3.0 * MEDIUM));
        let bar = Area::between(ends[0], ends[1]).padded(0.0, -self.sketch.em / 2.0);
        let words = Text::name("held back")
            .or("held")
            .ink(Token::Orange)
            .small()
            .optional_if(self.now < event.at);
        self.sketch.label(words, Place::below(bar.left_part(bar.w / 2.0)));
        if self.now < event.at {
            let envelope = self.sketch.inside(Area::around(
                bar.right_middle(),
                ENVELOPE_WIDTH * self.sketch.em,
                bar.h,
            ));
            self.sketch.hit_area(envelope, mark_subject(event.id), "A message that is held back");
            self.sketch.envelope(envelope, Look::Solid(Token::Orange), "");
            self.label_mark(event.id, envelope, Text::new(""), Place::inside(envelope), None);
        }
    }

    /// A message's name, and the logical timestamp that it carries. Among more than two machines,
    /// only a message without a name has room for that, and only while it is on its way.
    fn message_label(&self, cause: &Event, event: &Event) -> Option<String> {
        let name = message_label(self.world.settings.example, event.id);
        let is_logical = !matches!(self.run.rules.scheme, Scheme::Wall | Scheme::CommitWait);
        let has_room =
            self.world.plan.machines() == 2 || (name.is_none() && self.now < event.arrived);
        if is_logical && has_room && cause.done <= self.now {
            let prefix = name.map_or("carries".into(), |name| format!("{name}:"));
            Some(format!("{prefix} {}", words::stamp(self.run, cause)))
        } else {
            name.map(String::from)
        }
    }

    pub(super) fn label_messages(&mut self) {
        let routes = self.routes();
        let arrows: Vec<_> = routes.iter().map(|(.., ends)| *ends).collect();
        for (cause, event, ends) in routes {
            let tag = self.message_tag(cause, event);
            self.label_arrow(tag, ends, &arrows);
        }
    }

    /// The text on an arrow: the values of `x` that the message carries, or else its label.
    fn message_tag(&self, cause: &Event, event: &Event) -> Text {
        if matches!(event.kind, Kind::WriteAfterCall(_)) {
            return Text::tag("phone call", Look::Tinted(Token::Gold));
        }

        let carried = self.run.kept(cause.machine, cause.done);
        if cause.done <= self.now && !carried.is_empty() {
            let own_write_has_lost = cause.value.is_some() && !carried.contains(&cause.id);
            let still = if own_write_has_lost { "still " } else { "" };
            let values = words::values(self.run, carried, ",");
            return Text::tag(&format!("{still}x={values}"), Look::Plain);
        }

        let is_named = message_label(self.world.settings.example, event.id).is_some();
        let label = self.message_label(cause, event).unwrap_or_default();
        Text::tag(&label, Look::Plain).optional_if(!is_named)
    }

    /// Puts a tag on one of the arrows, if possible where it hides neither another arrow nor a
    /// machine's line.
    pub(super) fn label_arrow(&mut self, tag: Text, [from, to]: Ends, arrows: &[Ends]) {
        let points = ALONG.map(|share| from.along(to, share));
        let hides_nothing = |point: &&Point| {
            let pill = self.sketch.area_of(&tag, **point);
            let is_on_line = (0..self.world.plan.machines())
                .any(|machine| (self.layout.y(machine) - point.y).abs() < pill.h);
            let with_margin = pill.padded(-self.sketch.em, 0.0);
            let crossed = arrows.iter().filter(|arrow| crosses(**arrow, with_margin));
            // The tag always crosses its own arrow.
            !is_on_line && crossed.count() <= 1
        };

        let on_arrow =
            points.iter().filter(hides_nothing).chain(&points).map(|point| Place::at(*point));
        let middle = from.along(to, 0.5);
        let beside = Place::starting_at(middle).or(Place::ending_at(middle));
        let place = on_arrow.rfold(beside, |later, place| place.or(later));
        self.sketch.label(tag, place);
    }
}
