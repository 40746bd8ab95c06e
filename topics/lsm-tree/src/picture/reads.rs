//! Draws reads. A get is an arrow that falls through the tables at the x of its key, and each table
//! that it asks (a *probe*) shows its Bloom filter's answer. A range scan sweeps to the right.

use super::{ARRIVED, Picture, TABLE_CORNER, haze};
use crate::store::{Detail, Get};
use draw::motion::lerp;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM, PILL_HEIGHT, THICK};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, WIRE, faded};
use storage::lsm::{Answer, Probe, Scan, Table};

/// How many of the bits that a Bloom filter tests are drawn.
const MOST_BITS: usize = 7;
const BIT_PITCH: Em = Em(0.55);
const BIT_WIDTH: Em = Em(0.4);
const BIT_HEIGHT: Em = Em(0.8);
/// The least gap above a table in which its answer stands.
const MIN_ANSWER_HEIGHT: Em = Em(0.9);

pub fn get_tag(key: u64, colour: Token) -> Text {
    Text::tag(&format!("get {key}"), Look::Solid(colour))
}

impl<'a> Picture<'a> {
    pub(super) fn get(&self) -> Option<&'a Get> {
        if *self.detail == Detail::Get { self.store.last_get.as_ref() } else { None }
    }

    pub(super) fn key_of_get(&self) -> Option<u64> {
        self.get().map(|get| get.lookup.key)
    }

    /// The tables that the get has reached.
    pub(super) fn probes(&self) -> &'a [Probe] {
        let Some(get) = self.get() else { return &[] };
        let is_falling = !get.is_answered && self.moment.motion() < ARRIVED;
        let reached =
            if is_falling { get.tables_asked.saturating_sub(1) } else { get.tables_asked };
        get.lookup.probes.get(..reached as usize).unwrap_or_default()
    }

    /// Lights the block that the get has read in a table.
    pub(super) fn draw_block_read(&mut self, table: &Table, area: Area) {
        let answer =
            self.probes().iter().find(|probe| probe.table == table.id).map(|probe| probe.answer);
        let Some(Answer::Found { block, .. } | Answer::Missing { block }) = answer else { return };
        let entries = table.block(block as usize);
        if let Some((first, last)) = entries.first().zip(entries.last()) {
            let lit = self.scale.span(first.key, last.key, area);
            self.sketch.rect(lit, TABLE_CORNER * self.sketch.em, Style::filled(Token::Card));
            self.sketch.rect(
                lit,
                TABLE_CORNER * self.sketch.em,
                Style::filled(haze(Token::Blue)).outlined(Token::Blue, HAIRLINE),
            );
        }
    }

    /// The area of a get's tag, on the axis or beside the note, whichever is higher.
    pub(super) fn tag_area(&self, key: u64) -> Area {
        let band =
            if self.bands.axis.y < self.bands.note.y { self.bands.axis } else { self.bands.note };
        let middle = self.at(key, band.top_part(PILL_HEIGHT * self.sketch.em)).middle();
        self.sketch.area_of(&get_tag(key, Token::Blue), middle)
    }

    pub(super) fn draw_read(&mut self) {
        if let Some(get) = self.get() {
            self.draw_get(get);
        } else if let Some(scan) = self.store.last_scan
            && *self.detail == Detail::Scan
        {
            self.draw_scan(scan);
        }
    }

    /// The place of the table that the get asks as its nth, or of the memtable for 0.
    pub(super) fn stop(&self, get: &Get, nth: u32) -> Area {
        let probe = nth.checked_sub(1).and_then(|index| get.lookup.probes.get(index as usize));
        probe.and_then(|probe| self.places.area(&probe.table)).unwrap_or(self.bands.memtable)
    }

    /// Where the get has found its newest entry.
    pub(super) fn find_place(&self, get: &Get) -> Option<Area> {
        let newest = get.lookup.newest?;
        let has_it =
            |probe: &Probe| matches!(probe.answer, Answer::Found { entry, .. } if entry == newest);
        let nth = get.lookup.probes.iter().position(has_it).map_or(0, |index| index as u32 + 1);
        Some(self.stop(get, nth))
    }

    fn draw_get(&mut self, get: &Get) {
        let em = self.sketch.em;
        let key = get.lookup.key;
        let start = self.at(key, self.bands.memtable);
        let colour = if get.is_wrong { Token::Red } else { Token::Blue };
        let motion = if get.is_answered { 1.0 } else { self.moment.motion() };

        // The arrow's tip moves from the lowest table that it has passed to the next one.
        let passed = (0..get.tables_asked).map(|nth| self.stop(get, nth).y).fold(start.y, f32::max);
        let tip = lerp(passed, self.stop(get, get.tables_asked).y.max(passed), motion);
        if tip > start.bottom() {
            let top =
                Point { y: start.bottom().min(self.tag_area(key).bottom()), ..start.middle() };
            // The dot of an answer would cover an arrowhead.
            let draw = if motion < ARRIVED { Sketch::arrow } else { Sketch::line };
            draw(
                &mut self.sketch,
                top,
                Point { y: tip, ..start.middle() },
                Style::line(colour, MEDIUM),
            );
        }

        self.sketch.label(get_tag(key, colour), Place::at(self.tag_area(key).middle()));
        if get.lookup.in_memtable.is_none() {
            self.sketch.circle(
                start.middle(),
                DOT_RADIUS * em,
                Style::filled(Token::Card).outlined(colour, MEDIUM),
            );
        }

        if let Some(place) = self.find_place(get)
            && get.is_answered
        {
            let ring = self.at(key, place).padded(-HAIRLINE, -THICK);
            self.sketch.rect(ring, CELL_CORNER * em, Style::line(colour, MEDIUM));
        }
        // The latest answer comes first, so that its label gets the best place.
        for probe in self.probes().iter().rev() {
            self.draw_answer(probe, key);
        }
    }

    /// The free strip above a table, up to the next table or the get's tag.
    fn strip_above(&self, table: Area, key: u64) -> Area {
        let others = self.store.lsm.tables().iter().filter_map(|other| self.places.area(&other.id));
        let above = others.filter(|other| other.y < table.y - 1.0).map(Area::bottom);
        let ceiling = above.fold(self.tag_area(key).bottom(), f32::max);
        let h = (table.y - ceiling).min(LINE_HEIGHT * self.sketch.em).max(0.0);
        Area { y: table.y - h, h, ..self.bands.disk }
    }

    /// Draws, above a table, the bits that its Bloom filter has tested and its answer.
    fn draw_answer(&mut self, probe: &Probe, key: u64) {
        let table = self.store.lsm.tables().iter().find(|table| table.id == probe.table);
        let Some((table, area)) = table.zip(self.places.area(&probe.table)) else { return };
        let em = self.sketch.em;
        let strip = self.strip_above(area, key);
        let is_crowded = strip.h < MIN_ANSWER_HEIGHT * em;
        let stop =
            if is_crowded { self.at(key, area).top_middle() } else { self.at(key, strip).middle() };
        let fill = if probe.answer == Answer::Filtered { Token::Card } else { Token::Blue };
        let radius = (DOT_RADIUS * em).min(area.h / 2.0).max(MEDIUM);
        self.sketch.circle(stop, radius, Style::filled(fill).outlined(Token::Blue, MEDIUM));

        let [words, shorter] = match (table.has_filter(), probe.answer) {
            (_, Answer::Filtered) => ["Bloom: no", "no"],
            (true, Answer::Found { .. }) => ["Bloom: maybe", "maybe"],
            (true, Answer::Missing { .. }) => ["Bloom: maybe (false)", "false maybe"],
            (false, Answer::Found { .. }) => ["read: found", "found"],
            (false, Answer::Missing { .. }) => ["read: not here", "not here"],
        };

        // Bits and words go on the wider side of the get.
        let is_rightwards = stop.x < strip.middle().x;
        let step = if is_rightwards { BIT_PITCH * em } else { -(BIT_PITCH * em) };
        let mut next = stop.right(2.0 * step);
        for is_set in table.filter_bits(key).take(if is_crowded { 0 } else { MOST_BITS }) {
            let style =
                if is_set { Style::filled(Token::Blue) } else { Style::line(WIRE, HAIRLINE) };
            self.sketch.rect(Area::around(next, BIT_WIDTH * em, BIT_HEIGHT * em), HAIRLINE, style);
            next = next.right(step);
        }

        let (left, right) = strip.split_left(next.x - strip.x);
        let text = Text::name(words).or(shorter).small().ink(Token::Blue).optional_if(is_crowded);
        self.sketch
            .label(text, if is_rightwards { Place::left_in(right) } else { Place::right_in(left) });
    }

    /// Where a range scan ends.
    pub(super) fn scan_end(&self, scan: Scan) -> Point {
        self.at(scan.found.map_or(self.scale.keys - 1, |entry| entry.key), self.bands.disk)
            .top_middle()
    }

    fn draw_scan(&mut self, scan: Scan) {
        let start = self.at(scan.from, self.bands.disk).top_middle().left(self.scale.pitch() / 2.0);
        let reached = start.along(self.scan_end(scan), self.moment.motion());
        let foot = Point { y: self.bands.disk.bottom(), ..reached };
        self.sketch.rect(Area::between(start, foot), 0.0, Style::filled(haze(Token::Blue)));
        self.sketch.line(reached, foot, Style::line(faded(Token::Blue), MEDIUM));
        self.sketch.arrow(start, reached, Style::line(Token::Blue, MEDIUM));
    }
}
