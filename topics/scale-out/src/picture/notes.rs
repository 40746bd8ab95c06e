//! Chooses the picture's one *note*: a sentence with a line to the component that it is about. In
//! order of priority, it describes a failure, a bottleneck, the latest change, or the part that is
//! shown close up.
//!
//! Strings such as `"database_load"` name lines of the sheet (see `crate::sheet`).

use super::labels::is_over;
use super::ocean::ALL_TRIPS_WATCHED;
use super::{Extra, Picture};
use crate::stages::Stage;
use crate::world::{Failure, MAX_MACHINE_SIZE, users_in_words};
use explainer::map::Component::{self, *};
use explainer::words::whole_percent;
use sketch::Text;

/// The component that a note points at, and its words.
type Note = (Component, String);

impl Picture<'_> {
    pub(super) fn draw_note(&mut self) {
        let notes = [
            self.failure_note(),
            self.bottleneck_note(),
            self.change_note(),
            self.calm_note(),
            self.data_note(),
        ];
        // Take the first note whose component is in the picture.
        let with_target =
            |(component, words): Note| Some((self.note_targets[component as usize]?, words));
        let Some((note_target, words)) = notes.into_iter().flatten().find_map(with_target) else {
            return;
        };
        let text = match self.latest_action() {
            Some(action) => Text::note(&format!("{action} {words}")).or(&words),
            None => Text::note(&words),
        };
        self.sketch.note(self.layout.note, text, note_target);
    }

    /// Names the latest action, unless the rest of the note is sure to be about it.
    fn latest_action(&self) -> Option<String> {
        let before = &self.world.before.as_ref()?.system;
        let now = &self.world.system;
        if now.users != before.users {
            Some(format!("Now {}.", users_in_words(now.users)))
        } else if now.machine_size != before.machine_size {
            Some(format!("Machines are now {}× their first size.", now.machine_size))
        } else if now.hot_percent != before.hot_percent {
            Some(
                if now.hot_percent > 0 { "A celebrity posts." } else { "The hot key is spread." }
                    .into(),
            )
        } else if now.failure.is_none() && before.failure.is_some() {
            Some("Repaired.".into())
        } else if now.failure.is_some() || self.bottleneck_note().is_some() {
            Some(format!("Added: {}.", Stage::of(self.world.newest?)?.name))
        } else {
            None
        }
    }

    /// Where a note about the distant users points: at their round trips if the note is below
    /// them.
    fn distance_subject(&self) -> Component {
        if self.layout.shows(Extra::Trips) && !self.layout.is_overview { SecondSite } else { Dns }
    }

    fn failure_note(&self) -> Option<Note> {
        let load = whole_percent(self.value("database_load"));
        let failure = self.world.system.failure?;
        let is_one_machine = !self.has(Database);
        if failure != Failure::Site && is_one_machine && self.world.unreachable() > 0.0 {
            let words = "However large it is, one machine is a single point of failure.";
            return Some((Web, words.into()));
        }

        Some(match failure {
            Failure::Site if self.has(SecondSite) => {
                (Dns, "DNS sends everybody across the ocean, to the second data centre.".into())
            }
            Failure::Site => (Dns, "DNS knows no other address. Every request fails.".into()),

            Failure::Web if !self.has(Balancer) => {
                (Web, "The only web server is down. Every request fails.".into())
            }
            Failure::Web if self.has(Sessions) => {
                (Sessions, "A server is down, but all sessions are safe in the store.".into())
            }
            Failure::Web => (
                Web,
                format!(
                    "One server took the sessions of {} of the users with it.",
                    whole_percent(self.world.logged_out() as f32)
                ),
            ),
            Failure::Database if !self.has(Replicas) => {
                (Database, "This database has no replica that could take over.".into())
            }
            Failure::Database if self.is_hot_row_overloaded() => (
                Database,
                format!("A replica is the new primary, and the hot key loads it to {load}."),
            ),
            Failure::Database => (
                Database,
                format!(
                    "A replica is the new primary. With one machine fewer, the load is {load}."
                ),
            ),
            Failure::Cache => {
                (Database, "Every read gets past the empty cache, and lands here.".into())
            }
        })
    }

    fn bottleneck_note(&self) -> Option<Note> {
        let over = |line| is_over(self.value(line)).then(|| whole_percent(self.value(line)));
        if let Some(load) = over("web_load") {
            return Some(match self.world.system.machine_size {
                MAX_MACHINE_SIZE => {
                    (Web, "Requests pile up, even on the largest machine on sale.".into())
                }
                _ => (
                    Web,
                    format!("The machine needs {load} of its capacity. The excess has to wait."),
                ),
            });
        }
        if let Some(load) = over("database_load") {
            // The load of a database is the highest of those from writes, reads and data.
            let is_limiting = |line| self.value(line) >= self.value("database_load");
            let words = if self.is_hot_row_overloaded() {
                let share = self.world.system.hot_percent;
                format!("Likes pile up here: one row gets {share}% of all writes.")
            } else if is_limiting("write_load") && self.has(Replicas) {
                "Writes pile up. Replicas cannot help: each must repeat them all.".into()
            } else if is_limiting("write_load") {
                format!("Writes need {load} of a database machine.")
            } else if is_limiting("read_load") && !self.has(Replicas) {
                "Reads pile up: the web servers ask too much of one database.".into()
            } else if is_limiting("read_load") {
                format!("Even with replicas, the reads need {load} of each machine.")
            } else {
                format!("The data needs {load} of a machine’s disk.")
            };
            return Some((Database, words));
        }
        over("link_load").map(|load| {
            (Cdn, format!("The files need {load} of the link. They jam in front of it."))
        })
    }

    fn change_note(&self) -> Option<Note> {
        if self.has_spread_hot_row() && self.has(Shards) {
            return Some((Database, "Every shard now counts a part of the likes.".into()));
        }
        let newest = self.world.newest?;
        let (subject, words) = match newest {
            Database => (Database, "The database has a machine of its own.".into()),
            Balancer => (
                Balancer,
                format!(
                    "The load balancer spreads the requests over {} servers.",
                    self.format_count("web_servers")
                ),
            ),
            Replicas => (
                Replicas,
                "The primary copies each write to its replicas. They share the reads.".into(),
            ),
            Cache => (
                Cache,
                format!(
                    "The cache answers {}% of the reads. Only {} a second get past.",
                    self.world.settings.hit_ratio.0,
                    self.format_value("database_reads")
                ),
            ),
            Cdn => {
                (Cdn, "The files now come from servers near the users, and spare the link.".into())
            }
            Sessions => (Sessions, "All web servers read the sessions from one store.".into()),
            Queue => (Queue, "Jobs from the peak wait here until a quiet hour.".into()),
            SecondSite => (
                self.distance_subject(),
                "Distant users now go to a data centre on their side of the ocean.".into(),
            ),
            _ => return self.data_note(),
        };
        Some((subject, words))
    }

    /// While nothing happens, the note explains the part that the picture shows close up.
    fn calm_note(&self) -> Option<Note> {
        let shows = |part| self.layout.shows(part) && !self.layout.is_overview;
        if !self.has(Database) {
            Some((
                Web,
                format!(
                    "One machine does everything, at {} of its capacity.",
                    whole_percent(self.value("web_load"))
                ),
            ))
        } else if shows(Extra::Trips) && !self.has(SecondSite) {
            let words = if self.age < ALL_TRIPS_WATCHED {
                "Each round trip crosses the ocean twice."
            } else {
                "The browser has waited for three round trips, one after the other."
            };
            Some((SecondSite, words.into()))
        } else if shows(Extra::Ocean) && self.has(SecondSite) {
            Some((
                self.distance_subject(),
                "DNS sends each user to the nearest data centre.".into(),
            ))
        } else if shows(Extra::Sessions) && !self.has(Sessions) {
            Some((Web, "Each server keeps the sessions of its own users.".into()))
        } else if shows(Extra::Files) && !self.has(Cdn) {
            Some((Cdn, "Every picture and script goes through this one link.".into()))
        } else if shows(Extra::Jobs) && !self.has(Queue) {
            Some((
                Workers,
                "Each job starts at once, so the peak sets the number of machines.".into(),
            ))
        } else {
            None
        }
    }

    /// The fallback: a note on how the data is stored.
    fn data_note(&self) -> Option<Note> {
        let primaries = self.format_count("primaries");
        let words = match self.world.system.hot_percent {
            0 if self.has(Shards) => {
                format!("Each shard has its own users, so {primaries} machines share the writes.")
            }
            0 if self.has(Functions) => "Each feature has a database of its own.".into(),
            0 if self.has(Replicas) => "The primary and its replicas hold the same data.".into(),
            0 if self.has(Cache) => "Every write and cache miss goes to this one database.".into(),
            0 => "Every read and write goes to this one database.".into(),
            share => {
                format!("The celebrity’s row gets {share}% of all writes. Its machine still copes.")
            }
        };
        Some((Database, words))
    }
}
