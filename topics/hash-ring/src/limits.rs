//! The limits of the simulator, which real systems do not have. None may change a result unseen.
//!
//! An action that would exceed a limit is refused, or its event says what the limit has done.
//! Settings beyond a limit get a caveat. Settings do not know the size of a paste, so the run's
//! first event also names each limit that has applied.

use crate::cassandra::TokenOrigin;
use crate::model::{point_count, point_limit};
use crate::resize::MOST_STEPS;
use crate::servers::NORMAL_WEIGHT;
use crate::settings::{KeyPlacement, Setting, Settings};
use crate::world::World;
use explainer::words::{count, number};

/// The most servers in one run, including those that are down or have left.
const MAX_SERVERS: usize = 2_000;
/// The work of Cassandra's allocator grows with the square of the number of tokens. On a larger
/// ring, nodes get random tokens.
pub const MOST_ALLOCATED_TOKENS: usize = 3_200;
/// The ranges of a ring that starts with more tokens need too much memory. The run then estimates
/// bytes from its keys, as it does for other placements.
pub const MOST_MEASURED_TOKENS: usize = 100_000;
/// Rendezvous hashing starts with a score for each key and server, which blocks the page.
const MOST_SCORES: usize = 4_000_000;

/// How many keys rendezvous hashing places on this many servers. It leaves out any others.
pub fn most_rendezvous_keys(servers: usize) -> usize {
    MOST_SCORES / servers.max(1)
}

fn omitted_keys_text(servers: usize) -> String {
    let keys = number(most_rendezvous_keys(servers));
    let servers = count(servers, "server");
    format!(
        "For rendezvous hashing on {servers}, the simulator uses only the first {keys} keys. All \
         counts are of these, and shares vary more by chance."
    )
}

fn unallocated_text() -> String {
    let limit = number(MOST_ALLOCATED_TOKENS);
    format!(
        "The simulator allocates only {limit} tokens, and further nodes get random ones. Their \
         shares and streams are less even than in Cassandra."
    )
}

fn unmeasured_text() -> String {
    let limit = number(MOST_MEASURED_TOKENS);
    format!(
        "Above {limit} tokens at the start, the simulator estimates bytes and hours from the \
         run’s keys."
    )
}

impl Settings {
    /// The limits that these settings exceed, at the start or with their resize.
    pub(super) fn exceeded_limits(&self) -> Vec<(Setting, String)> {
        let mut caveats = Vec::new();
        let target = self.resize_target as usize;
        if target > 0 && target.abs_diff(self.servers) > MOST_STEPS {
            let text = format!(
                "In the simulator, one resize adds or removes at most {MOST_STEPS} servers."
            );
            caveats.push((Setting::ResizeTarget, text));
        }

        let has_too_many_keys = self.keys as usize > most_rendezvous_keys(self.servers);
        if self.placement == KeyPlacement::Rendezvous && has_too_many_keys {
            caveats.push((Setting::Keys, omitted_keys_text(self.servers)));
        }

        let servers_after_growth = target.max(self.servers + 1);
        let tokens_after_growth = servers_after_growth * self.vnodes as usize;
        if self.allocates_tokens() && tokens_after_growth > MOST_ALLOCATED_TOKENS {
            caveats.push((Setting::Allocation, unallocated_text()));
        }
        if self.data_bytes().is_some() && self.initial_points() > MOST_MEASURED_TOKENS {
            caveats.push((Setting::DataGb, unmeasured_text()));
        }
        caveats
    }
}

impl World {
    /// Sentences to append to the run's first event, one for each limit that has applied.
    pub(super) fn limits_at_start_text(&self) -> String {
        let mut sentences = Vec::new();
        if self.setup.omitted_keys > 0 {
            sentences.push(omitted_keys_text(self.servers.len()));
        }
        if self.servers.iter().any(|server| server.token_origin == TokenOrigin::BeyondLimit) {
            sentences.push(unallocated_text());
        }
        if self.settings().data_bytes().is_some() && self.ranges.is_none() {
            sentences.push(unmeasured_text());
        }
        if let Some(limit) = self.exceeded_point_limit(self.live.len(), NORMAL_WEIGHT) {
            let limit = number(limit);
            sentences.push(format!(
                "The simulator gives a server only {limit} points here, so the heaviest get too \
                 few keys."
            ));
        }
        sentences.iter().map(|sentence| format!(" {sentence}")).collect()
    }

    /// A sentence to append to the event of a join, if the server did not get the allocated tokens
    /// that the settings ask for.
    pub(super) fn unallocated_tokens_text(&self, id: u16) -> String {
        match self.server(id).map(|server| server.token_origin) {
            Some(TokenOrigin::BeyondLimit) => {
                let limit = number(MOST_ALLOCATED_TOKENS);
                format!(" Its tokens are random, because the simulator allocates only {limit}.")
            }
            Some(TokenOrigin::Refused) => {
                " Its tokens are random, because Cassandra’s allocator needs more racks.".into()
            }
            _ => String::new(),
        }
    }

    /// Refuses this many new servers, if the run would become too large.
    pub(super) fn check_room_for(&self, newcomers: usize) -> Result<(), String> {
        if self.servers.len() + newcomers > MAX_SERVERS {
            let limit = number(MAX_SERVERS);
            return Err(format!("the simulator has {limit} servers at most, with those that left"));
        }
        self.check_points(self.live.len() + newcomers, NORMAL_WEIGHT)
    }

    /// Refuses a ring of this many servers, of which one gets this weight, if a server would have
    /// fewer points than its weight asks for.
    pub(super) fn check_points(&self, servers: usize, weight: u32) -> Result<(), String> {
        let Some(limit) = self.exceeded_point_limit(servers, weight) else { return Ok(()) };
        Err(format!(
            "among {} servers, the simulator gives one at most {} points; use fewer virtual nodes \
             or lower weights",
            number(servers),
            number(limit)
        ))
    }

    /// The most points for each of this many servers, if a running one or one with this weight
    /// needs more.
    fn exceeded_point_limit(&self, servers: usize, weight: u32) -> Option<u64> {
        // Only on these rings does a weight multiply the number of points.
        if !self.settings().has_movable_points() {
            return None;
        }
        let heaviest = self.up().map(|(_, server)| server.weight).fold(weight, u32::max);
        let limit = point_limit(servers);
        (point_count(self.settings().vnodes, heaviest) > limit).then_some(limit)
    }
}
