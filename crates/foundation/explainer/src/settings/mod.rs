//! A topic's settings, such as the number of servers. One declaration, with `settings!`, drives the
//! form, the URL parameters and the reference page.
//!
//! The topic sees a struct with typed fields. The page and links see a *schema*, a list of
//! [`SettingSpec`]s, and each value as an integer.

mod defaults;
mod input;
mod key;
mod measure;
mod real_name;
mod value;

pub use defaults::RealDefaults;
pub use input::{Interpretation, Suggestion};
pub use key::{Assignment, SettingKey};
pub use measure::Measure;
#[doc(hidden)]
pub use pastey::paste;
pub use real_name::RealName;
pub use value::{Choice, Millis, Percent, Seconds, Value};

/// Which values a setting can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The value is a number from `min` to `max`. `log`: the setting's slider is logarithmic.
    Number { min: i64, max: i64, log: bool, unit: &'static str, measure: Measure },
    /// One of several options, stored as an index into the list. Each option is a (URL value,
    /// label) pair.
    Choice(&'static [(&'static str, &'static str)]),
}

impl Kind {
    pub const fn linear(min: i64, max: i64) -> Kind {
        Kind::Number { min, max, log: false, unit: "", measure: Measure::AsShown }
    }

    pub const fn log(min: i64, max: i64) -> Kind {
        Kind::Number { min, max, log: true, unit: "", measure: Measure::AsShown }
    }

    /// Gives a number a unit, unless it has one. Durations and percentages get theirs from their
    /// type.
    pub const fn with_unit(self, unit: &'static str) -> Kind {
        match self {
            Kind::Number { min, max, log, unit: old_unit, measure } if old_unit.is_empty() => {
                Kind::Number { min, max, log, unit, measure }
            }
            other => other,
        }
    }

    /// Declares what a number measures, if the symbol after it does not say so.
    pub const fn measuring(self, measure: Measure) -> Kind {
        match self {
            Kind::Number { min, max, log, unit, .. } => {
                Kind::Number { min, max, log, unit, measure }
            }
            other => other,
        }
    }
}

/// The description of one setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SettingSpec {
    /// The setting's URL parameter name.
    pub key: &'static str,
    pub label: &'static str,
    pub kind: Kind,
    pub default: i64,
}

/// The key of a setting that acts as a second seed. A topic has one for randomness that the run's
/// seed must not change, because released links rely on that.
pub const SAMPLE_KEY: &str = "sample";

/// How an explainer's settings relate to each other, and how the page presents them.
pub trait SettingRules: SettingsSchema {
    /// The rarely used settings, which a figure collapses under “More settings”.
    const FOLDED: &'static [Self::Setting] = &[];
    /// How the right-hand run of a comparison differs at first. If empty, both runs start out the
    /// same.
    fn versus() -> Vec<Assignment> {
        Vec::new()
    }
    /// What both runs of a comparison need, so that the difference shows.
    fn for_both_runs() -> Vec<Assignment> {
        Vec::new()
    }
    /// Whether a setting has any effect, given the values of the other settings.
    fn matters(&self, _setting: Self::Setting) -> bool {
        true
    }
    /// The highest value that the other settings allow, such as the number of replicas for a
    /// quorum. Sliders end there.
    fn limit(&self, _setting: Self::Setting) -> Option<i64> {
        None
    }
    /// Whether something has any effect with these settings. `name` is `seed`, the name of a text
    /// action, or the key of an optional layer of the picture.
    fn has_use_for(&self, _name: &str) -> bool {
        true
    }
    /// Whether these settings give a run that can be played, rather than a static result.
    fn plays(&self) -> bool {
        true
    }
    /// Warnings about surprising interactions between settings.
    fn caveats(&self) -> Vec<(Self::Setting, String)> {
        Vec::new()
    }
    /// The simulator's own limits that these settings exceed. Each sentence names the limit as the
    /// simulator's, and says which results it touches. Every output of the run carries them.
    fn simulator_limits(&self) -> Vec<(Self::Setting, String)> {
        Vec::new()
    }
    /// The defaults of the real system that these settings model. Explore lists the settings that
    /// differ from them.
    fn real_defaults(&self) -> RealDefaults {
        RealDefaults::OF_THE_MODEL
    }
    /// What real systems call the settings. A setting shows its names, and the search finds it by
    /// them.
    fn real_names() -> Vec<RealName> {
        Vec::new()
    }
    /// Whether the result depends so much on the seed that Explore offers “Another sample”.
    fn is_one_sample(&self) -> bool {
        false
    }
}

/// Access to settings by their index. `settings!` implements it.
pub trait SettingsSchema: Clone + PartialEq + std::fmt::Debug + 'static {
    type Setting: SettingKey;
    const SCHEMA: &'static [SettingSpec];
    /// The help text of each setting. Kept apart from `SCHEMA` because a simulation can run without
    /// it.
    const HELP: &'static [&'static str];
    fn get(&self, index: usize) -> i64;
    /// Stores a value that is within the setting's range.
    fn put(&mut self, index: usize, value: i64);
    /// The default settings.
    fn new() -> Self;
    /// Stores `value`, clamped to the setting's range.
    fn set(&mut self, index: usize, value: i64) {
        if let Some(spec) = Self::SCHEMA.get(index) {
            self.put(index, spec.clamp(value));
        }
    }
}

impl SettingSpec {
    /// The lowest and the highest value.
    pub fn range(&self) -> (i64, i64) {
        match self.kind {
            Kind::Number { min, max, .. } => (min, max),
            Kind::Choice(options) => (0, options.len() as i64 - 1),
        }
    }

    pub fn clamp(&self, value: i64) -> i64 {
        let (min, max) = self.range();
        value.clamp(min, max)
    }

    /// This setting, with a range that ends at `limit` at the latest.
    pub fn limited_to(mut self, limit: Option<i64>) -> SettingSpec {
        if let (Kind::Number { min, max, .. }, Some(limit)) = (&mut self.kind, limit) {
            *max = limit.min(*max).max(*min);
        }
        self
    }

    /// The value that the bare number 1 stands for, in a link or a field.
    pub fn scale(&self) -> i64 {
        match self.kind {
            Kind::Number { measure: Measure::Microseconds, .. } => 1_000,
            _ => 1,
        }
    }

    /// Formats the value of a number for a field, which has the unit beside it.
    pub fn number(&self, value: i64) -> String {
        let whole = crate::grouped(value / self.scale());
        match value % self.scale() {
            0 => whole,
            thousandths => format!("{whole}.{thousandths:03}").trim_end_matches('0').into(),
        }
    }

    /// Formats `value` for a URL.
    pub fn write(&self, value: i64) -> String {
        match self.kind {
            Kind::Number { .. } if value % self.scale() != 0 => format!("{value}us"),
            Kind::Number { .. } => (value / self.scale()).to_string(),
            Kind::Choice(options) => option_at(options, value).map_or("", |(word, _)| word).into(),
        }
    }

    /// Formats `value` for display.
    pub fn show(&self, value: i64) -> String {
        match self.kind {
            Kind::Number { .. } if (1..self.scale()).contains(&value) => format!("{value} µs"),
            Kind::Number { .. } => self.with_unit(&self.number(value)),
            Kind::Choice(options) => {
                option_at(options, value).map_or("", |(_, label)| label).into()
            }
        }
    }

    /// Reads a value from a link. An error has a message, and the nearest valid value if the text
    /// is a number out of range.
    pub fn read(&self, text: &str) -> Result<i64, (Option<i64>, String)> {
        match self.kind {
            Kind::Number { .. } => (crate::link_parsers::installed().number)(self, text),
            Kind::Choice(options) => read_choice(options, text).map_err(|why| (None, why)),
        }
    }

    /// Like `read`, but a number out of range silently becomes the nearest valid one.
    pub(crate) fn read_clamped(&self, text: &str) -> Option<i64> {
        match self.read(text) {
            Ok(value) => Some(value),
            Err((nearest, _why)) => nearest,
        }
    }

    fn unit(&self) -> &'static str {
        match self.kind {
            Kind::Number { unit, .. } => unit.trim_start(),
            Kind::Choice(_) => "",
        }
    }

    /// “300 ms”, but “25%”, “30/s” and “1 day”.
    fn with_unit(&self, number: &str) -> String {
        let unit = self.unit();
        let space = if unit.starts_with(char::is_alphabetic) { " " } else { "" };
        let (first_word, rest) = unit.split_at(unit.find(' ').unwrap_or(unit.len()));
        // Symbols such as `ms` and `kbit/s` are no plurals.
        let is_noun =
            first_word.len() > "ms".len() && first_word.chars().all(|it| it.is_ascii_lowercase());
        match first_word.strip_suffix('s') {
            Some(singular) if is_noun && number == "1" => format!("1 {singular}{rest}"),
            _ => format!("{number}{space}{unit}"),
        }
    }
}

/// The word in links and the label of the option with this value.
fn option_at<'a>(options: &[(&'a str, &'a str)], value: i64) -> Option<(&'a str, &'a str)> {
    options.get(usize::try_from(value).ok()?).copied()
}

/// The value of the option whose word in links is `text`.
fn read_choice(options: &[(&str, &str)], text: &str) -> Result<i64, String> {
    if let Some(index) = options.iter().position(|(word, _)| word.eq_ignore_ascii_case(text)) {
        return Ok(index as i64);
    }
    let text = link::shorten(text);
    let words: Vec<&str> = options.iter().map(|(word, _)| *word).collect();
    Err(format!("there is no choice “{text}”: the choices are {}", words.join(", ")))
}

/// Defines a struct of settings. A field's doc comment is its help text, and `#[setting(…)]` has
/// its key in links, its label, and for a number its range. Implement `SettingRules` for the struct
/// as well.
///
/// It also defines the enum `Setting`, which names the fields: `Setting::Timeout` and
/// `Setting::Retries` below.
///
/// ```text
/// settings! {
///     pub struct Settings {
///         /// How long a client waits for an answer, in ms.
///         #[setting("timeout", "Timeout", Kind::linear(0, 10_000))]
///         timeout: Millis = 1_000,
///         /// Whether a client tries again.
///         #[setting("retry", "Retries")]
///         retries: bool = false,
///     }
/// }
/// ```
#[macro_export]
macro_rules! settings {
    // Internal rules: a field without a range is a choice, and one with a range is a number.
    (@kind $type:ty) => { $crate::Kind::Choice(<$type as $crate::settings::Choice>::OPTIONS) };
    (@kind $type:ty, $range:expr) => { $range.with_unit(<$type as $crate::settings::Value>::UNIT) };
    ($(#[$meta:meta])* $vis:vis struct $name:ident {
        $($(#[doc = $help:literal])+ #[setting($key:literal, $label:literal $(, $range:expr)?)]
        $field:ident: $type:ty = $default:expr,)*
    }) => {
        $(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        $vis struct $name { $($(#[doc = $help])+ pub $field: $type,)* }

        // The digests of runs depend on the values, and not on the types of the fields.
        impl ::std::hash::Hash for $name {
            fn hash<H: ::std::hash::Hasher>(&self, hasher: &mut H) {
                $(hasher.write_i64($crate::settings::Value::to_integer(self.$field));)*
            }
        }

        // `paste!` turns the field `max_retries` into the variant `MaxRetries`.
        $crate::settings::paste! {
            #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
            $vis enum Setting { $([<$field:camel>],)* }

            impl Setting {
                /// How a link spells the setting.
                pub const fn key(self) -> &'static str {
                    match self { $(Setting::[<$field:camel>] => $key,)* }
                }
                /// This setting with a value: an option, or a number in the setting's unit.
                pub fn to(self, value: impl $crate::settings::Value) -> $crate::Assignment {
                    $crate::Assignment::new(self, value)
                }
            }

            impl $crate::settings::SettingKey for Setting {
                const ALL: &'static [Setting] = &[$(Setting::[<$field:camel>]),*];
                fn key(self) -> &'static str {
                    Setting::key(self)
                }
            }
        }

        impl $crate::SettingsSchema for $name {
            type Setting = Setting;
            const SCHEMA: &'static [$crate::SettingSpec] = &[$($crate::SettingSpec {
                key: $key,
                label: $label,
                kind: $crate::settings!(@kind $type $(, $range)?),
                default: $default as i64,
            },)*];
            const HELP: &'static [&'static str] = &[$(concat!($($help),+).trim_ascii()),*];
            fn get(&self, index: usize) -> i64 {
                let values = [$($crate::settings::Value::to_integer(self.$field)),*];
                values.get(index).copied().unwrap_or(0)
            }
            fn put(&mut self, index: usize, value: i64) {
                // A macro cannot number its fields, so they are counted as the code runs.
                let mut indices = 0..;
                $(if indices.next() == Some(index) {
                    self.$field = $crate::settings::Value::from_integer(value);
                })*
            }
            fn new() -> Self {
                $name { $($field: $crate::settings::Value::from_integer($default as i64)),* }
            }
        }
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    crate::choice! {
        enum Routing {
            Any = ("any", "Any server"),
            Shard = ("shard", "The user’s server"),
        }
    }

    settings! {
        struct Sample {
            /// How long a client
            /// waits.
            #[setting("timeout", "Timeout", Kind::linear(0, 5_000))]
            timeout: Millis = 300,
            /// Where requests go.
            #[setting("to", "Routing")]
            routing: Routing = Routing::Shard,
            /// Whether clients retry.
            #[setting("retry", "Retries")]
            retries: bool = false,
        }
    }

    impl SettingRules for Sample {}

    #[test]
    fn typed_fields_are_set_by_the_words_of_links() {
        let mut sample = Sample::new();
        assert_eq!(
            sample,
            Sample { timeout: Millis(300), routing: Routing::Shard, retries: false }
        );

        for (index, word) in ["2000", "any", "on"].into_iter().enumerate() {
            sample.set(index, Sample::SCHEMA[index].read(word).unwrap());
        }
        assert_eq!(sample, Sample { timeout: Millis(2_000), routing: Routing::Any, retries: true });
        assert_eq!(Sample::SCHEMA[0].show(sample.get(0)), "2,000 ms");
        assert_eq!(Sample::HELP[0], "How long a client waits.");
        // Each field is hashed as its integer, whatever its type.
        assert_eq!(sim::digest(&sample), sim::digest(&(2_000i64, 0i64, 1i64)));
    }

    #[test]
    fn an_assignment_is_spelt_as_in_a_link() {
        let assignments = [Setting::Routing.to(Routing::Any), Setting::Timeout.to(Millis(20))];
        let mut parameters = Vec::new();
        for spec in Sample::SCHEMA {
            if let Some(value) = spec.value_in(&assignments) {
                parameters.push(format!("{}={}", spec.key, spec.write(value)));
            }
        }
        assert_eq!(parameters, ["timeout=20", "to=any"]);
    }

    #[test]
    fn a_number_may_have_thousands_separators_in_the_right_places() {
        let spec = SettingSpec {
            key: "keys",
            label: "Keys",
            kind: Kind::linear(-5_000_000, 5_000_000),
            default: 1,
        };
        for (text, value) in [
            ("12000", 12_000),
            ("12,000", 12_000),
            (" 1 234 567 ", 1_234_567),
            ("7", 7),
            ("-1,000", -1_000),
            ("1234", 1_234),
        ] {
            assert_eq!(spec.typed(text).value, Some(value), "{text}");
        }
        for text in ["1,5", "1,50", "12,0000", ",500", "1,,000", "", "1.5", "1,000.5", "٣"] {
            assert!(spec.typed(text).value.is_none(), "{text}");
        }
    }
}
