//! The versions of the rows, the writes that make them, and the reads and snapshots that see them.

use super::icons::Thing;
use super::layout::{Arrangement, RIM};
use super::{Picture, bold, colour, remark};
use crate::model::sql::value_of;
use crate::model::{Fate, Id, Session, Version};
use crate::schedule::{Anomaly, Beat, SESSIONS, letter};
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Style, Text, Track, WIRE};

/// A larger value is only written, and not drawn as things.
const MOST_THINGS: i32 = 12;
const MOST_THINGS_IN_ONE_ROW: i32 = 3;
/// A version appears when this much of its beat is drawn.
const APPEARS_AT: f32 = 0.6;
/// A line to a version ends this share of its width from its corner.
const OFF_CORNER: f32 = 0.12;

impl<'a> Picture<'a> {
    /// The versions that have appeared, with their numbers.
    pub(super) fn versions(&self) -> Vec<(u32, &'a Version)> {
        let run = &self.case.run;
        let has_appeared =
            |number: u32| run.origin(number).is_none_or(|beat| beat < self.beats.len());
        (0..)
            .zip(&run.inside(self.beats.len()).versions)
            .filter(|(number, it)| has_appeared(*number) && self.layout.ids.contains(&it.id))
            .collect()
    }

    /// Whether the arrow of a version's write has come far enough for the version to be drawn.
    pub(super) fn has_card(&self, version: u32) -> bool {
        self.case.run.origin(version).is_none_or(|beat| self.progress_of(beat) >= APPEARS_AT)
    }

    pub(super) fn card(&self, version: u32) -> Area {
        let run = &self.case.run;
        let id = run
            .inside(run.beats.len())
            .versions
            .get(version as usize)
            .map_or(0, |version| version.id);
        self.layout
            .card(id, run.origin(version).map_or(self.layout.first_y(), |beat| self.layout.y(beat)))
    }

    /// The version that this one has replaced.
    fn replaced(&self, number: u32, id: Id) -> Option<(u32, &'a Version)> {
        let run = &self.case.run;
        let then = &run.inside(run.origin(number)? + 1).versions;
        let earlier =
            (0..number).rev().filter_map(|earlier| Some((earlier, then.get(earlier as usize)?)));
        earlier.into_iter().find(|(_, version)| version.id == id && version.fate != Fate::Undone)
    }

    pub(super) fn draw_columns(&mut self) {
        let schedule = &self.case.schedule;
        for (column, &id) in self.layout.ids.iter().enumerate() {
            let head =
                self.layout.table.in_row(self.layout.heads).column(column, self.layout.ids.len());
            let name =
                Text::name(&schedule.names.row(id)).or(&schedule.names.short_row(id)).shrinking();
            self.sketch.label(name, Place::inside(head.padded(self.sketch.space.small, 0.0)));
            if schedule.rows.iter().all(|row| row.0 != id) {
                let card = self.layout.card(id, self.layout.first_y());
                self.sketch.rect(
                    card,
                    CARD_CORNER * self.sketch.em,
                    Style::line(Token::Line, THIN).dashed(),
                );
                self.sketch.label(Text::soft("no row").or("–"), Place::inside(card));
                self.sketch.keep_clear(card);
            }
        }
    }

    /// A session's colour, which fades in with a beat.
    fn fading_in(&self, beat: usize, session: Session, alpha: u8) -> Ink {
        Ink::with_alpha(colour(session), (f32::from(alpha) * self.progress_of(beat)) as u8)
    }

    /// Draws each session's latest snapshot as a band, and its other reads as lines from the
    /// versions that they saw. Returns the rims in which the bands have their names.
    pub(super) fn draw_reads(&mut self) -> Vec<Area> {
        let mut rims = Vec::new();
        for (index, beat) in self.beats.iter().enumerate() {
            let Some(rows) = beat.read() else { continue };
            let is_later_read =
                |later: &Beat| later.session == beat.session && later.read().is_some();
            let is_latest = !self.beats.iter().skip(index + 1).any(is_later_read);
            let snapshot =
                beat.inside.snapshots.iter().find(|snapshot| snapshot.session == beat.session);
            let is_straight =
                |versions: &[u32]| versions.iter().all(|it| self.case.run.origin(*it).is_none());
            let snapshot = snapshot.filter(|it| {
                is_latest
                    && beat.is_plain_read()
                    && (!self.layout.is_plain || is_straight(&it.versions))
            });
            if let Some(snapshot) = snapshot {
                rims.extend(self.draw_snapshot(index, beat.session, &snapshot.versions));
            }
            let eye = self.layout.mark(index, beat.session);
            for (_, version) in rows
                .iter()
                .filter(|(_, it)| snapshot.is_none_or(|seen| !seen.versions.contains(it)))
            {
                let from = self.layout.facing(beat.session, self.card(*version), OFF_CORNER, 1.0);
                let line = Path::at(from).bend_to(Point::new(from.x, eye.y), eye);
                self.sketch
                    .path(&line, Style::line(self.fading_in(index, beat.session, u8::MAX), THIN));
            }
        }
        rims
    }

    /// Returns the rim with its name, if it has one.
    fn draw_snapshot(&mut self, beat: usize, session: Session, versions: &[u32]) -> Option<Area> {
        /// The bands of the sessions differ in size, so that each can be told where they overlap.
        const PADDINGS: [f32; SESSIONS] = [1.6, 0.8, 2.4];
        /// Around a single row, a band is wider, so that it has room for two names.
        const OVERHANG: Em = Em(2.7);
        /// The most that a band takes, on each side, of the room between two versions.
        const SHARE_OF_GAP: f32 = 0.4;
        /// In a narrower table, two names do not fit into the bands.
        const NARROWEST_WITH_RIMS: Em = Em(17.0);
        const FILL_ALPHA: u8 = 26;
        const OUTLINE_ALPHA: u8 = 150;
        let em = self.sketch.em;
        let layout = &self.layout;
        let has_room_above = layout.arrangement == Arrangement::BothSides;
        let has_rim = has_room_above && layout.table.w >= NARROWEST_WITH_RIMS * em;
        let pad = self.sketch.space.small * PADDINGS[usize::from(session) % SESSIONS];
        let overhang = if layout.ids.len() == 1 && has_rim { OVERHANG * em } else { 0.0 };
        let side = (pad + overhang).min(SHARE_OF_GAP * (layout.column_width() - layout.card_width));

        let known = &self.case.run.inside(beat + 1).versions;
        let card = |id: &Id| {
            let seen = versions
                .iter()
                .find(|number| known.get(**number as usize).is_some_and(|it| it.id == *id));
            seen.map_or(layout.card(*id, layout.first_y()), |number| self.card(*number))
                .padded(-side, -pad)
        };
        let mut cards: Vec<_> = layout.ids.iter().map(card).collect();
        if !layout.is_left(session) {
            cards.reverse();
        }
        // The band's name stands in a rim above the first versions, where no arrow crosses it.
        let is_first = |card: &Area| card.y < layout.table.y;
        let named = cards.iter().position(is_first).unwrap_or(0);
        let rim = cards
            .get(named)?
            .top_part(0.0)
            .moved(0.0, pad - RIM * em / 2.0)
            .padded(0.0, -(RIM * em) / 2.0);
        for (_, card) in cards
            .iter_mut()
            .enumerate()
            .filter(|(nth, card)| has_rim && (*nth == named || is_first(card)))
        {
            *card = card.union(card.moved(0.0, pad / 2.0 - RIM * em));
        }
        let style = Style::filled(self.fading_in(beat, session, FILL_ALPHA));
        let band = self.band(session, layout.mark(beat, session), &cards);
        self.sketch
            .path(&band, style.outlined(self.fading_in(beat, session, OUTLINE_ALPHA), HAIRLINE));

        let name = bold(&format!("{}’s snapshot", letter(session)), colour(session));
        let from_edge = |row: Area| {
            let start = layout.facing(session, row, 0.0, 0.5);
            if layout.is_left(session) {
                Place::starting_at(start)
            } else {
                Place::ending_at(start)
            }
        };
        let margin = self.sketch.space.medium;
        if has_rim {
            self.sketch.label(
                name.optional(),
                from_edge(rim.padded(margin, 0.0)).or(Place::at(rim.middle())),
            );
        }
        has_rim.then_some(rim)
    }

    /// The outline from an eye around areas, the nearest first.
    fn band(&self, session: Session, eye: Point, areas: &[Area]) -> Path {
        let corner =
            |area: &Area, x_share, y_share| self.layout.facing(session, *area, x_share, y_share);
        let mut corners = vec![eye];
        for area in areas {
            corners.extend([corner(area, 0.0, 0.0), corner(area, 1.0, 0.0)]);
        }
        for (nth, area) in areas.iter().enumerate().rev() {
            // Towards an eye far below, the band keeps a wide mouth.
            let is_mouth = nth == 0 && eye.y > area.bottom() + self.sketch.em;
            corners.extend([
                corner(area, 1.0, 1.0),
                corner(area, if is_mouth { OFF_CORNER } else { 0.0 }, 1.0),
            ]);
        }
        corners.push(eye);
        Path::rounded(&corners, CARD_CORNER * self.sketch.em + self.sketch.space.tiny).close()
    }

    pub(super) fn draw_writes(&mut self, rims: &[Area]) {
        // On a phone, the tags of conflicts stand where the arrows between versions would run.
        let has_room = self.sketch.size != Size::Phone
            || self.beats.iter().all(|it| it.inside.conflicts.is_empty());
        for (number, version) in self.versions() {
            let (Some(beat), Some(writer)) = (self.case.run.origin(number), version.writer) else {
                continue;
            };
            let card = self.card(number);
            if let Some((earlier, _)) = self.replaced(number, version.id).filter(|_| has_room) {
                // The arrow ends before the name of a snapshot that stands above the version.
                let top = card.top_middle();
                let y =
                    rims.iter().find(|rim| rim.contains(top.up(THIN))).map_or(top.y, |rim| rim.y);
                self.sketch.arrow(
                    self.card(earlier).bottom_middle(),
                    Point { y, ..top },
                    Style::line(WIRE, HAIRLINE),
                );
            }
            let from = self.layout.mark(beat, writer);
            let to = from.along(self.layout.facing(writer, card, 0.0, 0.5), self.progress_of(beat));
            self.sketch.arrow(from, to, Style::line(colour(writer), MEDIUM));
            self.protect_line(from, to);
        }
    }

    pub(super) fn draw_versions(&mut self) {
        let finding = self.case.finding.as_ref().filter(|_| self.world.ended.is_some());
        let mut explained = Vec::new();
        for (number, version) in self.versions() {
            if !self.has_card(number) {
                continue;
            }
            let card = self.card(number);
            let ink =
                version.writer.filter(|_| version.fate != Fate::Undone).map_or(Token::Soft, colour);
            let rim = if version.fate == Fate::Undone { Token::Red } else { ink };
            let outline = Style::filled(Token::Card)
                .outlined(rim, if ink == Token::Soft { THIN } else { MEDIUM });
            let style = if version.fate == Fate::Committed { outline } else { outline.dashed() };
            self.sketch.rect(card, CARD_CORNER * self.sketch.em, style);
            self.sketch.keep_clear(card);

            let serial =
                self.case.serial_rows.iter().find(|row| row.0 == version.id).map(|row| &row.1);
            let is_lost = finding
                .is_some_and(|it| it.anomaly == Anomaly::LostUpdate && it.version == Some(number));
            let should_be = serial.filter(|it| is_lost && Some(*it) != self.case.run.cells(number));
            self.draw_value(
                number,
                version,
                if version.writer.is_none() { Token::Ink } else { ink },
                should_be.map(|it| value_of(it)),
            );
            let is_repeated = explained.contains(&version.fate);
            let text = match (version.fate, should_be) {
                (_, Some(serial)) => remark(
                    &format!("should be {}", self.case.schedule.names.content(serial)),
                    Token::Red,
                ),
                // A plain picture on a phone leaves this to the dashes.
                (Fate::Open, _)
                    if self.layout.is_plain && self.layout.arrangement == Arrangement::Narrow =>
                {
                    continue;
                }
                (Fate::Open, _) => {
                    remark("not committed", ink).or(if is_repeated { "" } else { "open" })
                }
                (Fate::Undone, _) if self.layout.is_plain && self.world.ended.is_some() => continue,
                (Fate::Undone, _) => remark("aborted", Token::Red),
                (Fate::Committed, _) => continue,
            };
            explained.push(version.fate);
            // The dashes say the same, and the locks of three sessions may leave no room between
            // them.
            let is_optional = should_be.is_none()
                && (is_repeated || self.case.schedule.sessions().len() == SESSIONS);
            self.label_version(text.optional_if(is_optional), card, version.writer.unwrap_or(0));
        }
    }

    /// Writes a remark beside a version, if possible on the side that the arrow of its write leaves
    /// free.
    fn label_version(&mut self, text: Text, card: Area, writer: Session) {
        let is_left = self.layout.is_left(writer);
        let stage = self.sketch.stage();
        let beside = |is_right: bool, lines_down: f32| {
            let room = card
                .padded(-self.sketch.space.tiny, 0.0)
                .moved(0.0, lines_down * (LINE_HEIGHT * self.sketch.em));
            match is_right {
                true => Place::right_of(room)
                    .within(stage.right() - room.right() - self.sketch.space.small),
                false => Place::left_of(room),
            }
        };
        let mut place = beside(is_left, 0.0);
        for lines_down in [0.5, -0.5, 1.0, -1.0] {
            place = place.or(beside(!is_left, lines_down));
        }
        let place = place.or(Place::below(card)).or(Place::above(card));
        self.sketch.label(text.wrapping(), place);
    }

    fn draw_value(&mut self, number: u32, version: &Version, ink: Token, should_be: Option<i32>) {
        const NARROWEST_WITH_ONE_THING: Em = Em(3.5);
        const NARROWEST_WITH_THINGS: Em = Em(6.0);
        const NUMBER_WIDTH: Em = Em(2.9);
        const SHARE_BESIDE_ONE_THING: f32 = 0.6;
        let em = self.sketch.em;
        let names = &self.case.schedule.names;
        let card = self.card(number);
        let (Some(value), Some(cells)) = (version.value, self.case.run.cells(number)) else {
            return self.sketch.label(bold("deleted", ink).or("×"), Place::inside(card));
        };
        if self.layout.is_plain && names.table() == "accounts" {
            const FULL_ACCOUNT: f32 = 150.0;
            let [amount, bar] = card
                .inset(self.sketch.space.small + THIN)
                .rows(0.0, [Track::share(3.0), Track::rest()]);
            self.sketch.meter(bar, value as f32 / FULL_ACCOUNT, Token::Green);
            return self
                .sketch
                .label(Text::name(&format!("${value}")).ink(ink), Place::inside(amount));
        }
        let before = self
            .replaced(number, version.id)
            .and_then(|(_, version)| version.value)
            .unwrap_or(value);
        let places = value.max(before).max(1);
        let narrowest = if places > 1 { NARROWEST_WITH_THINGS } else { NARROWEST_WITH_ONE_THING };
        let has_room = card.w >= narrowest * em && card.h >= LINE_HEIGHT * em;
        let thing = Thing::counted_in(names.table(), &names.row(version.id))
            .filter(|_| names.schema.is_pair());
        let Some(thing) = thing.filter(|_| has_room && value >= 0 && places <= MOST_THINGS) else {
            return self.label_value(card, &names.content(cells), ink);
        };
        let for_value =
            if places > 1 { NUMBER_WIDTH * em } else { SHARE_BESIDE_ONE_THING * card.w };
        let (things, rest) = card.inset(self.sketch.space.small).split_right(for_value);
        let rows = if places > MOST_THINGS_IN_ONE_ROW { 2 } else { 1 };
        let grid = things.grid((places as usize).div_ceil(rows), rows, HAIRLINE);
        for place in 0..places {
            let style = match should_be {
                // What this version has taken away stays as an outline.
                _ if place >= value => Style::line(ink, HAIRLINE),
                Some(right) if place >= right => {
                    Style::filled(Token::Red).outlined(Token::Red, HAIRLINE)
                }
                _ => Style::filled(Token::Green).outlined(Token::Green, HAIRLINE),
            };
            let cell = grid.cell(place as usize);
            thing.draw(&mut self.sketch, cell.middle(), cell.shorter_side() / 2.0, style);
        }
        let state = match (self.layout.is_plain, names.table(), value) {
            (true, "doctors", 0) => Text::name("at home").or("gone"),
            (true, "doctors", _) => Text::name("on call").or("here"),
            (true, "seats", _) => Text::name(&format!("{value} free")),
            _ => return self.label_value(rest.in_row(card), &names.content(cells), ink),
        };
        self.sketch.label(state.ink(ink), Place::inside(rest.in_row(card)));
    }

    /// A value stands after its column's name, or under it, or alone. A long one is cut short.
    fn label_value(&mut self, room: Area, value: &str, ink: Token) {
        /// The size of a number that stands alone: a share of the height, and at most a multiple of
        /// ordinary text.
        const SHARE_OF_HEIGHT: f32 = 0.55;
        const LARGEST: f32 = 1.6;
        let room = room.padded(self.sketch.space.tiny, 0.0);
        let column = &self.case.schedule.names.value();
        let inline = Text::name(
            &[column.as_str(), if self.layout.is_plain { " " } else { " = " }, value].concat(),
        )
        .ink(ink);
        let alone = Text::name(value).ink(ink);
        let stacked = Text::soft(column).over(alone.clone());
        let fits = |text: &Text| {
            column.len() > 1
                && self.sketch.width_of(text) <= room.w
                && self.sketch.height_of(text, room.w) <= room.h - THIN
        };
        let clipped = |words: &str| self.sketch.clipped(bold(words, ink), room.w);
        let two_lines =
            value.split_once(", ").map(|(first, rest)| clipped(first).over(clipped(rest)));
        let text = if fits(&inline) {
            inline
        } else if fits(&stacked) {
            stacked
        } else if let Some(lines) = two_lines.filter(fits) {
            lines
        } else if self.sketch.width_of(&bold(value, ink)) > room.w {
            clipped(value)
        } else {
            alone.scaled((SHARE_OF_HEIGHT * room.h / self.sketch.em).min(LARGEST))
        };
        self.sketch.label(text.shrinking(), Place::inside(room));
    }
}
