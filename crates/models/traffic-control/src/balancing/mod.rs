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
    (0..draws)
        .map(|_| random.below(servers as u32) as usize)
        .filter(|_| servers > 0)
        .min_by_key(|server| load(*server))
}
