//! The upper half of the picture: one id as a row of bits, coloured by field (time, machine,
//! sequence and so on). A funnel leads from each field to a box below, which says what the field
//! contains and how much it can hold.

use super::layout::{Panel, Rows};
use super::{Picture, first_that_fits};
use crate::model::{Field, Id, Parts, Role, javascript, low_bits, ulid, uuid};
use crate::settings::{Epoch, Scheme};
use crate::subjects::TOP;
use crate::words::{amount, date, lifetime, time_of_day, year};
use draw::scene::{Ink, Token};
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Style, Text, Track, faded, hue, tint};

/// The size of the id, as a share of its row's height.
const TITLE_SIZE: f32 = 0.6;
const MAX_TITLE_SCALE: f32 = 1.7;
/// The gap between two bits, as a share of a bit's width.
const BIT_GAP: f32 = 0.12;
const MIN_BIT_WIDTH_WITH_DIGIT: Em = Em(0.6);
const ICON_MARGINS: Em = Em(2.0);
/// A digit's width, as a share of its bit's.
const DIGIT_WIDTH: f32 = 0.44;
/// The outline of a 1, in shares of a digit's area.
const ONE: [(f32, f32); 3] = [(0.0, 0.3), (0.6, 0.0), (0.6, 1.0)];
const UNUSED_BIT: Ink = Ink::with_alpha(Token::Soft, 18);
const UNUSED_DIGIT: Ink = Ink::with_alpha(Token::Soft, 90);
/// The height of the boxes, as a multiple of the funnels that lead to them.
const BOXES_TO_FUNNELS: f32 = 2.4;
/// The ground of a box is paler than a tint, and the ground of a black field is paler still.
const BOX_ALPHA: u8 = 26;
const BLACK_BOX_ALPHA: u8 = 14;
/// A bold heading would not fit into a narrower box.
const MIN_BOLD_BOX_WIDTH: Em = Em(9.5);
/// The size of the text in a box, as a share of its line's height.
const BOX_TEXT_SIZE: f32 = 0.45;
const MAX_BOX_TEXT_SCALE: f32 = 1.25;

/// An id and its fields. Before the first id, the fields are empty.
pub struct Dissection {
    pub id: Option<Id>,
    pub fields: Vec<Field>,
    pub unix_ms: Option<i64>,
    pub machine_colour: Token,
}

impl Dissection {
    fn width(&self) -> u32 {
        self.fields.iter().map(|(_, bits)| bits).sum()
    }

    fn colour(&self, role: Role) -> Token {
        match role {
            Role::Time => Token::Sky,
            Role::Machine => self.machine_colour,
            Role::Sequence => Token::Ink,
            Role::Version => Token::Gold,
            Role::Random => Token::Pink,
            Role::Unused | Role::Opaque => Token::Soft,
        }
    }

    /// Each field with the number of bits on its left.
    fn placed(&self) -> impl Iterator<Item = (u32, Field)> {
        let mut offset = 0;
        self.fields.iter().map(move |&(role, bits)| {
            let before = offset;
            offset += bits;
            (before, (role, bits))
        })
    }

    /// The total width of the fields with a role.
    fn bits_of(&self, role: Role) -> u32 {
        self.fields.iter().filter(|(other, _)| *other == role).map(|(_, bits)| bits).sum()
    }

    /// Whether the field that begins after `before` bits is the widest one with its role.
    fn is_widest(&self, role: Role, before: u32) -> bool {
        let alike = self.placed().filter(|(_, (other, _))| *other == role);
        let widest = alike.max_by_key(|(_, (_, bits))| *bits);
        widest.is_some_and(|(start, _)| start == before)
    }

    /// The bits of all fields with a role, joined.
    fn value_of(&self, role: Role) -> Option<u128> {
        let id = self.id?.bits();
        let mut value: u128 = 0;
        for (before, (other, bits)) in self.placed() {
            if other == role {
                let field = low_bits(id.unbounded_shr(self.width() - before - bits), bits);
                value = value.unbounded_shl(bits) | field;
            }
        }
        Some(value)
    }
}

impl Picture<'_> {
    /// Draws the latest id of the machines, or the one that the reader points at.
    pub(super) fn draw_made_id(&mut self) {
        let answer = self.shown_id();
        let id = answer.and_then(|answer| self.in_dragged_fields(answer.result.ok()?));
        let rows = Rows::new(&self.sketch, self.world, self.bands);
        self.sketch.hit_area(rows.bits, TOP, "The latest id");
        match id {
            Some(id) => self.write_title(rows.title, &format!("id {}", id.text())),
            None => self.sketch.label(Text::soft("no id yet"), Place::inside(rows.title)),
        }

        // The machine field has its machine's colour only if the machines are drawn too.
        let machine = match answer {
            Some(answer) if self.bands.panel == Panel::Both => answer.machine.into(),
            _ => 1,
        };
        let dissection = Dissection {
            id,
            fields: self.fields(),
            unix_ms: id.and_then(|id| id.unix_ms(Some(&self.settings.layout()))),
            machine_colour: hue(machine),
        };
        self.draw_bits(rows.bits, &dissection);
        match self.settings.only_random_bits() {
            Some(bits) if self.bands.has_limits => self.draw_birthday(rows.below, bits),
            _ => self.draw_boxes(&rows, &dissection),
        }

        if self.settings.is_rounded()
            && let Some(Id::Number(id)) = id
        {
            self.draw_rounding(&rows, id);
        }
        self.draw_grips(rows.bits);
    }

    pub(super) fn write_title(&mut self, row: Area, id: &str) {
        let scale = (TITLE_SIZE * row.h / self.sketch.em).clamp(1.0, MAX_TITLE_SCALE);
        self.sketch.label(Text::name(id).scaled(scale).shrinking(), Place::inside(row));
    }

    /// The fields of the current scheme's ids, from the highest bits.
    fn fields(&self) -> Vec<Field> {
        use Role::{Random, Sequence, Time, Unused, Version};
        let settings = &self.settings;
        match settings.scheme {
            Scheme::Random => {
                vec![(Unused, 64 - settings.random_bits), (Random, settings.random_bits)]
            }
            Scheme::Uuid4 => Id::Uuid(uuid::v4(0)).fields(&settings.layout()),
            Scheme::Uuid7 => {
                let counter = if settings.is_monotonic { Sequence } else { Random };
                vec![
                    (Time, 48),
                    (Version, 4),
                    (counter, 12),
                    (Version, 2),
                    (counter, 20),
                    (Random, 42),
                ]
            }
            Scheme::Ulid => Id::Ulid(0).fields(&settings.layout()),
            _ => settings.layout().fields().into(),
        }
    }

    /// What the id would be with the fields that the reader is dragging.
    fn in_dragged_fields(&self, id: Id) -> Option<Id> {
        let Id::Number(number) = id else { return Some(id) };
        if self.settings.scheme == Scheme::Random {
            return Some(Id::Number(low_bits(number.into(), self.settings.random_bits) as u64));
        }

        let parts = self.world.settings.layout().split(number);
        let layout = self.settings.layout();
        let machine = parts.machine % layout.machines();
        let sequence = parts.sequence % layout.ids_per_ms();
        layout.compose(Parts { machine, sequence, ..parts }).ok().map(Id::Number)
    }

    /// A 1 is a full cell, and a 0 a pale one. Cells that are wide enough also show their digit.
    pub(super) fn draw_bits(&mut self, row: Area, dissection: &Dissection) {
        let sketch = &mut self.sketch;
        let width = dissection.width();
        let pitch = row.w / width as f32;
        let gap = (BIT_GAP * pitch).min(HAIRLINE);
        for (before, (role, bits)) in dissection.placed() {
            // A field's cells and digits are collected into four paths, to keep the scene small.
            let mut full = Path::default();
            let mut pale = Path::default();
            let mut ones = Path::default();
            let mut zeros = Path::default();
            for place in before..before + bits {
                let cell = row.column(place as usize, width as usize).inset(gap / 2.0);
                let digit = Area::of_disc(cell.middle(), MARK_ARM * sketch.em)
                    .narrowed_to(DIGIT_WIDTH * pitch);
                match dissection.id.map(|id| id.bits() >> (width - 1 - place) & 1) {
                    Some(1) => {
                        let [flag, top, foot] = ONE.map(|(across, down)| digit.point(across, down));
                        full = with_area(full, cell);
                        ones = ones.jump_to(flag).line_to(top).line_to(foot);
                    }
                    Some(_) => {
                        pale = with_area(pale, cell);
                        zeros = zeros.jump_to(digit.top_middle()).arc(digit, 0.0, 1.0);
                    }
                    None => pale = with_area(pale, cell),
                }
            }

            let colour = dissection.colour(role);
            let is_unused = role == Role::Unused;
            sketch.path(&full, Style::filled(colour));
            sketch.path(&pale, Style::filled(if is_unused { UNUSED_BIT } else { tint(colour) }));
            if pitch >= MIN_BIT_WIDTH_WITH_DIGIT * sketch.em {
                sketch.path(&ones, Style::line(Token::Card, THIN));
                sketch.path(
                    &zeros,
                    Style::line(
                        if is_unused { UNUSED_DIGIT } else { Token::Soft.into() },
                        HAIRLINE,
                    ),
                );
            }
        }
    }

    /// A funnel leads from each role's widest field to its box.
    pub(super) fn draw_boxes(&mut self, rows: &Rows, dissection: &Dissection) {
        let width = dissection.width() as usize;
        let has_box = |&(before, (role, bits)): &(u32, Field)| {
            role != Role::Unused && bits > 0 && dissection.is_widest(role, before)
        };
        let named: Vec<_> = dissection.placed().filter(has_box).collect();
        let [_, boxes] = rows.below.rows(0.0, [Track::rest(), Track::share(BOXES_TO_FUNNELS)]);
        let boxes = boxes.grid(named.len(), 1, self.sketch.space.small);
        for ((before, (role, bits)), area) in named.into_iter().zip(boxes.cells()) {
            let first = rows.bits.column(before as usize, width);
            let last = rows.bits.column((before + bits).saturating_sub(1) as usize, width);
            let field = first.union(last).moved(0.0, HAIRLINE);
            let left = Path::at(field.bottom_left())
                .sweep_upright_to(area.top_left())
                .line_to(area.bottom_left());
            let funnel = left
                .line_to(area.bottom_right())
                .line_to(area.top_right())
                .sweep_upright_to(field.bottom_right());
            let colour = dissection.colour(role);

            let background = Ink::with_alpha(
                colour,
                if colour == Token::Ink { BLACK_BOX_ALPHA } else { BOX_ALPHA },
            );
            self.sketch
                .path(&funnel.close(), Style::filled(background).outlined(faded(colour), HAIRLINE));
            if self.bands.panel == Panel::Top {
                // A picture of only the fields has room for an icon in each box.
                let [icon, words] = area.padded(0.0, self.sketch.space.medium).rows(
                    self.sketch.space.medium,
                    [Track::rest(), self.sketch.lines(3).at_least(area.h / 3.0)],
                );
                self.draw_icon(
                    icon.narrowed_to(area.w - ICON_MARGINS * self.sketch.em).fitted(1.0),
                    role,
                    colour,
                );
                self.write_box(words, role, dissection);
                self.explain(area, role, dissection);
            } else {
                self.write_box(area, role, dissection);
            }
        }
    }

    /// Draws the icon of a field: a clock, a server or rising steps.
    fn draw_icon(&mut self, area: Area, role: Role, colour: Token) {
        const HANDS: [(f32, f32); 3] = [(0.5, 0.15), (0.5, 0.5), (0.72, 0.62)];
        const STEPS: usize = 4;
        let sketch = &mut self.sketch;
        let face = Style::filled(Token::Card).outlined(colour, THICK);
        match role {
            Role::Time => {
                sketch.circle(area.middle(), area.w / 2.0, face);
                sketch.path(
                    &Path::through(HANDS.map(|(x, y)| area.point(x, y))),
                    Style::line(Token::Ink, THICK),
                );
            }
            Role::Machine => sketch.server(area, Look::Tinted(colour)),
            _ => {
                for step in 0..STEPS {
                    let bar = area
                        .column(step, STEPS)
                        .bottom_part(area.h * (step + 1) as f32 / STEPS as f32);
                    sketch.rect(
                        bar.padded(THIN, 0.0),
                        CELL_CORNER * sketch.em,
                        Style::filled(Token::Soft),
                    );
                }
            }
        }
    }

    /// Draws the note about the time field. The other fields have none.
    fn explain(&mut self, area: Area, role: Role, dissection: &Dissection) {
        let words = match role {
            Role::Time if self.bands.has_limits => {
                format!(
                    "The timestamp gets the {} bits that the other fields leave.",
                    dissection.bits_of(role)
                )
            }
            Role::Time => "The timestamp is first, so newer ids are larger.".into(),
            _ => return,
        };
        self.sketch.note(self.bands.note, Text::note(&words), area.bottom_middle());
    }

    /// Writes a field's name and width, and then its contents, its capacity, or both if there is
    /// room.
    fn write_box(&mut self, area: Area, role: Role, dissection: &Dissection) {
        let is_number = dissection.width() == u64::BITS;
        let name = match role {
            Role::Time => "time",
            Role::Machine if is_number => "machine",
            Role::Machine => "node",
            Role::Sequence if is_number || self.world.pasted.is_some() => "sequence",
            Role::Sequence => "counter",
            Role::Random => "random",
            Role::Version => "version",
            Role::Unused | Role::Opaque => "no fields",
        };

        let bits = dissection.bits_of(role);
        let term = match role {
            Role::Time => "timestamp",
            Role::Machine if is_number => "machine id",
            _ => name,
        };
        let with_bits = |name: &str| format!("{name}: {}", count(bits as usize, "bit"));
        let heading = match role {
            Role::Version => Text::new("version and variant"),
            _ => Text::new(&with_bits(term)).or(&with_bits(name)).or(term),
        };
        let has_limits = is_number
            && (self.bands.has_limits || self.is_dragging)
            && !matches!(role, Role::Random | Role::Opaque);

        // Capacities stay hidden until the first request, because a lesson asks the reader to guess
        // them.
        let has_capacity = has_limits
            && (dissection.id.is_some() || self.is_dragging || self.world.ledger.refused > 0);
        let capacities = if has_capacity { self.capacities(role) } else { Vec::new() };

        let em = self.sketch.em;
        let heading = heading.or(name);
        let mut lines =
            vec![if area.w < MIN_BOLD_BOX_WIDTH * em { heading } else { heading.bold() }];
        let has_three_lines = self.bands.panel != Panel::Top && area.h >= 3.0 * (LINE_HEIGHT * em);

        // The cards show a made id's fields, but nothing else shows a pasted id's fields.
        let prefers_contents = !has_limits || (self.world.pasted.is_some() && !self.is_dragging);
        if has_three_lines || prefers_contents {
            lines.push(first_that_fits(&contents(role, dissection)));
        }

        if has_limits && (has_three_lines || !prefers_contents) {
            lines.push(first_that_fits(&capacities));
        }

        let rows = area.inset(HAIRLINE).grid(1, lines.len(), 0.0);
        for (text, row) in lines.into_iter().zip(rows.cells()) {
            let scale = (BOX_TEXT_SIZE * row.h / em).min(MAX_BOX_TEXT_SCALE);
            self.sketch.label(text.scaled(scale).shrinking(), Place::inside(row));
        }
    }

    /// What a Snowflake field has room for, in wordings from the longest to the shortest.
    fn capacities(&self, role: Role) -> Vec<String> {
        let layout = self.settings.layout();
        let machines = amount(layout.machines() as f64);
        let per_ms = amount(layout.ids_per_ms() as f64);
        match role {
            Role::Time => {
                let lifetime = lifetime(&layout);
                let span = year(layout.epoch_ms).zip(year(layout.last_ms()));
                let is_dated = self.world.pasted.is_none() || self.settings.epoch != Epoch::Unknown;
                let mut wordings = Vec::new();
                if let Some((first, last)) = span
                    && is_dated
                    && first < last
                {
                    wordings.push(format!("lasts {lifetime}: {first} to {last}"));
                }
                wordings.extend([format!("lasts {lifetime}"), lifetime]);
                wordings
            }
            Role::Machine => {
                let counted = count(layout.machines() as usize, "machine");
                vec![format!("room for {counted}"), counted, machines]
            }
            _ => {
                let ids = count(layout.ids_per_ms() as usize, "id");
                vec![format!("{ids} per ms"), format!("{per_ms} per ms")]
            }
        }
    }

    /// Marks the bits that a JavaScript number cannot keep.
    fn draw_rounding(&mut self, rows: &Rows, id: u64) {
        let sketch = &mut self.sketch;
        let lost = javascript::lost_bits(id);
        let printed =
            Text::name(&format!("in JavaScript: {}", javascript::printed(id))).shrinking();
        sketch.label(
            printed.ink(if lost > 0 { Token::Red } else { Token::Ink }),
            Place::inside(rows.second_title),
        );
        if lost > 0 {
            let area = rows.bits.right_part(rows.bits.w * lost as f32 / u64::BITS as f32);
            sketch.rect(
                area,
                CELL_CORNER * sketch.em,
                Style::filled(tint(Token::Red)).outlined(Token::Red, THICK),
            );
            let text =
                Text::name(&format!("{} lost", count(lost, "bit"))).or(&format!("{lost} lost"));
            sketch.label(
                text.small().ink(Token::Red),
                Place::right_in(rows.second_title).or(Place::right_in(rows.title)),
            );
        }
    }
}

/// Adds a rectangle to a path.
fn with_area(path: Path, area: Area) -> Path {
    let corners = [area.top_right(), area.bottom_right(), area.bottom_left()];
    corners.into_iter().fold(path.jump_to(area.top_left()), Path::line_to).close()
}

/// What an id has in the fields with a role, in wordings from the longest to the shortest.
fn contents(role: Role, dissection: &Dissection) -> Vec<String> {
    let Some((id, value)) = dissection.id.zip(dissection.value_of(role)) else { return Vec::new() };
    match (role, dissection.unix_ms, id) {
        (Role::Time, Some(ms), _) => {
            let date = date(ms);
            let time = time_of_day(ms);
            vec![format!("{date} {time} UTC"), format!("{date} {time}"), time]
        }
        (Role::Time, None, _) => {
            vec![format!("{} ms after an epoch", value as u64), "epoch not known".into()]
        }

        // The lowest two bits are the variant.
        (Role::Version, ..) => vec![format!("UUIDv{}", value as u64 >> 2)],
        (Role::Machine, _, Id::Number(_)) => vec![format!("number {}", value as u64)],
        (Role::Machine, ..) => vec![format!("{:012x}", value as u64)],
        (Role::Sequence, ..) if dissection.bits_of(role) == u32::BITS => {
            vec![format!("{:08x}", value as u64)]
        }
        (Role::Random, _, Id::Number(_)) | (Role::Sequence, ..) => vec![(value as u64).to_string()],
        (Role::Random, _, Id::Ulid(_)) => vec![ulid::text(value).split_off(10)],
        (Role::Random, ..) => vec![format!("…{:08x}", value as u32)],
        (Role::Unused | Role::Opaque, ..) => Vec::new(),
    }
}
