//! Draws the sessions. Each is a vertical line under its letter and its role, with a mark for each
//! step and the step's text beside it.
//!
//! A *beat* is the moment at which a step is sent, or at which its delayed answer arrives.

use super::layout::{Arrangement, HALF_LINE};
use super::{Picture, colour, icons, labels};
use crate::model::Session;
use crate::schedule::{Outcome, letter};
use crate::world::session_subject;
use draw::scene::Token;
use sketch::sizes::{BADGE_RADIUS, HAIRLINE, LINE_HEIGHT, MARK_ARM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Style, Text};

const PERSON_HEIGHT: Em = Em(2.8);
const EYE_RADIUS: Em = Em(0.65);

impl Picture<'_> {
    /// A session's sign: a disc, a square or a diamond, so that colour is not the only difference.
    fn draw_mark(&mut self, session: Session, centre: Point, radius: f32, style: Style) {
        const DIAMOND: [(f32, f32); 4] = [(-0.12, 0.5), (0.5, -0.12), (1.12, 0.5), (0.5, 1.12)];
        const SQUARE: f32 = 0.9;
        let area = Area::of_disc(centre, radius);
        match session {
            0 => self.sketch.circle(centre, radius, style),
            1 => self.sketch.rect(area.scaled(SQUARE), radius / 4.0, style),
            _ => self.sketch.path(&Path::in_area(area, &DIAMOND).close(), style),
        }
    }

    pub(super) fn draw_lifelines(&mut self) {
        let radius = self.layout.measures.head_radius * self.sketch.em;
        let sessions = self.scenario.schedule.sessions();
        for session in sessions.iter().copied() {
            let ink = colour(session);
            let head = Point::new(self.layout.line_x(session), self.layout.heads.middle().y);
            self.sketch.hit_area(
                Area::of_disc(head, radius),
                session_subject(session),
                letter(session),
            );
            self.sketch.line(
                head,
                Point { y: self.layout.table.bottom(), ..head },
                Style::line(Token::Line, THIN),
            );
            self.sketch.keep_clear(self.layout.side(session).lines.padded(radius / 2.0, 0.0));
            self.draw_transactions(session);
            self.draw_mark(session, head, radius, Style::filled(ink));
            self.sketch
                .label(Text::name(letter(session)).small().ink(ink.text_on()), Place::at(head));
            if self.layout.arrangement == Arrangement::Narrow && self.layout.is_plain {
                let size = PERSON_HEIGHT * self.sketch.em;
                self.sketch.person(
                    head.moved(-self.layout.inwards(session) * size, size / 3.0),
                    size,
                    ink,
                );
            } else if self.layout.arrangement != Arrangement::OneSide {
                let shares_side = session > 0 && sessions.len() > 2;
                self.label_role(session, shares_side);
            }
        }
    }

    /// A session's line is solid while a transaction is open, and dashed while it waits.
    fn draw_transactions(&mut self, session: Session) {
        let own_beats = self.beats.iter().enumerate().filter(|(_, beat)| beat.session == session);
        for (index, beat) in own_beats {
            let mut later_beats = self.scenario.run.beats.iter().enumerate().skip(index + 1);
            let next = later_beats.find(|(_, later)| later.session == session);
            let goes_on = beat.transaction.is_some()
                && next.is_some_and(|(_, next)| next.transaction == beat.transaction);
            let waits = beat.outcome == Outcome::Waits;
            if !goes_on && !waits {
                continue;
            }

            // The line ends at the session's next beat, or at the present if that beat is still to
            // come.
            let from = self.layout.mark(index, session);
            let y = match next {
                Some((next, _)) if next < self.beats.len() => self.layout.y(next),
                _ => self.now,
            };
            let solid = Style::line(colour(session), THICK);
            let style = if waits { solid.dashed() } else { solid };
            self.sketch.line(from, Point { y, ..from }, style);
        }
    }

    /// Writes what a session wants to do, such as “sells 3 mugs”. Where B and C share a side, C's
    /// role goes on a second line.
    fn label_role(&mut self, session: Session, shares_side: bool) {
        let role = &self.scenario.schedule.names.roles[usize::from(session)];
        let words = if shares_side && !role.is_empty() {
            format!("{}: {role}", letter(session))
        } else {
            role.clone()
        };
        let down = if shares_side && session == 2 { LINE_HEIGHT * self.sketch.em } else { 0.0 };

        let texts = self.layout.side(session).texts;
        let row = texts.in_row(self.layout.heads).padded(self.sketch.space.small, 0.0);
        let start = self.layout.facing(session, row, 1.0, 0.5).down(down);
        let place = if self.layout.is_left(session) {
            Place::ending_at(start)
        } else {
            Place::starting_at(start)
        };
        let text = Text::name(&words).ink(colour(session));
        let text = if self.layout.arrangement == Arrangement::Narrow {
            text.small().optional()
        } else {
            text
        };
        self.sketch.label(
            if shares_side { text.shrinking() } else { text.wrapping() },
            place.within(row.w),
        );
    }

    pub(super) fn draw_steps(&mut self) {
        let run = &self.scenario.run;

        // Labels that come first get the room, so begin at the present: backwards through the past,
        // and then forwards through the future.
        let past = self.beats.len();
        for index in (0..past).rev().chain(past..self.layout.ys.len()) {
            let step = match run.beats.get(index) {
                Some(beat) if beat.has_waited && index >= past => None,
                Some(beat) => Some(beat.step),
                None => run.unsent.get(index - run.beats.len()).copied(),
            };
            if let Some(step) = step {
                self.draw_step(index, step);
            }
        }
    }

    fn draw_step(&mut self, index: usize, step: u32) {
        let em = self.sketch.em;
        let beat = self.beats.get(index);
        let session = self.scenario.session_of(step);
        let at = self.layout.mark(index, session);
        let ink = colour(session);
        self.sketch.hit_area(
            self.sketch.inside(self.layout.grip(index, session)),
            self.scenario.subject(step),
            "A step",
        );

        // A step that has not been sent is hollow.
        match beat.filter(|beat| beat.outcome != Outcome::Skipped) {
            None => self.draw_mark(
                session,
                at,
                MARK_ARM * em,
                Style::filled(Token::Card).outlined(Token::Soft, THIN),
            ),
            Some(beat) if beat.failure().is_some() => {
                self.sketch.failure_badge(at, BADGE_RADIUS * em)
            }
            Some(beat) if beat.read().is_some() => {
                icons::eye(&mut self.sketch, at, EYE_RADIUS * em, ink)
            }
            Some(_) => self.draw_mark(
                session,
                at,
                MARK_ARM * em + HAIRLINE,
                Style::filled(ink).outlined(Token::Card, HAIRLINE),
            ),
        }

        // The step's text, line by line, aligned towards the session's line.
        let mut row = Area { y: at.y - HALF_LINE * em, h: 0.0, ..self.layout.side(session).texts };
        for line in labels::lines(&self.sketch, self.world, &self.layout, step, beat) {
            row.h = self.sketch.height_of(&line, row.w);
            let pitch = labels::height(&self.sketch, std::slice::from_ref(&line), row.w);
            self.sketch.label(
                line,
                Place::aligned_in(row, if self.layout.is_left(session) { 1.0 } else { 0.0 }, 0.5),
            );
            row.y += pitch;
        }
    }
}
