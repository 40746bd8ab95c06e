//! Explainer settings. One schema drives the form, the URL parameters and the reference. A topic
//! sees typed fields; the form and links see each value as an integer.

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
            Kind::Number { min, max, log, unit: own, measure } if own.is_empty() => {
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SettingSpec {
    /// The setting's URL parameter name.
    pub key: &'static str,
    pub label: &'static str,

    pub kind: Kind,
    pub default: i64,
}

/// A topic has a setting with this key for what the seed must not change, because released links
/// rely on it.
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
    /// Whether these settings have a use for the `seed`, or for the text action or optional part
    /// with this name.
    fn has_use_for(&self, _name: &str) -> bool {
        true
    }
    /// Whether these settings give a run that can be played, rather than a result that stands
    /// still.
    fn plays(&self) -> bool {
        true
    }
    /// Warnings about surprising interactions between settings.
    fn caveats(&self) -> Vec<(Self::Setting, String)> {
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
    fn get(&self, i: usize) -> i64;
    /// Stores a value that is within the setting's range.
    fn put(&mut self, i: usize, value: i64);
    fn new() -> Self;
    /// Stores `value`, clamped to the setting's range.
    fn set(&mut self, i: usize, value: i64) {
        if let Some(spec) = Self::SCHEMA.get(i) {
            self.put(i, spec.clamp(value));
        }
    }
}

impl SettingSpec {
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

    /// Formats `value` for a URL.
    pub fn write(&self, value: i64) -> String {
        match self.kind {
            Kind::Number { .. } => value.to_string(),
            Kind::Choice(options) => usize::try_from(value)
                .ok()
                .and_then(|i| options.get(i))
                .map_or(String::new(), |o| o.0.to_string()),
        }
    }

    /// Formats `value` for display.
    pub fn show(&self, value: i64) -> String {
        match self.kind {
            Kind::Number { .. } => self.with_unit(&crate::grouped(value)),
            Kind::Choice(options) => usize::try_from(value)
                .ok()
                .and_then(|i| options.get(i))
                .map_or(String::new(), |o| o.1.to_string()),
        }
    }

    /// Reads a value from a link. If it is out of range, the error holds the nearest value and
    /// names the range.
    pub fn read(&self, text: &str) -> Result<i64, (Option<i64>, String)> {
        match self.kind {
            Kind::Number { .. } => (crate::link_parsers::installed().number)(self, text),
            Kind::Choice(options) => {
                match options.iter().position(|option| option.0.eq_ignore_ascii_case(text)) {
                    Some(i) => Ok(i as i64),
                    None => {
                        let words: Vec<&str> = options.iter().map(|option| option.0).collect();
                        Err((
                            None,
                            format!(
                                "there is no choice “{}”: the choices are {}",
                                link::shorten(text),
                                words.join(", ")
                            ),
                        ))
                    }
                }
            }
        }
    }

    fn unit(&self) -> &'static str {
        match self.kind {
            Kind::Number { unit, .. } => unit.trim_start(),
            Kind::Choice(_) => "",
        }
    }

    fn with_unit(&self, number: &str) -> String {
        let space = if self.unit().starts_with(char::is_alphabetic) { " " } else { "" };
        [number, space, self.unit()].concat()
    }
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
            fn get(&self, i: usize) -> i64 {
                [$($crate::settings::Value::to_integer(self.$field)),*].get(i).copied().unwrap_or(0)
            }
            fn put(&mut self, i: usize, value: i64) {
                let mut indices = 0..;
                $(if indices.next() == Some(i) {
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
        for (i, word) in ["2000", "any", "on"].into_iter().enumerate() {
            sample.set(i, Sample::SCHEMA[i].read(word).unwrap());
        }
        assert_eq!(sample, Sample { timeout: Millis(2_000), routing: Routing::Any, retries: true });
        assert_eq!(Sample::SCHEMA[0].show(sample.get(0)), "2,000 ms");
        assert_eq!(Sample::HELP[0], "How long a client waits.");
        assert_eq!(sim::digest(&sample), sim::digest(&(2_000i64, 0i64, 1i64)));
    }

    #[test]
    fn an_assignment_is_spelt_as_in_a_link() {
        let assignments = [Setting::Routing.to(Routing::Any), Setting::Timeout.to(Millis(20))];
        let spelt = |spec: &SettingSpec| {
            Some(format!("{}={}", spec.key, spec.write(spec.value_in(&assignments)?)))
        };
        assert_eq!(
            Sample::SCHEMA.iter().filter_map(spelt).collect::<Vec<_>>(),
            ["timeout=20", "to=any"]
        );
    }

    #[test]
    fn thousands_may_stand_apart() {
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
