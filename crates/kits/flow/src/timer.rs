//! The kinds of timer that a topic can set.

/// The type of `Topic::Timer`. Pending timers are stored by id, so that `System` is the same
/// code for all topics.
pub trait Timer: Sized {
    /// The digests of runs depend on this number.
    fn id(self) -> u8;
    fn from_id(id: u8) -> Option<Self>;
}

/// Defines an enum that implements `Timer`. Add new variants at the end, because their order gives
/// their ids.
#[macro_export]
macro_rules! timers {
    ($(#[$meta:meta])* $vis:vis enum $name:ident { $($(#[$doc:meta])* $variant:ident,)+ }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $vis enum $name { $($(#[$doc])* $variant,)+ }

        impl $crate::Timer for $name {
            fn id(self) -> u8 {
                self as u8
            }
            fn from_id(id: u8) -> Option<$name> {
                [$($name::$variant),+].get(usize::from(id)).copied()
            }
        }
    };
}
