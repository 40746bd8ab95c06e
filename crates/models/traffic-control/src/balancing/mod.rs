//! Load-balancing algorithms. The nginx and HAProxy models reproduce the real programs' sequence of
//! server choices.

pub mod haproxy;
pub mod nginx;

use sim::random::Stream;

/// The least loaded of several random servers. The same one may be drawn twice.
pub fn best_of(
    draws: usize,
    servers: usize,
    random: &mut Stream,
    load: impl Fn(usize) -> u64,
) -> Option<usize> {
    let mut drawn = (0..draws).map(|_| random.below(servers as u32) as usize);
    if servers == 0 {
        // Still consume the draws, so that later ones do not depend on whether there were servers.
        drawn.by_ref().for_each(drop);
    }
    drawn.min_by_key(|server| load(*server))
}
