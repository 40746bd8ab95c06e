//! Draws locks and what follows from them, over the table's columns, where time runs down:
//!
//! - A row lock is a bar with a padlock, for as long as it is held.
//! - A gap lock is a hatched area between two columns.
//! - A wait is a dashed arrow from the waiting step to the lock.
//! - A read-write conflict in PostgreSQL is an orange arrow from the read to the version it missed.
//!
//! A *beat* is the moment at which a step is sent or answered, and a *card* shows a row version.

use super::{Picture, bold, colour, icons, remark};
use crate::model::{Conflict, Failure, Id, Lock, Mode, Session, Target};
use crate::schedule::{Beat, Command, Outcome, letter};
use draw::scene::{Ink, Token};
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Curve, Em, Look, Place, Point, Shackle, Style, Text, faded};

const BAR_WIDTH: Em = Em(0.5);

/// A lock, and the heights between which it is held.
#[derive(Clone, Copy)]
pub struct Span {
    lock: Lock,
    from: f32,
    to: f32,
}

/// Whether a statement may need the lock on a row or a gap.
fn may_need(beat: &Beat, target: Target) -> bool {
    beat.plan.as_ref().is_some_and(|plan| match target {
        Target::Gap { after, before } => {
            plan.new_ids().any(|id| after < Some(id) && before.is_none_or(|before| id < before))
        }
        Target::Row(id) => plan.may_touch(id),
    })
}

impl Picture<'_> {
    /// Every lock that has been taken so far.
    pub(super) fn spans(&self) -> Vec<Span> {
        let mut spans = Vec::new();
        for (index, beat) in self.beats.iter().enumerate() {
            let earlier = &self.scenario.run.state_after(index).locks;
            for lock in beat.state.locks.iter().filter(|lock| !earlier.contains(lock)) {
                let mut from_here = self.beats.iter().skip(index);
                let beats_held = from_here.position(|later| !later.state.locks.contains(lock));
                let to = beats_held.map_or(self.now, |beats| self.layout.y(index + beats));
                spans.push(Span { lock: *lock, from: self.layout.y(index), to });
            }
        }

        // A plain picture shows only the locks of sessions for which somebody has to wait.
        if self.layout.is_plain {
            let waits = || self.scenario.run.beats.iter().flat_map(|beat| &beat.state.waits);
            spans.retain(|span| waits().any(|wait| wait.behind == span.lock.session));
        }
        spans
    }

    fn gap_area(&self, span: &Span) -> Option<Area> {
        /// A gap begins this share of a version's width from the middle of a row's column.
        const CLEAR_OF_ROW: f32 = 0.42;
        let Target::Gap { after, before } = span.lock.target else { return None };
        let layout = &self.layout;
        let left =
            after.map_or(layout.table.x, |id| layout.x(id) + CLEAR_OF_ROW * layout.card_width);
        let right = before
            .map_or(layout.table.right(), |id| layout.x(id) - CLEAR_OF_ROW * layout.card_width);
        Some(Area {
            x: left,
            y: span.from,
            w: (right - left).max(MEDIUM),
            h: (span.to - span.from).max(0.0),
        })
    }

    pub(super) fn draw_gap_locks(&mut self, spans: &[Span]) {
        const HATCH_STEP: Em = Em(0.8);
        const FILL_ALPHA: u8 = 20;
        const HATCH_ALPHA: u8 = 50;
        for span in spans {
            let Some(area) = self.gap_area(span).filter(|area| area.h > HAIRLINE) else { continue };
            let ink = colour(span.lock.session);
            let style =
                Style::filled(Ink::with_alpha(ink, FILL_ALPHA)).outlined(faded(ink), HAIRLINE);
            self.sketch.rect(area, CELL_CORNER * self.sketch.em, style);
            self.sketch.hatch(
                area,
                HATCH_STEP * self.sketch.em,
                Style::line(Ink::with_alpha(ink, HATCH_ALPHA), HAIRLINE),
            );
        }
    }

    fn bar(&self, span: &Span, id: Id) -> Area {
        let w = BAR_WIDTH * self.sketch.em;
        Area {
            x: self.layout.lock_x(id, span.lock.session) - w / 2.0,
            y: span.from,
            w,
            h: span.to - span.from,
        }
    }

    /// An exclusive lock is a full bar, and a shared one is hollow.
    pub(super) fn draw_row_locks(&mut self, spans: &[Span]) {
        const RELEASE_ALPHA: u8 = 110;
        for span in spans {
            let Target::Row(id) = span.lock.target else { continue };
            let bar = self.bar(span, id);
            let ink = colour(span.lock.session);
            let style = match span.lock.mode {
                Mode::Update => Style::filled(faded(ink)),
                Mode::Share => Style::filled(Token::Card).outlined(ink, THIN),
            };
            self.sketch.rect(bar, CELL_CORNER * self.sketch.em, style);
            self.protect(bar);

            // A thin line leads from the end of the bar to the step that has released the lock.
            let is_playing = self.world.ended.is_none();
            let is_released = span.to < self.now
                && (is_playing || span.to <= self.layout.y(self.beats.len() - 1));
            if is_released {
                let end = Point::new(self.layout.line_x(span.lock.session), span.to);
                self.sketch.line(
                    bar.bottom_middle(),
                    end,
                    Style::line(Ink::with_alpha(ink, RELEASE_ALPHA), HAIRLINE),
                );
                self.protect_line(bar.bottom_middle(), end);
            }
        }
    }

    /// Puts a padlock on each bar, and names the first lock of each kind that a session takes.
    pub(super) fn draw_padlocks(&mut self, spans: &[Span]) {
        const MIN_NAMED_GAP_WIDTH: Em = Em(3.0);
        let mut named: Vec<String> = Vec::new();
        for span in spans {
            let Lock { session, target, mode } = span.lock;
            let words = |kind: &str| format!("{}’s {kind}", letter(session));
            let (words, text, place) = match (target, self.gap_area(span)) {
                (Target::Row(id), _) => {
                    let Some(place) = self.draw_padlock(span, id) else { continue };
                    let words = words(if mode == Mode::Share { "shared lock" } else { "lock" });
                    // The padlock in the session's colour says the same.
                    let text = remark(&words, colour(session)).optional();
                    (words, text, place)
                }
                (_, Some(gap)) if gap.w > MIN_NAMED_GAP_WIDTH * self.sketch.em => {
                    let words = words("gap lock");
                    let text = bold(&words, colour(session)).or(letter(session));
                    let first_line = gap.top_middle().down(LINE_HEIGHT * self.sketch.em / 2.0);
                    let place =
                        Place::at(first_line).or(Place::above(gap)).or(Place::at(gap.middle()));
                    let second_line_above = gap.top_middle().up(LINE_HEIGHT * self.sketch.em);
                    (words, text, place.or(Place::at(second_line_above)).or(Place::below(gap)))
                }
                _ => continue,
            };
            if !named.contains(&words) && !self.layout.is_plain {
                self.sketch.label(text, place);
                named.push(words);
            }
        }
    }

    /// Draws a padlock at the top of its bar, or below the card that covers the top. Returns where
    /// its label may go, or `None` if the padlock has no room.
    fn draw_padlock(&mut self, span: &Span, id: Id) -> Option<Place> {
        let radius = self.layout.measures.padlock_radius * self.sketch.em;
        let bar = self.bar(span, id);
        let top = Area::of_disc(bar.top_middle(), radius);
        let below_card =
            top.moved(0.0, self.layout.card_height / 2.0 + radius + self.sketch.space.small);
        let is_free = |disc: &Area| {
            let is_on_bar =
                disc.middle().y + self.sketch.space.small < span.to || span.to >= self.now;
            is_on_bar && !self.cards.iter().chain(&self.signs).any(|area| area.overlaps(*disc))
        };
        let disc = [top, below_card].into_iter().find(is_free)?;
        self.sketch.circle(disc.middle(), radius, Style::filled(Token::Card));
        self.sketch.padlock(disc, colour(span.lock.session), Shackle::Closed);
        self.signs.push(disc);
        self.protect(disc);
        let beside = |disc: Area| match span.lock.session {
            0 => Place::left_of(disc).or(Place::right_of(disc)),
            _ => Place::right_of(disc).or(Place::left_of(disc)),
        };
        Some(
            beside(disc)
                .or(beside(disc.moved(0.0, radius)))
                .or(beside(Area::of_disc(bar.middle(), radius))),
        )
    }

    /// The lock that a beat has asked for and not got, and its holder.
    fn obstacle(&self, index: usize, beat: &Beat) -> Option<(Target, Session)> {
        if beat.outcome == Outcome::Waits && beat.statement != Some(Command::Timeout) {
            let wait = beat.state.waits.iter().find(|wait| wait.session == beat.session);
            if let Some(wait) = wait {
                return Some((wait.target, wait.behind));
            }
        }

        // A statement that fails at once leaves no wait behind, so look for a lock that it needed.
        let is_refused =
            !beat.has_waited && matches!(beat.failure(), Some(Failure::Deadlock | Failure::NoWait));
        if !is_refused {
            return None;
        }
        let mut locks = self.scenario.run.state_after(index).locks.iter();
        let lock =
            locks.find(|lock| lock.session != beat.session && may_need(beat, lock.target))?;
        Some((lock.target, lock.session))
    }

    /// The x at which the arrow of a wait at the height `y` ends.
    fn wait_arrow_end(&self, beat: &Beat, y: f32, target: Target, holder: Session) -> f32 {
        let layout = &self.layout;
        let Target::Row(id) = target else {
            return beat.id().map_or(layout.table.middle().x, |id| layout.x(id));
        };

        // PostgreSQL stores an inserted row before it waits for the key, so its card is in the way.
        let card = layout.card(id, y);
        if beat.written.iter().any(|version| self.card(*version) == card) {
            return layout.facing(beat.session, card, 0.0, 0.5).x;
        }
        let padlock_radius = layout.measures.padlock_radius * self.sketch.em;
        layout.lock_x(id, holder) - layout.inwards(beat.session) * padlock_radius
    }

    /// Draws an arrow to each lock that a step could not get, with an hourglass or a failure badge.
    pub(super) fn draw_waits(&mut self) {
        const FARTHEST_SIGN: Em = Em(3.9);
        let em = self.sketch.em;
        for (index, beat) in self.beats.iter().enumerate() {
            let Some((target, holder)) = self.obstacle(index, beat) else { continue };
            let session = beat.session;
            let from = self.layout.mark(index, session);
            let x = self.wait_arrow_end(beat, from.y, target, holder);
            let tip = from.along(Point { x, ..from }, self.progress_of(index));
            let is_refused = beat.failure().is_some();
            let ink = if is_refused { Token::Red } else { colour(session) };
            self.sketch.arrow(from, tip, Style::line(ink, MEDIUM).dashed());

            let centre = tip.towards(from, (FARTHEST_SIGN * em).min(tip.distance_to(from) / 2.0));
            let sign = Area::of_disc(centre, BADGE_RADIUS * em);
            if is_refused {
                self.sketch.failure_badge(centre, BADGE_RADIUS * em);
            } else {
                icons::hourglass(&mut self.sketch, centre, BADGE_RADIUS * em, ink);
            }
            self.signs.push(sign);
            self.protect(sign.inset(THIN));
            self.protect(Area::between(from, tip).padded(0.0, -2.0 * MEDIUM));
        }
    }

    /// An arrow from a read to the newer version that it did not see.
    pub(super) fn draw_conflicts(&mut self) {
        let mut known: Vec<Conflict> = Vec::new();
        for (index, beat) in self.beats.iter().enumerate() {
            for conflict in &beat.state.conflicts {
                if !known.contains(conflict) {
                    known.push(*conflict);
                    self.draw_conflict(*conflict, index);
                }
            }
        }
    }

    /// The beat of the read and the number of the version that best explain a conflict, which has
    /// appeared with the beat `found`. It prefers a read that may have touched the written row.
    fn conflict_ends(&self, conflict: Conflict, found: usize) -> Option<(usize, u32)> {
        let mut written = self.versions();
        written.retain(|(number, version)| {
            version.writer == Some(conflict.writer)
                && self.scenario.run.origin(*number) <= Some(found)
        });

        let mut fallback = None;
        for (index, beat) in self.beats.iter().enumerate().take(found + 1) {
            if beat.session != conflict.reader || beat.plan.is_none() {
                continue;
            }
            for (number, version) in written.iter().rev() {
                if may_need(beat, Target::Row(version.id)) {
                    return Some((index, *number));
                }
                fallback.get_or_insert((index, *number));
            }
        }
        fallback
    }

    fn draw_conflict(&mut self, conflict: Conflict, found: usize) {
        /// The arrow ends this share of a version's width from its corner.
        const INDENT: f32 = 0.25;
        /// If it has room, the tag is this far along the arrow, short of the line between versions.
        const NEAR_READ: f32 = 0.14;
        const MIN_LENGTH_WITH_TAG: Em = Em(7.0);
        const MIN_LENGTH_WITH_ROOM: Em = Em(9.0);

        let Some((read, version)) = self.conflict_ends(conflict, found) else { return };
        let reader = conflict.reader;
        let from = self.layout.mark(read, reader);
        let card = self.card(version);
        let to = self.layout.facing(reader, card, INDENT, if from.y < card.y { 0.0 } else { 1.0 });
        let curve = Curve { from, control: Point { x: to.x, ..from }, to };
        self.sketch.curved_arrow(
            &curve,
            self.progress_of(found),
            Style::line(Token::Orange, THICK),
        );
        if curve.length() < MIN_LENGTH_WITH_TAG * self.sketch.em {
            return;
        }
        let place = Place::at(curve.at(NEAR_READ))
            .or(Place::at(curve.at(INDENT)))
            .or(Place::along(&curve.path(1.0)))
            .or(Place::around(curve.at(0.5).into()));
        self.sketch.label(
            Text::tag("missed", Look::Tinted(Token::Orange))
                .optional_if(curve.length() < MIN_LENGTH_WITH_ROOM * self.sketch.em),
            place,
        );
    }
}
