//! Draws what is happening at this moment, over the router's map and the machines:
//!
//! - a request, with a wire to each shard that it *visits* and a tag with that shard's answer;
//! - new rows, as dots on their way to their shards;
//! - a shard that moves, as an arrow between two machines, with the phases of the move at the top.

use super::rows::Mark;
use super::{Picture, colour};
use crate::model::{Move, Phase};
use crate::settings::ShardKey;
use crate::table::CELEBRITY;
use crate::words;
use crate::world::{Query, SentWrite, Visit, Work};
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::words::count;
use sim::{MS, Micros, SECOND};
use sketch::sizes::{BADGE_RADIUS, DOT_RADIUS, HAIRLINE, MARK_ARM, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Curve, Em, Look, Place, Point, Style, Text};

/// For how long a write is drawn on its wire.
const WRITE_TRAVELS: Micros = 500 * MS;
const BEAM: Ink = Ink::with_alpha(Token::Ink, 22);
/// A write that is this near to the hash function is hidden in it.
const INSIDE_HASH: Em = Em(2.1);
const MAX_PHASES_WIDTH: Em = Em(23.0);
/// How many rows are drawn on the arrow of a move.
const IN_FLIGHT: u32 = 6;
/// The arrow of a move begins and ends this far from the corners that face each other, as a share
/// of a cell.
const ARROW_INSET: f32 = 0.2;

impl<'a> Picture<'a> {
    /// The part of the router's map that a request names. It is all of the map if the request has
    /// no shard key.
    fn named_keys(&self, query: &Query) -> Area {
        let Some(ranks) = &query.plan.ranks else { return self.layout.map };
        let first = self.world.table().column_of_rank(ranks.start);
        let last = self.world.table().column_of_rank(ranks.end.saturating_sub(1));
        self.layout.columns(self.layout.map, first, last)
    }

    /// The column that gets most new rows, if one does, and its name.
    fn busy_column(&self) -> Option<(u32, &'static str)> {
        let table = self.world.table();
        if !table.is_shop() || self.world.store.last_move.is_some() {
            return None;
        }
        let newest = self.world.recent_rows().next_back()?;
        if table.is_keyed_by(ShardKey::Time) {
            Some((table.column_of(newest), "New orders"))
        } else if table.is_keyed_by(ShardKey::User)
            && self.world.settings.celebrity.fraction() > 0.0
        {
            Some((CELEBRITY - 1, "User 17 keeps ordering"))
        } else {
            None
        }
    }

    /// The part of the map that is highlighted: the keys of the request, or else the busy column.
    pub(super) fn lit_keys(&self) -> Option<Area> {
        if let Some(query) = self.query {
            return Some(self.named_keys(query));
        }
        let (column, _) = self.busy_column()?;
        Some(self.layout.column(self.layout.map, column))
    }

    /// The latest move, unless a query has taken over the picture.
    fn shown_move(&self) -> Option<&'a Move> {
        if self.query.is_some() { None } else { self.world.store.last_move.as_ref() }
    }

    /// Draws the request's tag, with a beam down to its keys, or a line if it names none.
    pub(super) fn draw_request(&mut self) {
        let Some(keys) = self.lit_keys() else { return };
        let over_keys = keys.in_row(self.layout.request);
        if self.query.is_none_or(|query| query.plan.ranks.is_some()) {
            self.sketch.rect(
                Area::between(over_keys.bottom_left(), keys.bottom_right()),
                0.0,
                Style::filled(BEAM),
            );
            self.sketch.rect(keys, 0.0, Style::line(Token::Ink, MEDIUM));
        } else {
            self.sketch.line(
                over_keys.bottom_middle(),
                keys.top_middle(),
                Style::line(Token::Ink, MEDIUM),
            );
        }
        let request = self.query.map(|query| words::request(self.world, query.request));
        let words =
            request.as_deref().or(self.busy_column().map(|(_, name)| name)).unwrap_or_default();
        self.sketch.label(Text::tag(words, Look::Solid(Token::Ink)), Place::at(over_keys.middle()));
    }

    pub(super) fn draw_visits(&mut self) {
        let Some(query) = self.query else { return };
        let at = self.at;
        let em = self.sketch.em;
        let from = self.named_keys(query).bottom_middle();
        let begun = || query.visits.iter().filter(|visit| visit.begins <= at);

        // A dot runs along each wire to the shard, and back.
        for visit in begun() {
            let path = self.layout.wire(from, self.visited_cell(visit).top_middle());
            self.sketch.path(&path, Style::line(ink_of(visit), MEDIUM));
            if at < visit.ends {
                let there_and_back =
                    1.0 - (2.0 * between(at, visit.begins, visit.ends) - 1.0).abs();
                self.sketch.circle(
                    path.point_at(there_and_back),
                    MARK_ARM * em,
                    Style::filled(Token::Ink),
                );
            }
        }
        self.sketch.circle(from, DOT_RADIUS * em, Style::filled(Token::Ink));

        for (index, visit) in begun().enumerate() {
            // A shard that is visited twice shows the later visit below, and the earlier one above
            // it.
            let later = begun().skip(index + 1).filter(|other| other.shard == visit.shard).count();
            let lift = if later > 0 { PILL_HEIGHT * em } else { 0.0 };
            let spot = self.tag_spot(self.visited_cell(visit)).up(lift);
            if at < visit.ends {
                self.draw_timer(visit, spot);
            } else if let (Some(line), Work::FindsRows(rows)) =
                (self.answer_line(self.visited_cell(visit)), visit.work)
            {
                self.sketch.label(
                    Text::soft(&format!("finds {rows}")).ink(ink_of(visit)),
                    Place::at(line.middle()),
                );
            } else {
                let text = self.answer(query, visit).optional_if(later > 1);
                self.sketch.label(text, Place::at(spot).within(self.layout.slot));
            }
        }
    }

    fn visited_cell(&self, visit: &Visit) -> Area {
        self.layout.cell(visit.shard, self.world.store.machine_of(visit.shard))
    }

    fn draw_timer(&mut self, visit: &Visit, centre: Point) {
        let em = self.sketch.em;
        let left = 1.0 - between(self.at, visit.begins, visit.ends);
        self.sketch.circle(centre, PILL_HEIGHT * em / 2.0, Style::filled(Token::Card));
        self.sketch.timer_ring(centre, BADGE_RADIUS * em, left, ink_of(visit));
    }

    /// The tag that says what a shard did. Where room is short, a symbol replaces the noun.
    fn answer(&self, query: &Query, visit: &Visit) -> Text {
        let (words, rows, sign) = match visit.work {
            Work::FindsRows(rows) => (count(rows, self.world.table().noun()), Some(rows), "●"),
            Work::FindsProducts(rows) => (count(rows, "product"), Some(rows), "■"),
            Work::WritesRows(rows) => (format!("{rows} written"), Some(rows), "●"),
            Work::WritesProduct => ("1 renamed".into(), Some(1), "■"),
            Work::ReadsView(rows) | Work::WritesView(rows) => {
                (format!("{rows} in view"), Some(rows), "◆")
            }
            Work::ReadsIndex | Work::WritesIndex => ("index".into(), None, "▲"),
        };
        let look = if rows == Some(0) && !visit.is_slow {
            Look::Plain
        } else {
            Look::Tinted(ink_of(visit))
        };
        let number = rows.map_or(String::new(), |rows| rows.to_string());
        let then = if query.begins < visit.begins { "then " } else { "" };
        Text::tag(&format!("{then}{words}"), look)
            .or(&words)
            .or(&format!("{number}{sign}"))
            .or(&number)
    }

    /// Lists above each shard which salted keys of the celebrity it has, such as “17#0, 17#3”.
    pub(super) fn draw_salts(&mut self) {
        let world = self.world;
        if world.router.salt == 1 || self.query.is_some() || world.store.last_move.is_some() {
            return;
        }
        for shard in 0..world.router.shards() {
            let keys: Vec<_> = world
                .router
                .salts_of(shard)
                .map(|suffix| format!("{CELEBRITY}#{suffix}"))
                .collect();
            if !keys.is_empty() {
                let text = Text::tag(&keys.join(", "), Look::Plain).or(&count(keys.len(), "key"));
                let spot = self.tag_spot(self.layout.cell(shard, world.store.machine_of(shard)));
                self.sketch.label(text, Place::at(spot).within(self.layout.slot));
            }
        }
    }

    pub(super) fn draw_writes(&mut self) {
        let Picture { sketch, layout, world, .. } = self;
        let radius = DOT_RADIUS * sketch.em + HAIRLINE;
        for &SentWrite { at: sent, row, machine } in &world.writes {
            let has_arrived = self.at >= sent + WRITE_TRAVELS;
            // Writes would distract from a query, until a second after its answer.
            let is_during_query = self.query.is_some_and(|query| sent <= query.ends + SECOND);
            if has_arrived || is_during_query {
                continue;
            }
            let outlet = layout.outlet(world.table().column_of(row)).down(radius);
            let wire = layout.wire(
                outlet,
                layout.cell(world.router.home(row), machine).top_middle().up(2.0 * radius),
            );
            let place = wire.point_at(between(self.at, sent, sent + WRITE_TRAVELS));
            let style = Style::filled(colour(machine)).outlined(Token::Card, HAIRLINE);
            if layout.hash.is_none_or(|hash| hash.distance_to(place) > INSIDE_HASH * sketch.em) {
                sketch.circle(place, radius, style);
            }
        }
    }

    /// The phases of a move, with the current one lit.
    pub(super) fn draw_phases(&mut self) {
        let Some(moving) = self.shown_move() else { return };
        let phases =
            [(Phase::Copy, "copy"), (Phase::CatchUp, "catch up"), (Phase::Switch, "cutover")];
        let strip = self.layout.request.narrowed_to(MAX_PHASES_WIDTH * self.sketch.em);
        let pills = strip.grid(phases.len(), 1, self.sketch.space.small).cells();
        for ((phase, name), pill) in phases.into_iter().zip(pills) {
            let is_skipped = phase == Phase::CatchUp && !moving.catches_up();
            let is_over = moving.has_switched() || (phase as u8) < moving.phase as u8;
            let look = if is_skipped {
                Look::Ghost(Token::Soft)
            } else if phase == moving.phase {
                Look::Solid(Token::Blue)
            } else if is_over {
                Look::Tinted(Token::Blue)
            } else {
                Look::Plain
            };
            let name = if is_skipped { "no catch-up" } else { name };
            self.sketch.pill(pill, look, Text::new(name));
        }
    }

    /// Draws an arrow from a moving shard's old place to its new one, with rows travelling on it.
    pub(super) fn draw_move(&mut self) {
        let Some(moving) = self.shown_move() else { return };
        let source = self.layout.cell(moving.shard, moving.from);
        let target = self.layout.cell(moving.shard, moving.to);
        let side = if source.x < target.x { 1.0 - ARROW_INSET } else { ARROW_INSET };
        let from = source.point(side, 0.0);
        let to = target.point(1.0 - side, 0.0);
        let rise =
            (source.y - self.layout.map.bottom()).min(from.distance_to(to) / 2.0 + self.sketch.em);
        let curve =
            Curve { from, control: from.along(to, 0.5).up(rise + self.sketch.space.medium), to };
        let style = Style::line(Token::Ink, MEDIUM);
        self.sketch.curved_arrow(
            &curve,
            1.0,
            if moving.has_switched() { style.dashed() } else { style },
        );

        if matches!(moving.phase, Phase::Copy | Phase::CatchUp) {
            let offset = between(self.at % SECOND, 0, SECOND);
            let mark = if moving.phase == Phase::Copy { Mark::Plain } else { Mark::Ringed };
            let dot = |nth: u32| (curve.at((offset + nth as f32 / IN_FLIGHT as f32).fract()), mark);
            let dots: Vec<_> = (0..IN_FLIGHT).map(dot).collect();
            self.draw_rows(&dots, MARK_ARM * self.sketch.em, colour(moving.from));
        }
        self.draw_waiting_writes(moving, source.top_middle().towards(from, -self.sketch.em));
    }

    /// Draws a red tag that says how the move has affected the writes.
    fn draw_waiting_writes(&mut self, moving: &Move, at: Point) {
        let words = match moving.phase {
            Phase::OldMap => "stale map".into(),
            Phase::Done if moving.was_redirected => "1 redirect".into(),
            Phase::Done if moving.waited > 0 && self.world.audit.is_sound() => {
                format!("{} waited", moving.waited)
            }
            _ => match moving.waiting.len() {
                0 => return,
                writes => format!("{writes} waiting"),
            },
        };
        self.sketch.label(Text::tag(&words, Look::Tinted(Token::Red)), Place::above(at));
    }
}

fn ink_of(visit: &Visit) -> Token {
    if visit.is_slow { Token::Red } else { Token::Ink }
}
