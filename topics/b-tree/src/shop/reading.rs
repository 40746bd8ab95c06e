//! Plans and runs a query on the table of orders, and adds a step to the `Story` for each page that
//! it reads, with captions that say why it used the index or a full scan.

use super::{Activity, Shop, Tally};
use crate::database::Database;
use crate::model::orders::{Address, Column};
use crate::model::query::{Query, Read, Start, Unusable, answer};
use crate::readouts::Invariant;
use crate::settings::{IndexKind, Plan};
use explainer::Tone;
use explainer::words::count;
use sim::{MS, Micros, SECOND};
use steps::{Step, Story, Touch};

/// The rows on a page of the list of orders.
pub const LIMIT: u32 = 10;
/// The reads of a query share this time, unless they are few.
const READING: Micros = 4 * SECOND;
const SLOWEST_READ: Micros = 500 * MS;
/// A query with more reads shows several in each step.
const MOST_STEPS: usize = 60;

fn statement(query: &Query) -> String {
    let customers = query.customers.map(|(first, last)| {
        if first == last {
            format!("customer = {first}")
        } else {
            format!("customer BETWEEN {first} AND {last}")
        }
    });
    let product = query.product.map(|product| format!("product = {product}"));
    let conditions = customers.into_iter().chain(product).collect::<Vec<_>>().join(" AND ");
    format!(
        "SELECT {} WHERE {conditions}",
        if query.selects_product { Column::Product.name() } else { "*" }
    )
}

impl Shop {
    pub(super) fn animate_query(&mut self, query: Query, story: &mut Story<Database>) {
        let scan = self.orders.full_scan(&query);
        let scan_cost = scan.len() as u32;
        let by_index = if self.settings.index == IndexKind::None {
            Err(Unusable::NoIndex)
        } else if self.settings.plan == Plan::Bitmap {
            self.orders.bitmap_scan(&query)
        } else {
            self.orders.index_scan(&query)
        };
        let is_out_of_reach = matches!(by_index, Err(Unusable::NoPrefix | Unusable::NoRanges));
        let scan_is_covered = false;
        let out_of_reach =
            if is_out_of_reach { answer(&scan, scan_is_covered) } else { Vec::new() };

        // Choose the plan. `why_scan` is the reason for a full scan, if the plan is a full scan.
        let mut rival = Tally { label: "a full scan", pages: scan_cost };
        let (reads, why_scan) = match by_index {
            Ok(reads) if self.settings.plan != Plan::Cheapest || reads.len() <= scan.len() => {
                (reads, None)
            }
            Ok(reads) => {
                rival = Tally { label: "by the index", pages: reads.len() as u32 };
                (scan, Some("The index would cost more than reading every page once."))
            }
            Err(Unusable::NoIndex) => {
                (scan, Some("Without an index, a matching row could be on any page."))
            }
            Err(Unusable::NoPrefix) => {
                (scan, Some("The query does not name the first column of the index."))
            }
            Err(Unusable::NoRanges) => {
                (scan, Some("A hash index has no order, so it cannot find a range."))
            }
        };

        let is_covered = why_scan.is_none()
            && self.orders.indexes.iter().take(1).any(|index| query.is_covered_by(index));
        let (head, text) = match why_scan {
            Some(why) => ("The query scans the whole table.", why),
            None if is_covered => {
                ("The query reads only the index.", "The entries have every column that it needs.")
            }
            None => {
                ("The query uses the index.", "Each matching entry points to a row in the table.")
            }
        };

        let cost = reads.len() as u32;
        let column = Some(if query.product.is_some() { Column::Product } else { Column::Customer });
        self.activity = Activity {
            statement: statement(&query),
            is_covered,
            column,
            out_of_reach,
            ..Activity::default()
        };
        self.animate_reads(reads, Step::new(Touch::Visited, ()).saying(head, text), story);

        // The last step sums up, with a note on the page of the first match.
        let reads = self.activity.reads();
        let rows = count(self.activity.found().len(), "row");
        let first_match =
            |read: &&Read| !read.orders.is_empty() && read.address.index.is_some() == is_covered;
        let place = reads.iter().find(first_match).or(reads.last()).map(|read| read.address);
        let note = match why_scan {
            Some(why) => why.into(),
            None if is_covered => "The index alone has the answer.".into(),
            None if self.settings.plan == Plan::Bitmap => {
                "No page of the table is read twice.".into()
            }
            None if cost > scan_cost => {
                "The rows are scattered, so the same pages are read again and again.".into()
            }
            None => format!("The index leads straight to {rows}."),
        };
        self.activity.note = place.map(|place| (note, place));
        if why_scan.is_none() || rival.pages != scan_cost {
            self.activity.tallies.push(rival);
        }

        let pages = count(cost as usize, "page");
        let text = if why_scan.is_some() {
            "A full scan reads every page, however few rows match."
        } else {
            text
        };
        let mut end = Step::new(Touch::Compared, ())
            .saying(format!("The query has read {pages} for {rows}."), text);
        if cost > scan_cost {
            story.violate(
                Invariant::NoWorse,
                format!(
                    "The query reads {pages} by [the index](index-1). A full scan reads \
                     {scan_cost}."
                ),
            );
            end = end.in_tone(Tone::Warn);
        }
        self.add_step(story, end);
    }

    /// Animates the query for a page of the list of orders, which has the newest first.
    pub(super) fn animate_list(&mut self, start: Start, story: &mut Story<Database>) {
        let newest = self.orders.count();
        let (statement, head, text) = match start {
            Start::Offset(0) => (
                format!("ORDER BY id DESC LIMIT {LIMIT}"),
                "The query begins with the newest order.".into(),
                "It has nothing to skip.",
            ),
            Start::Offset(rows) => (
                format!("ORDER BY id DESC LIMIT {LIMIT} OFFSET {rows}"),
                format!("The query skips {}.", count(rows as usize, "row")),
                "It has to walk past every row that it skips.",
            ),
            Start::Before(order) => (
                format!("WHERE id < {order} ORDER BY id DESC LIMIT {LIMIT}"),
                format!("The query begins below order {order}."),
                "The table is a tree sorted by id, so it finds that place at once.",
            ),
        };

        let skipped = match start {
            Start::Offset(rows) if rows > 0 => Some((newest.saturating_sub(rows) + 1, newest)),
            _ => None,
        };
        self.activity = Activity { statement, skipped, is_list: true, ..Activity::default() };
        self.animate_reads(
            self.orders.newest(start, LIMIT),
            Step::new(Touch::Visited, ()).saying(head, text),
            story,
        );

        let found = self.activity.found();
        if let Some((earlier, shown)) = self.listed.replace((start, found.clone())) {
            let is_next_page = match start {
                Start::Offset(rows) => rows >= LIMIT && earlier == Start::Offset(rows - LIMIT),
                Start::Before(order) => shown.last() == Some(&order),
            };
            self.activity
                .repeated
                .extend(found.iter().filter(|order| is_next_page && shown.contains(order)));
        }

        let pages = count(self.activity.reads().len(), "page");
        let rows = count(found.len(), "row");
        let mut end = Step::new(Touch::Compared, ())
            .saying(format!("The query has read {pages} for {rows}."), text);
        let mut note = match (found.first(), found.last()) {
            (Some(first), Some(last)) => format!("The list shows orders {first} to {last}."),
            _ => String::new(),
        };
        if !self.activity.repeated.is_empty() {
            note = format!("The list repeats {}.", count(self.activity.repeated.len(), "order"));
            let why = "New orders have pushed older ones past the offset.";
            story.violate(Invariant::NoRepeats, format!("{note} {why}"));
            end = end.saying(note.clone(), why).in_tone(Tone::Bad);
        }

        self.activity.note = found
            .first()
            .map(|order| (note, Address { index: None, page: self.orders.page_of(*order) }));
        self.add_step(story, end);
    }

    fn animate_reads(
        &mut self,
        reads: Vec<Read>,
        first_step: Step<()>,
        story: &mut Story<Database>,
    ) {
        let all = reads.len();
        let at_once = reads.len().div_ceil(MOST_STEPS).max(1);
        let steps = all.div_ceil(at_once).max(1);
        let duration = (READING / steps as Micros).min(SLOWEST_READ);
        self.activity.all_reads = reads.into();
        let mut first_step = Some(first_step);
        for step in 1..=steps {
            let done = (step * at_once).min(all) as u32;
            self.activity.reads_done = done;
            self.activity.tallies = vec![Tally { label: "pages read", pages: done }];
            self.add_step(
                story,
                first_step.take().unwrap_or(Step::new(Touch::Visited, ())).lasting(duration),
            );
        }
    }
}
