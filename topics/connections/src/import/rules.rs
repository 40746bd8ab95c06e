//! The findings about pasted timings of HTTP requests: which phase takes the time, and why.
//!
//! Each rule looks at all requests, and returns a finding if it applies. The explanations and the
//! advice are in `causes.tsv`. A finding's `on` and `label` highlight parts of the paste.

use super::{MIN_RELIABLE_TRIP_MS, Phase, Request, Requests, ms, slowest};
use explainer::own_data::{Finding, Rank, Rule};
use explainer::words::{capitalised, count, listed, quantity};

/// A shorter phase is not mentioned.
const MIN_REPORTED_MS: f64 = 0.05;
/// A phase that takes longer is worth a warning.
const SLOW_MS: f64 = 500.0;
/// Linux repeats an unanswered SYN after this time.
const SYN_TIMEOUT_MS: f64 = 1_000.0;
/// The default of `timeout` in resolv.conf.
const RESOLVER_TIMEOUT_MS: f64 = 5_000.0;
/// How long after that timeout the repeated query may be answered.
const RETRY_MS: f64 = 700.0;
/// No version of TLS needs this many round trips.
const TOO_MANY_TLS_TRIPS: f64 = 5.0;

pub const RULES: &[Rule<Requests>] = &[
    unusable,
    curl_failed,
    unit,
    longest_phase,
    bad_status,
    other_slow_phase,
    comparison,
    breakdown,
];

/// The most serious reason why a request's times cannot be used.
fn unusable(requests: &Requests) -> Option<Finding> {
    let mut worst = requests.unusable.iter().min_by_key(|finding| finding.rank)?.clone();
    if requests.count > 1 {
        let omitted = format!(
            "The other findings leave out {} of {} requests.",
            requests.unusable.len(),
            requests.count
        );
        worst.reason = [worst.reason, omitted].join(" ").trim().into();
    }
    Some(worst)
}

fn curl_failed(requests: &Requests) -> Option<Finding> {
    let at = requests.curls_error?;
    let is_explained =
        requests.count <= 1 && requests.unusable.iter().any(|finding| finding.rank == Rank::Fault);
    if is_explained {
        return None;
    }
    let finding =
        Finding::fault("Your curl reports an error, so an answer may be incomplete.").on([at]);
    Some(finding.check("`curl -v -o /dev/null URL` shows at which step it fails."))
}

fn unit(requests: &Requests) -> Option<Finding> {
    if !requests.is_in_microseconds {
        return None;
    }
    Some(Finding::note("The times are read as microseconds, which curl 7.74.0 prints."))
}

fn bad_status(requests: &Requests) -> Option<Finding> {
    let is_bad = |status| {
        let is_lone_redirect = requests.count == 1 && matches!(status, 301..=303 | 307 | 308);
        !(100..400).contains(&status) || is_lone_redirect
    };
    let bad: Vec<_> = requests.statuses.iter().filter(|(_, status, _)| is_bad(*status)).collect();
    let head = match bad.first()? {
        (number, ..100, _) => format!("Request {number} got no answer."),
        (_, status @ ..400, _) => {
            format!("The answer was only a redirect, HTTP {status}, so measure its target too.")
        }
        (number, status, _) => format!("Request {number} got an error, HTTP {status}."),
    };

    let finding = Finding::risk(head).on(bad.iter().map(|(.., at)| *at));
    Some(if bad.len() > 1 {
        finding.because(format!("In all, {} requests failed.", bad.len()))
    } else {
        finding
    })
}

/// Whether a phase takes longer than the distance to the server explains.
fn is_unusual(request: &Request, phase: Phase) -> bool {
    let time = request.time(phase);
    let trip = request.connect.max(MIN_RELIABLE_TRIP_MS);
    match phase {
        Phase::Connect => {
            time >= SYN_TIMEOUT_MS || time > MIN_RELIABLE_TRIP_MS.max(2.0 * request.wait)
        }
        Phase::Tls => time > TOO_MANY_TLS_TRIPS * trip,
        _ => time >= SLOW_MS,
    }
}

/// The name of the line in `causes.tsv` that explains a phase.
fn cause(request: &Request, phase: Phase) -> &'static str {
    let time = request.time(phase);
    let is_timeout = time >= RESOLVER_TIMEOUT_MS && time % RESOLVER_TIMEOUT_MS < RETRY_MS;
    match phase {
        Phase::Queue => "stall",
        Phase::Dns if is_timeout => "resolver timeout",
        Phase::Dns => "resolver",
        Phase::Connect if is_timeout && request.dns.is_none() => "resolver timeout",
        Phase::Connect if time >= SYN_TIMEOUT_MS => "lost SYN",
        Phase::Connect if is_unusual(request, phase) => "slow connect",
        Phase::Tls if is_unusual(request, phase) => "slow TLS",
        Phase::Wait if request.is_undivided => "undivided",
        Phase::Wait if request.awaits_continue => "continue",
        Phase::Wait if request.connect == 0.0 && time < SLOW_MS => "unknown trip",
        Phase::Wait if time > 2.0 * request.connect => "server",
        Phase::Connect | Phase::Tls | Phase::Wait => "distance",
        Phase::Download => "transfer",
    }
}

/// What a cause means, and the cells with its advice.
pub fn explanation(cause: &str) -> Option<(&'static str, &'static str)> {
    include_str!("causes.tsv")
        .lines()
        .find_map(|row| row.strip_prefix(cause)?.strip_prefix('\t')?.split_once('\t'))
}

/// A finding about a phase, with the explanation of its likely cause.
fn finding_with_cause(head: String, request: &Request, phase: Phase) -> Option<Finding> {
    let (reason, advice) = explanation(cause(request, phase))?;
    let is_slow = request.time(phase) >= SLOW_MS;
    let finding = if is_slow { Finding::risk(head) } else { Finding::note(head) };
    let label = format!("this phase: {}", ms(request.time(phase)));
    Some(finding.because(reason).advice_in(advice).label(request.cells[phase as usize], label))
}

fn longest(request: &Request) -> Option<(Phase, f64, &'static str)> {
    request.phases().into_iter().max_by(|(_, a, _), (_, b, _)| a.total_cmp(b))
}

/// The words " in request 3", or nothing if there is only one request.
fn place(requests: &Requests, request: &Request) -> String {
    if requests.count > 1 { format!(" in request {}", request.number) } else { String::new() }
}

fn longest_phase(requests: &Requests) -> Option<Finding> {
    let request = slowest(&requests.answered)?;
    let (phase, time, name) = longest(request)?;
    let head = format!(
        "The longest part{} is {name}: {} of {}.",
        place(requests, request),
        ms(time),
        ms(request.total())
    );
    finding_with_cause(head, request, phase)
}

/// The longest unusual phase of any request, apart from the one that `longest_phase` reports.
fn other_slow_phase(requests: &Requests) -> Option<Finding> {
    let (main, ..) = longest(slowest(&requests.answered)?)?;
    let phases = requests.answered.iter().flat_map(|request| {
        request.phases().map(|(phase, time, name)| (time, request, phase, name))
    });
    let unusual =
        phases.filter(|(_, request, phase, _)| *phase != main && is_unusual(request, *phase));
    let (time, request, phase, name) = unusual.max_by(|(a, ..), (b, ..)| a.total_cmp(b))?;

    let head = format!("{} took {}{}.", capitalised(name), ms(time), place(requests, request));
    finding_with_cause(head, request, phase)
}

/// Compares the slowest request with the others, and names the phase that differs most.
fn comparison(requests: &Requests) -> Option<Finding> {
    let slow = slowest(&requests.answered)?;
    let others = || requests.answered.iter().filter(|request| request.number != slow.number);
    let next = slowest(others())?;
    let quick = others().min_by(|a, b| a.total().total_cmp(&b.total()))?;
    let gaps = slow.phases().map(|(phase, time, name)| (time - quick.time(phase), phase, name));
    let (gap, phase, name) = gaps.into_iter().max_by(|(a, ..), (b, ..)| a.total_cmp(b))?;
    let head =
        format!("{} took at most {}.", count(others().count(), "other answer"), ms(next.total()));
    let reason = format!(
        "The quickest, request {}, differs most in {name}: {} less.",
        quick.number,
        ms(gap)
    );
    Some(
        Finding::note(head)
            .because(reason)
            .on([slow, quick].map(|request| request.cells[phase as usize])),
    )
}

/// Lists the phases of the slowest request.
fn breakdown(requests: &Requests) -> Option<Finding> {
    let request =
        slowest(&requests.answered).filter(|request| request.total() > MIN_REPORTED_MS)?;
    let phases: Vec<_> = (request.phases().into_iter())
        .filter(|(_, time, _)| *time >= MIN_REPORTED_MS)
        .map(|(_, time, name)| format!("{} for {name}", ms(time)))
        .collect();
    let each = listed(&phases);

    // Lines count from 1, so line 0 means that the paste has no such time.
    let lacks_transfer = request.cells[Phase::Download as usize].line == 0;
    let place = place(requests, request);
    let head = if lacks_transfer {
        "The time of the transfer is not given.".into()
    } else if request.handshakes() == 0.0 {
        format!("No time went into connecting{place}.")
    } else if request.tls.is_some() {
        format!("An open connection would save {}{place}.", ms(request.handshakes()))
    } else {
        "The time of TLS is not given, so it counts towards another part.".into()
    };

    let speed = match request.bytes {
        Some(bytes) if request.download >= SLOW_MS => {
            format!(", at {} kB/s", quantity(bytes / request.download))
        }
        _ => String::new(),
    };
    // Only a HAR file gives the time in the queue.
    let hint = if request.queued.is_none() {
        " In curl, each time counts from the start, so they do not add up."
    } else {
        ""
    };
    Some(Finding::note(head).because(format!("It took {each}{speed}.{hint}")).on(request.cells))
}
