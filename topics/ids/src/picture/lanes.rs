//! The middle of the picture: a horizontal lane for each machine. Each recent answer has a column,
//! in the order in which the answers were given, and is a dot (an id) or a cross (a refusal) in its
//! machine's lane. Requests that wait are piled up on the right.

use super::layout::Panel;
use super::{GLIDE, Picture};
use crate::subjects::SubjectKind;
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
const PERSON_TO_SLOT: f32 = 0.66;
const MIN_DOT_RADIUS: Em = Em(0.3);
const MAX_DOT_RADIUS: Em = Em(0.8);

/// The horizontal position of an answer, both in the lanes and among the sorted cards below them.
#[derive(Clone, Copy)]
pub struct Slot {
    /// The answer's index in the ledger.
    pub index: usize,
    /// The middle of its column in the lanes.
    pub made_x: f32,
    /// The middle of its card on the sorted line.
    pub sorted_x: f32,
    pub width: f32,
    /// How far a new card has glided to its sorted place, from 0 to 1.
    pub progress: f32,
}

impl Slot {
    /// Its column in a band of the lanes.
    pub fn made_column(&self, band: Area) -> Area {
        Area { x: self.made_x - self.width / 2.0, w: self.width, ..band }
    }

    /// Its column on the sorted line.
    pub fn sorted_column(&self, band: Area) -> Area {
        self.made_column(band).moved(self.sorted_x - self.made_x, 0.0)
    }
}

/// The indices of the answers that get a column, in order. Up to a third of the columns go to older
/// ids that the latest ones repeat, and the rest to the latest answers.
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

/// Places the shown answers, as they are when nothing moves.
fn slots(answers: &[Answer], plot: Area, most_columns: usize) -> Vec<Slot> {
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
    let slot = |(column, index): (usize, usize)| {
        let is_before =
            |other: usize| (answers[other].value, other) < (answers[index].value, index);
        let rank = with_id.iter().filter(|(_, other)| is_before(*other)).count();
        let sorted_column = match with_id.get(rank) {
            Some(&(sorted_column, _)) if answers[index].result.is_ok() => sorted_column,
            _ => column,
        };
        Slot {
            index,
            made_x: x(column),
            sorted_x: x(sorted_column),
            width: plot.w / columns as f32,
            progress: 1.0,
        }
    };
    shown.iter().copied().enumerate().map(slot).collect()
}

impl Picture<'_> {
    /// Draws the whole lower half: machines, lanes, cards and the note.
    pub(super) fn draw_stream(&mut self) {
        let world = self.world;
        let has_piles = world.machines.iter().any(|machine| machine.waiting.len() > 2)
            || (world.servers.is_empty() && world.waiting() > 0);
        let piles_width = if has_piles { self.bands.widths.piles * self.sketch.em } else { 0.0 };
        let (plot, piles) = self.bands.stream.in_row(self.bands.lanes).split_right(piles_width);
        let slots = self.moving_slots(plot);

        self.draw_heading(slots.len());
        if world.settings.uses_clock() {
            self.draw_milliseconds(plot, &slots);
        }
        self.draw_omissions(plot, &slots);
        for machine in 0..world.machines.len() {
            let lane = self.lane(plot, machine);
            self.sketch.arrow(
                lane.left_middle(),
                lane.right_middle(),
                Style::line(Token::Line, MEDIUM),
            );
            self.draw_machine(machine);
        }

        self.draw_cards(&slots);
        for slot in &slots {
            self.draw_answer(slot);
        }
        self.draw_incidents(plot, &slots);
        let pile = if has_piles { self.draw_piles(piles) } else { None };
        self.draw_note(&slots, pile);
    }

    /// The part of a column that belongs to a machine.
    pub(super) fn lane(&self, column: Area, machine: usize) -> Area {
        column.in_row(self.bands.lanes).row(machine, self.world.machines.len())
    }

    /// The slots on their way from before the latest answers to after them.
    fn moving_slots(&self, plot: Area) -> Vec<Slot> {
        let answers = &self.world.ledger.answers;
        let em = self.sketch.em;

        // A column must be wide enough for the longest label on a card.
        let labels = answers.iter().rev().take(MOST_COLUMNS).flat_map(|answer| self.labels(answer));
        let digits = labels.map(|label| label.len()).max().unwrap_or(0);
        let width = digits as f32 * self.sketch.width_of(&Text::soft("0")) + AROUND_DIGITS * em;
        let most_columns =
            ((plot.w / width.max(self.bands.widths.column * em)) as usize).clamp(2, MOST_COLUMNS);

        // Blend the places from before the latest moment with an answer into those after it.
        let mut now = slots(answers, plot, most_columns);
        let latest = answers.last().map_or(0, |answer| answer.at);
        let progress = ease(between(self.at, latest, latest + GLIDE));
        let settled = answers.partition_point(|answer| answer.at < latest);
        let before = slots(&answers[..settled], plot, most_columns);
        for slot in &mut now {
            match before.iter().find(|old| old.index == slot.index) {
                Some(old) => {
                    slot.made_x = lerp(old.made_x, slot.made_x, progress);
                    slot.sorted_x = lerp(old.sorted_x, slot.sorted_x, progress);
                    slot.width = lerp(old.width, slot.width, progress);
                }
                None => slot.progress = progress,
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
    fn draw_milliseconds(&mut self, plot: Area, slots: &[Slot]) {
        let Picture { sketch, world, bands, .. } = self;
        let millisecond = |slot: &Slot| world.ledger.answers[slot.index].at / MS;
        for group in slots.chunk_by(|left, right| millisecond(left) == millisecond(right)) {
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
    fn draw_omissions(&mut self, plot: Area, slots: &[Slot]) {
        let head = plot.in_row(self.bands.heading);
        let gaps = slots.windows(2).rev().filter(|pair| pair[0].index + 1 < pair[1].index);
        for (nth, pair) in gaps.enumerate() {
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

    pub(super) fn made_point(&self, slot: &Slot) -> Point {
        let machine = self.world.ledger.answers[slot.index].machine.into();
        self.lane(slot.made_column(self.bands.lanes), machine).middle()
    }

    fn dot_radius(&self, slot: &Slot) -> f32 {
        let radius =
            (DOT_TO_LANE * self.lane(self.bands.stream, 0).h).min(DOT_TO_COLUMN * slot.width);
        radius.min(MAX_DOT_RADIUS * self.sketch.em).max(MIN_DOT_RADIUS * self.sketch.em)
    }

    fn draw_answer(&mut self, slot: &Slot) {
        let answer = &self.world.ledger.answers[slot.index];
        let at = self.made_point(slot);
        let radius = self.dot_radius(slot);
        match answer.result {
            Ok(_) if self.bands.panel == Panel::Lanes => {
                let size = (PERSON_TO_SLOT * self.lane(self.bands.stream, 0).h.min(slot.width))
                    .max(radius);
                self.sketch.person(at.up(radius / 2.0), size, hue(answer.machine.into()));
            }
            Ok(_) => self.sketch.circle(at, radius, Style::filled(hue(answer.machine.into()))),
            Err(_) => self.sketch.cross(at, radius),
        }
    }

    /// Draws the note about the first of these that exists: the highlighted id, a duplicate or a
    /// refusal, waiting requests, an id that is out of order or ahead of its clock, the last
    /// answer.
    fn draw_note(&mut self, slots: &[Slot], pile: Option<(usize, Point)>) {
        let world = self.world;
        let answers = &world.ledger.answers;
        let lit = slots.iter().find(|slot| Some(slot.index) == self.lit_index(SubjectKind::Id));
        let last_with = |is_notable: fn(&Answer) -> bool| {
            slots.iter().rfind(|slot| is_notable(&answers[slot.index]))
        };
        let fault = last_with(|answer| answer.repeats.is_some() || answer.result.is_err());
        let waiting = pile.and_then(|(machine, at)| Some((world.why_waiting(machine)?, at)));
        let about = |slot: &Slot| {
            let answer = &answers[slot.index];
            let under_card = slot.sorted_column(self.bands.cards).bottom_middle();
            let under_cross = self.made_point(slot).down(self.dot_radius(slot) + MEDIUM);
            (world.remark(answer), if answer.result.is_ok() { under_card } else { under_cross })
        };

        let is_visibly_out_of_order = |slot: &&Slot| {
            let answer = &answers[slot.index];
            answer
                .sorts_before
                .is_some_and(|larger| slots.iter().any(|other| other.index == larger as usize))
        };
        let usual = slots
            .iter()
            .rfind(|slot| is_visibly_out_of_order(slot) || world.is_held(&answers[slot.index]))
            .or(slots.last());

        let note = lit.or(fault).map(about).or(waiting).or(usual.map(about));
        if let Some((words, target)) = note {
            self.sketch.note(self.bands.note, Text::note(&words), target);
        }
    }
}
