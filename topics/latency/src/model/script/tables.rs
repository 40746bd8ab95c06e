//! Replaces the rows of the sheet's tables with the lines that `columns` makes of them.

use super::columns::Table;
use super::{Role, Source, labels, markup, timeline};
use crate::model::read::{Problem, WHICH_UNIT};
use estimate::notepad::{self, COLUMN_TAG, GAP, Layout, cell_separator, split_tag, with_tag};

/// `lines` has the text of each source without its tag.
pub fn rewrite_rows(sources: &mut [Source], lines: &[&str]) {
    let header_of = |line: usize| match sources[line].layout {
        Layout::Row(header) if sources[line].settled.is_none() => Some((header, line)),
        _ => None,
    };
    let rows: Vec<_> = (0..sources.len()).filter_map(header_of).collect();
    for table in rows.chunk_by(|one, other| one.0 == other.0) {
        let rows: Vec<_> = table.iter().map(|(_, line)| *line).collect();
        rewrite_table(sources, lines, table[0].0, &rows);
    }
}

fn rewrite_table(sources: &mut [Source], lines: &[&str], header: usize, rows: &[usize]) {
    let (_, tag) = split_tag(&sources[header].typed);
    let chosen =
        tag.and_then(|tag| tag.strip_prefix(COLUMN_TAG)?.parse::<usize>().ok()?.checked_sub(1));
    let texts: Vec<_> = rows.iter().map(|line| lines[*line]).collect();
    let table = Table::new(lines[header], &texts, chosen);
    describe_header(&mut sources[header], &table, &texts);

    let mut starts = Vec::new();
    let mut moments = Vec::new();
    for &line in rows {
        let source = &mut sources[line];
        let Some(row) = table.row(lines[line]) else {
            let why = "this row has other columns than its header: write two spaces between \
                       cells, and “-” in an empty one";
            // With a tag, it is read like a line outside the table.
            let fault = Role::Faulty(Problem::new(&(0..source.text.len()), why));
            source.settled = source.role.is_none().then(|| (fault, String::new()));
            continue;
        };
        source.set_text(markup::plain(&row.text).trim());
        source.row_name = row.name;
        if cell_separator(lines[line]) != GAP {
            let has_dash = row.name_cell.starts_with("- ");
            source.indent = 2 * notepad::indent(&row.name_cell) + usize::from(has_dash);
        }
        if row.is_empty && labels::sum(&source.text).is_none() {
            source.leave_out("heading");
        }
        if row.is_moment {
            moments.push(line);
        } else if let Some(start_ns) = row.start_ns {
            starts.push((line, start_ns));
        }
    }
    timeline::make_durations(sources, &moments);
    timeline::mark_overlaps(sources, &starts);
}

/// Says which columns count, or asks.
fn describe_header(header: &mut Source, table: &Table, rows: &[&str]) {
    let unused = table.unused_titles();
    if !table.alternatives.is_empty() {
        let choice = |column: &usize| {
            let tag = format!("{COLUMN_TAG}{}", column + 1);
            (table.title(*column).to_string(), with_tag(&header.typed, &tag))
        };
        let choices = table.alternatives.iter().map(choice).collect();
        header.ask("Which column?", "several columns have times: choose the one to add", choices);
    } else if let Some(title) = table.title_without_unit(rows) {
        let end = header.typed.rfind(title).map_or(0, |start| start + title.len());
        let (before, after) = header.typed.split_at(end);
        let choices =
            ["ms", "µs", "s"].map(|unit| (unit.into(), format!("{before} ({unit}){after}")));
        header.ask(WHICH_UNIT, &format!("the column “{title}” has no unit"), choices.into());
    } else if !unused.is_empty() {
        header.leave_out(&format!("columns that are not added: {}", unused.join(", ")));
        header.has_unread_number = table.leaves_out_worst_case();
    }
    if table.lists_alternatives() {
        let why = "The rows are added as steps of one request: make a row a note if it is \
                   another request.";
        header.doubt = Some(why.into());
    }
}
