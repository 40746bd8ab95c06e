//! Reads the default access logs of load balancers. They do not name their fields, so the client
//! and the response time can be found only by their positions.

use super::log::address;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Balancer {
    Envoy,
    Haproxy,
    Aws,
}

impl Balancer {
    pub const ALL: [Balancer; 3] = [Balancer::Envoy, Balancer::Haproxy, Balancer::Aws];

    /// The response time in a line, if the line is in this balancer's format.
    pub fn response_time(self, line: &str) -> Option<&str> {
        match self {
            Balancer::Envoy => Some(EnvoyLine::of(line)?.duration),
            Balancer::Haproxy => haproxy_total_time(line),
            Balancer::Aws => aws_target_time(line),
        }
    }

    /// The unit of the response time, in µs.
    pub fn unit(self) -> f64 {
        match self {
            Balancer::Envoy | Balancer::Haproxy => 1e3,
            Balancer::Aws => 1e6,
        }
    }

    /// The name of the response time, for the user.
    pub fn label(self) -> &'static str {
        match self {
            Balancer::Envoy => "Envoy’s duration",
            Balancer::Haproxy => "HAProxy’s total time",
            Balancer::Aws => "target’s processing time",
        }
    }
}

/// A line of Envoy's log:
///
/// ```text
/// [TIME] "REQUEST" … RECEIVED SENT DURATION UPSTREAM_TIME "FORWARDED_FOR" "AGENT" "ID" "AUTHORITY"
/// "UPSTREAM"
/// ```
///
/// Istio appends `CLUSTER UPSTREAM_LOCAL DOWNSTREAM_LOCAL DOWNSTREAM_REMOTE`.
pub struct EnvoyLine<'a> {
    pub client: Option<&'a str>,
    duration: &'a str,
}

impl<'a> EnvoyLine<'a> {
    pub fn of(line: &'a str) -> Option<EnvoyLine<'a>> {
        /// Four quoted fields, and the space before each.
        const PIECES_AFTER_FORWARDED_FOR: usize = 8;

        // The start of the line varies, so it is read backwards, from quote to quote.
        let (_time, fields) = line.split_once("Z] \"")?;
        let mut pieces = fields.rsplit('"');
        let istio_fields = pieces.next()?;
        let forwarded_for = pieces.nth(PIECES_AFTER_FORWARDED_FOR)?;

        let mut numbers = pieces.next()?.split_ascii_whitespace().rev();
        let _upstream_time = numbers.next()?;
        let duration = numbers.next()?;
        let sent = numbers.next()?;
        let received = numbers.next()?;
        if !is_integer(duration) || !is_integer(sent) || !is_integer(received) {
            return None;
        }

        let downstream_remote = istio_fields.split_ascii_whitespace().nth(3);
        let client = address(forwarded_for).or_else(|| address(downstream_remote?));
        Some(EnvoyLine { client, duration })
    }
}

fn is_integer(text: &str) -> bool {
    text.parse::<i64>().is_ok()
}

/// The last of the five timers in `[TIME] FRONTEND BACKEND/SERVER TR/Tw/Tc/Tr/Ta`.
fn haproxy_total_time(line: &str) -> Option<&str> {
    for after_bracket in line.split("] ").skip(1) {
        let Some(timers) = after_bracket.split(' ').nth(2) else { continue };
        if timers.split('/').count() == 5 && timers.split('/').all(is_integer) {
            // The total may have a `+` in front.
            return timers.rsplit(['/', '+']).next();
        }
    }
    None
}

/// The second of the times in `TIME NAME CLIENT TARGET REQUEST_TIME TARGET_TIME RESPONSE_TIME`.
fn aws_target_time(line: &str) -> Option<&str> {
    let (_time, fields) = line.split_once("Z ")?;
    let mut words = fields.split(' ');
    let client = words.nth(1)?;
    address(client)?;

    let _target = words.next()?;
    let request_time = words.next()?;
    let target_time = words.next()?;
    let response_time = words.next()?;
    let is_time =
        |word: &str| word == "-1" || (word.contains('.') && sim::decimal::parse(word).is_some());
    [request_time, target_time, response_time].into_iter().all(is_time).then_some(target_time)
}
