//! User actions shared by all request-flow explainers. Faults have the same names as in the
//! `cluster` crate.

use crate::{Health, Place, System};
use explainer::words::{no_such, within};
use explainer::{ActionButton, Event, LinkAction, Tone};
use sketch::Text;

/// The most requests in one burst.
pub const LARGEST_BURST: u32 = 500;
/// The largest factor for a server's service time.
pub const LARGEST_SLOWDOWN: u32 = 100;

/// An action available in every request-flow explainer. Server numbers are 1-based, as in URLs.
#[derive(Clone, Copy)]
pub enum Common {
    /// This many requests arrive at once.
    Burst(u32),
    SetHealth(u32, Health),
    /// `(server, factor)`: multiplies the server's service time.
    Slow(u32, u32),
}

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
            within(factor, 1..=LARGEST_SLOWDOWN, "the factor for a server’s service time")?;
        let is_up = self.stations[index].health == Health::Up;
        let (tone, does) = match factor {
            1 if is_up => (Tone::Plain, "is no longer slowed down"),
            1 => (Tone::Plain, "will be fast after a restart"),
            _ if is_up => (Tone::Warn, "becomes slow"),
            _ => (Tone::Warn, "will be slow after a restart"),
        };
        let text = match factor {
            _ if !is_up => "For now, it is still broken.",
            1 => "New work takes its usual time.",
            _ => &format!("New work takes {factor} times as long."),
        };
        self.log_server_event(tone, index, does, text);
        Ok(())
    }

    /// Buttons that inject faults into each server. They appear while the server is selected, or
    /// always for the server `featured`.
    pub(crate) fn fault_offers<A: Act + LinkAction>(
        &self,
        featured: Option<usize>,
    ) -> Vec<ActionButton<A>> {
        let mut offers = Vec::new();
        for (index, station) in self.stations.iter().enumerate() {
            let number = index as u32 + 1;
            let letter = Place::letter(index);
            let offer = |label: String, action: Common, key| {
                ActionButton::new(&label, A::from(action), key)
            };
            let crash =
                offer(format!("Crash {letter}"), Common::SetHealth(number, Health::Down), 'c');
            let faults = match station.health {
                Health::Up if station.slow == 1 => vec![
                    crash,
                    offer(format!("Slow {letter} down"), Common::Slow(number, 5), 'l'),
                    offer(
                        format!("Make {letter} fail"),
                        Common::SetHealth(number, Health::Failing),
                        'f',
                    ),
                ],
                Health::Up => {
                    vec![crash, offer(format!("Speed {letter} up"), Common::Slow(number, 1), 'l')]
                }
                Health::Down | Health::Failing => {
                    vec![offer(
                        format!("Restart {letter}"),
                        Common::SetHealth(number, Health::Up),
                        'b',
                    )]
                }
            };
            for fault in faults {
                if featured == Some(index) {
                    offers.push(ActionButton { key: None, ..fault.clone() });
                }
                offers.push(fault.about(Place::Station(index).subject()));
            }
        }
        offers
    }
}
