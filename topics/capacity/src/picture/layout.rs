//! Divides the picture among the panels and the note. Panels flow into rows like words into lines.
//! If they do not all fit, the least important ones are left out.

use super::heading::Heading;
use super::plan::{Form, Panel, home_of};
use super::{Extra, Painter};
use crate::subjects::line_index;
use sim::order;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Size, Sketch, Track};

const MIN_PANEL_WIDTH: Em = Em(8.5);
const MIN_ROW_HEIGHT: Em = Em(5.0);
const MAX_ROW_HEIGHT: Em = Em(24.0);
/// Formulas are left out if they would leave less than this for the shapes.
const MIN_SHAPE_HEIGHT: Em = Em(3.4);
/// From this height, the rows of a whole service have wide gaps.
const ROOMY_SERVICE: Em = Em(36.0);
/// From this width, a note has one line.
const WIDE_NOTE: Em = Em(44.0);
/// The height of the row with the main shape, relative to the others.
const MAIN_ROW: f32 = 1.2;
const BILL_ROW: f32 = 2.0;
/// The height of a row of icons above the main shape.
const OPENING_ROW: f32 = 0.55;

/// A panel with its position: `head` is the room for its heading, and `body` that for its shape.
pub struct Cell<'a> {
    pub panel: &'a Panel,
    pub heading: Heading,
    pub head: Area,
    pub body: Area,
}

pub struct Layout<'a> {
    pub cells: Vec<Cell<'a>>,
    pub note: Area,
    /// For the notice about prices.
    pub foot: Area,
    /// How many panels have no room.
    pub omitted: usize,
}

type Rows<'a> = Vec<Vec<&'a Panel>>;

impl<'a> Painter<'a> {
    pub fn layout(&self, sketch: &Sketch) -> Layout<'a> {
        let foot_height =
            if self.eval.price_notice().is_some() { LINE_HEIGHT * sketch.em } else { 0.0 };
        let (stage, foot) = sketch.stage().split_bottom(foot_height);
        let rows = self.fitting_rows(sketch);
        let wanted = self.panels.iter().filter(|panel| self.is_wanted(sketch, panel)).count();
        let omitted = wanted - rows.iter().map(Vec::len).sum::<usize>();
        let servers_row =
            rows.iter().position(|row| row.iter().any(|panel| panel.is_joined_pipe()));
        // The note goes right below the servers and their pipe if it can be about them, and
        // otherwise to the bottom.
        let note_index = match servers_row {
            Some(row) if omitted == 0 && !self.view.parts.has(Extra::Bill) => row + 1,
            _ => rows.len(),
        };
        let is_whole_service = servers_row.is_some() && self.day().is_some();
        let mut tracks: Vec<_> = rows
            .iter()
            .map(|row| Track::share(self.row_weight(row, is_whole_service)))
            .map(|track| track.at_most(MAX_ROW_HEIGHT * sketch.em))
            .collect();

        let is_low = stage.h < MIN_ROW_HEIGHT * sketch.em * (rows.len() + 1) as f32;
        let is_brief = is_low || (is_whole_service && sketch.size == Size::Phone && omitted == 0);
        let lines = if stage.w >= WIDE_NOTE * sketch.em || is_brief { 1 } else { 2 };
        // An author's note does not replace the warning that lines are faulty or left out.
        let is_faulty = !self.eval.faults().is_empty() || self.eval.impossible_ratio.is_some();
        let is_warning_only = !sketch.has_note_room() && (omitted > 0 || is_faulty);
        tracks.insert(
            note_index,
            if is_warning_only { sketch.lines(1) } else { sketch.note_row(lines) },
        );

        let mut bands = stage.rows_of(
            if is_low || (is_whole_service && stage.h < ROOMY_SERVICE * sketch.em) {
                sketch.space.medium
            } else {
                sketch.space.large
            },
            tracks,
        );
        let note = bands.remove(note_index);

        let has_formulas = !is_whole_service
            && ((servers_row.is_none() && !self.view.parts.has(Extra::Result))
                || sketch.size != Size::Phone);
        let mut cells = Vec::new();
        for (row, band) in rows.iter().zip(bands) {
            self.add_row(sketch, row, band, has_formulas, &mut cells);
        }
        // Piles that rise over the years leave their upper left corner to the pipe that fills them.
        if let [pipe, disks] = &mut cells[..]
            && let (Form::Pipe { .. }, Form::Piles(piles)) = (&pipe.panel.form, &disks.panel.form)
            && piles.years().is_some_and(|years| years > 3)
            && self.eval.is_known(disks.panel.line)
            && pipe.body.y == disks.body.y
        {
            disks.body = disks.body.union(pipe.body);
            pipe.body = pipe.body.row(0, 3);
        }
        Layout { cells, note, foot, omitted }
    }

    /// The height of a row, relative to the others.
    fn row_weight(&self, row: &[&Panel], is_whole_service: bool) -> f32 {
        let has_main = self.panels.iter().any(Panel::ends_row);
        match row {
            [Panel { form: Form::Icons { .. }, .. }] if has_main => OPENING_ROW,
            [Panel { form: Form::Day(_), .. }] if is_whole_service => 1.0,
            [Panel { form: Form::Bill, .. }] if self.view.parts.has(Extra::Bill) => BILL_ROW,
            [.., last] if last.ends_row() => MAIN_ROW,
            _ => 1.0,
        }
    }

    /// Divides a band among the panels of a row, and appends their cells.
    fn add_row(
        &self,
        sketch: &Sketch,
        row: &[&'a Panel],
        band: Area,
        has_formulas: bool,
        cells: &mut Vec<Cell<'a>>,
    ) {
        let has_bill = row.iter().any(|panel| matches!(panel.form, Form::Bill));
        let width = |panel: &&Panel| match &panel.form {
            Form::Piles(piles) if piles.copies > 1 && sketch.size != Size::Phone => 1.4,
            Form::Icons { .. } if has_bill => 0.6,
            Form::Bill => 1.2,
            _ => 1.0,
        };
        let columns =
            band.columns_of(sketch.space.huge, row.iter().map(width).map(Track::share).collect());
        let headings = |has_formulas: bool| {
            let heading = |(panel, column): (&&Panel, &Area)| {
                self.heading(sketch, panel, column.w, has_formulas)
            };
            row.iter().zip(&columns).map(heading).collect::<Vec<_>>()
        };
        let height = |all: &[Heading]| {
            all.iter().map(|heading| heading.height).fold(0.0, f32::max) + sketch.space.small
        };

        // All shapes of a row begin below its highest heading.
        let mut all = headings(has_formulas);
        if has_formulas && band.h - height(&all) < MIN_SHAPE_HEIGHT * sketch.em {
            all = headings(false);
        }
        let height = height(&all).min(band.h);
        for ((panel, column), heading) in row.iter().zip(&columns).zip(all) {
            // A bill needs a line for each item, so it begins right below its own heading.
            let top = if matches!(panel.form, Form::Bill) {
                heading.height + sketch.space.small
            } else {
                height
            };
            let (head, body) = column.split_top(top);
            cells.push(Cell { panel, heading, head, body });
        }
    }

    /// Whether a panel is shown at all. A lesson can narrow the picture to some kinds of panel.
    fn is_wanted(&self, sketch: &Sketch, panel: &Panel) -> bool {
        let is_bill =
            |panel: &Panel| matches!(panel.form, Form::Bill) && self.eval.is_known(panel.line);
        if self.view.parts.has(Extra::Bill)
            && sketch.size == Size::Phone
            && self.panels.iter().any(is_bill)
        {
            return is_bill(panel);
        }
        if self.view.parts.has(Extra::HideDisksOnPhone) && sketch.size == Size::Phone {
            return !matches!(panel.form, Form::Piles(_))
                || self.view.lit().and_then(line_index) == Some(panel.line);
        }
        // Another sheet may have none of these panels.
        let is_service =
            self.world.is_example && self.day().is_some() && self.panels.iter().any(is_bill);
        if is_service && self.view.parts.has(Extra::Servers) {
            return matches!(panel.form, Form::Day(_) | Form::Racks { .. } | Form::Pipe { .. });
        }
        if is_service && self.view.parts.has(Extra::Disks) {
            return matches!(panel.form, Form::Piles(_) | Form::Bill);
        }
        !self.view.parts.has(Extra::Bill)
            || matches!(panel.form, Form::Racks { .. } | Form::Pipe { .. } | Form::Bill)
    }

    /// The rows of as many panels as fit.
    fn fitting_rows(&self, sketch: &Sketch) -> Rows<'a> {
        let stage = sketch.stage();
        let most_rows = (((stage.h - sketch.em) / (MIN_ROW_HEIGHT * sketch.em)) as usize).max(1);
        let most_columns = ((stage.w / (MIN_PANEL_WIDTH * sketch.em)) as usize).clamp(2, 5);
        let ends_in_racks = matches!(self.panels, [_, _, Panel { form: Form::Racks { .. }, .. }]);
        let usual_columns = if ends_in_racks || (sketch.size == Size::Phone && self.day().is_none())
        {
            2
        } else {
            most_columns.min(3)
        };

        // Drop the least important panel until the rest fit.
        let mut kept = self.by_importance();
        kept.retain(|nth| self.is_wanted(sketch, &self.panels[*nth as usize]));
        kept.truncate(most_rows * most_columns);
        loop {
            let panels: Vec<_> = (0..)
                .zip(self.panels)
                .filter(|(nth, _)| kept.contains(nth))
                .map(|(_, panel)| panel)
                .collect();
            let counts = (usual_columns..=most_columns)
                .map(|columns| break_into_rows(&panels, columns).len());
            if let Some(count) = counts.into_iter().find(|count| *count <= most_rows) {
                // Fewer columns make the rows more even.
                let mut all = (2..=most_columns).map(|columns| break_into_rows(&panels, columns));
                return all.find(|rows| rows.len() == count).unwrap_or_default();
            }
            kept.pop();
        }
    }

    /// The indices of the panels: the followed line, its neighbours, the results, and then the
    /// rest.
    fn by_importance(&self) -> Vec<u32> {
        let eval = self.eval;
        let followed = self
            .view
            .follow
            .and_then(line_index)
            .and_then(|line| Some(home_of(eval, self.panels, line)?.line));
        let rank = |panel: &Panel| {
            let is_neighbour = followed.is_some_and(|line| {
                eval.uses(line).contains(&panel.line) || eval.uses(panel.line).contains(&line)
            });
            if followed == Some(panel.line) {
                0
            } else if is_neighbour {
                1
            } else if eval.used_by[panel.line].is_empty() {
                2
            } else {
                3
            }
        };
        order::sorted_by_key(0..self.panels.len() as u32, |index| {
            rank(&self.panels[*index as usize])
        })
    }
}

/// Breaks the panels into rows of at most `columns`.
fn break_into_rows<'a>(panels: &[&'a Panel], columns: usize) -> Rows<'a> {
    let mut rows: Rows = Vec::new();
    for panel in panels {
        match rows.last_mut() {
            Some(row)
                if row.len() < columns
                    && !panel.begins_row()
                    && !row.iter().any(|panel| panel.ends_row()) =>
            {
                row.push(panel)
            }
            _ => rows.push(vec![panel]),
        }
    }
    rows
}
