//! Why requests reach only one server, or a dead one. The rules look at all groups, not only at the
//! one that is run.

use explainer::own_data::{Finding, Rule, Span};
use parsers::proxy::{Check, Configuration, Product, Server, haproxy_time_ms};

pub const RULES: &[Rule<Configuration>] = &[
    url_as_address,
    bypassed,
    tiny_timeout,
    unchecked,
    by_address,
    no_spare,
    one_active,
    by_connection,
];

const NGINX_MANUAL: &str = "https://nginx.org/en/docs/http/load_balancing.html";
const HAPROXY_CHECKS: &str = "https://www.haproxy.com/documentation/hapee/latest/service-reliability/health-checking/active-checks/check-HTTP-service/";

pub fn checked(product: Product) -> [&'static str; 4] {
    let own =
        if product == Product::Nginx { "unused upstreams" } else { "timeouts without a unit" };
    ["URLs in place of addresses", "groups without health checks", "hashing by address", own]
}

/// A finding holds if it has something to rest on.
fn resting_on(cells: impl Iterator<Item = Span>, finding: Finding) -> Option<Finding> {
    Some(finding.on(cells)).filter(|finding| !finding.evidence.is_empty())
}

fn url_as_address(configuration: &Configuration) -> Option<Finding> {
    let is_url = |it: &&Server| {
        it.address.contains('/') && !it.address.starts_with('/') && !it.address.starts_with("unix")
    };
    let finding = Finding::fault("A server’s address must not be a URL.")
        .remedy("Write only its host and port.");
    resting_on(
        configuration.groups.iter().flat_map(|it| &it.servers).filter(is_url).map(|it| it.at),
        finding,
    )
}

fn bypassed(configuration: &Configuration) -> Option<Finding> {
    let finding = Finding::risk("An upstream is defined, but nothing in this text uses it.")
        .check("`nginx -T | grep _pass` shows whether another file names it.")
        .decision(
            "Whether to write its name as the host in proxy_pass.",
            "Requests then spread over its servers, which must share their data and sessions.",
            NGINX_MANUAL,
        );
    resting_on(
        configuration
            .groups
            .iter()
            .filter(|it| it.is_bypassed && it.servers.len() > 1)
            .map(|it| it.at),
        finding,
    )
}

fn tiny_timeout(configuration: &Configuration) -> Option<Finding> {
    let is_tiny =
        |time: &str| !time.ends_with('s') && matches!(haproxy_time_ms(time), Some(1..1_000));
    let directives = configuration.groups.iter().flat_map(|group| &group.directives);
    let finding = Finding::risk("A timeout is shorter than a second.")
        .because("HAProxy reads a number without a unit as milliseconds.")
        .remedy("Add an s if you mean seconds.")
        .lesson("retries/storm.1");
    resting_on(
        directives.filter(|it| it.word(0) == "timeout" && is_tiny(it.word(2))).map(|it| it.at),
        finding,
    )
}

fn unchecked(configuration: &Configuration) -> Option<Finding> {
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
    let servers =
        configuration.groups.iter().filter(|it| it.servers.len() > 1).flat_map(|it| &it.servers);
    resting_on(servers.filter(is_unchecked).map(|server| server.at), finding)
}

fn by_address(configuration: &Configuration) -> Option<Finding> {
    let methods = configuration.groups.iter().filter_map(|group| {
        group
            .directives
            .iter()
            .rfind(|directive| matches!(directive.word(0), "ip_hash" | "hash" | "balance"))
    });
    let hashing = methods.filter(|it| {
        matches!(it.word(1), "source" | "$remote_addr" | "$binary_remote_addr")
            || it.word(0) == "ip_hash"
    });
    let remark = if configuration.product == Product::Nginx {
        " ip_hash even ignores the last number of an IPv4 address."
    } else {
        ""
    };
    let finding = Finding::risk("Clients behind one address all reach the same server.")
        .because(format!("That happens behind a proxy or a CDN.{remark}"))
        .check("The access log shows whether a few addresses send most requests.");
    resting_on(hashing.map(|directive| directive.at), finding)
}

/// nginx ignores max_fails in a group of one server, but counts those that are marked as down.
fn no_spare(configuration: &Configuration) -> Option<Finding> {
    let only =
        configuration.groups.iter().filter(|group| group.servers.len() > 1).filter_map(|group| {
            let mut usable = group.servers.iter().filter(|it| !it.is_down);
            usable.next().filter(|it| {
                matches!(it.check, Check::Passive { max_fails: 1.., .. }) && usable.next().is_none()
            })
        });
    let finding = Finding::risk("Failed requests can take the only usable server out.")
        .because(
            "The entry marked “down” makes max_fails apply. By default, one error or timeout then \
             gives 10 s of status 502.",
        )
        .check("The error log then says “no live upstreams”.")
        .remedy("Give the usable server max_fails=0, or leave the other entries out.");
    resting_on(
        only.filter(|_| configuration.product == Product::Nginx).map(|server| server.at),
        finding,
    )
}

fn one_active(configuration: &Configuration) -> Option<Finding> {
    let only = configuration.groups.iter().filter_map(|group| {
        let mut active =
            group.servers.iter().filter(|it| !it.is_backup && !it.is_down && it.weight > 0);
        active.next().filter(|_| group.servers.len() > 1 && active.next().is_none())
    });
    let finding = Finding::note("One server gets all requests of its group.")
        .because("The others are backups or switched off.");
    resting_on(only.map(|server| server.at), finding)
}

fn by_connection(configuration: &Configuration) -> Option<Finding> {
    let servers = configuration
        .groups
        .iter()
        .filter(|it| it.is_tcp && it.servers.len() > 1)
        .flat_map(|it| &it.servers);
    let finding = Finding::note("A group in TCP mode balances connections, not requests.")
        .because("A client that keeps its connection open stays on one server.");
    resting_on(servers.map(|server| server.at), finding)
}
