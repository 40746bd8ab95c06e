//! The reader's own request text: how it is recognised in a paste and stored in a link. This also
//! remembers what the reader is adjusting, so that the picture can show the request from before.

use crate::model::path::MOST_LINES;
use crate::presets::Preset;
use crate::sampling::RequestSamples;
use crate::settings::{Setting, Settings};
use estimate::TextLimit;
use estimate::notepad::{is_among, with_composed_accents, words};
use explainer::settings::SettingKey;
use explainer::{Fit, OwnData, SettingSpec, SettingsSchema, Typed};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The reader's description of a request is part of the link if it has at most this many bytes.
pub const IN_LINK: usize = 2_000;
const LIMIT: TextLimit = TextLimit { lines: MOST_LINES, bytes: 200_000 };

/// The text within the limits, with composed accents, and without a terminal's colour codes.
pub fn cleaned(text: &str) -> Rc<str> {
    with_composed_accents(&parsers::paste::without_escape_sequences(&LIMIT.clip(text))).into()
}

/// The user's own request description: a text that lists the request's steps.
#[derive(Clone, Default)]
pub struct Data {
    /// The text of the request. `None` while one of the examples is shown.
    pub path: Option<Rc<str>>,
    /// Whether the description was just typed. If so, requests are sampled in batches to keep the
    /// page responsive.
    pub typed: bool,
    /// The most recent samples, shared between sessions with the same request description.
    pub samples: Rc<RefCell<Option<Rc<RequestSamples>>>>,
    /// What the reader is changing. Links leave it out, so a shared picture has no comparison.
    pub adjustment: Option<Adjustment>,
    /// Like `samples`, for the request with which an adjustment is compared.
    pub baseline_samples: Rc<RefCell<Option<Rc<RequestSamples>>>>,
}

/// What the reader is changing step by step. Meanwhile the picture keeps its scale.
#[derive(Clone)]
pub enum Adjustment {
    Setting(Setting),
    /// The index of a line, and the whole text before that line was first changed.
    Line(usize, Rc<str>),
}

impl Data {
    /// Notes which line the reader has changed. A change of several lines makes another request.
    pub fn track_typing(&mut self, old: &str, new: &str) {
        let is_same = |(old, new): &(&str, &str)| old == new;
        let line = old.lines().zip(new.lines()).take_while(is_same).count();
        let same_lines_below = old.lines().rev().zip(new.lines().rev()).take_while(is_same).count();
        let changed =
            old.lines().count().max(new.lines().count()).saturating_sub(line + same_lines_below);
        let is_same_line =
            matches!(self.adjustment, Some(Adjustment::Line(tracked, _)) if tracked == line);
        if changed > 1 {
            self.adjustment = None;
        } else if changed == 1 && !is_same_line {
            self.adjustment = Some(Adjustment::Line(line, old.into()));
            self.baseline_samples = Rc::new(RefCell::clone(&self.samples));
        }
    }

    /// The text of the request with which the adjustment is compared, and its label.
    pub fn baseline(&self, settings: &Settings) -> Option<(Rc<str>, String)> {
        // One example loads a page from California, and `Setting::User` is the city of its user.
        // It is compared with the default city, Amsterdam, even if nothing was adjusted. That gives
        // all cities one scale, so that two runs side by side can be compared.
        let shows_page_example = settings.preset == Preset::Trips && self.path.is_none();
        let is_line_adjusted = matches!(self.adjustment, Some(Adjustment::Line(..)));
        let city = Adjustment::Setting(Setting::User);
        let adjustment = if shows_page_example && !is_line_adjusted {
            &city
        } else {
            self.adjustment.as_ref()?
        };

        match adjustment {
            Adjustment::Line(_, text) => Some((text.clone(), "earlier".into())),
            Adjustment::Setting(setting) => {
                let index = Settings::SCHEMA.iter().position(|spec| spec.is(*setting))?;
                let spec = &Settings::SCHEMA[index];
                let mut at_default = settings.clone();
                at_default.set(index, spec.default);
                let label = match setting {
                    Setting::User => "from Amsterdam".into(),
                    _ => format!("with {} = {}", spec.key, spec.show(spec.default)),
                };
                Some((at_default.example().into(), label))
            }
        }
    }
}

/// How well a pasted text suits this topic. It certainly does if it is a report of the load
/// generators ab, wrk or hey. It probably does if most lines have a time and a name of their
/// own, and are no timeouts or other configuration. A log repeats its words.
fn fit(text: &str) -> Fit {
    const HEADINGS: [&str; 3] =
        ["percentage of the requests served", "latency distribution", "thread stats"];
    const SETTINGS: [&str; 5] = ["timeout", "interval", "backoff", "ttl", "deadline"];
    let text = text.to_ascii_lowercase();
    if text
        .lines()
        .any(|line| HEADINGS.iter().any(|heading| line.trim_start().starts_with(heading)))
    {
        return Fit::Certain;
    }

    let lines: Vec<_> = text.lines().filter(|line| line.contains(char::is_alphanumeric)).collect();
    let has_unit_in_header = lines.iter().take(2).any(|line| line.contains("(ms)"));
    let is_step = |line: &&&str| {
        let is_timed = has_time(line) || (has_unit_in_header && line.contains(char::is_numeric));
        is_timed && !SETTINGS.iter().any(|word| line.contains(word)) && !line.contains(['{', '"'])
    };
    let steps: Vec<_> = lines.iter().filter(is_step).collect();
    let name = |line: &&&str| {
        let is_name = |word: &&str| {
            !word.contains(char::is_numeric) && !is_among(word, "info warn debug error ms")
        };
        words(line).filter(is_name).collect::<Vec<_>>().join(" ")
    };
    let names: BTreeSet<_> = steps.iter().map(name).collect();

    let is_list = 2 * steps.len() > lines.len();
    if is_list && names.len() > 1 && 2 * names.len() > steps.len() {
        return Fit::Likely;
    }
    let is_labelled =
        |line: &&&str| line.contains([':', '=', '%']) && line.trim_end().ends_with('s');
    Fit::Possible.only_if(is_list && steps.iter().all(is_labelled))
}

/// Whether a line in lower case has a number with a short unit of time.
fn has_time(line: &str) -> bool {
    line.split(|letter: char| letter.is_ascii_digit()).skip(1).any(|after_number| {
        let mut words = after_number.trim_start_matches(' ').split(|c: char| !c.is_alphabetic());
        words.next().is_some_and(|unit| is_among(unit, "ms us µs s sec"))
    })
}

impl OwnData for Data {
    const TYPED: Option<Typed> =
        Some(Typed { title: "The steps of a request, or percentiles", fit });

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match &self.path {
            None => (Vec::new(), None),
            Some(text) if text.len() <= IN_LINK => (vec![("path", text.to_string())], None),
            Some(_) => (Vec::new(), Some("your path, which is too long for a link".into())),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "path" {
            return None;
        }
        self.path = Some(cleaned(value));
        Some(LIMIT.check(value))
    }

    /// A setting of an example request brings that example back, in place of the reader's text.
    /// A setting that changes the shown request also becomes the adjustment that is compared.
    fn setting_chosen(&mut self, spec: &SettingSpec) {
        let Some(&setting) = Setting::ALL.iter().find(|setting| spec.is(**setting)) else { return };
        if setting == Setting::Preset || !Preset::of_setting(setting).is_empty() {
            self.path = None;
        }
        if self.path.is_none() || setting == Setting::KnownNumbers {
            self.adjustment =
                if setting == Setting::Preset { None } else { Some(Adjustment::Setting(setting)) };
        }
    }
}
