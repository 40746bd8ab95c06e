//! The upper half of the picture for ids that are counted: a number line around the latest id. A
//! number has the colour of the machine that has used it, or a tint of the one that will.
//!
//! With auto-increment, arcs show how each database steps along its series. With ticket servers,
//! the servers are on the left, and a bracket shows what is left of each machine's block of ids.

use super::Picture;
use super::layout::Panel;
use crate::subjects::SubjectKind;
use crate::subjects::TOP;
use crate::world::machine::{Generator, Machine};
use crate::world::{ROUND_TRIP, letter, subject};
use draw::motion::between;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, MARK_ARM, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, Track, hue};
use std::ops::Range;

const FEWEST_NUMBERS: u64 = 6;
const MOST_NUMBERS: u64 = 14;
/// How much wider a cell is than its digits.
const AROUND_DIGITS: Em = Em(0.35);
const SERVER_MARGINS: Em = Em(2.0);
/// The height of the room over the line, as a multiple of the line's.
const ABOVE_TO_LINE: f32 = 1.5;
/// A curve rises to three quarters of its control points, so these lie higher than the room for the
/// hops.
const HOP_CONTROL: f32 = 1.2;
const MAX_SERVER_WIDTH: Em = Em(6.0);
/// A disk's lid takes up to this share of its height.
const LID_SHARE: f32 = 0.35;

/// The numbers that are shown, and their row.
struct NumberLine {
    row: Area,
    numbers: Range<u64>,
}

impl NumberLine {
    /// A number's cell. Numbers that are not shown are at the nearest end, without width.
    fn cell(&self, number: u64) -> Area {
        match number.checked_sub(self.numbers.start) {
            None => self.row.left_part(0.0),
            Some(_) if number >= self.numbers.end => self.row.right_part(0.0),
            Some(index) => {
                self.row.column(index as usize, (self.numbers.end - self.numbers.start) as usize)
            }
        }
    }
}

impl Picture<'_> {
    /// Where the ticket servers are drawn if there is no number line.
    pub(super) fn ticket_servers_area(&self) -> Area {
        self.bands
            .stream
            .in_row(self.bands.top)
            .narrowed_to(MAX_SERVER_WIDTH * self.sketch.em + SERVER_MARGINS * self.sketch.em)
    }

    pub(super) fn draw_counted(&mut self) {
        if self.bands.panel == Panel::Lanes {
            return self.draw_ticket_servers(self.ticket_servers_area());
        }
        let Picture { sketch, bands, .. } = &*self;
        let has_servers = !self.world.servers.is_empty();
        let area = if has_servers { bands.stream.in_row(bands.top) } else { bands.top };
        let numbers = Track::rest().at_least(PILL_HEIGHT * sketch.em);
        let [above, row, _] =
            area.rows(sketch.space.tiny, [Track::share(ABOVE_TO_LINE), numbers, sketch.lines(1)]);
        let line = self.number_line(row);
        self.sketch.hit_area(row, TOP, "The latest id");
        for number in line.numbers.clone() {
            self.draw_number(line.cell(number).padded(THIN, 0.0), number, self.look_of(number));
        }

        if has_servers {
            self.draw_ticket_servers(self.bands.gutter.in_row(self.bands.top));
            self.draw_blocks(above, &line);
        } else {
            let count = self.world.machines.len();
            for index in 0..count {
                // Each machine hops to another height, so that the arcs do not coincide.
                let height = above.h * (index + 2) as f32 / (count + 1) as f32;
                self.draw_hops(height, &line, index);
            }
        }
    }

    /// Chooses the numbers to show: as many as fit, up to at least the latest id.
    fn number_line(&self, row: Area) -> NumberLine {
        let latest = self.shown_id().map_or(1, |answer| answer.value as u64).max(1);
        let widest = Text::name(&(latest + MOST_NUMBERS).to_string()).small();
        let width = self.sketch.width_of(&widest) + AROUND_DIGITS * self.sketch.em;
        let most = if self.bands.panel == Panel::Both {
            MOST_NUMBERS
        } else {
            latest.saturating_add(1).clamp(FEWEST_NUMBERS, MOST_NUMBERS)
        };
        let cells = ((row.w / width) as u64).min(most).max(2);

        // The line scrolls by a third of its length at once, so that the numbers rarely move.
        let leap = (cells / 3).max(1);
        let first = latest.saturating_sub(cells).div_ceil(leap) * leap + 1;
        NumberLine { row, numbers: first..first + cells }
    }

    fn draw_number(&mut self, cell: Area, number: u64, look: Look) {
        self.sketch.rect(cell, CELL_CORNER * self.sketch.em, look.style());
        self.sketch.label(
            Text::name(&number.to_string()).shrinking().ink(look.text()),
            Place::inside(cell),
        );
        if look == Look::Solid(Token::Red) && self.bands.panel == Panel::Both {
            self.draw_equals_sign(cell.top_right().left(self.sketch.space.small));
        }
    }

    /// A used number is solid, and red if it was used twice. An unused one is tinted if exactly one
    /// machine may use it, and grey otherwise.
    fn look_of(&self, number: u64) -> Look {
        if let Some(answer) = self.world.ledger.first_with(number.into()) {
            let colour = if answer.is_repeated { Token::Red } else { hue(answer.machine.into()) };
            return Look::Solid(colour);
        }

        let may_use = |machine: &Machine| match &machine.generator {
            Generator::Increment(column) => column.is_in_series(number),
            Generator::Block(block) => block.contains(&number),
            _ => false,
        };
        let machines = self.world.machines.iter().enumerate();
        let mut owners = machines.filter(|(_, machine)| may_use(machine));
        match (owners.next(), owners.next()) {
            (Some((only_owner, _)), None) => Look::Tinted(hue(only_owner)),
            _ => Look::Down,
        }
    }

    /// A number line for each database.
    pub(super) fn draw_series(&mut self) {
        let world = self.world;
        for index in 0..world.machines.len() {
            let lane = self.lane(self.bands.stream, index);
            let [above, row, _] =
                lane.rows(0.0, [Track::rest(), Track::share(ABOVE_TO_LINE), Track::rest()]);
            let line = self.number_line(row);
            self.draw_machine(index);
            self.draw_hops(above.h, &line, index);
            for number in line.numbers.clone() {
                let is_used = world.ledger.answers.iter().any(|answer| {
                    usize::from(answer.machine) == index && answer.value == number.into()
                });
                let cell = line.cell(number).padded(THICK, 0.0);
                if is_used {
                    let look = self.look_of(number);
                    self.draw_number(
                        cell,
                        number,
                        if look.colour() == Token::Red { look } else { Look::Tinted(hue(index)) },
                    );
                } else {
                    self.sketch.rect(
                        cell,
                        CELL_CORNER * self.sketch.em,
                        Style::filled(Token::Wash),
                    );
                }
            }

            if let Some(latest) =
                self.shown_id().filter(|answer| usize::from(answer.machine) == index)
            {
                self.sketch.note(
                    self.bands.note,
                    Text::note(&world.remark(latest)),
                    line.cell(latest.value as u64).bottom_middle(),
                );
            }
        }
    }

    /// Draws an arc for each step that a database has made along its series.
    fn draw_hops(&mut self, height: f32, line: &NumberLine, index: usize) {
        let step = u64::from(self.world.settings.step);
        let Generator::Increment(column) = &self.world.machines[index].generator else { return };
        let rise = (HOP_CONTROL * height).min(line.row.y);
        let targets =
            line.numbers.start..(line.numbers.end + step).min(column.upcoming().unwrap_or(0));
        for target in targets.filter(|number| *number > step && column.is_in_series(*number)) {
            let [from, to] = [target - step, target].map(|number| line.cell(number).top_middle());
            self.sketch.path(
                &Path::at(from).curve_to(from.up(rise), to.up(rise), to),
                Style::line(hue(index), MEDIUM),
            );
        }
    }

    /// A bracket over what is left of each machine's block.
    fn draw_blocks(&mut self, area: Area, line: &NumberLine) {
        let sketch = &mut self.sketch;
        for (index, machine) in self.world.machines.iter().enumerate() {
            let Generator::Block(block) = &machine.generator else { continue };
            let shown = block.start.max(line.numbers.start)..block.end.min(line.numbers.end);
            if !shown.is_empty() {
                let cells = line.cell(shown.start).union(line.cell(shown.end - 1));
                let bracket = cells.padded(THIN, 0.0).in_row(area.bottom_part(sketch.em / 2.0));
                let corners = [
                    bracket.bottom_left(),
                    bracket.top_left(),
                    bracket.top_right(),
                    bracket.bottom_right(),
                ];
                sketch.path(
                    &Path::rounded(&corners, CELL_CORNER * sketch.em),
                    Style::line(hue(index), MEDIUM),
                );
                let text =
                    Text::new(&format!("rest of {}’s block", letter(index))).or(letter(index));
                sketch.label(text.small(), Place::above(bracket).within(cells.w));
            }
        }
    }

    fn draw_ticket_servers(&mut self, area: Area) {
        let servers = &self.world.servers;
        let sketch = &mut self.sketch;
        let [title, disks, wires] =
            area.rows(0.0, [sketch.lines(1), Track::rest(), Track::fixed(sketch.space.medium)]);
        let name = if servers.len() > 1 { "Ticket servers" } else { "Ticket server" };
        sketch.label(
            Text::name(name),
            Place::inside(title).or(Place::starting_at(title.left_middle())),
        );
        let disks =
            disks.padded(sketch.space.small, 0.0).grid(servers.len(), 1, sketch.space.small);
        let junction = disks.area.in_row(wires).bottom_middle();
        for (index, (server, column)) in servers.iter().zip(disks.cells()).enumerate() {
            let disk = column.narrowed_to(MAX_SERVER_WIDTH * sketch.em);
            sketch.wire(&Path::through([
                disk.bottom_middle(),
                disk.in_row(wires).bottom_middle(),
                junction,
            ]));
            sketch.hit_area(
                disk,
                subject(SubjectKind::Server, index),
                &format!("Ticket server {}", index + 1),
            );
            sketch.database(disk, if server.is_running { Look::Plain } else { Look::Down }, "");

            let face = disk.split_top(LID_SHARE * disk.shorter_side()).1.inset(THIN);
            let series = sketch.lines(1).optional().only_if(servers.len() > 1);
            let [series, next] = face.rows(0.0, [series, sketch.lines(1)]);
            if servers.len() > 1 {
                sketch.label(
                    Text::soft(if index == 0 { "odd" } else { "even" }).optional(),
                    Place::inside(series),
                );
            }

            if server.is_running
                && let Some(block) = server.tickets.upcoming()
            {
                let text =
                    Text::name(&format!("next: {}", block.start)).or(&block.start.to_string());
                sketch.label(text.small(), Place::inside(next));
            }
        }

        if self.bands.panel == Panel::Both {
            for machine in 0..self.world.machines.len() {
                self.draw_trip(junction, machine);
            }
        }
    }

    /// A machine's wire to the ticket servers, with its request on the way there and back.
    fn draw_trip(&mut self, junction: Point, machine_index: usize) {
        let port = self.rack(machine_index).left_middle();
        let x = self.bands.gutter.x + THIN;
        let corners = [port, Point { x, ..port }, Point { x, ..junction }, junction];
        let wire = Path::rounded(&corners, CELL_CORNER * self.sketch.em);
        self.sketch.wire(&wire);
        if let Some(back) = self.world.machines.get(machine_index).and_then(|machine| machine.wakes)
        {
            // The dot is at the far end of the wire after half of the trip.
            let progress = between(self.at, back.saturating_sub(ROUND_TRIP), back);
            let share = 1.0 - (1.0 - 2.0 * progress).abs();
            self.sketch.circle(
                wire.point_at(share),
                MARK_ARM * self.sketch.em,
                Style::filled(hue(machine_index)),
            );
        }
    }
}
