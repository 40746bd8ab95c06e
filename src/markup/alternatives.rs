//! A step's table of alternatives as HTML.

use super::{Html, button, div, handle, tag};
use link::Link;
use teaching::lesson::alternatives::{Alternatives, Cells, cell_text};
use teaching::prose::keep_formulas;

/// `run` is the run in the picture. Without `cells`, the table is marked as not computed yet.
pub fn table(table: &Alternatives, run: &Link, cells: Option<&[Cells]>) -> Html {
    let heading = |(_, label): &(String, String)| tag("th").attr("scope", "col").text(label);
    let head = tag("tr").child(tag("td")).children(table.columns.iter().map(heading));

    let shown_row = table.row_of(run);
    let rows = table.rows.iter().enumerate().map(|(row, variant)| {
        let is_shown = shown_row == Some(row);
        let choose = button("").attr("aria-pressed", &is_shown.to_string()).text(variant.label);
        let cell = |column| {
            let Cell { text, bar_width } = Cell::at(cells.unwrap_or_default(), row, column);
            let bar = handle::CELL_BAR.html().attr("width", &bar_width).attr("height", "100%");
            tag("td")
                .is(handle::CELL)
                .child(handle::CELL_TEXT.html().text(&text))
                .child(tag("svg").attr("aria-hidden", "true").child(bar))
        };
        tag("tr")
            .is(handle::ROW)
            .child(tag("th").attr("scope", "row").child(choose.is(handle::CHOOSE_ROW)))
            .children((0..table.columns.len()).map(cell))
    });

    let fault = table.fault.as_ref().map(|fault| {
        let tick = handle::FAULT_SWITCH.html().attr("type", "checkbox").attr("autocomplete", "off");
        tag("label").child(tick.flag("checked", fault.is_in(run))).text(fault.label)
    });
    let hint = tag("small").text("Readouts at the end of each run. Choose a row for its picture.");
    handle::ALTERNATIVES
        .div()
        .attr("aria-busy", &cells.is_none().to_string())
        .child(tag("table").child(tag("thead").child(head)).child(tag("tbody").children(rows)))
        .child(div("table-foot").children(fault).child(hint))
}

/// What one cell shows.
pub struct Cell {
    pub text: String,
    /// A percentage. The largest value of each column fills its cell.
    pub bar_width: String,
}

impl Cell {
    pub fn at(rows: &[Cells], row: usize, column: usize) -> Cell {
        let value_in = |cells: &Cells| cells.get(column)?.as_ref()?.value;
        let largest = rows.iter().filter_map(value_in).fold(0.0, f64::max);
        let share = match rows.get(row).and_then(value_in) {
            Some(value) if value > 0.0 => value / largest,
            _ => 0.0,
        };
        let cell = rows.get(row).and_then(|cells| cells.get(column));
        Cell {
            text: cell.map_or("…".into(), |cell| keep_formulas(&cell_text(cell))),
            bar_width: format!("{}%", libm::ceil(100.0 * share) as u8),
        }
    }
}
