//! User actions shared by all request-flow explainers. Faults have the same names as in the
//! `cluster` crate.

use crate::{Health, Place, System};
use explainer::words::{no_such, within};
use explainer::{ActionButton, Event, LinkAction, Tone};
use sketch::Text;

/// The most requests in one burst.
pub const MAX_BURST_SIZE: u32 = 500;
/// The largest factor for a server's service time.
pub const MAX_SLOWDOWN: u32 = 100;

/// An action available in every request-flow explainer. Server numbers are 1-based, as in URLs.
#[derive(Clone, Copy)]
pub enum Common {
    /// This many requests arrive at once.
    Burst(u32),
    SetHealth(u32, Health),
    /// `(server, factor)`: multiplies the server's service time.
    Slow(u32, u32),
}

/// A topic's action: either its own or a `Common` one. `actions!` implements this.
pub trait Act: From<Common> {
    fn common(&self) -> Option<Common>;
}

/// An action that has just been taken, and what the log says of it.
pub struct RecentAction<'a, A> {
    pub action: &'a A,
    pub event: &'a Event,
}

impl<A: Act> RecentAction<'_, A> {
    pub fn note(&self) -> Text {
        Text::note(&format!("{} {}", self.event.head, self.event.text)).or(&self.event.head)
    }

    /// The index of the server that the action has changed.
    pub fn station(&self) -> Option<usize> {
        match self.action.common()? {
            Common::SetHealth(number, _) | Common::Slow(number, _) => {
                (number as usize).checked_sub(1)
            }
            Common::Burst(_) => None,
        }
    }
}

/// Defines a topic's action enum from the given variants plus the shared actions in `Common`.
#[macro_export]
macro_rules! actions {
    ($vis:vis enum $name:ident { $($(#[$doc:meta])* $own:ident $(($($value:ty),*))?,)* }) => {
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "kebab-case")]
        $vis enum $name {
            $($(#[$doc])* $own $(($($value),*))?,)*
            Burst(u32),
            Crash(u32),
            Fail(u32),
            Restart(u32),
            Slow(u32, u32),
        }
        impl ::explainer::LinkAction for $name {}
        impl From<$crate::Common> for $name {
            fn from(common: $crate::Common) -> $name {
                use $crate::{Common, Health};
                match common {
                    Common::Burst(count) => $name::Burst(count),
                    Common::SetHealth(number, Health::Down) => $name::Crash(number),
                    Common::SetHealth(number, Health::Failing) => $name::Fail(number),
                    Common::SetHealth(number, Health::Up) => $name::Restart(number),
                    Common::Slow(number, factor) => $name::Slow(number, factor),
                }
            }
        }
        impl $crate::Act for $name {
            fn common(&self) -> Option<$crate::Common> {
                use $crate::{Common, Health};
                match *self {
                    $name::Burst(count) => Some(Common::Burst(count)),
                    $name::Crash(number) => Some(Common::SetHealth(number, Health::Down)),
                    $name::Fail(number) => Some(Common::SetHealth(number, Health::Failing)),
                    $name::Restart(number) => Some(Common::SetHealth(number, Health::Up)),
                    $name::Slow(number, factor) => Some(Common::Slow(number, factor)),
                    $($name::$own { .. } => None,)*
                }
            }
        }
    };
}

impl System {
    fn station_index(&self, number: u32) -> Result<usize, String> {
        let index = (number as usize).checked_sub(1).filter(|index| *index < self.stations.len());
        index.ok_or_else(|| no_such("server", number, self.stations.len()))
    }

    pub(crate) fn change_server_health(
        &mut self,
        number: u32,
        health: Health,
    ) -> Result<(), String> {
        let index = self.station_index(number)?;
        self.set_health(index, health);
        let (tone, does, text) = match health {
            Health::Up if self.now < self.stalled_until => {
                (Tone::Plain, "restarts", "It works once the stall is over.")
            }
            Health::Up if self.stations[index].slow > 1 => {
                (Tone::Plain, "restarts", "It is still slow.")
            }
            Health::Up => (Tone::Plain, "is healthy again", "It works on whatever it is given."),
            Health::Down => (
                Tone::Bad,
                "crashes",
                "It drops all that it was working on, and takes nothing new.",
            ),
            Health::Failing => (
                Tone::Bad,
                "fails fast",
                "It takes every request and responds at once, with an error.",
            ),
        };
        self.log_server_event(tone, index, does, text);
        Ok(())
    }

    pub(crate) fn slow_down(&mut self, number: u32, factor: u32) -> Result<(), String> {
        let index = self.station_index(number)?;
        self.stations[index].slow =
            within(factor, 1..=MAX_SLOWDOWN, "the factor for a server’s service time")?;
        let is_up = self.stations[index].health == Health::Up;
        let is_slow = factor > 1;
        let tone = if is_slow { Tone::Warn } else { Tone::Plain };
        let still_broken = "For now, it is still broken.";
        let (does, text) = match (is_up, is_slow) {
            (true, false) => ("is no longer slowed down", "New work takes its usual time."),
            (true, true) => ("becomes slow", &*format!("New work takes {factor} times as long.")),
            (false, false) => ("will be fast after a restart", still_broken),
            (false, true) => ("will be slow after a restart", still_broken),
        };
        self.log_server_event(tone, index, does, text);
        Ok(())
    }

    /// Buttons that inject faults into each server. They appear while the server is selected, or
    /// always for the server `featured`.
    pub fn fault_buttons<A: Act + LinkAction>(
        &self,
        featured: Option<usize>,
    ) -> Vec<ActionButton<A>> {
        let mut buttons = Vec::new();
        for (index, station) in self.stations.iter().enumerate() {
            let number = index as u32 + 1;
            let letter = Place::letter(index);
            let button = |label: String, action: Common, key| {
                ActionButton::new(&label, A::from(action), key)
            };
            let set_health = |health| Common::SetHealth(number, health);
            let crash = button(format!("Crash {letter}"), set_health(Health::Down), 'c');
            let faults = match station.health {
                Health::Up if station.slow == 1 => vec![
                    crash,
                    button(format!("Slow {letter} down"), Common::Slow(number, 5), 'l'),
                    button(format!("Make {letter} fail"), set_health(Health::Failing), 'f'),
                ],
                Health::Up => {
                    vec![crash, button(format!("Speed {letter} up"), Common::Slow(number, 1), 'l')]
                }
                Health::Down | Health::Failing => {
                    vec![button(format!("Restart {letter}"), set_health(Health::Up), 'b')]
                }
            };

            for fault in faults {
                if featured == Some(index) {
                    buttons.push(ActionButton { key: None, ..fault.clone() });
                }
                buttons.push(fault.about(Place::Station(index).subject()));
            }
        }
        buttons
    }
}
