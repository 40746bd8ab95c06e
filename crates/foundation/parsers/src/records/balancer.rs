//! The default logs of load balancers, in which only its position tells the client or the response
//! time.

use super::log::address;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Balancer {
    Envoy,
    Haproxy,
    Aws,
}

/// `… RECEIVED SENT DURATION UPSTREAM_TIME "FORWARDED_FOR" "AGENT" "ID" "AUTHORITY"
/// "UPSTREAM"`, after which Istio writes `CLUSTER UPSTREAM_LOCAL DOWNSTREAM_LOCAL
/// DOWNSTREAM_REMOTE`.
pub struct EnvoyLine<'a> {
    pub client: Option<&'a str>,
    duration: &'a str,
}

impl<'a> EnvoyLine<'a> {
    pub fn of(line: &'a str) -> Option<EnvoyLine<'a>> {
        const PIECES_AFTER_FORWARDED_FOR: usize = 8;
        let mut pieces = line.split_once("Z] \"")?.1.rsplit('"');
        let remote = pieces.next()?.split_ascii_whitespace().nth(3);
        let forwarded_for = pieces.nth(PIECES_AFTER_FORWARDED_FOR)?;
        let mut numbers = pieces.next()?.split_ascii_whitespace().rev().skip(1);
        let [duration, sent, received] = [numbers.next()?, numbers.next()?, numbers.next()?];
        let client = address(forwarded_for).or_else(|| address(remote?));
        [duration, sent, received]
            .into_iter()
            .all(is_integer)
            .then_some(EnvoyLine { client, duration })
    }
}

fn is_integer(text: &str) -> bool {
    text.parse::<i64>().is_ok()
}

impl Balancer {
    pub const ALL: [Balancer; 3] = [Balancer::Envoy, Balancer::Haproxy, Balancer::Aws];

    pub fn response_time(self, line: &str) -> Option<&str> {
        match self {
            Balancer::Envoy => Some(EnvoyLine::of(line)?.duration),
            // `[TIME] FRONTEND BACKEND/SERVER TR/Tw/Tc/Tr/Ta`
            Balancer::Haproxy => line.split("] ").skip(1).find_map(|rest| {
                let timers = rest.split(' ').nth(2)?;
                let are_timers =
                    timers.split('/').count() == 5 && timers.split('/').all(is_integer);
                timers.rsplit(['/', '+']).next().filter(|_| are_timers)
            }),
            // `TIME NAME CLIENT TARGET REQUEST_TIME TARGET_TIME RESPONSE_TIME`
            Balancer::Aws => {
                let mut words = line.split_once("Z ")?.1.split(' ');
                address(words.nth(1)?)?;
                let times = [words.nth(1)?, words.next()?, words.next()?];
                let is_time = |it: &&str| {
                    *it == "-1" || (it.contains('.') && sim::decimal::parse(it).is_some())
                };
                times.iter().all(is_time).then_some(times[1])
            }
        }
    }

    /// The unit of the response time, in µs.
    pub fn unit(self) -> f64 {
        if self == Balancer::Aws { 1e6 } else { 1e3 }
    }

    pub fn label(self) -> &'static str {
        match self {
            Balancer::Envoy => "Envoy’s duration",
            Balancer::Haproxy => "HAProxy’s total time",
            Balancer::Aws => "target’s processing time",
        }
    }
}
