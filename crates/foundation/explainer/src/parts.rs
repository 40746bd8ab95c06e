//! The optional layers of a picture, such as a table that is drawn only on request. They are called
//! parts after the `Parts:` property of lessons, which lists them by key.
//!
//! A topic's drawing code uses the enum that `parts!` defines. A *kit* (a framework that several
//! topics share) and the page do not know that enum, and use the list `Drawing::PARTS` instead.

/// An optional part of the picture. It is drawn when the reader or a lesson asks for it, or when an
/// event is about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    /// The name that lessons use for the part.
    pub key: &'static str,
    /// The label of the button that shows the part. Empty if only steps ask for it.
    pub label: &'static str,
    is_shown_first: bool,
}

impl Part {
    /// A part that the user switches on and off with a button, on the Explore screen.
    pub const fn button(key: &'static str, label: &'static str) -> Part {
        Part { key, label, is_shown_first: false }
    }

    /// A part without a button, which only a lesson's step can switch on. With it, a step chooses
    /// what the picture's note is about, or hides what is idle.
    pub const fn for_steps(key: &'static str) -> Part {
        Part::button(key, "")
    }

    /// Switches the part on by default.
    pub const fn shown_first(self) -> Part {
        Part { is_shown_first: true, ..self }
    }

    pub fn has_button(&self) -> bool {
        !self.label.is_empty()
    }
}

/// The enum of a picture's optional parts. `parts!` implements it.
pub trait OptionalPart: Copy {
    /// The index in `Drawing::PARTS`.
    fn index(self) -> usize;
    fn key(self) -> &'static str;
}

/// Defines the enum of a picture's optional parts, and its constant `PARTS` for `Drawing::PARTS`.
/// Explore has the buttons in this order. More than `Parts::MOST` variants do not compile.
///
/// ```text
/// parts! {
///     pub enum Extra {
///         Lag = Part::button("lag", "Lag").shown_first(),
///         CloseUp = Part::for_steps("close-up"),
///         Sequence = cluster::SEQUENCE,
///     }
/// }
/// ```
#[macro_export]
macro_rules! parts {
    ($(#[$meta:meta])* $vis:vis enum $name:ident {
        $($(#[$about:meta])* $variant:ident = $part:expr,)+
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $vis enum $name { $($(#[$about])* $variant,)+ }

        impl $name {
            $vis const ALL: &'static [$name] = &[$($name::$variant),+];
            $vis const PARTS: &'static [$crate::Part] = &[$($part),+];
        }

        impl $crate::OptionalPart for $name {
            fn index(self) -> usize {
                self as usize
            }
            fn key(self) -> &'static str {
                $name::PARTS[self as usize].key
            }
        }

        const _: () = assert!(
            $name::ALL.len() <= $crate::Parts::MOST,
            "a picture has at most 31 optional parts"
        );
    };
}

/// A set of optional parts, with one bit for each index in `Drawing::PARTS`. Methods for code that
/// knows no topic's enum take that list as `all`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Parts(u32);

impl Parts {
    /// The parameter of a shared link that lists the parts to show. The page reads it, and the run
    /// ignores it.
    pub const LINK_KEY: &str = "picture.layers";
    /// How many parts a picture may have. The remaining bit is for `HIDE_NOTE`.
    pub const MOST: usize = u32::BITS as usize - 1;
    pub const NONE: Parts = Parts(0);
    pub const ALL: Parts = Parts(u32::MAX).with_bit(Parts::HIDE_NOTE_BIT, false);
    /// The key of a part that every picture has. It hides the picture's note, which could give away
    /// the answer to a question.
    pub const HIDE_NOTE: &str = "hide-note";
    const HIDE_NOTE_BIT: usize = Parts::MOST;

    /// The keys that a step or an exercise may name.
    pub fn keys(all: &[Part]) -> Vec<&'static str> {
        all.iter().map(|part| part.key).chain([Parts::HIDE_NOTE]).collect()
    }

    /// The parts that a step or an exercise names.
    pub fn named(all: &[Part], keys: &[&str]) -> Parts {
        let listed = Parts::matching(all, &|part| keys.contains(&part.key));
        listed.with_bit(Parts::HIDE_NOTE_BIT, keys.contains(&Parts::HIDE_NOTE))
    }

    /// The parts that are switched on by default.
    pub fn first(all: &[Part]) -> Parts {
        Parts::matching(all, &|part| part.is_shown_first)
    }

    pub fn has(self, part: impl OptionalPart) -> bool {
        self.has_bit(part.index())
    }

    pub fn with(self, part: impl OptionalPart, is_drawn: bool) -> Parts {
        self.with_bit(part.index(), is_drawn)
    }

    pub const fn hides_note(self) -> bool {
        self.has_bit(Parts::HIDE_NOTE_BIT)
    }

    /// Like `has`, for kits and the page. A part that the topic does not list is in no set.
    pub fn has_listed(self, all: &[Part], part: &Part) -> bool {
        let only_part = Parts::named(all, &[part.key]);
        self.bits() & only_part.bits() != 0
    }

    /// The set after a press of the part's button.
    pub fn toggled(self, all: &[Part], part: &Part) -> Parts {
        let only_part = Parts::named(all, &[part.key]);
        Parts(self.bits() ^ only_part.bits())
    }

    /// The set without the parts that have no button, which the user could not switch off.
    pub fn with_buttons(self, all: &[Part]) -> Parts {
        let without_button = Parts::matching(all, &|part| !part.has_button());
        Parts(self.bits() & !without_button.bits()).with_bit(Parts::HIDE_NOTE_BIT, false)
    }

    pub const fn bits(self) -> u32 {
        self.0
    }

    pub const fn of_bits(bits: u32) -> Parts {
        Parts(bits)
    }

    fn matching(all: &[Part], is_wanted: &dyn Fn(&Part) -> bool) -> Parts {
        let mut parts = Parts::NONE;
        for (index, part) in all.iter().enumerate() {
            parts = parts.with_bit(index, is_wanted(part));
        }
        parts
    }

    const fn has_bit(self, index: usize) -> bool {
        (self.0 >> index) & 1 == 1
    }

    const fn with_bit(self, index: usize, is_set: bool) -> Parts {
        let bit = 1 << index;
        Parts(if is_set { self.0 | bit } else { self.0 & !bit })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A part that a kit defines, and a topic adds to its own list.
    const OF_KIT: Part = Part::button("map", "Map");

    parts! {
        enum Extra {
            Lag = Part::button("lag", "Lag"),
            CloseUp = Part::for_steps("close-up"),
            Map = OF_KIT.shown_first(),
        }
    }

    fn members(parts: Parts) -> Vec<Extra> {
        Extra::ALL.iter().copied().filter(|part| parts.has(*part)).collect()
    }

    #[test]
    fn the_keys_of_a_step_choose_their_variants() {
        let parts = Parts::named(Extra::PARTS, &["close-up", "hide-note", "lag"]);
        assert_eq!(members(parts), [Extra::Lag, Extra::CloseUp]);
        assert!(parts.hides_note());
        assert_eq!(parts.with_buttons(Extra::PARTS), Parts::NONE.with(Extra::Lag, true));
    }

    #[test]
    fn a_kit_finds_its_part_wherever_the_topic_lists_it() {
        let first = Parts::first(Extra::PARTS);
        assert_eq!(members(first), [Extra::Map]);
        assert!(first.has_listed(Extra::PARTS, &OF_KIT));
        assert_eq!(first.toggled(Extra::PARTS, &OF_KIT), Parts::NONE);
        assert!(!Parts::ALL.has_listed(&Extra::PARTS[..2], &OF_KIT));
    }
}
