//! Imports a log that the user pastes, in which each event says when it happened and when it
//! arrived.
//!
//! `reading` finds the two times, `analysis` measures the delays, and `rules` reports on them. An
//! [`Excerpt`] of the log then replaces the built-in events ("views"), and is stored in the link.

mod analysis;
mod consoles;
mod reading;
mod rules;

use crate::model::{Ms, SECOND_MS};
use crate::settings::Setting;
use crate::workload::{LAST_ARRIVAL_MS, MAX_VIEWS, SPAN_MS, Times};
use explainer::SettingSpec;
use explainer::own_data::{Import, InputMode, OwnData};
use parsers::records;
use std::any::Any;

const MINUTE_MS: Ms = 60 * SECOND_MS;
const HOUR_MS: Ms = 60 * MINUTE_MS;
const DAY_MS: Ms = 24 * HOUR_MS;

/// The part of a log that the run plays, on the run's scale of time. It has at least one view.
#[derive(Clone)]
pub struct Excerpt {
    /// How much time of the log one second of the run stands for.
    pub second_ms: Ms,
    pub views: Vec<Times>,
}

#[derive(Clone, Default)]
pub struct Data(pub Option<Excerpt>);

impl OwnData for Data {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[Import {
        key: "log",
        kind: "events",
        title: "Your events",
        hint: "Paste a log, a table (CSV) or JSON with two times for each event: when it \
               happened, and when it arrived. You learn which watermark lag these events need. Up \
               to 200,000 events or 64 MB are read, and the run plays four windows of them.",
        example: "event_time,received_at\n\
                  2026-03-14T10:00:02Z,2026-03-14T10:00:03Z\n\
                  2026-03-14T10:00:06Z,2026-03-14T10:00:08Z\n\
                  2026-03-14T10:00:12Z,2026-03-14T10:00:13Z\n\
                  2026-03-14T10:00:17Z,2026-03-14T10:00:18Z\n\
                  2026-03-14T10:00:09Z,2026-03-14T10:00:21Z\n\
                  2026-03-14T10:00:23Z,2026-03-14T10:00:24Z\n\
                  2026-03-14T10:00:19Z,2026-03-14T10:00:25Z\n\
                  2026-03-14T10:00:28Z,2026-03-14T10:00:30Z\n\
                  2026-03-14T10:00:35Z,2026-03-14T10:00:36Z\n",
        fit: |text| records::fit(text, reading::fit),
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::TimedRows,
        most_bytes: records::MOST_BYTES,
        read: reading::read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(excerpt) = made.downcast::<Excerpt>() {
            self.0 = Some(*excerpt);
        }
    }

    /// The scale, then the two times of each view in milliseconds: `1000_2000-3000_6000-8000`.
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let Some(excerpt) = &self.0 else { return (Vec::new(), None) };
        let mut text = excerpt.second_ms.to_string();
        for Times { happened, arrived } in &excerpt.views {
            text += &format!("_{happened}-{arrived}");
        }
        (vec![("log", text)], None)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "log" {
            return None;
        }
        let Some(excerpt) = from_link(value) else {
            return Some(Err("the events in this link are damaged; paste the log again".into()));
        };
        self.0 = Some(excerpt);
        Some(Ok(()))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        self.0.is_some() && setting.is_among(&[Setting::Workload, Setting::Delay])
    }
}

/// Parses what `to_link` writes. `None` if it is malformed or out of range.
fn from_link(text: &str) -> Option<Excerpt> {
    let number =
        |text: &str, most: Ms| text.parse().ok().filter(|number| (0..=most).contains(number));
    let view = |text: &str| {
        let (happened, arrived) = text.split_once('-')?;
        Some(Times {
            happened: number(happened, SPAN_MS - 1)?,
            arrived: number(arrived, LAST_ARRIVAL_MS)?,
        })
    };
    let (scale, views) = text.split_once('_')?;
    let views: Vec<Times> =
        views.split('_').take(MAX_VIEWS + 1).map(view).collect::<Option<_>>()?;
    let second_ms = number(scale, DAY_MS).filter(|scale| *scale > 0)?;
    (views.len() <= MAX_VIEWS).then_some(Excerpt { second_ms, views })
}

/// A length of time in the unit that fits. It is rounded up, so that a lag of that length is
/// enough.
pub fn length(time: Ms) -> String {
    let units = [(HOUR_MS, " h"), (MINUTE_MS, " min"), (SECOND_MS, " s")];
    let (size, unit) = units.into_iter().find(|(size, _)| time >= *size).unwrap_or((1, " ms"));
    let tenths_rounded_up = (time * 10 + size - 1) / size;
    sim::decimal::trimmed(tenths_rounded_up as f64 / 10.0, 1) + unit
}
