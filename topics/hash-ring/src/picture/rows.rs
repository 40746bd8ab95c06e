//! The servers as a list, beside the ring or left of their keys. A row has the server's icon, its
//! name, a status such as “212 keys +14”, and under these a meter for its amount.
//!
//! A `Text` may have shorter wordings (`or`), of which the first that fits is drawn.

use super::appearance::has_stripe;
use super::layout::ServerForm;
use super::{Extra, Picture, shows};
use crate::amounts::Unit;
use crate::cassandra::rack_name;
use crate::servers::{NORMAL_WEIGHT, Server, State};
use crate::settings::KeyPlacement;
use draw::scene::Token;
use explainer::words::{capitalised, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, THICK};
use sketch::{Area, Em, Place, Size, Sketch, Style, Text, Track};

const ICON_SIZE: Em = Em(2.4);
const METER_HEIGHT: Em = Em(0.45);
/// The narrowest row that has room for an icon.
const MIN_WIDTH_WITH_ICON: Em = Em(10.5);

/// The scale that all meters share.
#[derive(Clone, Copy)]
struct MeterScale {
    /// The amount that fills a meter.
    full: f32,
    /// The limit on load, or else the average, which gets a tick.
    tick: Option<u64>,
}

#[derive(Clone, Copy, PartialEq)]
enum TextLines {
    /// The name is on the left, and the status on the right.
    One,
    /// The name is above the status.
    Two,
}

/// The parts of one row.
struct Row {
    whole: Area,
    /// Empty if the row has no room for it.
    icon: Area,
    text: Area,
    meter: Area,
    lines: TextLines,
}

/// Whether rows say what their servers have given and got. All rows do, or none, because a row
/// without these numbers means that its server is unchanged.
#[derive(Clone, Copy, PartialEq)]
enum Differences {
    Shown,
    Hidden,
}

impl Picture<'_> {
    /// Whether servers show their amounts as numbers.
    pub(super) fn shows_amounts(&self) -> bool {
        let world = self.world;
        shows(self.view, Extra::Counts)
            || world.changed_at().is_some()
            || world.counts_requests()
            || world.unit() == Unit::Bytes
    }

    /// A server's requests per second if the run is about them, and otherwise what it has at this
    /// moment.
    pub(super) fn shown_amount(&self, id: u16) -> u64 {
        if self.world.counts_requests() { self.world.load_of(id) } else { self.held_by(id) }
    }

    /// The end of a scale that has room for all servers' amounts, and for `at_least`.
    pub(super) fn highest_amount(&self, at_least: u64) -> f32 {
        let amounts = self.world.up().map(|(id, _)| self.shown_amount(id));
        amounts.fold(at_least.max(1), u64::max) as f32
    }

    /// What each server would store if all had the same, if the picture is about that.
    pub(super) fn shown_average(&self) -> Option<u64> {
        let is_wanted = shows(self.view, Extra::Average) || self.world.unit() == Unit::Bytes;
        if !is_wanted || self.world.counts_requests() || self.world.live.is_empty() {
            return None;
        }
        Some((self.world.mean_usage() + 0.5) as u64)
    }

    /// The line above Cassandra's nodes. It says what their bytes are, or else what tokens they
    /// have.
    pub(super) fn draw_caption(&self, sketch: &mut Sketch) {
        if self.layout.caption.is_empty() {
            return;
        }
        let text = if self.world.unit() != Unit::Bytes {
            Text::soft(&capitalised(self.world.tokens_text().unwrap_or_default())).optional()
        } else if self.layout.form == ServerForm::Cells && self.is_handing_over() {
            // Cells are not animated, so they already show the result of the handover.
            Text::soft("Data owned after the handover").or("Owned afterwards").or("Will own")
        } else {
            Text::soft("Data owned; disks shrink at cleanup")
                .or("Data owned, not disk use")
                .or("Data owned")
        };
        sketch.label(text, Place::left_in(self.layout.caption));
    }

    /// A box with a name behind the servers of each Cassandra rack.
    pub(super) fn draw_rack_boxes(&self, sketch: &mut Sketch) {
        let style = Style::filled(Token::Paper).outlined(Token::Line, HAIRLINE);
        for rack_box in &self.layout.rack_boxes {
            sketch.rect(rack_box.area, CELL_CORNER * sketch.em, style);
            let name = Text::soft(&rack_name(rack_box.rack)).or(&number(rack_box.rack + 1));
            sketch.label(name, Place::left_in(middle_line(sketch, rack_box.name_area)));
        }
    }

    pub(super) fn draw_rows(&self, sketch: &mut Sketch) {
        self.draw_caption(sketch);
        self.draw_rack_boxes(sketch);

        // Without a ring, the piles of dots beside the rows already show the numbers of keys.
        let has_meters = self.layout.ring.is_some() || self.world.counts_requests();
        let tick = self.world.load_limit().or(self.shown_average());
        let scale = MeterScale { full: self.highest_amount(tick.unwrap_or(0)), tick };
        let meter = has_meters.then_some(scale);

        let ids = &self.layout.shown_servers;
        let fits = |id: &u16| self.fits_differences(sketch, *id, &self.row(sketch, *id, meter));
        let differences =
            if ids.iter().all(fits) { Differences::Shown } else { Differences::Hidden };
        for &id in ids {
            self.draw_row(sketch, id, meter, differences);
        }
    }

    fn row(&self, sketch: &Sketch, id: u16, meter: Option<MeterScale>) -> Row {
        let room = self.layout.server_area(id);
        let line_height = LINE_HEIGHT * sketch.em;
        let meter_height = match meter {
            Some(_) => (METER_HEIGHT * sketch.em).min(0.13 * room.h),
            None => 0.0,
        };
        let fits_two_lines = room.h >= 2.0 * line_height + meter_height + sketch.space.small;
        let (lines, text_height) = if fits_two_lines && self.shows_amounts() {
            (TextLines::Two, 2.0 * line_height)
        } else {
            (TextLines::One, line_height)
        };
        let whole = room.flattened_to(text_height + meter_height);

        let has_icon = room.w >= MIN_WIDTH_WITH_ICON * sketch.em
            && (self.layout.ring.is_some() || sketch.size != Size::Phone);
        let icon = Track::fixed(whole.h.min(ICON_SIZE * sketch.em)).only_if(has_icon);
        let [icon, rest] = whole.columns(sketch.space.medium, [icon, Track::rest()]);
        let (text, meter) = rest.split_bottom(meter_height);
        Row { whole, icon, text, meter, lines }
    }

    /// Whether a row has room for what its server has given and got.
    fn fits_differences(&self, sketch: &Sketch, id: u16, row: &Row) -> bool {
        if self.differences_text(id).is_empty() {
            return true;
        }
        let taken = match row.lines {
            TextLines::One => {
                sketch.width_of(&self.name_in_line(sketch, id, row.text)) + sketch.space.small
            }
            TextLines::Two => 0.0,
        };
        // One line has the shortest wording.
        let status = self.stored_text(id, TextLines::One, Differences::Shown);
        taken + sketch.width_of(&status) <= row.text.w
    }

    fn draw_row(
        &self,
        sketch: &mut Sketch,
        id: u16,
        meter: Option<MeterScale>,
        differences: Differences,
    ) {
        let Some(server) = self.world.server(id) else { return };
        let row = self.row(sketch, id, meter);
        self.add_server_hit_area(sketch, row.whole, id);
        if !row.icon.is_empty() {
            sketch.server(row.icon.fitted(1.0), self.icon_look(id));
        }

        let status = self.status(id, server, row.lines, differences);
        match row.lines {
            TextLines::One => self.draw_one_line(sketch, row.text, id, status),
            TextLines::Two => self.draw_two_lines(sketch, row.text, id, status),
        }
        if let Some(scale) = meter
            && server.state == State::Up
        {
            self.draw_meter(sketch, row.meter, id, server, scale);
        }
    }

    fn draw_meter(
        &self,
        sketch: &mut Sketch,
        area: Area,
        id: u16,
        server: &Server,
        scale: MeterScale,
    ) {
        let colour = if server.is_overloaded() { Token::Red } else { self.colour(id) };
        sketch.meter(area, self.shown_amount(id) as f32 / scale.full, colour);
        if has_stripe(self.world, id) {
            sketch.line(
                area.left_middle(),
                area.right_middle(),
                Style::line(Token::Card, HAIRLINE),
            );
        }
        if let Some(tick) = scale.tick {
            let top = area.point(tick as f32 / scale.full, 0.0);
            sketch.line(top, top.down(area.h + THICK), Style::line(Token::Ink, MEDIUM));
        }
    }

    /// A server's name, for a line that it shares with its status.
    fn name_in_line(&self, sketch: &Sketch, id: u16, line: Area) -> Text {
        self.name_text(sketch, id, 0.7 * line.w)
    }

    fn draw_one_line(&self, sketch: &mut Sketch, room: Area, id: u16, status: Text) {
        let line = middle_line(sketch, room);
        sketch.label(self.name_in_line(sketch, id, line), Place::left_in(line));
        sketch.label(status, Place::right_in(line));
    }

    fn draw_two_lines(&self, sketch: &mut Sketch, room: Area, id: u16, status: Text) {
        let first_line = room.row(0, 2);
        sketch.label(self.name_text(sketch, id, room.w), Place::left_in(first_line));
        let weight = self.world.weight_of(id);
        if weight != NORMAL_WEIGHT && self.world.settings().supports_weights() {
            let weight = Text::soft(&format!("weight {weight}%"));
            sketch.label(weight.optional(), Place::right_in(first_line));
        } else if !shows(self.view, Extra::Stayed) {
            sketch.label(self.list_number_text(id).optional(), Place::right_in(first_line));
        }
        sketch.label(status, Place::left_in(room.row(1, 2)));
    }

    /// The number by which the placement knows a server. Empty for placements that go by names.
    pub(super) fn list_number_text(&self, id: u16) -> Text {
        let Some(index) = self.world.index_of(id) else { return Text::soft("") };
        match self.world.settings().placement {
            KeyPlacement::ModN => {
                Text::soft(&format!("remainder {index}")).or(&format!("rem. {index}"))
            }
            KeyPlacement::Jump | KeyPlacement::Guava => {
                let number = index + 1;
                Text::soft(&format!("number {number}")).or(&format!("no. {number}"))
            }
            _ => Text::soft(""),
        }
    }

    /// A server's state, its role for the key that is looked up, or how much it has.
    fn status(&self, id: u16, server: &Server, lines: TextLines, differences: Differences) -> Text {
        match server.state {
            State::Down => return Text::soft("down"),
            State::Left => return Text::soft("has left").or("left"),
            State::Up | State::Leaving => {}
        }
        if let Some(trace) = &self.trace
            && let Some(nth) = trace.holders.iter().position(|holder| *holder == id)
        {
            return match nth {
                0 => Text::name("owner"),
                _ => Text::name(&format!("replica {}", nth + 1)).or("copy"),
            };
        }

        let is_after_handover = self.world.change.is_some() && !self.is_handing_over();
        if self.world.counts_requests() {
            load_text(server)
        } else if shows(self.view, Extra::Stayed) && is_after_handover {
            self.stayed_text(id)
        } else if self.shows_amounts() {
            self.stored_text(id, lines, differences)
        } else {
            Text::soft("")
        }
    }

    /// “84 stayed”, or “is new”.
    fn stayed_text(&self, id: u16) -> Text {
        if usize::from(id) >= self.world.setup.initial_servers {
            return Text::soft("is new").optional();
        }
        let stayed = self.held_by(id).saturating_sub(self.tally.of(id).arrived);
        Text::soft(&format!("{} stayed", number(stayed))).optional()
    }

    /// What a server has, and what it has given and got in the latest handover: “212 keys −3 +14”.
    fn stored_text(&self, id: u16, lines: TextLines, differences: Differences) -> Text {
        let unit = self.world.unit();
        let held = self.held_by(id);
        // Without a handover, no headline says that the numbers are replicas.
        let needs_noun = unit == Unit::Replicas && self.world.copied() == 0;
        let amount = if lines == TextLines::Two || needs_noun {
            Text::soft(&unit.text(held)).or(&unit.short_text(held))
        } else {
            Text::soft(&unit.short_text(held))
        };
        match differences {
            Differences::Shown => amount.then(Text::name(&self.differences_text(id)).small()),
            Differences::Hidden => amount,
        }
    }

    /// “−3 +14”. Empty if the server has neither given nor got anything.
    fn differences_text(&self, id: u16) -> String {
        let unit = self.world.unit();
        let exchange = self.tally.of(id);
        let mut differences = Vec::new();
        if exchange.sent > 0 {
            differences.push(format!("−{}", unit.short_text(exchange.sent)));
        }
        if exchange.arrived > 0 {
            differences.push(format!("+{}", unit.short_text(exchange.arrived)));
        }
        differences.join(" ")
    }
}

/// “340 requests/s”, in red if the server is overloaded.
fn load_text(server: &Server) -> Text {
    let load = number(server.load);
    let text = Text::soft(&format!("{load} requests/s")).or(&format!("{load}/s"));
    if server.is_overloaded() { text.bold().ink(Token::Red) } else { text }
}

/// One line of text in the middle of an area.
fn middle_line(sketch: &Sketch, area: Area) -> Area {
    Area::around(area.middle(), area.w, LINE_HEIGHT * sketch.em)
}
