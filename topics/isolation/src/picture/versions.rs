//! Draws the versions of the rows, the writes that make them, and the reads that see them.
//!
//! Each version is a *card* in its row's column, at the height of the *beat* (the moment) at which
//! it was written. A write is an arrow from its step to the card. A snapshot is a tinted *band*
//! from the reading step around the cards that it sees, with its name in a *rim* along the top. A
//! *plain* picture is the simplified one that lessons use.

use super::icons::Item;
use super::layout::{Arrangement, RIM};
use super::{Picture, bold, colour, remark};
use crate::model::sql::{Cells, value_of};
use crate::model::{Id, Session, Status, Version};
use crate::schedule::{Anomaly, Beat, SESSIONS, letter};
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Style, Text, Track, WIRE};

/// A larger value is only written, and not drawn as icons.
const MOST_ITEMS: i32 = 12;
const MOST_ITEMS_IN_ONE_ROW: i32 = 3;
/// A version appears when this much of its beat is drawn.
const APPEARS_AT: f32 = 0.6;
/// A line to a version ends this share of its width from its corner.
const OFF_CORNER: f32 = 0.12;

impl<'a> Picture<'a> {
    /// The versions that have appeared, with their numbers.
    pub(super) fn versions(&self) -> Vec<(u32, &'a Version)> {
        let run = &self.scenario.run;
        let has_appeared =
            |number: u32| run.origin(number).is_none_or(|beat| beat < self.beats.len());
        (0..)
            .zip(&run.state_after(self.beats.len()).versions)
            .filter(|(number, version)| {
                has_appeared(*number) && self.layout.ids.contains(&version.id)
            })
            .collect()
    }

    /// Whether the arrow of a version's write has come far enough for the version to be drawn.
    pub(super) fn has_card(&self, version_number: u32) -> bool {
        self.scenario
            .run
            .origin(version_number)
            .is_none_or(|beat| self.progress_of(beat) >= APPEARS_AT)
    }

    pub(super) fn card(&self, version_number: u32) -> Area {
        let run = &self.scenario.run;
        let all_versions = &run.state_after(run.beats.len()).versions;
        let id = all_versions.get(version_number as usize).map_or(0, |version| version.id);
        let y =
            run.origin(version_number).map_or(self.layout.first_y(), |beat| self.layout.y(beat));
        self.layout.card(id, y)
    }

    /// The version that this one has replaced.
    fn replaced(&self, number: u32, id: Id) -> Option<(u32, &'a Version)> {
        let run = &self.scenario.run;
        let versions_then = &run.state_after(run.origin(number)? + 1).versions;
        let mut earlier = (0..number)
            .rev()
            .filter_map(|earlier| Some((earlier, versions_then.get(earlier as usize)?)));
        earlier.find(|(_, version)| version.id == id && version.status != Status::Undone)
    }

    /// Draws the name of each row, and a placeholder for a row that is only inserted later.
    pub(super) fn draw_columns(&mut self) {
        let schedule = &self.scenario.schedule;
        for (column, &id) in self.layout.ids.iter().enumerate() {
            let head =
                self.layout.table.in_row(self.layout.heads).column(column, self.layout.ids.len());
            let name =
                Text::name(&schedule.names.row(id)).or(&schedule.names.short_row(id)).shrinking();
            self.sketch.label(name, Place::inside(head.padded(self.sketch.space.small, 0.0)));

            let is_inserted_later = schedule.rows.iter().all(|(initial, _)| *initial != id);
            if is_inserted_later {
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
                beat.state.snapshots.iter().find(|snapshot| snapshot.session == beat.session);
            // A plain picture draws only straight bands, which wrap the table's first versions.
            let is_straight = |versions: &[u32]| {
                versions.iter().all(|version| self.scenario.run.origin(*version).is_none())
            };
            let snapshot = snapshot.filter(|snapshot| {
                is_latest
                    && beat.is_plain_read()
                    && (!self.layout.is_plain || is_straight(&snapshot.versions))
            });
            if let Some(snapshot) = snapshot {
                rims.extend(self.draw_snapshot(index, beat.session, &snapshot.versions));
            }

            let eye = self.layout.mark(index, beat.session);
            for (_, version) in rows {
                let is_in_band = snapshot.is_some_and(|band| band.versions.contains(version));
                if is_in_band {
                    continue;
                }
                let from = self.layout.facing(beat.session, self.card(*version), OFF_CORNER, 1.0);
                let line = Path::at(from).bend_to(Point::new(from.x, eye.y), eye);
                self.sketch
                    .path(&line, Style::line(self.fading_in(index, beat.session, u8::MAX), THIN));
            }
        }
        rims
    }

    /// Draws a band around the versions of a snapshot. Returns the rim with its name, if it has
    /// one.
    fn draw_snapshot(&mut self, beat: usize, session: Session, versions: &[u32]) -> Option<Area> {
        /// The bands of the sessions differ in size, so that they stay distinct where they overlap.
        const PADDINGS: [f32; SESSIONS] = [1.6, 0.8, 2.4];
        /// Around a single row, a band is wider, so that it has room for two names.
        const OVERHANG: Em = Em(2.7);
        /// The most that a band takes, on each side, of the room between two versions.
        const SHARE_OF_GAP: f32 = 0.4;
        /// In a narrower table, two names do not fit into the bands.
        const MIN_WIDTH_WITH_RIMS: Em = Em(17.0);
        const FILL_ALPHA: u8 = 26;
        const OUTLINE_ALPHA: u8 = 150;
        let em = self.sketch.em;
        let layout = &self.layout;
        let has_room_above = layout.arrangement == Arrangement::BothSides;
        let has_rim = has_room_above && layout.table.w >= MIN_WIDTH_WITH_RIMS * em;
        let pad = self.sketch.space.small * PADDINGS[usize::from(session) % SESSIONS];
        let overhang = if layout.ids.len() == 1 && has_rim { OVERHANG * em } else { 0.0 };
        let side = (pad + overhang).min(SHARE_OF_GAP * (layout.column_width() - layout.card_width));

        // For each row, the padded card that the snapshot sees, beginning with the nearest.
        let known = &self.scenario.run.state_after(beat + 1).versions;
        let card = |id: &Id| {
            let seen = versions.iter().find(|number| {
                known.get(**number as usize).is_some_and(|version| version.id == *id)
            });
            seen.map_or(layout.card(*id, layout.first_y()), |number| self.card(*number))
                .padded(-side, -pad)
        };
        let mut cards: Vec<_> = layout.ids.iter().map(card).collect();
        if !layout.is_left(session) {
            cards.reverse();
        }

        // The band's name goes into a rim above the first versions, where no arrow crosses it.
        let is_first = |card: &Area| card.y < layout.table.y;
        let named = cards.iter().position(is_first).unwrap_or(0);
        let rim = cards
            .get(named)?
            .top_part(0.0)
            .moved(0.0, pad - RIM * em / 2.0)
            .padded(0.0, -(RIM * em) / 2.0);
        for (nth, card) in cards.iter_mut().enumerate() {
            if has_rim && (nth == named || is_first(card)) {
                *card = card.union(card.moved(0.0, pad / 2.0 - RIM * em));
            }
        }
        let style = Style::filled(self.fading_in(beat, session, FILL_ALPHA));
        let band = self.band(session, layout.mark(beat, session), &cards);
        self.sketch
            .path(&band, style.outlined(self.fading_in(beat, session, OUTLINE_ALPHA), HAIRLINE));

        if !has_rim {
            return None;
        }
        self.label_snapshot(session, rim);
        Some(rim)
    }

    /// Writes a snapshot's name into its rim, at the end that is nearest to its session.
    fn label_snapshot(&mut self, session: Session, rim: Area) {
        let name = bold(&format!("{}’s snapshot", letter(session)), colour(session));
        let row = rim.padded(self.sketch.space.medium, 0.0);
        let edge = self.layout.facing(session, row, 0.0, 0.5);
        let at_edge = if self.layout.is_left(session) {
            Place::starting_at(edge)
        } else {
            Place::ending_at(edge)
        };
        self.sketch.label(name.optional(), at_edge.or(Place::at(rim.middle())));
    }

    /// A band's outline, from the eye of the reading step around the areas, the nearest first.
    fn band(&self, session: Session, eye: Point, areas: &[Area]) -> Path {
        let corner =
            |area: &Area, x_share, y_share| self.layout.facing(session, *area, x_share, y_share);
        let mut corners = vec![eye];
        for area in areas {
            corners.extend([corner(area, 0.0, 0.0), corner(area, 1.0, 0.0)]);
        }
        for (nth, area) in areas.iter().enumerate().rev() {
            // If the eye is far below, the band stays wide where it leaves the nearest card.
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
        // On a phone, the tags of conflicts take the room of the arrows between versions.
        let has_room = self.sketch.size != Size::Phone
            || self.beats.iter().all(|beat| beat.state.conflicts.is_empty());
        for (number, version) in self.versions() {
            let (Some(beat), Some(writer)) = (self.scenario.run.origin(number), version.writer)
            else {
                continue;
            };
            let card = self.card(number);
            if let Some((earlier, _)) = self.replaced(number, version.id)
                && has_room
            {
                // An arrow leads from the replaced version. It stops above a snapshot's name.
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

    /// Draws the cards. One that is not committed is dashed, and has a remark beside it.
    pub(super) fn draw_versions(&mut self) {
        let mut explained = Vec::new();
        for (number, version) in self.versions() {
            if !self.has_card(number) {
                continue;
            }
            let card = self.card(number);
            let is_undone = version.status == Status::Undone;
            let ink = match version.writer {
                Some(writer) if !is_undone => colour(writer),
                _ => Token::Soft,
            };
            let border = if is_undone { Token::Red } else { ink };
            let thickness = if ink == Token::Soft { THIN } else { MEDIUM };
            let outline = Style::filled(Token::Card).outlined(border, thickness);
            let style =
                if version.status == Status::Committed { outline } else { outline.dashed() };
            self.sketch.rect(card, CARD_CORNER * self.sketch.em, style);
            self.sketch.keep_clear(card);

            let should_be = self.without_lost_update(number, version);
            let value_ink = if version.writer.is_none() { Token::Ink } else { ink };
            self.draw_value(number, version, value_ink, should_be.map(|cells| value_of(cells)));

            let is_repeated = explained.contains(&version.status);
            let text = if let Some(cells) = should_be {
                let content = self.scenario.schedule.names.content(cells);
                Some(remark(&format!("should be {content}"), Token::Red))
            } else {
                self.status_remark(version.status, ink, is_repeated)
            };
            let Some(text) = text else { continue };
            explained.push(version.status);

            // The dashes say the same, and the locks of three sessions may leave no room between
            // them.
            let is_optional = should_be.is_none()
                && (is_repeated || self.scenario.schedule.sessions().len() == SESSIONS);
            self.label_version(text.optional_if(is_optional), card, version.writer.unwrap_or(0));
        }
    }

    /// If the run has ended and this version shows a lost update: the different cells that the row
    /// would have if the sessions had run one after the other.
    fn without_lost_update(&self, number: u32, version: &Version) -> Option<&'a Cells> {
        let finding = self.scenario.finding.as_ref()?;
        let is_lost = finding.anomaly == Anomaly::LostUpdate && finding.version == Some(number);
        if self.world.ended.is_none() || !is_lost {
            return None;
        }
        let (_, serial) = self.scenario.serial_rows.iter().find(|(id, _)| *id == version.id)?;
        if Some(serial) == self.scenario.run.cells(number) { None } else { Some(serial) }
    }

    /// The remark beside a version that is not committed, unless the picture leaves it out.
    fn status_remark(&self, status: Status, ink: Token, is_repeated: bool) -> Option<Text> {
        let is_plain = self.layout.is_plain;
        match status {
            Status::Committed => None,
            // A plain picture on a phone leaves this to the dashes.
            Status::Open if is_plain && self.layout.arrangement == Arrangement::Narrow => None,
            Status::Open => {
                Some(remark("not committed", ink).or(if is_repeated { "" } else { "open" }))
            }
            Status::Undone if is_plain && self.world.ended.is_some() => None,
            Status::Undone => Some(remark("aborted", Token::Red)),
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
            if is_right {
                Place::right_of(room).within(stage.right() - room.right() - self.sketch.space.small)
            } else {
                Place::left_of(room)
            }
        };
        let mut place = beside(is_left, 0.0);
        for lines_down in [0.5, -0.5, 1.0, -1.0] {
            place = place.or(beside(!is_left, lines_down));
        }
        let place = place.or(Place::below(card)).or(Place::above(card));
        self.sketch.label(text.wrapping(), place);
    }

    /// Draws what a card contains. `should_be` is the correct value after a lost update.
    fn draw_value(&mut self, number: u32, version: &Version, ink: Token, should_be: Option<i32>) {
        const MIN_WIDTH_WITH_ONE_ITEM: Em = Em(3.5);
        const MIN_WIDTH_WITH_ITEMS: Em = Em(6.0);
        const NUMBER_WIDTH: Em = Em(2.9);
        const SHARE_BESIDE_ONE_ITEM: f32 = 0.6;
        let em = self.sketch.em;
        let names = &self.scenario.schedule.names;
        let card = self.card(number);
        let (Some(value), Some(cells)) = (version.value, self.scenario.run.cells(number)) else {
            return self.sketch.label(bold("deleted", ink).or("×"), Place::inside(card));
        };
        if self.layout.is_plain && names.table() == "accounts" {
            return self.draw_balance(card, value, ink);
        }

        // A small value is drawn as icons, with a place for each that it has or has just lost.
        let before = self
            .replaced(number, version.id)
            .and_then(|(_, version)| version.value)
            .unwrap_or(value);
        let places = value.max(before).max(1);
        let narrowest = if places > 1 { MIN_WIDTH_WITH_ITEMS } else { MIN_WIDTH_WITH_ONE_ITEM };
        let has_room = card.w >= narrowest * em && card.h >= LINE_HEIGHT * em;
        let can_count = names.schema.is_pair() && has_room && value >= 0 && places <= MOST_ITEMS;
        let item = match Item::counted_in(names.table(), &names.row(version.id)) {
            Some(item) if can_count => item,
            _ => return self.label_value(card, &names.content(cells), ink),
        };

        let for_value = if places > 1 { NUMBER_WIDTH * em } else { SHARE_BESIDE_ONE_ITEM * card.w };
        let (items, rest) = card.inset(self.sketch.space.small).split_right(for_value);
        let rows = if places > MOST_ITEMS_IN_ONE_ROW { 2 } else { 1 };
        let grid = items.grid((places as usize).div_ceil(rows), rows, HAIRLINE);
        for place in 0..places {
            let style = if place >= value {
                // What this version has taken away stays as an outline.
                Style::line(ink, HAIRLINE)
            } else {
                let is_surplus = should_be.is_some_and(|correct| place >= correct);
                let fill = if is_surplus { Token::Red } else { Token::Green };
                Style::filled(fill).outlined(fill, HAIRLINE)
            };
            let cell = grid.cell(place as usize);
            item.draw(&mut self.sketch, cell.middle(), cell.shorter_side() / 2.0, style);
        }

        let state = match (self.layout.is_plain, names.table(), value) {
            (true, "doctors", 0) => Text::name("at home").or("gone"),
            (true, "doctors", _) => Text::name("on call").or("here"),
            (true, "seats", _) => Text::name(&format!("{value} free")),
            _ => return self.label_value(rest.in_row(card), &names.content(cells), ink),
        };
        self.sketch.label(state.ink(ink), Place::inside(rest.in_row(card)));
    }

    /// Draws an account's balance as an amount above a bar.
    fn draw_balance(&mut self, card: Area, balance: i32, ink: Token) {
        const FULL_ACCOUNT: f32 = 150.0;
        let content = card.inset(self.sketch.space.small + THIN);
        let [amount, bar] = content.rows(0.0, [Track::share(3.0), Track::rest()]);
        self.sketch.meter(bar, balance as f32 / FULL_ACCOUNT, Token::Green);
        self.sketch.label(Text::name(&format!("${balance}")).ink(ink), Place::inside(amount));
    }

    /// Writes a value after its column's name, or under it, or alone. A long one is cut short.
    fn label_value(&mut self, room: Area, value: &str, ink: Token) {
        /// The size of a number without its column's name: a share of the height, and at most a
        /// multiple of ordinary text.
        const SHARE_OF_HEIGHT: f32 = 0.55;
        const MAX_TEXT_SCALE: f32 = 1.6;
        let room = room.padded(self.sketch.space.tiny, 0.0);
        let column = &self.scenario.schedule.names.value();
        let separator = if self.layout.is_plain { " " } else { " = " };
        let inline = Text::name(&format!("{column}{separator}{value}")).ink(ink);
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
            alone.scaled((SHARE_OF_HEIGHT * room.h / self.sketch.em).min(MAX_TEXT_SCALE))
        };
        self.sketch.label(text.shrinking(), Place::inside(room));
    }
}
