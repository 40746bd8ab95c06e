//! The types that a field of `settings!` can have. Each converts to and from an `i64`, which is how
//! the page and links handle every setting.

use sim::{MS, Micros, SECOND};

/// The type of a setting's field. Every integer within the setting's range represents one value.
pub trait Value: Copy {
    /// What the form writes after a number.
    const UNIT: &'static str = "";
    fn from_integer(integer: i64) -> Self;
    fn to_integer(self) -> i64;
}

/// A setting with a few named options: `bool`, or an enum from `choice!`.
pub trait Choice: Value {
    /// The word in links and the label of each option, in the order of their integers.
    const OPTIONS: &'static [(&'static str, &'static str)];

    fn all() -> impl Iterator<Item = Self> {
        (0..Self::OPTIONS.len() as i64).map(Self::from_integer)
    }
    /// The option's word in links.
    fn word(self) -> &'static str {
        Self::OPTIONS.get(self.to_integer() as usize).map_or("", |(word, _)| word)
    }
    fn label(self) -> &'static str {
        Self::OPTIONS.get(self.to_integer() as usize).map_or("", |(_, label)| label)
    }
}

impl Value for bool {
    fn from_integer(integer: i64) -> bool {
        integer != 0
    }
    fn to_integer(self) -> i64 {
        self.into()
    }
}

impl Choice for bool {
    const OPTIONS: &'static [(&'static str, &'static str)] = &[("off", "Off"), ("on", "On")];
}

/// Implements `Value` for integer types. A setting's range keeps its values within its type, so the
/// conversions do not fail in practice.
macro_rules! integer_values {
    ($($type:ty),*) => {$(
        impl Value for $type {
            fn from_integer(integer: i64) -> $type {
                integer.try_into().unwrap_or_default()
            }
            fn to_integer(self) -> i64 {
                self.try_into().unwrap_or(i64::MAX)
            }
        }
    )*};
}

integer_values!(i32, u32, u64, usize, i64);

/// Defines a newtype around `u64` for each name, with the unit that the form shows.
macro_rules! unit_types {
    ($($(#[$meta:meta])* $name:ident $unit:literal),*) => {$(
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub u64);

        impl $name {
            /// Many settings use 0 for “off” or “no limit”.
            pub fn is_zero(self) -> bool {
                self.0 == 0
            }
        }

        impl Value for $name {
            const UNIT: &'static str = $unit;
            fn from_integer(integer: i64) -> $name {
                $name(u64::from_integer(integer))
            }
            fn to_integer(self) -> i64 {
                self.0.to_integer()
            }
        }
    )*};
}

unit_types! {
    /// A duration in whole milliseconds.
    Millis "ms",
    /// A duration in whole seconds.
    Seconds "s",
    /// A whole percentage.
    Percent "%"
}

impl Millis {
    pub fn micros(self) -> Micros {
        self.0 * MS
    }
}

impl Seconds {
    pub fn micros(self) -> Micros {
        self.0 * SECOND
    }
}

impl Percent {
    /// 0.25 for 25%.
    pub fn fraction(self) -> f64 {
        self.0 as f64 / 100.0
    }
}

/// Defines the enum of a setting with named options. Each variant has its word in links, and its
/// label. Add new variants at the end, because the digests of runs depend on the order.
///
/// ```text
/// choice! {
///     pub enum Routing {
///         Any = ("any", "Each running server in turn"),
///         Shard = ("shard", "The server of their user"),
///     }
/// }
/// ```
#[macro_export]
macro_rules! choice {
    ($(#[$meta:meta])* $vis:vis enum $name:ident {
        $($(#[$about:meta])* $variant:ident = ($word:literal, $label:literal),)+
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        $vis enum $name { $($(#[$about])* $variant,)+ }

        impl $crate::settings::Value for $name {
            fn from_integer(integer: i64) -> $name {
                // An integer out of range gives the nearest variant.
                let variants = [$($name::$variant),+];
                let index = usize::try_from(integer).unwrap_or(0).min(variants.len() - 1);
                variants[index]
            }
            fn to_integer(self) -> i64 {
                self as i64
            }
        }

        impl $crate::settings::Choice for $name {
            const OPTIONS: &'static [(&'static str, &'static str)] = &[$(($word, $label)),+];
        }
    };
}
