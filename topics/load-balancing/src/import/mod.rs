//! Turns a pasted `upstream` of nginx or `backend` of HAProxy into the run's servers and settings.
//! `parsers::proxy` parses the text into *groups* of servers, and `rules` looks for mistakes in it.
//!
//! The user is told what was taken from the configuration, where the run differs from it, and which
//! directives the model lacks.

mod rules;

use crate::fleet::{Fleet, MOST_TOTAL_WEIGHT, MOST_WEIGHT, Role, ServerSpec};
use crate::settings::{HealthChecks, MOST_SERVERS, Policy, Setting, Settings};
use explainer::own_data::{Finding, Fit, Import, Imported, InputMode, Reading, Text, judge};
use explainer::settings::Choice;
use explainer::words::count;
use explainer::{SettingsSchema, grouped};
use flow::Place;
use link::shorten;
use parsers::proxy::{self, Check, Configuration, Group, Product, Server, listed};
use std::rc::Rc;

pub const CONFIGURATION: Import = Import {
    key: "upstream",
    kind: "upstream",
    title: "nginx or HAProxy",
    hint: "An upstream block of nginx or a backend of HAProxy, alone or in its whole file. It \
           sets the policy, the servers with their weights and limits, and the health checks.",
    example: concat!(
        "upstream app {\n",
        "    least_conn;\n",
        "    server 192.0.2.11:8080 weight=3 max_fails=2;\n",
        "    server 192.0.2.12:8080;\n",
        "    server 192.0.2.13:8080 backup;\n",
        "}\n",
    ),
    fit: |text| Fit::Certain.only_if(Product::of(text).is_some()),
    fields: proxy::FIELDS,
    input_mode: InputMode::Whole,
    most_bytes: proxy::MOST_BYTES,
    read,
};

/// A configuration says nothing about traffic. The run takes this service time, and a rate that
/// gives this load.
const WORK_MS: usize = 400;
const LOAD_PERCENT: usize = 70;
/// Directives that have no effect on which server gets a request, or when.
const IRRELEVANT: [&str; 12] = [
    "zone",
    "log",
    "log-format",
    "errorfile",
    "description",
    "bind",
    "stats",
    "compression",
    "http-response",
    "option httplog",
    "option dontlognull",
    "option forwardfor",
];

/// Collects the settings for one group of servers, and what to tell the user about them.
struct Translation<'a> {
    product: Product,
    group: &'a Group,
    /// The run's settings, as (key, value) pairs like those in a link.
    set: Vec<(&'static str, String)>,
    /// The names of the directives that the translation has used.
    taken: Vec<&'static str>,
    /// Sentences for the user, without their full stops.
    sentences: Vec<String>,
    /// Where the run is not as the configuration says.
    differences: Vec<String>,
}

fn read(text: &Text) -> Result<Reading, String> {
    let configuration = Configuration::marked(text)?;
    let product = configuration.product;
    let groups = &configuration.groups;
    let noun = product.group_noun();
    // There is nothing to balance in a group of one.
    let Some(group) = groups.iter().find(|group| group.servers.len() > 1).or(groups.first()) else {
        return Err(configuration.refusal(&format!(", but it has no {noun} with servers")));
    };
    if group.servers.len() > MOST_SERVERS {
        let name = shorten(&group.name);
        let servers = count(group.servers.len(), "server");
        return Err(format!(
            "The {noun} {name} has {servers}, and the run has room for {MOST_SERVERS}. Paste \
             fewer."
        ));
    }

    let mut run = Translation::new(product, group);
    let fleet = run.servers();
    let policy = run.policy();
    run.health_checks();
    run.options();

    // First come the mistakes, then what was taken, and last the limits of the run.
    let mut findings: Vec<_> = proxy::logged_error(text).into_iter().collect();
    findings.extend(judge(&configuration, rules::RULES));
    let setup = Finding::note(format!("The policy is “{}”.", policy.label()))
        .on(group.servers.iter().map(|server| server.at));
    findings.push(setup.because(std::mem::take(&mut run.sentences).join(". ") + "."));
    run.name_servers();
    run.traffic(&fleet);
    run.name_what_is_missing();
    let Translation { set, mut sentences, .. } = run;
    let others =
        groups.iter().filter(|other| !std::ptr::eq(*other, group)).map(|other| other.name.as_str());
    if groups.len() > 1 {
        sentences
            .push(format!("To run another {noun} ({}), paste it without this one", listed(others)));
    }
    findings.extend(sentences.into_iter().map(|sentence| Finding::limit(sentence + ".")));

    configuration.reject_mistakes(text);
    let title = format!("Your {} {noun} {}", product.name(), shorten(&group.name));
    let imported = Imported::new(title.trim_end(), summary(&fleet), findings)
        .checked_for(rules::checked_faults(product));
    Ok(Reading::Done(imported.playing(fleet, set)))
}

fn summary(fleet: &Fleet) -> String {
    let roles =
        [(Role::Ordinary, "server"), (Role::Backup, "backup"), (Role::Disabled, "disabled server")];
    let mut amounts = Vec::new();
    for (role, noun) in roles {
        let amount = fleet.0.iter().filter(|spec| spec.role == role).count();
        if amount > 0 {
            amounts.push(count(amount, noun));
        }
    }
    amounts.join(", ")
}

/// The weights, made smaller in proportion if they are too large for the run.
fn fitted_weights(servers: &[Server]) -> Vec<u32> {
    let weights: Vec<_> = servers.iter().map(|server| u64::from(server.weight.max(1))).collect();
    let fits = |weights: &Vec<u64>| {
        weights.iter().sum::<u64>() <= u64::from(MOST_TOTAL_WEIGHT)
            && weights.iter().all(|weight| *weight <= u64::from(MOST_WEIGHT))
    };
    // The weights times `by / per`, rounded, and at least 1.
    let scaled = |by: u64, per: u64| -> Vec<u64> {
        weights.iter().map(|weight| ((weight * by + per / 2) / per).max(1)).collect()
    };

    // Keep the exact proportions if possible. Otherwise give the heaviest server a weight that
    // would fit even if all servers had it.
    let divisor = weights.iter().copied().fold(0, greatest_common_divisor);
    let heaviest = weights.iter().copied().fold(1, u64::max);
    let exact = [scaled(1, 1), scaled(1, divisor.max(1))].into_iter().find(fits);
    let fitted = exact
        .unwrap_or_else(|| scaled(u64::from(MOST_TOTAL_WEIGHT) / MOST_SERVERS as u64, heaviest));
    fitted.into_iter().map(|weight| weight as u32).collect()
}

fn greatest_common_divisor(mut a: u64, mut b: u64) -> u64 {
    while b > 0 {
        (a, b) = (b, a % b);
    }
    a
}

impl<'a> Translation<'a> {
    fn new(product: Product, group: &'a Group) -> Self {
        Translation {
            product,
            group,
            set: Vec::new(),
            taken: Vec::new(),
            sentences: Vec::new(),
            differences: Vec::new(),
        }
    }
    fn set(&mut self, setting: Setting, value: impl ToString) {
        self.set.push((setting.key(), value.to_string()));
    }

    /// Sets a setting to `value / unit`, as near as its range allows, and returns the result. Any
    /// difference is reported under `name`, the configuration's word for it.
    fn set_nearest(&mut self, setting: Setting, name: &str, value: u32, unit: u32) -> i64 {
        let whole = i64::from(value.div_ceil(unit));
        let spec = Settings::SCHEMA.iter().find(|spec| spec.is(setting));
        let nearest = spec.map_or(whole, |spec| spec.clamp(whole));
        if let Some(spec) = spec
            && nearest * i64::from(unit) != i64::from(value)
        {
            self.differences.push(format!("{name} becomes {}", spec.show(nearest)));
        }
        self.set(setting, nearest);
        nearest
    }

    /// The words after a directive such as `timeout queue`, which counts as taken from now on.
    fn take(&mut self, name: &'static str) -> Option<Vec<&'a str>> {
        self.taken.push(name);
        let words = self.group.setting(&name.split(' ').collect::<Vec<_>>())?;
        Some(words.iter().map(String::as_str).collect())
    }

    /// Whether an option of HAProxy is on. `no option …` turns an inherited one off.
    fn take_option(&mut self, name: &'static str) -> bool {
        let on: Vec<_> = name.split(' ').collect();
        let off = [&["no"][..], &on].concat();
        self.taken.push(name);

        // The last directive that mentions the option decides.
        for directive in self.group.directives.iter().rev() {
            if directive.after(&on).is_some() {
                return true;
            }
            if directive.after(&off).is_some() {
                return false;
            }
        }
        false
    }

    fn servers(&mut self) -> Fleet {
        let servers = &self.group.servers;
        let weights = fitted_weights(servers);
        let has_active_checks =
            servers.iter().any(|server| matches!(server.check, Check::Active { .. }));
        let spec = |(server, weight): (&Server, &u32)| {
            let role = match server {
                Server { is_down: true, .. } | Server { weight: 0, .. } => Role::Disabled,
                Server { is_backup: true, .. } => Role::Backup,
                _ => Role::Ordinary,
            };
            let max_connections = server.max_connections;
            let spec =
                ServerSpec { weight: *weight, role, max_connections, ..ServerSpec::default() };
            match server.check {
                Check::Passive { max_fails, fail_timeout_ms } => ServerSpec {
                    max_fails,
                    fail_timeout_s: fail_timeout_ms.div_ceil(1_000),
                    ..spec
                },
                Check::None => ServerSpec { is_checked: !has_active_checks, ..spec },
                Check::Active { .. } => spec,
            }
        };

        let specs: Vec<_> = servers.iter().zip(&weights).map(spec).collect();
        if servers.iter().zip(&weights).any(|(server, weight)| server.weight.max(1) != *weight) {
            let weights = weights.iter().map(u32::to_string).collect::<Vec<_>>().join(", ");
            self.differences.push(format!("the weights are scaled down to {weights}"));
        }
        self.set(Setting::Servers, specs.len());
        Fleet(Rc::new(specs))
    }

    fn name_servers(&mut self) {
        let servers = self.group.servers.iter().enumerate();
        let names: Vec<_> = servers
            .map(|(index, server)| format!("{} is {}", Place::letter(index), shorten(&server.name)))
            .collect();
        self.sentences.push(format!("In the run, {}", names.join("; ")));
    }

    fn policy(&mut self) -> Policy {
        let policy = match self.product {
            Product::Nginx => self.nginx_policy(),
            Product::Haproxy => self.haproxy_policy(),
        };
        self.set(Setting::Policy, policy.word());
        policy
    }

    fn nginx_policy(&mut self) -> Policy {
        const METHODS: [&str; 5] = ["least_conn", "least_time", "ip_hash", "hash", "random"];
        self.taken.extend(METHODS);
        let method = self
            .group
            .directives
            .iter()
            .rfind(|directive| METHODS.contains(&directive.words[0].as_str()));
        let words: Vec<_> =
            method.iter().flat_map(|directive| &directive.words).map(String::as_str).collect();
        let (policy, difference) = match words[..] {
            ["least_conn", ..] => (Policy::LeastConnections, None),
            ["ip_hash", ..] => (Policy::IpHash, None),
            ["least_time", ..] => (
                Policy::LeastTime,
                Some("response times are estimated in the model’s own way".into()),
            ),
            ["random", "two", ..] => (
                Policy::BestOfTwo,
                Some("the two draws may hit the same server, and compare open requests".into()),
            ),
            ["random", ..] => (Policy::Random, None),
            ["hash", key, ref rest @ ..] => {
                let policy =
                    if rest == ["consistent"] { Policy::ConsistentHash } else { Policy::UserHash };
                (policy, Some(format!("the user is hashed in place of {}", shorten(key))))
            }
            _ => (Policy::RoundRobin, None),
        };
        self.differences.extend(difference);
        policy
    }

    fn haproxy_policy(&mut self) -> Policy {
        let balance =
            self.take("balance").and_then(|words| words.first().copied()).unwrap_or("roundrobin");
        let hash_type = self.take("hash-type").unwrap_or_default();
        let is_consistent = hash_type.first() == Some(&"consistent");
        let hash = if is_consistent { Policy::HaproxyConsistent } else { Policy::HaproxySource };

        // `used` is the method that the run has in place of `balance`.
        let (policy, used) = match balance.split('(').next().unwrap_or_default() {
            "roundrobin" => (Policy::HaproxyRoundRobin, balance),
            "static-rr" => (Policy::HaproxyStaticRr, balance),
            "leastconn" => (Policy::HaproxyLeastConn, balance),
            "first" => (Policy::HaproxyFirst, balance),
            "random" => {
                (Policy::HaproxyRandom, if balance == "random" { balance } else { "random(2)" })
            }
            "source" | "uri" | "url_param" | "hdr" | "hash" | "rdp-cookie" => (hash, "source"),
            _ => (Policy::HaproxyRoundRobin, "roundrobin"),
        };
        if used != balance {
            self.differences.push(format!("balance {} becomes balance {used}", shorten(balance)));
        }
        if policy == hash && hash_type.len() > 1 {
            self.differences.push("the hash function is the default one".into());
        }
        policy
    }

    fn health_checks(&mut self) {
        let checks: Vec<_> = self.group.servers.iter().map(|server| server.check).collect();
        let active: Vec<_> = checks
            .iter()
            .filter_map(|check| match *check {
                Check::Active { interval_ms, fall, rise } => Some((interval_ms, fall, rise)),
                _ => None,
            })
            .collect();
        let asks_for_page = self.take_option("option httpchk");
        let conditions = self.take("proxy_next_upstream").unwrap_or_default();
        let has_passive_check =
            checks.iter().any(|check| matches!(check, Check::Passive { max_fails: 1.., .. }));

        let (health, sentence) = if let Some(&(interval_ms, fall, rise)) = active.first() {
            if active.iter().any(|other| *other != active[0]) {
                self.differences.push("all checks have the timing of the first".into());
            }
            let interval = self.set_nearest(Setting::ProbeInterval, "inter", interval_ms, 1_000);
            let fall = self.set_nearest(Setting::Fall, "fall", fall, 1);
            let rise = self.set_nearest(Setting::Rise, "rise", rise, 1);
            let (health, what) = if asks_for_page {
                (HealthChecks::Probes, "sends a request")
            } else {
                (HealthChecks::Connect, "only opens a connection")
            };
            (health, format!("A health check {what} every {interval} s (fall {fall}, rise {rise})"))
        } else if !has_passive_check {
            (HealthChecks::None, "There are no health checks".into())
        } else if conditions.iter().any(|condition| condition.starts_with("http_5")) {
            if !["http_500", "http_503"].iter().all(|status| conditions.contains(status)) {
                self.differences.push("every error response counts, whatever its status".into());
            }
            (
                HealthChecks::PassiveErrors,
                "Failed connections and error responses take a server out".into(),
            )
        } else {
            (
                HealthChecks::Passive,
                "Failed connections take a server out, but error responses do not".into(),
            )
        };
        self.set(Setting::HealthChecks, health.word());
        self.sentences.push(sentence);
        if self.product == Product::Nginx && conditions != ["off"] {
            self.differences.push("a failed request is not tried on the next server".into());
        }
    }

    fn options(&mut self) {
        let is_sticky =

            // All three are taken, so that none is reported as missing.
            ["cookie", "stick on", "sticky"].map(|name| self.take(name).is_some()).contains(&true);
        let uses_all_backups = self.take_option("option allbackups");

        self.set(Setting::Sessions, if is_sticky { "sticky" } else { "shared" });
        if is_sticky {
            self.sentences.push("Sessions are sticky".into());
        }
        self.set(Setting::Layer, if self.group.is_tcp { "4" } else { "7" });
        if self.group.is_tcp {
            self.sentences.push("The balancer works at layer 4".into());
        }
        self.set(Setting::UsesAllBackups, if uses_all_backups { "on" } else { "off" });
        if uses_all_backups {
            self.sentences.push("All backups are used at once".into());
        }

        let servers = &self.group.servers;
        let slow_start_ms = servers.iter().map(|server| server.slow_start_ms).max().unwrap_or(0);
        let seconds = self.set_nearest(Setting::SlowStart, "slow start", slow_start_ms, 1_000);
        if seconds > 0 {
            self.sentences.push(format!("Slow start takes {seconds} s, for every server"));
        }

        if self.product == Product::Haproxy
            && servers.iter().any(|server| server.max_connections > 0)
        {
            let timeout = self.take("timeout queue").or_else(|| self.take("timeout connect"));
            let timeout_ms = timeout
                .and_then(|words| proxy::haproxy_time_ms(words.first()?))
                .filter(|ms| *ms > 0);
            // Without either timeout, HAProxy lets a request wait for ever.
            let seconds = self.set_nearest(
                Setting::QueueTimeout,
                "the wait in the queue",
                timeout_ms.unwrap_or(u32::MAX),
                1_000,
            );
            self.sentences.push(format!(
                "If the servers are full, a request waits up to {seconds} s in the balancer"
            ));
        }
    }

    /// Chooses traffic that loads the servers to `LOAD_PERCENT`.
    fn traffic(&mut self, fleet: &Fleet) {
        let ordinary = fleet.0.iter().filter(|spec| spec.role == Role::Ordinary);
        let slots: usize = ordinary.map(|spec| fleet.capacity(spec.weight)).sum();
        let busy_ms_per_slot_and_second = LOAD_PERCENT * 10;
        let rate = (slots * busy_ms_per_slot_and_second / WORK_MS).max(1);
        for (setting, value) in [
            (Setting::Slots, 1),
            (Setting::ServiceTime, WORK_MS),
            (Setting::Rate, rate),
            (Setting::Balancers, 1),
            (Setting::ReportInterval, 0),
        ] {
            self.set(setting, value);
        }
        self.set(Setting::RouteByPath, "off");
        self.sentences.push(format!(
            "The run assumes a capacity that follows the weight, {WORK_MS} ms of work per \
             request, and a rate of {} a second unless you load request times",
            grouped(rate as i64)
        ));
    }

    /// Adds the sentences on where the run differs, and on the directives that were not used.
    fn name_what_is_missing(&mut self) {
        if !self.differences.is_empty() {
            self.sentences.push(format!("The run differs: {}", self.differences.join("; ")));
        }

        let name = |words: &[String]| {
            let length =
                if matches!(words[0].as_str(), "option" | "timeout" | "stick") { 2 } else { 1 };
            words[..length.min(words.len())].join(" ")
        };
        let directives: Vec<_> =
            self.group.directives.iter().map(|directive| name(&directive.words)).collect();
        let options = self.group.servers.iter().flat_map(|server| &server.other_options);
        let is_missing = |name: &&str| {
            name.starts_with(char::is_lowercase)
                && *name != "no"
                && !self.taken.contains(name)
                && !IRRELEVANT.contains(name)
        };
        // The group's own directives come last, and matter more than inherited ones.
        let missing =
            listed(options.chain(directives.iter().rev()).map(String::as_str).filter(is_missing));
        if !missing.is_empty() {
            self.sentences.push(format!("Not in the model: {missing}"));
        }
    }
}
