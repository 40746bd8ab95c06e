//! Turns a `limit_req` or `limit_conn` of nginx into settings. For example:
//!
//! ```text
//! limit_req_zone $binary_remote_addr zone=api:10m rate=5r/s;
//! limit_req zone=api burst=12 delay=8;
//! ```
//!
//! The run simulates the first limit. The findings of `rules` are about all of them.

mod rules;

use crate::settings::{LimiterKind, Scope, Setting};
use explainer::grouped;
use explainer::own_data::{Finding, Fit, Import, Imported, InputMode, Reading, Text, judge};
use explainer::settings::Choice;
use explainer::words::count;
use parsers::proxy::{self, Configuration, Limit, LimitKind, Product, listed};

pub const CONFIGURATION: Import = Import {
    key: "limit-req",
    kind: "limit-req",
    title: "nginx limit_req",
    hint: "A limit_req or limit_conn of nginx with the line that defines its zone, alone or in \
           their whole file. It sets the algorithm, the rate and the burst.",
    example: "limit_req_zone $binary_remote_addr zone=api:10m rate=5r/s;\n\
              limit_req zone=api burst=12 delay=8;\n",
    fit: |text| Fit::Certain.only_if(Product::of(text).is_some()),
    fields: proxy::FIELDS,
    input_mode: InputMode::Whole,
    most_bytes: proxy::MOST_BYTES,
    read,
};

/// The largest limit and the largest bucket of the settings.
const MOST: u32 = 1_000;

/// The run that simulates one limit.
#[derive(Default)]
struct Translation {
    /// The keys and values of its settings.
    set: Vec<(&'static str, String)>,
    /// How it differs from the configuration.
    sentences: Vec<String>,
}

fn read(text: &Text) -> Result<Reading, String> {
    let configuration = Configuration::marked(text)?;
    let Some((limit, others)) = configuration.limits.split_first() else {
        return Err(configuration.refusal(match configuration.product {
            Product::Nginx => ", but it has no limit_req or limit_conn that can be run",
            Product::Haproxy => ", and only the limits of nginx can be run here",
        }));
    };
    let mut run = Translation::of(limit);
    if !others.is_empty() {
        let zones = listed(others.iter().map(|other| other.zone.as_str()));
        let others = count(others.len(), "other");
        run.sentences.push(format!("The run has one limit, and leaves out {others} ({zones})"));
    }

    configuration.reject_mistakes(text);
    let mut findings = judge(&configuration.limits[..], rules::RULES);
    findings.extend(proxy::logged_error(text));
    findings.extend(rules::conflicting_zones(text));
    findings.push(Finding::limit(run.sentences.join(". ") + "."));
    let summary = count(configuration.limits.len(), "limit");
    Ok(Reading::Done(
        Imported::new("Your nginx limits", summary, findings)
            .checked_for(rules::CHECKED)
            .playing((), run.set),
    ))
}

impl Translation {
    fn of(limit: &Limit) -> Translation {
        let mut run = Translation::default();
        match limit.kind {
            LimitKind::Rate { requests, per_seconds, burst, undelayed } => {
                run.bucket(burst, undelayed);
                run.rate(requests, per_seconds);
            }
            LimitKind::Connections(most) => {
                run.set(Setting::Limiter, LimiterKind::Concurrency.word());
                let most = run.set_at_most(Setting::Limit, "limit", most);
                run.set(Setting::ServiceTime, 1_000);
                run.traffic(most, 1);
            }
        }

        if rules::is_for_site(limit) {
            run.set(Setting::Scope, Scope::Site.word());
        } else {
            run.set(Setting::Scope, Scope::User.word());
            run.sentences.push("In the run, each user has a key of their own".into());
        }
        run.set(Setting::Gateways, 1);
        if limit.status != 429 {
            let status = limit.status;
            run.sentences
                .push(format!("nginx refuses with status {status}, where the run shows 429"));
        }
        run
    }
    fn set(&mut self, setting: Setting, value: impl ToString) {
        self.set.push((setting.key(), value.to_string()));
    }

    fn set_at_most(&mut self, setting: Setting, name: &str, value: u32) -> u32 {
        if value > MOST {
            self.sentences.push(format!(
                "The run’s {name} is only {}, the most that it allows",
                grouped(MOST.into())
            ));
        }
        self.set(setting, value.min(MOST));
        value.min(MOST)
    }

    /// nginx accepts one request within the rate, and `burst` more.
    fn bucket(&mut self, burst: u32, undelayed: u32) {
        let (limiter, size) = if undelayed == burst {
            (LimiterKind::TokenBucket, burst.saturating_add(1))
        } else {
            (LimiterKind::LeakyQueue, burst)
        };
        self.set(Setting::Limiter, limiter.word());
        self.set_at_most(Setting::BucketSize, "bucket", size);
        self.set(
            Setting::Undelayed,
            if limiter == LimiterKind::LeakyQueue { undelayed.min(MOST) } else { 0 },
        );
    }

    /// Uses the shortest window that has a whole number of requests, or else the nearest number in
    /// a second.
    fn rate(&mut self, requests: u32, per_seconds: u32) {
        let in_window = |seconds: u32| u64::from(requests) * u64::from(seconds);
        let is_exact = |seconds: &u32| in_window(*seconds).is_multiple_of(per_seconds.into());
        let exact = (1..=per_seconds)
            .find(is_exact)
            .map(|seconds| (in_window(seconds) / u64::from(per_seconds), seconds));
        let (limit, window) = match exact {
            Some((limit, seconds)) if seconds == 1 || limit <= u64::from(MOST) => {
                (limit as u32, seconds)
            }
            _ => {
                let rounded = requests.saturating_add(per_seconds / 2) / per_seconds;
                self.sentences
                    .push(format!("The rate is rounded to {} a second", grouped(rounded.into())));
                (rounded, 1)
            }
        };
        let limit = self.set_at_most(Setting::Limit, "rate", limit);
        self.set(Setting::Window, window);
        self.traffic(limit, window);
    }

    /// A configuration says nothing about traffic, so the run sends twice what is allowed.
    fn traffic(&mut self, limit: u32, window: u32) {
        let rate = (2 * limit).div_ceil(window);
        self.set(Setting::Rate, rate);
        let requests = count(rate as usize, "request");
        self.sentences
            .push(format!("The run sends {requests} a second, unless you load request times"));
    }
}
