//! The rules that look for mistakes in a pasted configuration of nginx or HAProxy: why requests
//! reach only one server, or a dead one. They look at all groups of servers, not only at the one
//! that is simulated.
//!
//! Each rule describes its `Finding`, and returns it only if some line of the paste is evidence for
//! it.

use explainer::own_data::{Finding, Rule, Span};
use parsers::proxy::{Check, Configuration, Group, Product, Server, haproxy_time_ms};

pub const RULES: &[Rule<Configuration>] = &[
    url_as_address,
    unused_upstream,
    tiny_timeout,
    unchecked_servers,
    by_address,
    no_spare,
    one_active,
    by_connection,
];

const NGINX_MANUAL: &str = "https://nginx.org/en/docs/http/load_balancing.html";
const HAPROXY_CHECKS: &str = "https://www.haproxy.com/documentation/hapee/latest/service-reliability/health-checking/active-checks/check-HTTP-service/";

/// What the rules have looked for, to tell a user for whom they found nothing.
pub fn checked_faults(product: Product) -> [&'static str; 4] {
    let own =
        if product == Product::Nginx { "unused upstreams" } else { "timeouts without a unit" };
    ["URLs in place of addresses", "groups without health checks", "hashing by address", own]
}

/// The finding with these places as its evidence, or `None` if there are none.
fn with_evidence(cells: impl Iterator<Item = Span>, finding: Finding) -> Option<Finding> {
    Some(finding.on(cells)).filter(|finding| !finding.evidence.is_empty())
}

/// The groups with more than one server.
fn balanced_groups(configuration: &Configuration) -> impl Iterator<Item = &Group> {
    configuration.groups.iter().filter(|group| group.servers.len() > 1)
}

/// The only item, if there is exactly one.
fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.next().is_none().then_some(first)
}

fn url_as_address(configuration: &Configuration) -> Option<Finding> {
    let is_url = |server: &&Server| {
        let is_socket = server.address.starts_with('/') || server.address.starts_with("unix");
        server.address.contains('/') && !is_socket
    };
    let finding = Finding::fault("A server’s address must not be a URL.")
        .remedy("Write only its host and port.");
    let servers = configuration.groups.iter().flat_map(|group| &group.servers);
    with_evidence(servers.filter(is_url).map(|server| server.at), finding)
}

fn unused_upstream(configuration: &Configuration) -> Option<Finding> {
    let finding = Finding::risk("An upstream is defined, but nothing in this text uses it.")
        .check("`nginx -T | grep _pass` shows whether another file names it.")
        .decision(
            "Whether to write its name as the host in proxy_pass.",
            "Requests then spread over its servers, which must share their data and sessions.",
            NGINX_MANUAL,
        );
    let unused = balanced_groups(configuration).filter(|group| group.is_bypassed);
    with_evidence(unused.map(|group| group.at), finding)
}

fn tiny_timeout(configuration: &Configuration) -> Option<Finding> {
    let is_tiny =
        |time: &str| !time.ends_with('s') && matches!(haproxy_time_ms(time), Some(1..1_000));
    let directives = configuration.groups.iter().flat_map(|group| &group.directives);
    let finding = Finding::risk("A timeout is shorter than a second.")
        .because("HAProxy reads a number without a unit as milliseconds.")
        .remedy("Add an s if you mean seconds.")
        .lesson("retries/storm.1");
    let tiny =
        directives.filter(|directive| directive.word(0) == "timeout" && is_tiny(directive.word(2)));
    with_evidence(tiny.map(|directive| directive.at), finding)
}

fn unchecked_servers(configuration: &Configuration) -> Option<Finding> {
    let is_unchecked = |server: &&Server| {
        let is_tracked = server.other_options.iter().any(|option| option == "track");
        matches!(server.check, Check::None | Check::Passive { max_fails: 0, .. })
            && !server.is_down
            && !is_tracked
    };
    let finding =
        Finding::risk("A server that is not checked still gets requests when it is dead.")
            .lesson("load-balancing/failing.3");
    let finding = match configuration.product {
        Product::Nginx => finding
            .check("The error log shows whether one server fails, or all of them now and then.")
            .decision(
                "Whether to set max_fails above 0.",
                "A few timeouts can then take all servers out.",
                NGINX_MANUAL,
            ),
        Product::Haproxy => finding
            .check(
                "Send the health check’s request from HAProxy’s machine. Plain option httpchk \
                 sends OPTIONS /, and needs status 2xx or 3xx.",
            )
            .decision(
                "Whether to add “check” to each server.",
                "A wrong health check takes all servers out at once.",
                HAPROXY_CHECKS,
            ),
    };
    let servers = balanced_groups(configuration).flat_map(|group| &group.servers);
    with_evidence(servers.filter(is_unchecked).map(|server| server.at), finding)
}

fn by_address(configuration: &Configuration) -> Option<Finding> {
    let methods = configuration.groups.iter().filter_map(|group| {
        group
            .directives
            .iter()
            .rfind(|directive| matches!(directive.word(0), "ip_hash" | "hash" | "balance"))
    });
    let hashing = methods.filter(|method| {
        matches!(method.word(1), "source" | "$remote_addr" | "$binary_remote_addr")
            || method.word(0) == "ip_hash"
    });
    let remark = if configuration.product == Product::Nginx {
        " ip_hash even ignores the last number of an IPv4 address."
    } else {
        ""
    };
    let finding = Finding::risk("Clients behind one address all reach the same server.")
        .because(format!("That happens behind a proxy or a CDN.{remark}"))
        .check("The access log shows whether a few addresses send most requests.");
    with_evidence(hashing.map(|directive| directive.at), finding)
}

/// nginx ignores max_fails in a group of one server, but counts those that are marked as down.
fn no_spare(configuration: &Configuration) -> Option<Finding> {
    if configuration.product != Product::Nginx {
        return None;
    }
    let lone_servers = balanced_groups(configuration)
        .filter_map(|group| only(group.servers.iter().filter(|server| !server.is_down)))
        .filter(|server| matches!(server.check, Check::Passive { max_fails: 1.., .. }));
    let finding = Finding::risk("Failed requests can take the only usable server out.")
        .because(
            "The entry marked “down” makes max_fails apply. By default, one error or timeout then \
             gives 10 s of status 502.",
        )
        .check("The error log then says “no live upstreams”.")
        .remedy("Give the usable server max_fails=0, or leave the other entries out.");
    with_evidence(lone_servers.map(|server| server.at), finding)
}

fn one_active(configuration: &Configuration) -> Option<Finding> {
    let is_active = |server: &&Server| !server.is_backup && !server.is_down && server.weight > 0;
    let lone_servers = balanced_groups(configuration)
        .filter_map(|group| only(group.servers.iter().filter(is_active)));
    let finding = Finding::note("One server gets all requests of its group.")
        .because("The others are backups or switched off.");
    with_evidence(lone_servers.map(|server| server.at), finding)
}

fn by_connection(configuration: &Configuration) -> Option<Finding> {
    let servers = balanced_groups(configuration)
        .filter(|group| group.is_tcp)
        .flat_map(|group| &group.servers);
    let finding = Finding::note("A group in TCP mode balances connections, not requests.")
        .because("A client that keeps its connection open stays on one server.");
    with_evidence(servers.map(|server| server.at), finding)
}
