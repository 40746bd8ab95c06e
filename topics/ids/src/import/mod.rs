//! Imports the reader's own ids: a list, or a field of a table, a log or JSON. `find` recognises
//! ids, `reading` collects them, and `rules` and `order` judge them.

mod find;
mod order;
mod reading;
mod rules;

use crate::model::Id;
use crate::pasted::Pasted;
use crate::settings::Setting;
use explainer::SettingSpec;
use explainer::own_data::{Import, InputMode, OwnData};
use explainer::words::count;
use parsers::records;
use std::any::Any;
use std::rc::Rc;

/// The ids travel in a link if there are at most this many.
const MOST_IN_LINK: usize = 100;

/// The imported ids, or `None` while the simulated machines are shown.
#[derive(Clone, Default)]
pub struct Data(pub Option<Rc<Pasted>>);

/// Reads the ids of a link, which are separated by commas.
fn pasted_in_link(value: &str) -> Result<Pasted, String> {
    if value.split(',').count() > MOST_IN_LINK {
        return Err(format!("a link may have at most {MOST_IN_LINK} ids; paste them instead"));
    }
    let ids = value.split(',').map(Id::parse).collect::<Result<_, _>>()?;
    Ok(Pasted::new(ids))
}

impl OwnData for Data {
    const IMPORTS: &'static [Import] = &[Import {
        key: "ids",
        kind: "ids",
        title: "Your ids",
        hint: "Paste Snowflake ids, UUIDs, ULIDs, ObjectIds or counters, to see whether they \
               repeat and are in order: one per line, or a table (CSV), a log or JSON with a \
               field of ids. A link that ends in an id works too. For Snowflake ids, choose whose \
               epoch they have; your own epoch and fields are settings. Up to 100,000 ids or 64 \
               MB are read.",
        example: "1541815603606036480\n\
                  019e830e-0a07-7cc3-98c4-dc0c0c07398f\n\
                  01KT1GW2G7Q8N5V3ZC4M6XH0RB\n\
                  3f2b8c1e-6d4a-4b7f-9a35-0c1d2e8f7a64\n",
        fit: |text| records::fit(text, find::fit),
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: records::MOST_BYTES,
        read: reading::read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(pasted) = made.downcast::<Pasted>() {
            self.0 = Some(Rc::from(pasted));
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match self.0.as_ref().map(|pasted| &pasted.ids) {
            None => (Vec::new(), None),
            Some(ids) if ids.len() > MOST_IN_LINK => {
                (Vec::new(), Some(format!("your {}", count(ids.len(), "id"))))
            }
            Some(ids) => {
                let texts: Vec<_> = ids.iter().map(|id| id.text()).collect();
                (vec![("ids", texts.join(","))], None)
            }
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "ids" {
            return None;
        }
        Some(pasted_in_link(value).map(|pasted| self.0 = Some(Rc::new(pasted))))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        let is_layout = setting.is_among(&[
            Setting::MachineBits,
            Setting::SequenceBits,
            Setting::Width,
            Setting::Epoch,
            Setting::EpochMs,
        ]);

        // The scheme stays, because choosing one removes the ids. The layout stays if it decodes
        // some of them.
        let Some(pasted) = &self.0 else { return false };
        !setting.is(Setting::Scheme) && (pasted.has_no_snowflakes || !is_layout)
    }

    fn setting_chosen(&mut self, setting: &SettingSpec) {
        if setting.is(Setting::Scheme) {
            self.0 = None;
        }
    }
}
