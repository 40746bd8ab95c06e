//! The reader's own request text: how it is recognised in a paste and stored in a link. This also
//! remembers what the reader is adjusting, so that the picture can show the request from before.

use crate::presets::Preset;
use crate::sampling::RequestSamples;
use crate::settings::{Setting, Settings};
use estimate::TextLimit;
use explainer::settings::SettingKey;
use explainer::{Fit, OwnData, SettingSpec, SettingsSchema, Typed};
use std::cell::RefCell;
use std::rc::Rc;

/// The reader's description of a request is part of the link if it has at most this many bytes.
pub const IN_LINK: usize = 2_000;
/// The parser has a lower line limit, and reports an error on the first line past it.
pub const LIMIT: TextLimit = TextLimit { lines: 500, bytes: 50_000 };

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
    pub fn baseline(&self, settings: &Settings) -> Option<(Rc<str>, &'static str)> {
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
            Adjustment::Line(_, text) => Some((text.clone(), "earlier")),
            Adjustment::Setting(setting) => {
                let index = Settings::SCHEMA.iter().position(|spec| spec.is(*setting))?;
                let mut at_default = settings.clone();
                at_default.set(index, Settings::SCHEMA[index].default);
                let label =
                    if *setting == Setting::User { "from Amsterdam" } else { "at the default" };
                Some((at_default.example().into(), label))
            }
        }
    }
}

/// How well a pasted text suits this topic. It certainly does if it is a report of the load
/// generators ab, wrk or hey. It may if most lines look like `db: 5 ms`, and are no timeouts or
/// other configuration.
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

    let is_step = |line: &&str| {
        let number = ["ms", "us"].iter().find_map(|unit| line.trim_end().strip_suffix(unit));
        let label = line.split([':', '=']).next().unwrap_or_default();
        !SETTINGS.iter().any(|word| label.contains(word))
            && number.is_some_and(|start| {
                start.trim_end().ends_with(char::is_numeric) && start.contains([':', '=', '%'])
            })
    };

    Fit::Possible.only_if(2 * text.lines().filter(is_step).count() > text.lines().count())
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
        self.path = Some(LIMIT.clip(value).as_ref().into());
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
