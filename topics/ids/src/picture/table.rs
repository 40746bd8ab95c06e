//! The picture of pasted ids. The bits of one id are at the top, and below them is a list of the
//! ids, each with its time, machine and other facts.

use super::bits::Dissection;
use super::layout::{MAX_LIST_ROW_HEIGHT, Rows};
use super::{Picture, first_that_fits};
use crate::model::{Id, Role};
use crate::pasted::{Pasted, kind, possible_dates};
use crate::subjects::SubjectKind;
use crate::subjects::TOP;
use crate::words::{date, time_of_day};
use crate::world::subject;
use draw::scene::{Subject, Token};
use explainer::words::number;
use sketch::sizes::{CELL_CORNER, THIN};
use sketch::{Area, Em, FAULT_SHADE, Place, Size, Style, Text, Track};

/// The least heights of a row in which an id and its facts share a line, and of one in which they
/// do not.
const ONE_LINE_ROW: Em = Em(2.0);
const TWO_LINE_ROW: Em = Em(2.7);

/// The index of the id whose bits are shown: the highlighted one, or else the first Snowflake id,
/// or else the first.
fn shown_index(pasted: &Pasted, lit: Option<Subject>) -> usize {
    let lit = lit
        .filter(|lit| SubjectKind::Id.includes(*lit))
        .and_then(|lit| (lit.id as usize).checked_sub(1));
    let first_snowflake = || pasted.ids.iter().position(|id| Pasted::is_snowflake(*id));
    lit.filter(|index| *index < pasted.ids.len()).or_else(first_snowflake).unwrap_or(0)
}

pub fn shows_snowflake(pasted: &Pasted, lit: Option<Subject>) -> bool {
    pasted.ids.get(shown_index(pasted, lit)).is_some_and(|id| Pasted::is_snowflake(*id))
}

impl Picture<'_> {
    pub(super) fn draw_pasted(&mut self, pasted: &Pasted) {
        let bands = self.bands;
        let space = self.sketch.space;
        let layout = self.settings.layout();
        let Some(&id) = pasted.ids.get(shown_index(pasted, self.lit)) else { return };
        let is_counter = matches!(id, Id::Number(_)) && !Pasted::is_snowflake(id);
        let rows = Rows::new(&self.sketch, self.world, bands);
        self.sketch.hit_area(rows.bits, TOP, "The bits");
        self.write_title(rows.title, &id.text());

        let fields = if is_counter { vec![(Role::Opaque, u64::BITS)] } else { id.fields(&layout) };
        let dissection = Dissection {
            id: Some(id),
            fields,
            unix_ms: Pasted::unix_ms(id, &self.settings),
            machine_colour: Token::Blue,
        };
        self.draw_bits(rows.bits, &dissection);
        self.draw_boxes(&rows, &dissection);

        let below =
            Area::between(bands.top.bottom_left().down(space.large), bands.note.bottom_right());
        let note = Track::fixed(bands.note.h).only_if(Pasted::is_snowflake(id));
        let [note, list] = below.rows(space.small, [note, Track::rest()]);
        if Pasted::is_snowflake(id)
            && let Id::Number(number) = id
        {
            self.draw_grips(rows.bits);
            let words = if number.unbounded_shr(layout.width()) > 0 {
                "This number has more bits than the fields.".into()
            } else if let Some(layout) = self.settings.known_layout() {
                format!("The time is right only if the epoch is {}.", date(layout.epoch_ms as i64))
            } else {
                format!("The epoch is not in the id: it would be from {}.", possible_dates(number))
            };
            self.sketch.note(note, Text::note(&words), bands.top.bottom_left().right(space.huge));
        }
        self.draw_list(list, pasted);
    }

    /// Draws the page of the list that has the id whose bits are shown.
    fn draw_list(&mut self, area: Area, pasted: &Pasted) {
        let em = self.sketch.em;
        let [area, footer] = area.rows(0.0, [Track::rest(), self.sketch.lines(1)]);
        let has_two_lines = self.sketch.size == Size::Phone;
        let lowest = if has_two_lines { TWO_LINE_ROW } else { ONE_LINE_ROW };
        let wanted = pasted.ids.len().max((area.h / (MAX_LIST_ROW_HEIGHT * em)) as usize);
        let rows_per_page = ((area.h / (lowest * em)) as usize).min(wanted).max(1);
        let shown = shown_index(pasted, self.lit);
        let start = shown / rows_per_page * rows_per_page;
        for (index, id) in pasted.ids.iter().copied().enumerate().skip(start).take(rows_per_page) {
            let row = area.row(index - start, rows_per_page).inset(THIN);
            let is_duplicate = pasted.duplicates.binary_search(&(index as u32)).is_ok();
            let facts = self.facts(id, is_duplicate);
            let sketch = &mut self.sketch;
            let background =
                Style::filled(if is_duplicate { FAULT_SHADE } else { Token::Wash.into() });
            sketch.hit_area(
                row.inset(sketch.space.small),
                subject(SubjectKind::Id, index),
                &format!("Id {}", index + 1),
            );
            sketch.rect(
                row,
                CELL_CORNER * em,
                if index == shown { background.outlined(Token::Ink, THIN) } else { background },
            );
            let words = row.padded(sketch.space.medium, THIN);
            let [first, last] =
                if has_two_lines { words.rows(0.0, [Track::rest(); 2]) } else { [words; 2] };
            sketch.label(Text::name(&id.text()).small(), Place::left_in(first));
            sketch.label(facts, Place::right_in(last));
        }

        if pasted.ids.len() > rows_per_page {
            let end = (start + rows_per_page).min(pasted.ids.len());
            let words = format!(
                "ids {} to {} of {}",
                number(start + 1),
                number(end),
                number(pasted.ids.len())
            );
            self.sketch.label(Text::soft(&words), Place::right_in(footer));
        }
    }

    /// What an id contains. Where room is short, the last facts are left out first.
    fn facts(&self, id: Id, is_duplicate: bool) -> Text {
        let mut facts = Vec::new();
        if is_duplicate {
            facts.push("duplicate".to_string());
        }
        if let Some(ms) = Pasted::unix_ms(id, &self.settings) {
            facts.push(format!("{} {}", date(ms), time_of_day(ms)));
        }
        match id {
            Id::Number(number) if Pasted::is_snowflake(id) => {
                let parts = self.settings.layout().split(number);
                facts.extend([
                    format!("machine {}", parts.machine),
                    format!("sequence {}", parts.sequence),
                ]);
            }
            Id::Number(_) => facts.push("counter".into()),
            _ => facts.push(kind(id)),
        }

        let wordings: Vec<_> =
            (1..=facts.len()).rev().map(|kept| facts[..kept].join(" · ")).collect();
        first_that_fits(&wordings)
    }
}
