//! Finds the IP addresses in a log's line that may belong to clients.

use super::{first_value, first_word, value_starts};
use crate::records::balancer::EnvoyLine;
use std::net::{Ipv4Addr, Ipv6Addr};

/// The IP address in a value such as `192.0.2.1:80`, `[2001:db8::1]:80` or `192.0.2.1, 192.0.2.2`.
pub fn address(text: &str) -> Option<&str> {
    let value = first_value(text.trim_start_matches(['[', '/'])).trim_end_matches('.');
    // An IPv4 address may be mapped into IPv6.
    let value = value.strip_prefix("::ffff:").unwrap_or(value);
    ipv4_in(value).or_else(|| ipv6_in(value))
}

fn ipv4_in(value: &str) -> Option<&str> {
    let mut host = value.split([':', '#', '/']).next()?;
    // tcpdump writes the port after a fourth dot.
    if let Some((fourth_dot, _)) = host.match_indices('.').nth(3)
        && host[fourth_dot + 1..].parse::<u16>().is_ok()
    {
        host = &host[..fourth_dot];
    }
    host.parse::<Ipv4Addr>().is_ok().then_some(host)
}

fn ipv6_in(value: &str) -> Option<&str> {
    // `::` alone is an address, too, but more likely punctuation.
    let is_ipv6 = |text: &str| text.len() > 2 && text.parse::<Ipv6Addr>().is_ok();
    if is_ipv6(value) {
        return Some(value);
    }

    // A port can follow without brackets. Clients' ports have five digits, so they cannot be
    // mistaken for the last group of the address.
    let (without_port, _) = value.rsplit_once(':')?;
    is_ipv6(without_port).then_some(without_port)
}

/// The addresses in a line that can be a client's.
pub(super) fn client_addresses(line: &str) -> impl Iterator<Item = &str> {
    // In Envoy's format the client has a fixed position, so nothing is left to search.
    let (known_client, text_to_search) = match EnvoyLine::of(line) {
        Some(envoy) => (envoy.client, ""),
        None => (None, line),
    };
    let found = value_starts(text_to_search).filter_map(move |rest| {
        let before = &text_to_search[..text_to_search.len() - rest.len()];
        client_address_at(before, rest)
    });
    known_client.into_iter().chain(found)
}

/// The address with which `text` begins, unless the text around it shows that it is a server's.
fn client_address_at<'a>(before: &str, text: &'a str) -> Option<&'a str> {
    let value = first_value(text);
    let after = &text[value.len()..];
    let client = match address(value) {
        Some(address) => address,
        // The Common Log Format may have a host's name in place of its address.
        None if after.starts_with(" - - [") => value,
        None => return None,
    };

    // As in `"192.0.2.80:8080"`.
    let is_quoted = before.ends_with('"') && after.starts_with('"');
    let has_port = value.len() > client.len() && value.starts_with(client);
    let is_upstream = is_quoted && has_port;
    // As in `192.0.2.9 haproxy[14]: …`.
    let is_syslog_host =
        after.strip_prefix(' ').is_some_and(|next| first_word(next).ends_with("]:"));
    if is_upstream || is_syslog_host { None } else { Some(client) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_lose_their_ports_and_lookalikes_are_left_out() {
        let line = concat!(
            "192.0.2.1:40100 [2001:db8::1]:443 ::ffff:192.0.2.2 ",
            r#""Kit/120.0.0.0" 10:00:00 "192.0.2.80:8080""#,
        );
        let found: Vec<&str> = client_addresses(line).collect();
        assert_eq!(found, ["192.0.2.1", "2001:db8::1", "192.0.2.2"]);
    }
}
