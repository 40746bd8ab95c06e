//! The bottom of the picture: a card for each recent id, sorted by value from left to right. A
//! *thread* (a curved line) connects each card to the point in its machine's lane at which the id
//! was made. Threads cross where ids are out of order.

use super::Picture;
use super::lanes::Slot;
use super::layout::Panel;
use crate::model::Id;
use crate::settings::{Scheme, Settings};
use crate::subjects::SubjectKind;
use crate::world::ledger::Answer;
use crate::world::subject;
use draw::scene::{Ink, Token};
use sketch::sizes::{LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, hue};

/// Wider random ids do not fit on a card as decimal numbers.
const MOST_BITS_ON_A_CARD: u32 = 13;
const CORNER: Em = Em(0.35);
/// The gap on each side of a card, as a share of its column.
const CARD_MARGIN: f32 = 0.07;
/// The size of a card's digits, as a share of their row's height and of the card's width.
const DIGITS_TO_ROW: f32 = 0.55;
const DIGITS_TO_CARD: f32 = 0.28;
const MAX_DIGIT_SCALE: f32 = 1.6;
/// The outline of the card whose id is at the top, and the thread that is lit.
const BOLD_PX: f32 = 3.2;
const QUIET_THREAD_ALPHA: u8 = 60;
/// A new card joins its duplicates when it has come this share of its way.
const NEARLY_THERE: f32 = 0.9;
/// The radius of the sign of a duplicate, as a share of the picture's height.
const EQUALS_RADIUS: f32 = 0.022;
const MIN_EQUALS_RADIUS: Em = Em(0.45);

/// What the rows of a card hold.
pub fn row_names(settings: &Settings) -> &'static [&'static str] {
    match settings.scheme {
        Scheme::Snowflake if settings.is_time_only() => &["time, ms"],
        Scheme::Snowflake => &["time, ms", "machine", "sequence"],
        Scheme::Uuid7 if settings.is_monotonic => &["time, ms", "counter: start", "counter: end"],
        Scheme::Uuid7 | Scheme::Ulid => &["time, ms", "random: start", "random: end"],
        Scheme::Uuid4 => &["first digits"],
        Scheme::Random if settings.random_bits > MOST_BITS_ON_A_CARD => &["top 8 bits"],
        Scheme::Random | Scheme::Increment | Scheme::Ticket => &["id"],
    }
}

impl Picture<'_> {
    /// The rows of an id's card. A time has only its milliseconds, and a long field only its first
    /// and last digits.
    pub(super) fn labels(&self, answer: &Answer) -> Vec<String> {
        let Ok(id) = answer.result else { return Vec::new() };
        let settings = &self.world.settings;
        let hex = |shift: u32| format!("{:02x}", (id.bits() >> shift) as u8);
        let ms = (self.world.timestamp(answer).unwrap_or(0) % 1_000).to_string();
        if settings.uses_clock() && self.bands.row_names.len() == 1 {
            return vec![ms];
        }
        if let Some(parts) = self.world.parts(answer) {
            let fields = [parts.unix_ms % 1_000, parts.machine, parts.sequence];
            return fields.iter().map(u64::to_string).collect();
        }

        match (settings.scheme, id) {
            (Scheme::Uuid7, _) => {
                // The time and the version end above bit 76, and a counter ends at bit 42.
                vec![ms, hex(68), hex(if settings.is_monotonic { 42 } else { 0 })]
            }
            (_, Id::Ulid(_)) => {
                // Of a ULID's 26 characters, the first 10 are the time.
                let text = id.text();
                vec![ms, text[10..12].into(), text[24..].into()]
            }
            (Scheme::Uuid4, ..) => vec![format!("{:03x}", (id.bits() >> 116) as u16)],
            (Scheme::Random, ..) if settings.random_bits > MOST_BITS_ON_A_CARD => {
                vec![(answer.value as u64 >> (settings.random_bits - 8)).to_string()]
            }
            _ => vec![id.text()],
        }
    }

    pub(super) fn draw_cards(&mut self, slots: &[Slot]) {
        let answers = &self.world.ledger.answers;
        self.name_rows();
        if slots.is_empty() {
            let line = self.bands.stream.in_row(self.bands.cards);
            self.sketch.rect(
                line,
                CORNER * self.sketch.em,
                Style::line(Token::Line, THIN).dashed(),
            );
        }

        let ids: Vec<_> = slots.iter().filter(|slot| answers[slot.index].result.is_ok()).collect();
        let is_gliding = slots.iter().any(|slot| slot.progress < 1.0);
        for slot in &ids {
            self.draw_thread(slot);
        }
        for slot in &ids {
            self.draw_card(slot, is_gliding);
        }
        self.join_duplicates(&ids);
    }

    /// Writes the heading and the names of the cards' rows in the left margin.
    fn name_rows(&mut self) {
        let settings = &self.world.settings;
        let heading = if settings.is_rounded() {
            Text::name("As read, sorted").or("As read")
        } else {
            Text::name("Sorted by id").or("Sorted")
        };
        if self.bands.row_names == ["id"] {
            return self.sketch.label(
                heading.small(),
                Place::left_in(self.bands.gutter.in_row(self.bands.cards)),
            );
        }

        let over_cards =
            self.beside_wires(self.bands.threads.bottom_part(LINE_HEIGHT * self.sketch.em));
        self.sketch.label(heading.small(), Place::left_in(over_cards));
        let names = self.bands.row_names;
        let column =
            self.bands.gutter.in_row(self.bands.cards).split_right(self.sketch.space.small).0;
        for (row, name) in names.iter().enumerate() {
            let text = Text::soft(name).or(name.rsplit(": ").next().unwrap_or(name));
            self.sketch.label(text, Place::right_in(column.row(row, names.len())));
        }
    }

    /// An equals sign joins neighbouring cards with the same id.
    fn join_duplicates(&mut self, ids: &[&Slot]) {
        let answers = &self.world.ledger.answers;
        for slot in ids {
            let column = slot.sorted_column(self.bands.cards);
            let is_twin = |other: &Slot| {
                answers[other.index].value == answers[slot.index].value
                    && other.progress > NEARLY_THERE
            };
            if ids
                .iter()
                .any(|other| is_twin(other) && other.sorted_column(column).x > column.x + THIN)
            {
                self.draw_equals_sign(column.top_right().up(self.sketch.em / 2.0));
            }
        }
    }

    /// Draws the equals sign that marks a duplicate, just above `edge`.
    pub(super) fn draw_equals_sign(&mut self, edge: Point) {
        let radius =
            (EQUALS_RADIUS * self.sketch.frame().h).max(MIN_EQUALS_RADIUS * self.sketch.em);
        let centre = self.sketch.disc_inside(edge.up(THICK), radius);
        self.sketch.circle(centre, radius, Style::filled(Token::Card).outlined(Token::Red, MEDIUM));
        let bars = Area::around(centre, radius, radius / 2.0);
        let sign = Path::through([bars.top_left(), bars.top_right()]).jump_to(bars.bottom_left());
        self.sketch.path(&sign.line_to(bars.bottom_right()), Style::line(Token::Red, THIN));
    }

    /// The current area of a card. A new one glides from under the lanes to its sorted place.
    fn card(&self, slot: &Slot) -> Area {
        let start = slot.made_column(Area { y: self.bands.threads.y, ..self.bands.cards });
        let column = start.blended(slot.sorted_column(self.bands.cards), slot.progress);
        column.padded((CARD_MARGIN * slot.width).max(THIN), 0.0)
    }

    fn draw_thread(&mut self, slot: &Slot) {
        let machine = usize::from(self.world.ledger.answers[slot.index].machine);
        let is_lit = self.lit_index(SubjectKind::Id) == Some(slot.index)
            || self.lit_index(SubjectKind::Machine) == Some(machine);
        let colour = hue(machine);
        let style = if is_lit {
            Style::line(colour, BOLD_PX)
        } else if self.lit_index(SubjectKind::Machine).is_some() {
            Style::line(Ink::with_alpha(colour, QUIET_THREAD_ALPHA), MEDIUM)
        } else {
            Style::line(colour, MEDIUM)
        };

        // A dashed line shows that the id came from the ticket server.
        if self.bands.panel == Panel::Lanes && !self.world.servers.is_empty() {
            let trip = Path::at(self.ticket_servers_area().bottom_middle())
                .sweep_upright_to(slot.made_column(self.bands.lanes).top_middle());
            self.sketch.path(&trip.line_to(self.made_point(slot)), style.dashed());
        }

        let thread = Path::at(self.made_point(slot))
            .line_to(slot.made_column(self.bands.threads).top_middle());
        self.sketch.path(&thread.sweep_upright_to(self.card(slot).top_middle()), style);
    }

    /// Draws an id's card. While cards glide, one may cover the digits of another, which are then
    /// left out.
    fn draw_card(&mut self, slot: &Slot, is_gliding: bool) {
        let answer = &self.world.ledger.answers[slot.index];
        let card = self.card(slot);
        let labels = self.labels(answer);
        let has_twin = answer.is_repeated || answer.repeats.is_some();
        let is_shown_above = self.bands.panel == Panel::Both
            && !has_twin
            && self.shown_id().is_some_and(|shown| std::ptr::eq(shown, answer));
        let colour = hue(answer.machine.into());
        let sketch = &mut self.sketch;
        sketch.hit_area(
            card,
            subject(SubjectKind::Id, slot.index),
            &format!("Request {}", slot.index + 1),
        );
        let look = if has_twin { Look::Solid(Token::Red) } else { Look::Tinted(colour) };
        sketch.card(card, CORNER * sketch.em, look);
        if is_shown_above {
            sketch.rect(card, CORNER * sketch.em, Style::line(colour, BOLD_PX));
        }

        let rows = card.padded(0.0, THIN).grid(1, labels.len(), 0.0);
        for (label, row) in labels.iter().zip(rows.cells()) {
            let scale = ((DIGITS_TO_ROW * row.h).min(DIGITS_TO_CARD * row.w) / sketch.em)
                .clamp(1.0, MAX_DIGIT_SCALE);
            let text = if labels.len() == 1 { Text::name(label) } else { Text::new(label) };
            sketch.label(
                text.ink(look.text()).scaled(scale).shrinking().optional_if(is_gliding),
                Place::inside(row.padded(THIN, 0.0)),
            );
        }
    }
}
