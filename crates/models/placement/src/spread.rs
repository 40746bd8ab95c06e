//! How evenly a plain ring distributes keys.

use super::method::{Method, Server};
use super::placement::Placement;
use hashes::functions::HashFn;

/// The standard deviation of the servers' shares of a plain ring, divided by their mean. The ring
/// has `servers` servers named `s{ring}-0`, `s{ring}-1` and so on, with `vnodes` points each. 0
/// without servers.
///
/// For random points, theory expects √((n − 1) / (n × vnodes + 1)), about 1/√vnodes. Lamping and
/// Veach (2014) publish 0.0997 for 100 points and 0.0316 for 1,000.
pub fn spread(hash: HashFn, servers: u32, vnodes: u32, ring: u32) -> f64 {
    let named: Vec<Server> = (0..servers)
        .map(|index| Server { name: format!("s{ring}-{index}"), weight: 100, tokens: Vec::new() })
        .collect();
    let placement = Placement::build(&Method::Ring { hash, vnodes }, &named);
    deviation(&placement.shares(named.len()))
}

/// The standard deviation of the servers' shares, divided by the mean share. The shares must sum to
/// 1.
fn deviation(shares: &[f64]) -> f64 {
    if shares.is_empty() {
        return 0.0;
    }
    let n = shares.len() as f64;
    // The mean share is 1 / n.
    let relative_errors = shares.iter().map(|share| share * n - 1.0);
    let squares: f64 = relative_errors.map(|error| error * error).sum();
    (squares / n).sqrt()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spread_is_zero_below_two_servers_and_relative_to_the_mean() {
        assert_eq!(spread(HashFn::Murmur3, 0, 10, 0), 0.0);
        assert_eq!(spread(HashFn::Murmur3, 1, 10, 0), 0.0);
        assert_eq!(deviation(&[0.25, 0.75]), 0.5);
    }
}
