//! The reader's own stream: a list of items, or a field of a log or table.

mod reading;
mod rules;

use crate::settings::{MOST_ITEMS, Setting};
use crate::stream::{Names, Stream};
use explainer::SettingSpec;
use explainer::own_data::{Import, InputMode, OwnData};
use explainer::words::{count, number};
use parsers::records;
use std::any::Any;
use std::rc::Rc;

const MAX_ITEM_LENGTH: usize = 2_000;
/// A stream travels in a link if its text has at most this many bytes.
const MAX_LENGTH_IN_LINK: usize = 4_000;

/// An item as the reader has written it, without the spaces around it.
pub fn checked_item(text: &str) -> Result<&str, String> {
    match text.trim() {
        "" => Err("the item is empty; write any text, such as kiwi".into()),
        item if item.len() > MAX_ITEM_LENGTH => {
            Err(format!("an item may have at most {} bytes", number(MAX_ITEM_LENGTH)))
        }
        item if item.contains(char::is_control) => {
            Err("an item must not have tabs or other control characters".into())
        }
        item => Ok(item),
    }
}

#[derive(Clone, Default)]
pub struct Data(pub Option<Rc<Stream>>);

impl OwnData for Data {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[Import {
        key: "list",
        kind: "items",
        title: "Your items",
        hint: "Paste one item per line, or an access log, a table (CSV) or JSON, and choose the \
               field to count: addresses, users, paths. A total for each item works too. If there \
               is a field with response times, DDSketch and frugal streaming use it, in whole \
               milliseconds up to 65,535. Up to 1,000,000 items or 64 MB are read. Your items \
               replace the stream of every sketch.",
        example: "user,path,duration_ms\nA,/home,41\nB,/home,38\nA,/search,212\nC,/home,45\n\
                  A,/cart,97\nD,/search,180\nB,/cart,88\nA,/home,40\nE,/home,52\nA,/pay,640\n\
                  C,/search,195\nF,/home,43\n",
        fit: |text| records::fit(text, reading::fit),
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: records::MOST_BYTES,
        read: reading::read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(stream) = made.downcast::<Stream>() {
            self.0 = Some(Rc::from(stream));
        }
    }

    /// The link has a line for each item. A tab and the time follow, if there are times.
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let Some(stream) = &self.0 else { return (Vec::new(), None) };
        let mut text = String::new();
        for position in 0..stream.length() {
            if position > 0 {
                text.push('\n');
            }
            text.push_str(&stream.item(position).unwrap_or_default());
            if let Some(time) = stream.time(position) {
                text.push_str(&format!("\t{time}"));
            }
            if text.len() > MAX_LENGTH_IN_LINK {
                return (
                    Vec::new(),
                    Some(format!("your {}", count(stream.length() as usize, "item"))),
                );
            }
        }
        (vec![("list", text)], None)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "list" {
            return None;
        }
        Some(from_link(value).map(|stream| self.0 = Some(Rc::new(stream))))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        self.0.is_some() && setting.is_among(&[Setting::Items, Setting::Distinct, Setting::Mix])
    }
}

fn from_link(text: &str) -> Result<Stream, String> {
    if text.len() > MAX_LENGTH_IN_LINK {
        return Err(format!(
            "a list in a link may have at most {} bytes; paste it instead",
            number(MAX_LENGTH_IN_LINK)
        ));
    }

    let mut list = List::default();
    let has_times = text.contains('\t');
    for line in text.split('\n') {
        let (item, time) = line.split_once('\t').unwrap_or((line, ""));
        let mut milliseconds = None;
        if has_times {
            let time: u16 =
                time.parse().map_err(|_| "each item needs a time from 0 to 65535 after its tab")?;
            milliseconds = Some(f64::from(time));
        }
        list.push(item, milliseconds)?;
    }
    Ok(list.into_stream())
}

/// A stream that is being read.
#[derive(Default)]
struct List {
    names: Names,
    ids: Vec<u32>,
    times: Vec<u16>,
    /// Whether an item came after the limit.
    has_more: bool,
    /// How many items have no time.
    untimed: usize,
    /// How many times were longer than the longest that can be kept.
    capped: usize,
}

impl List {
    fn push(&mut self, item: &str, milliseconds: Option<f64>) -> Result<(), String> {
        let item = checked_item(item)?;
        if self.ids.len() == MOST_ITEMS as usize {
            self.has_more = true;
            return Ok(());
        }
        self.ids.push(self.names.id(item));
        if let Some(time) = milliseconds.map(libm::round) {
            if time > f64::from(u16::MAX) {
                self.capped += 1;
            }
            // This also gives the time to the items before it that have none.
            self.times.resize(self.ids.len(), time as u16);
        } else {
            self.untimed += 1;
        }
        Ok(())
    }

    /// An item without a time takes the time of the next item with one, or else of the last.
    fn into_stream(mut self) -> Stream {
        if let Some(last) = self.times.last().copied() {
            self.times.resize(self.ids.len(), last);
        }
        Stream::new(Some(self.names), self.ids, self.times)
    }
}
