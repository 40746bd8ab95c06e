//! Locks on rows and gaps, the sessions that wait for them, and PostgreSQL's conflicts between
//! reads and writes.

use super::{Picture, bold, colour, icons, remark};
use crate::model::{Conflict, Failure, Id, Lock, Mode, Session, Target};
use crate::schedule::{Beat, Command, Outcome, SESSIONS, letter};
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
            plan.new_ids().any(|id| after < Some(id) && before.is_none_or(|it| id < it))
        }
        Target::Row(id) => plan.may_touch(id),
    })
}

impl Picture<'_> {
    pub(super) fn spans(&self) -> Vec<Span> {
        let mut spans = Vec::new();
        for (index, beat) in self.beats.iter().enumerate() {
            let earlier = &self.case.run.inside(index).locks;
            for lock in beat.inside.locks.iter().filter(|lock| !earlier.contains(lock)) {
                let held = self
                    .beats
                    .iter()
                    .skip(index)
                    .position(|later| !later.inside.locks.contains(lock));
                let to = held.map_or(self.now, |beats| self.layout.y(index + beats));
                spans.push(Span { lock: *lock, from: self.layout.y(index), to });
            }
        }
        let mut stops = [!self.layout.is_plain; SESSIONS];
        for wait in self.case.run.beats.iter().flat_map(|beat| &beat.inside.waits) {
            stops[usize::from(wait.behind) % SESSIONS] = true;
        }
        spans.retain(|span| stops[usize::from(span.lock.session) % SESSIONS]);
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
            let is_released = span.to < self.now
                && self.world.ended.is_none_or(|_| span.to <= self.layout.y(self.beats.len() - 1));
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
        const NARROWEST_NAMED_GAP: Em = Em(3.0);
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
                (_, Some(gap)) if gap.w > NARROWEST_NAMED_GAP * self.sketch.em => {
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

    /// A padlock stands at the top of its bar, or below the version that covers that. If it has
    /// room, this returns the places of its name.
    fn draw_padlock(&mut self, span: &Span, id: Id) -> Option<Place> {
        let radius = self.layout.measures.padlock_radius * self.sketch.em;
        let bar = self.bar(span, id);
        let top = Area::of_disc(bar.top_middle(), radius);
        let below_card =
            top.moved(0.0, self.layout.card_height / 2.0 + radius + self.sketch.space.small);
        let is_free = |disc: &Area| {
            let is_on_bar =
                disc.middle().y + self.sketch.space.small < span.to || span.to >= self.now;
            is_on_bar && !self.cards.iter().chain(&self.signs).any(|it| it.overlaps(*disc))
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

    /// The lock that a beat has asked for in vain, and its holder.
    fn obstacle(&self, index: usize, beat: &Beat) -> Option<(Target, Session)> {
        if beat.outcome == Outcome::Waits && beat.statement != Some(Command::Timeout) {
            let wait = beat.inside.waits.iter().find(|wait| wait.session == beat.session);
            if let Some(wait) = wait {
                return Some((wait.target, wait.behind));
            }
        }
        let is_refused =
            !beat.has_waited && matches!(beat.failure(), Some(Failure::Deadlock | Failure::NoWait));
        let locks = &self.case.run.inside(index).locks;
        let lock = locks.iter().find(|lock| {
            is_refused && lock.session != beat.session && may_need(beat, lock.target)
        })?;
        Some((lock.target, lock.session))
    }

    pub(super) fn draw_waits(&mut self) {
        const FARTHEST_SIGN: Em = Em(3.9);
        let em = self.sketch.em;
        for (index, beat) in self.beats.iter().enumerate() {
            let Some((target, holder)) = self.obstacle(index, beat) else { continue };
            let session = beat.session;
            let from = self.layout.mark(index, session);
            let x = match (target, beat.id()) {
                // PostgreSQL stores an inserted row before it waits for the key.
                (Target::Row(id), _)
                    if beat
                        .written
                        .iter()
                        .any(|it| self.card(*it) == self.layout.card(id, from.y)) =>
                {
                    self.layout.facing(session, self.layout.card(id, from.y), 0.0, 0.5).x
                }
                (Target::Row(id), _) => {
                    self.layout.lock_x(id, holder)
                        - self.layout.inwards(session) * (self.layout.measures.padlock_radius * em)
                }
                (_, Some(id)) => self.layout.x(id),
                _ => self.layout.table.middle().x,
            };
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
            for conflict in &beat.inside.conflicts {
                if !known.contains(conflict) {
                    known.push(*conflict);
                    self.draw_conflict(*conflict, index);
                }
            }
        }
    }

    fn draw_conflict(&mut self, Conflict { reader, writer }: Conflict, found: usize) {
        /// The arrow ends this share of a version's width from its corner.
        const INDENT: f32 = 0.25;
        /// With room, the tag stands this far along, short of the line between versions.
        const NEAR_READ: f32 = 0.14;
        const SHORTEST_WITH_TAG: Em = Em(7.0);
        const SHORTEST_WITH_ROOM: Em = Em(9.0);
        let reads = self
            .beats
            .iter()
            .enumerate()
            .take(found + 1)
            .filter(|(_, it)| it.session == reader && it.plan.is_some());
        let mut written = self.versions();
        written.retain(|(number, it)| {
            it.writer == Some(writer) && self.case.run.origin(*number) <= Some(found)
        });
        let pairs: Vec<_> = reads
            .flat_map(|read| written.iter().rev().map(move |version| (read, *version)))
            .collect();
        let exact =
            pairs.iter().find(|((_, beat), (_, version))| may_need(beat, Target::Row(version.id)));
        let Some(((read, _), (number, _))) = exact.or(pairs.first()) else { return };
        let from = self.layout.mark(*read, reader);
        let card = self.card(*number);
        let to = self.layout.facing(reader, card, INDENT, if from.y < card.y { 0.0 } else { 1.0 });
        let curve = Curve { from, control: Point { x: to.x, ..from }, to };
        self.sketch.curved_arrow(
            &curve,
            self.progress_of(found),
            Style::line(Token::Orange, THICK),
        );
        if curve.length() < SHORTEST_WITH_TAG * self.sketch.em {
            return;
        }
        let place = Place::at(curve.at(NEAR_READ))
            .or(Place::at(curve.at(INDENT)))
            .or(Place::along(&curve.path(1.0)))
            .or(Place::around(curve.at(0.5).into()));
        self.sketch.label(
            Text::tag("missed", Look::Tinted(Token::Orange))
                .optional_if(curve.length() < SHORTEST_WITH_ROOM * self.sketch.em),
            place,
        );
    }
}
