//! The reader's own queries: a table with counts, the output of `uniq -c`, or a search in each
//! line.

mod fields;
mod reading;

use crate::model::{Query, normalise};
use crate::service::MAX_TEXT_LENGTH;
use crate::settings::{MOST_QUERIES, Setting};
use explainer::own_data::{Import, InputMode, OwnData};
use explainer::{SettingSpec, grouped};
use parsers::records::{self, MOST_BYTES};
use std::any::Any;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The most bytes of queries that a link carries.
const MAX_LENGTH_IN_LINK: usize = 4_000;
/// Keeps all sums of counts far from overflowing.
const MAX_COUNT: u64 = 1_000_000_000_000;

/// The imported queries, or `None` while the made-up sample is in use.
#[derive(Clone, Default)]
pub struct OwnQueries(pub Option<Rc<[Query]>>);

impl OwnData for OwnQueries {
    const IMPORTS: &'static [Import] = &[Import {
        key: "list",
        kind: "queries",
        title: "Your queries",
        hint: "Paste queries with their counts, as a table (CSV), JSON or the output of uniq -c, \
               or a log of searches, or one search in each line. Up to 10,000 different queries \
               of up to 60 characters are read, from up to 64 MB. Upper and lower case count as \
               the same.",
        example: "query,count\n\
                  reset password,940\n\
                  refund,610\n\
                  return label,455\n\
                  receipt,120\n\
                  shipping cost,730\n\
                  size guide,260\n",
        fit: |text| records::fit(text, |_, lines| reading::fit(&fields::sample(lines), lines)),
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: MOST_BYTES,
        read: reading::read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(queries) = made.downcast::<Vec<Query>>() {
            self.0 = Some(Rc::from(*queries));
        }
    }

    /// The link has a line for each query: its count, a space and its text. Returns the link's
    /// parameters, and the name of what was left out because it is too long.
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let Some(queries) = &self.0 else { return (Vec::new(), None) };
        let lines: Vec<_> =
            queries.iter().map(|query| format!("{} {}", query.count, query.text)).collect();
        let text = lines.join("\n");
        if text.len() > MAX_LENGTH_IN_LINK {
            return (Vec::new(), Some("your queries".into()));
        }
        (vec![("list", text)], None)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "list" {
            return None;
        }
        Some(from_link(value).map(|queries| self.0 = Some(queries.into())))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        self.0.is_some() && setting.is(Setting::Queries)
    }
}

fn from_link(text: &str) -> Result<Vec<Query>, String> {
    if text.len() > MAX_LENGTH_IN_LINK {
        return Err(format!(
            "a list in a link may have at most {MAX_LENGTH_IN_LINK} bytes; paste it instead"
        ));
    }
    let mut tally = Tally::default();
    text.split('\n').try_for_each(|line| tally.add_counted(line))?;
    Ok(tally.queries())
}

/// The count and the text in a line such as those of `uniq -c`.
fn split_count_and_text(line: &str) -> Option<(u64, &str)> {
    let (count, text) = line.trim().split_once(' ')?;
    Some((count.parse().ok()?, text))
}

/// Adds up the searches for each normalised query.
#[derive(Default)]
struct Tally {
    counts: BTreeMap<String, u64>,
    /// Whether there were more than `MOST_QUERIES` different queries.
    is_overfull: bool,
}

impl Tally {
    fn add(&mut self, text: &str, count: u64) -> Result<(), String> {
        let text = normalise(text.trim());
        if text.is_empty() {
            return Err("the query is missing".into());
        }

        if text.contains(char::is_control) {
            return Err("the query contains a control character".into());
        }
        if text.chars().count() > MAX_TEXT_LENGTH {
            return Err(format!("a query may have at most {MAX_TEXT_LENGTH} characters"));
        }

        let previous = self.counts.get(&text);
        let sum = previous.map_or(count, |previous| previous.saturating_add(count));
        if sum > MAX_COUNT {
            return Err(format!("a count may be at most {}", grouped(MAX_COUNT as i64)));
        }
        if previous.is_none() && self.counts.len() == MOST_QUERIES {
            self.is_overfull = true;
        } else {
            self.counts.insert(text, sum);
        }
        Ok(())
    }

    fn add_counted(&mut self, line: &str) -> Result<(), String> {
        let (count, text) =
            split_count_and_text(line).ok_or("write a count, a space and the query")?;
        self.add(text, count)
    }

    fn queries(self) -> Vec<Query> {
        self.counts.into_iter().map(|(text, count)| Query { text, count }).collect()
    }
}
