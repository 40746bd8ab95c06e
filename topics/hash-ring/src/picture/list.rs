//! The servers beside the ring or their keys: as rows, as bars, or as a legend.

use super::ring::sampled_owners;
use super::stage::Servers;
use super::{Extra, Picture, has_stripe, pale, shows};
use crate::amounts::Unit;
use crate::cassandra::rack_name;
use crate::settings::KeyPlacement;
use crate::subjects;
use crate::world::{NONE, Server, State};
use draw::scene::{Ink, Token};
use explainer::words::{capitalised, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Place, Size, Sketch, Style, Text, Track};

const RACK: Em = Em(2.4);
const METER_HEIGHT: Em = Em(0.45);
/// The narrowest row that has room for a rack.
const ROW_WITH_RACK: Em = Em(10.5);
/// The room before a bar: for a name, and on a phone for a number.
const BAR_NAME: [Em; 2] = [Em(5.6), Em(1.7)];

impl Picture<'_> {
    pub(super) fn shows_amounts(&self) -> bool {
        let world = self.world;
        shows(self.view, Extra::Counts)
            || world.change.is_some()
            || world.counts_requests()
            || world.unit() == Unit::Bytes
    }

    pub(super) fn amount(&self, id: u16) -> u64 {
        if self.world.counts_requests() { self.world.burden(id) } else { self.held_by(id) }
    }

    /// What each server would store if all had the same, if the picture is about that.
    pub(super) fn average(&self) -> Option<u64> {
        let is_shown = shows(self.view, Extra::Average) || self.world.unit() == Unit::Bytes;
        let has_mean = !self.world.counts_requests() && !self.world.live.is_empty();
        (is_shown && has_mean).then(|| (self.world.mean_burden() + 0.5) as u64)
    }

    /// The line above Cassandra's nodes. It says what their bytes are, or else what tokens they
    /// have.
    pub(super) fn draw_caption(&self, sketch: &mut Sketch) {
        let text = match self.world.unit() {
            _ if self.stage.caption.is_empty() => return,
            // Cells stand still during a handover.
            Unit::Bytes if self.stage.servers == Servers::Cells && self.is_busy() => {
                Text::soft("Data owned after the handover").or("Owned afterwards").or("Will own")
            }
            Unit::Bytes => Text::soft("Data owned; disks shrink at cleanup")
                .or("Data owned, not disk use")
                .or("Data owned"),
            _ => Text::soft(&capitalised(self.world.tokens_text().unwrap_or_default())).optional(),
        };
        sketch.label(text, Place::left_in(self.stage.caption));
    }

    pub(super) fn draw_racks(&self, sketch: &mut Sketch) {
        let line = LINE_HEIGHT * sketch.em;
        for (rack, area, name) in self.stage.racks.iter().copied() {
            sketch.rect(
                area,
                CELL_CORNER * sketch.em,
                Style::filled(Token::Paper).outlined(Token::Line, HAIRLINE),
            );
            let text = Text::soft(&rack_name(rack)).or(&number(rack + 1));
            sketch.label(text, Place::left_in(Area::around(name.middle(), name.w, line)));
        }
    }

    pub(super) fn draw_rows(&self, sketch: &mut Sketch) {
        let marked = self.world.load_limit().or(self.average());
        let most = self
            .world
            .up()
            .map(|(id, _)| self.amount(id))
            .fold(marked.unwrap_or(0).max(1), u64::max) as f32;
        let has_meters = self.stage.ring.is_some() || self.world.counts_requests();
        let line = LINE_HEIGHT * sketch.em;
        self.draw_caption(sketch);
        self.draw_racks(sketch);
        for id in self.stage.shown.iter().copied() {
            let Some(server) = self.world.servers.get(usize::from(id)) else { continue };
            let seat = self.stage.seat(id);
            let thickness =
                if has_meters { (METER_HEIGHT * sketch.em).min(0.13 * seat.h) } else { 0.0 };
            let lines =
                if seat.h >= 2.0 * line + thickness + sketch.space.small && self.shows_amounts() {
                    2
                } else {
                    1
                };
            let row = seat.flattened_to(lines as f32 * line + thickness);
            let has_rack = seat.w >= ROW_WITH_RACK * sketch.em
                && (self.stage.ring.is_some() || sketch.size != Size::Phone);
            let rack = Track::fixed(row.h.min(RACK * sketch.em)).only_if(has_rack);
            let [rack, rest] = row.columns(sketch.space.medium, [rack, Track::rest()]);
            let (words, meter) = rest.split_bottom(thickness);
            sketch.hit_area(row, subjects::server(id), &self.tip(id));
            if !rack.is_empty() {
                sketch.server(rack.fitted(1.0), self.look(id));
            }
            self.draw_row_words(sketch, words, lines, id, server);
            if has_meters && server.state == State::Up {
                let colour = if server.fails_at.is_some() { Token::Red } else { self.hue(id) };
                sketch.meter(meter, self.amount(id) as f32 / most, colour);
                if has_stripe(self.world, id) {
                    sketch.line(
                        meter.left_middle(),
                        meter.right_middle(),
                        Style::line(Token::Card, HAIRLINE),
                    );
                }
                if let Some(mark) = marked.map(|amount| meter.point(amount as f32 / most, 0.0)) {
                    sketch.line(mark, mark.down(meter.h + THICK), Style::line(Token::Ink, MEDIUM));
                }
            }
        }
    }

    pub(super) fn draw_bars(&self, sketch: &mut Sketch) {
        let average = self.average().unwrap_or(0);
        let most =
            self.world.up().map(|(id, _)| self.amount(id)).fold(average.max(1), u64::max) as f32;
        let (names, plot) = self
            .stage
            .side
            .split_left(BAR_NAME[usize::from(sketch.size == Size::Phone)] * sketch.em);
        let heading = Text::name("Keys on each server").or("Keys each").or("Keys").small();
        sketch.label(heading, Place::left_in(self.stage.heading));
        for (id, _) in self.world.up() {
            let row = self.stage.seat(id);
            sketch.hit_area(row, subjects::server(id), &self.tip(id));
            sketch
                .label(self.name(sketch, id, f32::MAX).small(), Place::left_in(names.in_row(row)));
            let bar =
                plot.in_row(row.scaled(0.6)).left_part(plot.w * self.amount(id) as f32 / most);
            sketch.rect(bar, MEDIUM, Style::filled(self.server_ink(id)));
        }
        let mark = plot.left_part(plot.w * average as f32 / most);
        sketch.line(
            mark.top_right().down(sketch.space.small),
            mark.bottom_right(),
            Style::line(Token::Ink, THIN).dashed(),
        );
        let word = Text::new("average").small();
        let caption = self.stage.caption;
        let room = Area::around(mark.bottom_right(), sketch.width_of(&word) + THICK, caption.h)
            .moved_into(caption);
        sketch.label(word, Place::inside(room));
    }

    fn draw_row_words(
        &self,
        sketch: &mut Sketch,
        room: Area,
        lines: usize,
        id: u16,
        server: &Server,
    ) {
        let first = room.row(0, lines);
        let last = room.row(lines - 1, lines);
        let status = self.status(id, server, lines > 1);
        if lines == 1 {
            let line = Area::around(room.middle(), room.w, LINE_HEIGHT * sketch.em);
            sketch.label(self.name(sketch, id, 0.7 * room.w), Place::left_in(line));
            return sketch.label(status, Place::right_in(line));
        }
        sketch.label(self.name(sketch, id, room.w), Place::left_in(first));
        if server.weight != 100 && self.world.weighted() {
            sketch.label(
                Text::soft(&format!("weight {}%", server.weight)).optional(),
                Place::right_in(first),
            );
        } else if !shows(self.view, Extra::Stayed) {
            sketch.label(self.number_in_list(id).optional(), Place::right_in(first));
        }
        sketch.label(status, Place::left_in(last));
    }

    /// The number by which the placement knows a server, if it does not go by names.
    pub(super) fn number_in_list(&self, id: u16) -> Text {
        match (self.world.setup.settings.placement, self.world.live.binary_search(&id)) {
            (KeyPlacement::ModN, Ok(index)) => {
                Text::soft(&format!("remainder {index}")).or(&format!("rem. {index}"))
            }
            (KeyPlacement::Jump | KeyPlacement::Guava, Ok(index)) => {
                Text::soft(&format!("number {}", index + 1)).or(&format!("no. {}", index + 1))
            }
            _ => Text::soft(""),
        }
    }

    /// A server's part in a lookup, its state, or how much it has.
    fn status(&self, id: u16, server: &Server, has_own_line: bool) -> Text {
        let role = self
            .trace
            .as_ref()
            .and_then(|trace| trace.holders.iter().position(|holder| *holder == id));
        let unit = self.world.unit();
        match (server.state, role) {
            (State::Down, _) => Text::soft("down"),
            (State::Left, _) => Text::soft("has left").or("left"),
            (_, Some(0)) => Text::name("owner"),
            (_, Some(nth)) => Text::name(&format!("replica {}", nth + 1)).or("copy"),
            _ if self.world.counts_requests() => {
                let amount = number(self.amount(id));
                let load = Text::soft(&format!("{amount} requests/s")).or(&format!("{amount}/s"));
                if server.fails_at.is_some() { load.bold().ink(Token::Red) } else { load }
            }
            _ if shows(self.view, Extra::Stayed)
                && self.world.change.is_some()
                && !self.is_busy() =>
            {
                let stayed = self.held_by(id).saturating_sub(self.tally.of(id).arrived);
                let is_new = usize::from(id) >= self.world.setup.servers;
                Text::soft(&if is_new { "is new".into() } else { number(stayed) + " stayed" })
                    .optional()
            }
            _ if self.shows_amounts() => {
                let traffic = self.tally.of(id);
                let amount = unit.short_text(self.held_by(id));
                // Without a handover, no headline says that the numbers are replicas.
                let keys = if has_own_line || (unit == Unit::Replicas && self.world.copied() == 0) {
                    Text::soft(&unit.text(self.held_by(id))).or(&amount)
                } else {
                    Text::soft(&amount)
                };
                let changes = [("−", traffic.sent), ("+", traffic.arrived)]
                    .into_iter()
                    .filter(|(_, keys)| *keys > 0);
                let changes: Vec<_> =
                    changes.map(|(sign, keys)| [sign, &unit.short_text(keys)].concat()).collect();
                keys.then(Text::name(&changes.join(" ")).small().optional())
            }
            _ => Text::soft(""),
        }
    }

    /// The first length at which all own names fit into the legend, so that they are shortened
    /// alike.
    fn legend_level(&self, sketch: &Sketch) -> usize {
        let Some(names) = &self.stage.names else { return 0 };
        let width = self.stage.side.w / self.world.live.len().max(1) as f32 - sketch.space.small;
        let most_keys = number(self.world.up().map(|(id, _)| self.held_by(id)).max().unwrap_or(0));
        let fits = |form: &String| {
            sketch.width_of(&Text::name(&format!("{form}: {most_keys}")).small()) <= width
        };
        let levels = names.levels();
        levels
            .iter()
            .position(|forms| forms.iter().all(fits))
            .unwrap_or(levels.len().saturating_sub(1))
    }

    pub(super) fn draw_legend(&self, sketch: &mut Sketch) {
        let previews =
            self.stage.held.is_some() && self.world.setup.settings.replication_factor == 1;
        let cells = self.stage.side.grid(self.world.live.len().max(1), 1, 0.0).cells();
        let level = self.legend_level(sketch);
        for ((id, _), cell) in self.world.up().zip(cells) {
            let keys = number(match &self.stage.ring {
                Some(ring) if previews => (0..ring.beads.len() as u32)
                    .filter(|rank| self.owner_of(ring, *rank) == id)
                    .count() as u64,
                _ => self.held_by(id),
            });
            let with_keys = |name: &str| format!("{name}: {keys}");
            let mut forms =
                self.stage.names.iter().flat_map(|names| names.forms(id.into()).skip(level));
            let text =
                Text::name(&with_keys(forms.next().unwrap_or(self.world.server_name(id)))).small();
            let text = forms.fold(text, |text, name| text.or(&with_keys(name))).or(&keys);
            let (words, mark) = cell.split_bottom(MEDIUM);
            sketch.label(text, Place::inside(words));
            sketch.rect(
                mark.padded(sketch.space.large, 0.0),
                HAIRLINE,
                Style::filled(self.hue(id)),
            );
        }
    }

    fn server_ink(&self, id: u16) -> Ink {
        if self.lit_server().is_some_and(|lit| lit != id) {
            pale(self.hue(id))
        } else {
            self.hue(id).into()
        }
    }

    /// The table of slots or entries, as a strip in the colours of their servers.
    pub(super) fn draw_table(&self, sketch: &mut Sketch) {
        let strip = self.stage.table;
        if strip.is_empty() {
            return;
        }
        let mut from = 0.0;
        for (to, id) in sampled_owners(self.world, (strip.w / THIN) as u64) {
            let stretch = Area::between(strip.point(from, 0.0), strip.point(to, 1.0));
            from = to;
            sketch.rect(
                stretch,
                0.0,
                Style::filled(if id == NONE { Token::Line.into() } else { self.server_ink(id) }),
            );
            if id != NONE {
                sketch.name_last_shape(subjects::server(id), &self.tip(id));
            }
        }
    }
}
