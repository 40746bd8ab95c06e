//! Reads a table by its header, and rewrites each row as an ordinary line. Under `| Step | Calls |
//! Latency (ms) |`, the row `| db | 3 | 20 |` becomes `db: 3 × 20 ms`.

use super::{labels, markup};
use crate::model::percentiles::{in_pairs, percentile};
use crate::model::read;
use estimate::notepad::{
    GAP, cell_separator, cells, column_unit, is_count_column, is_figure, margin, says, says_only,
    words,
};

/// What a column holds.
#[derive(Clone, Copy, PartialEq)]
enum Kind {
    /// Names or remarks.
    Text,
    /// Times. Of several such columns, the one with the lowest rank counts.
    Time(Rank),
    Median,
    /// Any other percentile.
    Percentile,
    Count,
    /// A timeout, retries or a backoff.
    Limit,
    /// The moment at which a step begins.
    Start,
    /// The moment at which it ends, or the sum so far.
    End,
    Unused,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Measured,
    Mean,
    Plain,
    /// It includes the row's count.
    Total,
    Least,
    Most,
    Budget,
}

struct Column<'a> {
    title: &'a str,
    kind: Kind,
    /// The unit of its bare numbers.
    unit: &'a str,
}

impl Column<'_> {
    fn amount(&self, cell: &str) -> String {
        let is_bare = cell.ends_with(char::is_numeric) && !cell.contains(char::is_alphabetic);
        if is_bare { format!("{cell} {}", self.unit).trim_end().into() } else { cell.into() }
    }

    fn kind_by_title(&self) -> Option<Kind> {
        let title = self.title;
        let percentiles: Vec<_> = percentiles_in(title).collect();
        let is_count = is_count_column(title);
        Some(
            if says(
                title,
                "note notes comment comments share stddev stdev sd delta diff change \
                 saving savings saved improvement",
            ) || (title.contains('%') && percentiles.is_empty())
            {
                Kind::Unused
            } else if says(title, "timeout retries attempts backoff") {
                Kind::Limit
            } else if says(title, "start starts started begin offset timestamp")
                || title.eq_ignore_ascii_case("at")
            {
                Kind::Start
            } else if says(title, "cumulative cum running")
                || (says(title, "end ends ended finish") && !says(title, "to"))
            {
                Kind::End
            } else if percentiles.len() == 1 {
                let is_median = percentile(percentiles[0]).is_some_and(|(share, _)| share == 0.5);
                if is_median { Kind::Median } else { Kind::Percentile }
            } else if is_count {
                Kind::Count
            } else {
                return None;
            },
        )
    }

    fn rank(&self) -> Rank {
        const RANKS: [(&str, Rank); 6] = [
            ("actual measured observed typical", Rank::Measured),
            ("avg average mean", Rank::Mean),
            ("budget target slo goal", Rank::Budget),
            ("total elapsed", Rank::Total),
            ("best minimum low", Rank::Least),
            ("max maximum worst high", Rank::Most),
        ];
        // After the first word, “min” is the unit.
        if words(self.title).next().is_some_and(|first| first.eq_ignore_ascii_case("min")) {
            return Rank::Least;
        }
        let found = RANKS.into_iter().find(|(list, _)| says(self.title, list));
        found.map_or(Rank::Plain, |(_, rank)| rank)
    }
}

fn percentiles_in(title: &str) -> impl Iterator<Item = &str> {
    title.split([' ', '(', ')', '/', '_']).filter(|word| percentile(word).is_some())
}

/// The cells of a row. In a table that is aligned by spaces, the lines of a tree are no cell.
fn cells_of(row: &str) -> Vec<&str> {
    cells(if cell_separator(row) == GAP { &row[margin(row).len()..] } else { row })
}

/// Splits a cell such as `2100ms 18400ms`, in which a wide value has left only one space.
fn amounts_in(cell: &str) -> Vec<&str> {
    let spaces = cell.match_indices(' ').map(|(at, _)| at);
    let mut ends: Vec<_> = spaces.filter(|at| is_amount(cell) && is_figure(&cell[*at..])).collect();
    ends.push(cell.len());
    let mut start = 0;
    ends.into_iter().map(|end| cell[std::mem::replace(&mut start, end)..end].trim()).collect()
}

/// Whether a cell has only numbers and their units.
fn is_amount(cell: &str) -> bool {
    let is_name = |word: &str| {
        word.starts_with(char::is_alphabetic)
            && word.len() > 2
            && quantity::Unit::named(word).is_none()
    };
    is_figure(cell.trim_start_matches(['≈', '≤', '+']))
        && !words(cell.split('(').next().unwrap_or(cell)).any(is_name)
}

/// A row as an ordinary line.
#[derive(Default)]
pub struct Row {
    pub text: String,
    /// Its name, if the name contains a time, which `text` leaves out.
    pub name: Option<String>,
    /// The cell with its name, which may be indented like a tree.
    pub name_cell: String,
    pub start_ns: Option<f64>,
    /// Whether its time is a moment, and no duration.
    pub is_moment: bool,
    /// Whether it has a name and nothing else.
    pub is_empty: bool,
}

pub struct Table<'a> {
    columns: Vec<Column<'a>>,
    /// The index of the column with the steps' times, unless percentiles give them.
    time: Option<usize>,
    /// The columns that are equally likely to be `time`, if there are several.
    pub alternatives: Vec<usize>,
}

impl<'a> Table<'a> {
    /// `chosen` is the index of the column of times, if the user has chosen one.
    pub fn new(header: &'a str, rows: &[&str], chosen: Option<usize>) -> Table<'a> {
        let rows: Vec<_> = rows.iter().map(|row| cells_of(row)).collect();
        let titles = cells(header);
        let mut columns: Vec<Column> = Vec::new();
        for (index, &title) in titles.iter().enumerate() {
            let mut column =
                Column { title, kind: Kind::Text, unit: column_unit(title).unwrap_or("") };
            let filled = rows.iter().filter_map(|row| row.get(index).copied());
            let filled: Vec<_> =
                filled.filter(|cell| cell.contains(char::is_alphanumeric)).collect();
            let are_most = |holds: &dyn Fn(&str) -> bool| {
                2 * filled.iter().filter(|cell| holds(cell)).count() > filled.len()
            };

            let has_names = columns.iter().any(|column| column.kind == Kind::Text);
            if has_names || are_most(&is_amount) {
                let by_title = column.kind_by_title();
                if column.unit.is_empty()
                    && matches!(by_title, Some(Kind::Median | Kind::Percentile))
                {
                    column.unit = titles.iter().find_map(|title| column_unit(title)).unwrap_or("");
                }
                let has_times = are_most(&|cell| !read::times(&column.amount(cell)).is_empty());
                column.kind = match by_title {
                    Some(Kind::Count) if has_times => Kind::Time(Rank::Plain),
                    Some(kind) => kind,
                    None if has_times => Kind::Time(column.rank()),
                    None if are_most(&is_amount) => Kind::Unused,
                    None => Kind::Text,
                };
            }
            columns.push(column);
        }
        let mut table = Table { columns, time: None, alternatives: Vec::new() };
        table.choose_time(chosen);
        table
    }

    fn find(&self, kind: Kind) -> Option<usize> {
        self.columns.iter().position(|column| column.kind == kind)
    }

    fn choose_time(&mut self, chosen: Option<usize>) {
        let is_percentile =
            |column: &Column| matches!(column.kind, Kind::Median | Kind::Percentile);
        let rank_of =
            |column: &Column| if let Kind::Time(rank) = column.kind { Some(rank) } else { None };
        let best = self.columns.iter().filter_map(rank_of).min();

        // Beside a measured time, a budget is only a remark, even if it names a percentile.
        let is_measured = |column: &Column| {
            (is_percentile(column) || rank_of(column).is_some()) && column.rank() != Rank::Budget
        };
        if self.columns.iter().any(is_measured) {
            for column in &mut self.columns {
                if is_percentile(column) && column.rank() == Rank::Budget {
                    column.kind = Kind::Unused;
                }
            }
        }

        let has_percentile = self.columns.iter().any(is_percentile);
        if self.find(Kind::Median).is_some()
            || (has_percentile && best.is_none_or(|rank| rank > Rank::Total))
        {
            return;
        }
        let Some(best) = best else {
            // The parser says what is wrong with the cells, or finds known numbers in them.
            let after_name = self.find(Kind::Text).map_or(0, |name| name + 1);
            let has_moments = self.find(Kind::Start).or(self.find(Kind::End)).is_some();
            self.time = (after_name < self.columns.len() && !has_moments).then_some(after_name);
            return;
        };
        let candidates =
            (0..self.columns.len()).filter(|index| self.columns[*index].kind == Kind::Time(best));
        let candidates: Vec<_> = candidates.collect();
        self.time = chosen.filter(|index| *index < self.columns.len());
        if self.time.is_none() {
            self.time = candidates.first().copied();
            if candidates.len() > 1 {
                self.alternatives = candidates;
            }
        }
    }

    pub fn title(&self, column_index: usize) -> &str {
        self.columns[column_index].title
    }

    /// The title of the column of times, if neither it nor any of these rows gives a unit.
    pub fn title_without_unit(&self, rows: &[&str]) -> Option<&'a str> {
        let index = self.time.or(self.find(Kind::Median)).or(self.find(Kind::Percentile))?;
        let column = &self.columns[index];
        let is_bare = |row: &&str| {
            let cell = cells_of(row).get(index).copied().unwrap_or_default();
            is_figure(cell) && !cell.contains(|sign: char| sign.is_alphabetic() || sign == '%')
        };
        let is_titled = column.unit.is_empty() && !column.title.is_empty();
        (is_titled && column.kind != Kind::Count && rows.iter().all(is_bare))
            .then_some(column.title)
    }

    /// Whether its rows seem to be separate requests, and not the steps of one.
    pub fn lists_alternatives(&self) -> bool {
        const ALTERNATIVES: &str =
            "endpoint route scenario option provider model region config configuration version run";
        self.find(Kind::Text).is_some_and(|name| says(self.title(name), ALTERNATIVES))
    }

    /// The titles of the columns whose times are not used.
    pub fn unused_titles(&self) -> Vec<&str> {
        let is_unused = |(index, column): &(usize, &Column)| {
            matches!(column.kind, Kind::Time(_))
                && self.time != Some(*index)
                && self.end_of_range() != Some(*index)
        };
        self.columns.iter().enumerate().filter(is_unused).map(|(_, column)| column.title).collect()
    }

    /// Whether a column of worst cases is left out, and no percentile takes its place.
    pub fn leaves_out_worst_case(&self) -> bool {
        let Some(worst) = self.find(Kind::Time(Rank::Most)) else { return false };
        self.unused_titles().contains(&self.title(worst)) && self.find(Kind::Percentile).is_none()
    }

    /// If the times are for the best case, the column of the worst.
    fn end_of_range(&self) -> Option<usize> {
        let begins_range = self.columns[self.time?].kind == Kind::Time(Rank::Least);
        if begins_range { self.find(Kind::Time(Rank::Most)) } else { None }
    }

    /// `None` if it is unclear to which columns the row's cells belong.
    pub fn row(&self, line: &str) -> Option<Row> {
        let mut cells = cells_of(line);
        let is_aligned = cell_separator(line) == GAP;
        if is_aligned && (3..self.columns.len()).contains(&cells.len()) {
            cells = cells.into_iter().flat_map(amounts_in).collect();
        }
        let is_short = cells.len() != self.columns.len() && is_aligned;
        if is_short && cells.len() > 2 {
            return None;
        }
        let amount = |index: usize| {
            let cell = cells.get(index).filter(|cell| cell.contains(char::is_alphanumeric))?;
            Some(self.columns[index].amount(cell))
        };
        let of_kind = |kind: Kind| {
            (0..self.columns.len()).filter(move |index| self.columns[*index].kind == kind)
        };

        // A short row, such as a total, has only a name and a time.
        let name_column = if is_short {
            Some(0)
        } else {
            // A total may have its name in the column that numbers the other rows.
            let is_name = |cell: &&str| cell.contains(char::is_alphabetic) && !is_amount(cell);
            let first = cells.first().filter(|cell| is_name(cell) && self.time != Some(0));
            of_kind(Kind::Text).find(|index| amount(*index).is_some()).or(first.map(|_| 0))
        };
        let name_cell = name_column.and_then(|index| cells.get(index)).copied().unwrap_or_default();
        let mut row = Row { name_cell: name_cell.into(), ..Row::default() };
        let mut value = if is_short {
            cells
                .get(1)
                .map(|cell| {
                    self.columns[self.time.unwrap_or(1).min(self.columns.len() - 1)].amount(cell)
                })
                .unwrap_or_default()
        } else {
            row.start_ns =
                self.find(Kind::Start).and_then(amount).and_then(|start| read::times(&start).pop());
            self.value(&amount)
        };
        if value.is_empty() {
            let moment = self.find(Kind::End).or(self.find(Kind::Start)).and_then(amount);
            row.is_moment = moment.is_some();
            value = moment.unwrap_or_default();
        }
        row.is_empty = value.is_empty();

        // A remark matters if it says that the step is not simply added.
        let remarks = cells.iter().enumerate().filter(|(index, cell)| {
            Some(*index) != name_column
                && Some(*index) != self.time
                && !cell.contains(char::is_numeric)
        });
        for (_, remark) in remarks {
            if labels::is_parallel(remark)
                || labels::is_excluded(remark)
                || labels::is_aside(remark)
            {
                value += &format!(" ({remark})");
            }
        }

        let name = markup::plain(&name_cell[margin(name_cell).len()..]);
        let mut name = name.trim_matches([' ', '-']).to_string();
        if !read::times(&name).is_empty() {
            let without_numbers = name.replace(char::is_numeric, "");
            row.name = Some(std::mem::replace(&mut name, without_numbers));
        }
        row.text = format!("{name}: {value}").trim_matches([' ', ':']).into();
        Some(row)
    }

    /// A row's count, time, percentiles and limits. `amount` gives a cell with its unit.
    fn value(&self, amount: &dyn Fn(usize) -> Option<String>) -> String {
        let mut time = self.time.and_then(amount).unwrap_or_default();
        let rank = self.time.map(|index| self.columns[index].rank());
        if let Some(most) = self.end_of_range().and_then(amount) {
            time += &format!(" to {most}");
        } else if rank == Some(Rank::Mean) && !time.is_empty() {
            time += " avg";
        } else if let Some(title) = self.time.map(|index| self.title(index))
            && let Some(labelled) = in_pairs(&time, title)
        {
            // The title is like “p50 / p99”.
            time = labelled;
        }

        let mut count = String::new();
        let mut limits = String::new();
        let mut moments = [None, None];
        for (index, column) in self.columns.iter().enumerate() {
            let Some(cell) = amount(index).filter(|cell| cell.contains(char::is_numeric)) else {
                continue;
            };
            match column.kind {
                Kind::Median | Kind::Percentile => {
                    time += &format!(
                        " {} {cell}",
                        percentiles_in(column.title).next().unwrap_or_default()
                    );
                }
                Kind::Count if rank != Some(Rank::Total) && !self.counts_samples(column) => {
                    count = format!("{} × ", cell.trim_matches(['x', '×']));
                }
                Kind::Limit => {
                    limits +=
                        &format!(", {} {cell}", column.title.split('(').next().unwrap_or_default())
                }
                Kind::Start => moments[0] = Some(cell),
                Kind::End => moments[1] = Some(cell),
                _ => {}
            }
        }
        if let [Some(start), Some(end)] = moments
            && time.is_empty()
        {
            time = format!("{end} minus {start}");
        }
        format!("{count}{}{limits}", time.trim())
    }

    /// Beside percentiles, “count” and “n” say how many were measured.
    fn counts_samples(&self, column: &Column) -> bool {
        says_only(column.title, "count n") && self.find(Kind::Percentile).is_some()
    }
}
