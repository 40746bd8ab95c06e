//! The optional layers of a picture. They are called parts after the `Parts:` property of lessons,
//! which lists them by key. Drawing code uses the enum that `parts!` defines.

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
    /// A part that the reader switches on and off in Explore.
    pub const fn button(key: &'static str, label: &'static str) -> Part {
        Part { key, label, is_shown_first: false }
    }

    /// A part without a button. With it, a step chooses what the note speaks of, or hides what is
    /// idle.
    pub const fn for_steps(key: &'static str) -> Part {
        Part::button(key, "")
    }

    /// Explore opens with this part.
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
    ($(#[$meta:meta])* $vis:vis enum $name:ident { $($(#[$about:meta])* $variant:ident = $part:expr,)+ }) => {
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

        const _: () = assert!($name::ALL.len() <= $crate::Parts::MOST, "a picture has at most 31 optional parts");
    };
}

/// A set of optional parts of the picture, stored by their indexes in `Drawing::PARTS`. Code that
/// serves every topic knows no topic's enum, so it passes that list as `all`.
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
    /// The key of a part that every picture has: its note is left out, which would give an answer
    /// away.
    pub const HIDE_NOTE: &str = "hide-note";
    const HIDE_NOTE_BIT: usize = Parts::MOST;

    /// The keys that a step or an exercise may name.
    pub fn keys(all: &[Part]) -> Vec<&'static str> {
        all.iter().map(|part| part.key).chain([Parts::HIDE_NOTE]).collect()
    }

    /// The parts that a step or an exercise names.
    pub fn named(all: &[Part], keys: &[&str]) -> Parts {
        let own = Parts::matching(all, &|part| keys.contains(&part.key));
        own.with_bit(Parts::HIDE_NOTE_BIT, keys.contains(&Parts::HIDE_NOTE))
    }

    /// The parts with which Explore opens.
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

    /// `has` for kits and the page. A part that the topic does not list is in no set.
    pub fn has_listed(self, all: &[Part], part: &Part) -> bool {
        self.0 & Parts::named(all, &[part.key]).0 != 0
    }

    /// The set after a press of the part's button.
    pub fn toggled(self, all: &[Part], part: &Part) -> Parts {
        Parts(self.0 ^ Parts::named(all, &[part.key]).0)
    }

    /// Those of the set that a reader can switch off.
    pub fn with_buttons(self, all: &[Part]) -> Parts {
        let others = Parts::matching(all, &|part| !part.has_button());
        Parts(self.0 & !others.0).with_bit(Parts::HIDE_NOTE_BIT, false)
    }

    pub const fn bits(self) -> u32 {
        self.0
    }

    pub const fn of_bits(bits: u32) -> Parts {
        Parts(bits)
    }

    fn matching(all: &[Part], is_wanted: &dyn Fn(&Part) -> bool) -> Parts {
        all.iter()
            .enumerate()
            .fold(Parts::NONE, |parts, (index, part)| parts.with_bit(index, is_wanted(part)))
    }

    const fn has_bit(self, index: usize) -> bool {
        self.0 >> index & 1 == 1
    }

    const fn with_bit(self, index: usize, is_set: bool) -> Parts {
        let bit = 1 << index;
        Parts(if is_set { self.0 | bit } else { self.0 & !bit })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
