//! A lane for each machine, with its latest answers. The answers stand in the order in which they
//! were given.

use super::layout::Panel;
use super::{GLIDE, Picture};
use crate::world::ledger::Answer;
use draw::motion::{between, ease, lerp};
use draw::scene::Token;
use explainer::words::{abbreviated, number};
use sim::MS;
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Place, Point, Style, Text, hue};

const FEWEST_COLUMNS: usize = 2;
const MOST_COLUMNS: usize = 24;
/// How much wider a column is than the digits on its card.
const AROUND_DIGITS: Em = Em(0.5);
/// The radius of an answer, as a share of its lane's height and of its column's width.
const DOT_TO_LANE: f32 = 0.3;
const DOT_TO_COLUMN: f32 = 0.14;
const PERSON_TO_SEAT: f32 = 0.66;
const SMALLEST_DOT: Em = Em(0.3);
const LARGEST_DOT: Em = Em(0.8);

/// Where an answer is drawn.
#[derive(Clone, Copy)]
pub struct Seat {
    pub index: usize,
    /// The middle of its column in the lanes.
    pub made_x: f32,
    /// The middle of its card on the sorted line.
    pub sorted_x: f32,
    pub width: f32,
    /// How much of its thread is drawn, from 0 to 1.
    pub progress: f32,
}

impl Seat {
    /// Its column in a band of the lanes.
    pub fn made_column(&self, band: Area) -> Area {
        Area { x: self.made_x - self.width / 2.0, w: self.width, ..band }
    }

    /// Its column on the sorted line.
    pub fn sorted_column(&self, band: Area) -> Area {
        self.made_column(band).moved(self.sorted_x - self.made_x, 0.0)
    }
}

/// The indexes of the last answers. Up to a third of the columns go to the older ids that these
/// repeat.
fn shown(answers: &[Answer], columns: usize) -> Vec<usize> {
    let start = answers.len().saturating_sub(columns - columns / 3);
    let originals =
        answers[start..].iter().rev().filter_map(|answer| Some(answer.repeats? as usize));
    let mut shown: Vec<_> = (start..answers.len()).collect();
    for index in originals.chain((0..start).rev()) {
        if shown.len() == columns {
            break;
        }
        if let Err(place) = shown.binary_search(&index) {
            shown.insert(place, index);
        }
    }
    shown
}

fn seats(answers: &[Answer], plot: Area, most_columns: usize) -> Vec<Seat> {
    let shown = shown(answers, most_columns);
    let columns = shown.len().max(FEWEST_COLUMNS.min(most_columns));
    let x = |column: usize| plot.column(column, columns).middle().x;

    // The cards use the columns of the ids, so that threads are straight where nothing is out of
    // order.
    let with_id: Vec<_> = shown
        .iter()
        .copied()
        .enumerate()
        .filter(|(_, index)| answers[*index].result.is_ok())
        .collect();
    let seat = |(column, index): (usize, usize)| {
        let is_before =
            |other: usize| (answers[other].value, other) < (answers[index].value, index);
        let rank = with_id.iter().filter(|(_, other)| is_before(*other)).count();
        let sorted_column =
            with_id.get(rank).filter(|_| answers[index].result.is_ok()).map_or(column, |it| it.0);
        Seat {
            index,
            made_x: x(column),
            sorted_x: x(sorted_column),
            width: plot.w / columns as f32,
            progress: 1.0,
        }
    };
    shown.iter().copied().enumerate().map(seat).collect()
}

impl Picture<'_> {
    pub(super) fn draw_stream(&mut self) {
        let world = self.world;
        let has_piles = world.machines.iter().any(|machine| machine.waiting.len() > 2)
            || (world.servers.is_empty() && world.waiting() > 0);
        let piles_width = if has_piles { self.bands.widths.piles * self.sketch.em } else { 0.0 };
        let (plot, piles) = self.bands.stream.in_row(self.bands.lanes).split_right(piles_width);
        let seats = self.moving_seats(plot);

        self.draw_heading(seats.len());
        if world.settings.uses_clock() {
            self.draw_milliseconds(plot, &seats);
        }
        self.draw_omissions(plot, &seats);
        for machine in 0..world.machines.len() {
            let lane = self.lane(plot, machine);
            self.sketch.arrow(
                lane.left_middle(),
                lane.right_middle(),
                Style::line(Token::Line, MEDIUM),
            );
            self.draw_machine(machine);
        }

        self.draw_cards(&seats);
        for seat in &seats {
            self.draw_answer(seat);
        }
        self.draw_incidents(plot, &seats);
        let pile = has_piles.then(|| self.draw_piles(piles)).flatten();
        self.draw_note(&seats, pile);
    }

    /// The part of a column that belongs to a machine.
    pub(super) fn lane(&self, column: Area, machine: usize) -> Area {
        column.in_row(self.bands.lanes).row(machine, self.world.machines.len())
    }

    /// The seats on their way from before the latest answers to after them.
    fn moving_seats(&self, plot: Area) -> Vec<Seat> {
        let answers = &self.world.ledger.answers;
        let em = self.sketch.em;
        let labels = answers.iter().rev().take(MOST_COLUMNS).flat_map(|answer| self.labels(answer));
        let digits = labels.map(|it| it.len()).max().unwrap_or(0);
        let width = digits as f32 * self.sketch.width_of(&Text::soft("0")) + AROUND_DIGITS * em;
        let most_columns =
            ((plot.w / width.max(self.bands.widths.column * em)) as usize).clamp(2, MOST_COLUMNS);
        let mut now = seats(answers, plot, most_columns);
        let latest = answers.last().map_or(0, |answer| answer.at);
        let progress = ease(between(self.at, latest, latest + GLIDE));
        let settled = answers.partition_point(|answer| answer.at < latest);
        let before = seats(&answers[..settled], plot, most_columns);
        for seat in &mut now {
            match before.iter().find(|old| old.index == seat.index) {
                Some(old) => {
                    seat.made_x = lerp(old.made_x, seat.made_x, progress);
                    seat.sorted_x = lerp(old.sorted_x, seat.sorted_x, progress);
                    seat.width = lerp(old.width, seat.width, progress);
                }
                None => seat.progress = progress,
            }
        }
        now
    }

    fn draw_heading(&mut self, shown: usize) {
        let all = self.world.ledger.answers.len();
        let text = if shown < all {
            let some = format!("{shown} of {}", number(all));
            Text::name(&format!("{some} shown"))
                .or(&some)
                .or(&format!("{shown} of {}", abbreviated(all as f64)))
        } else if self.world.settings.uses_clock() {
            Text::name("Made at")
        } else if !self.world.servers.is_empty() {
            return;
        } else {
            let row = self.bands.stream.in_row(self.bands.heading);
            self.sketch.label(Text::soft("first order"), Place::left_in(row));
            return self.sketch.label(Text::soft("latest order"), Place::right_in(row));
        };
        self.sketch.label(text.small(), Place::left_in(self.beside_wires(self.bands.heading)));
    }

    /// Shades each millisecond, and names it.
    fn draw_milliseconds(&mut self, plot: Area, seats: &[Seat]) {
        let Picture { sketch, world, bands, .. } = self;
        let millisecond = |seat: &Seat| world.ledger.answers[seat.index].at / MS;
        for group in seats.chunk_by(|left, right| millisecond(left) == millisecond(right)) {
            let (Some(first), Some(last)) = (group.first(), group.last()) else { continue };
            let area = first.made_column(bands.heading).union(last.made_column(plot));
            sketch.rect(
                area.padded(HAIRLINE, 0.0),
                CELL_CORNER * sketch.em,
                Style::filled(Token::Wash),
            );
            let ms = millisecond(first);
            let head = area.in_row(bands.heading);
            let place =
                Place::inside(head).or(Place::right_in(head.padded(sketch.space.small, 0.0)));
            sketch.label(Text::soft(&format!("{ms} ms")).or(&ms.to_string()).optional(), place);
        }
    }

    /// A dashed line wherever answers are left out. The last one says how many, and the others do
    /// if there is room.
    fn draw_omissions(&mut self, plot: Area, seats: &[Seat]) {
        let head = plot.in_row(self.bands.heading);
        for (nth, pair) in
            seats.windows(2).rev().filter(|pair| pair[0].index + 1 < pair[1].index).enumerate()
        {
            let before = pair[0].made_column(plot);
            self.sketch.line(
                before.top_right(),
                before.bottom_right(),
                Style::line(Token::Soft, THIN).dashed(),
            );
            let text =
                Text::name(&format!("{} between", number(pair[1].index - pair[0].index - 1)))
                    .small();
            let room = Area::around(
                before.in_row(head).right_middle(),
                self.sketch.width_of(&text),
                head.h,
            );
            self.sketch.label(text.optional_if(nth > 0), Place::inside(room.moved_into(head)));
        }
    }

    pub(super) fn made_point(&self, seat: &Seat) -> Point {
        let machine = self.world.ledger.answers[seat.index].machine.into();
        self.lane(seat.made_column(self.bands.lanes), machine).middle()
    }

    fn dot_radius(&self, seat: &Seat) -> f32 {
        let radius =
            (DOT_TO_LANE * self.lane(self.bands.stream, 0).h).min(DOT_TO_COLUMN * seat.width);
        radius.min(LARGEST_DOT * self.sketch.em).max(SMALLEST_DOT * self.sketch.em)
    }

    fn draw_answer(&mut self, seat: &Seat) {
        let answer = &self.world.ledger.answers[seat.index];
        let at = self.made_point(seat);
        let radius = self.dot_radius(seat);
        match answer.result {
            Ok(_) if self.bands.panel == Panel::Lanes => {
                let size = (PERSON_TO_SEAT * self.lane(self.bands.stream, 0).h.min(seat.width))
                    .max(radius);
                self.sketch.person(at.up(radius / 2.0), size, hue(answer.machine.into()));
            }
            Ok(_) => self.sketch.circle(at, radius, Style::filled(hue(answer.machine.into()))),
            Err(_) => self.sketch.cross(at, radius),
        }
    }

    /// The note is about the lit id, a duplicate, waiting requests, an id out of order or with a
    /// kept time, or else the last answer.
    fn draw_note(&mut self, seats: &[Seat], pile: Option<(usize, Point)>) {
        let world = self.world;
        let answers = &world.ledger.answers;
        let lit = seats.iter().find(|seat| Some(seat.index) == self.lit_index("id"));
        let last_with = |is_notable: fn(&Answer) -> bool| {
            seats.iter().rfind(|it| is_notable(&answers[it.index]))
        };
        let fault = last_with(|answer| answer.repeats.is_some() || answer.result.is_err());
        let waiting = pile.and_then(|(machine, at)| Some((world.why_waiting(machine)?, at)));
        let about = |seat: &Seat| {
            let answer = &answers[seat.index];
            let under_card = seat.sorted_column(self.bands.cards).bottom_middle();
            let under_cross = self.made_point(seat).down(self.dot_radius(seat) + MEDIUM);
            (world.remark(answer), if answer.result.is_ok() { under_card } else { under_cross })
        };

        let is_crossed = |seat: &&Seat| {
            let answer = &answers[seat.index];
            answer
                .sorts_before
                .is_some_and(|larger| seats.iter().any(|other| other.index == larger as usize))
        };
        let usual = seats
            .iter()
            .rfind(|seat| is_crossed(seat) || world.is_held(&answers[seat.index]))
            .or(seats.last());
        if let Some((words, target)) = lit.or(fault).map(about).or(waiting).or(usual.map(about)) {
            self.sketch.note(self.bands.note, Text::note(&words), target);
        }
    }
}
