//! Finds who has sent a request.

use crate::records::names::{self, CLIENT, KEY};
use crate::records::table::is_figure;
use crate::records::{Field, Guess, Operation, Part, Place, Sample, log};

/// Words in the names of addresses and users that are not the client.
const NOT_CLIENTS: &str =
    "server upstream backend target dest destination dst origin local s edge node pod service resp";
const LEVELS: &str = "trace debug info notice warn warning error fatal ok ko";

fn is_address(value: &str) -> bool {
    log::address(value).is_some()
}

/// The number of different clients in a field.
fn variety(field: &Field) -> usize {
    let all = field.filled().map(|value| log::address(value).unwrap_or(value));
    all.collect::<std::collections::BTreeSet<_>>().len()
}

/// Finds the client among the fields that are not `taken` by other roles.
pub fn client<'s>(sample: &'s Sample, taken: &[&Field]) -> Guess<Option<&'s Field>> {
    let is_free = |field: &&Field| {
        taken.iter().all(|it| {
            it.place != field.place && it.values != field.values && it.place != Place::Text
        }) && field.place != Place::Text
            && !names::has_word(&field.name, NOT_CLIENTS)
    };
    let free: Vec<&Field> = sample.fields.iter().filter(is_free).collect();
    let rank = |field: &Field| match &field.place {
        Place::Part(Part::Address(n)) => Some(names::BY_LAST_WORD + 50 + n),
        Place::Part(Part::Word(_)) => None,
        _ => CLIENT
            .rank(&field.name)
            .or(field.is_mostly(is_address).then_some(names::BY_LAST_WORD + 40)),
    };
    let ranked = free.iter().filter_map(|field| Some((rank(field)?, *field)));
    let filled = |field: &Field| field.share(|_| true);
    let known: Vec<(usize, &Field)> =
        ranked.filter(|it| filled(it.1) >= if it.1.name.is_empty() { 0.5 } else { 0.2 }).collect();
    let Some(first) = known.iter().min_by_key(|it| (filled(it.1) < 0.5, it.0)).map(|it| it.1)
    else {
        return by_position(sample, &free, taken.len() == 1);
    };
    // Behind a proxy, every request comes from the proxy's address, and another field has the
    // client.
    let is_proxy = variety(first) == 1 || first.filled().all(is_private);
    let tells_more = |field: &Field| {
        variety(field) > 1
            && filled(field) >= 0.5
            && (variety(first) == 1 || field.is_mostly(|it| is_address(it) && !is_private(it)))
    };
    let other = known
        .iter()
        .filter(|it| is_proxy && tells_more(it.1) && !has_port(sample, it.1))
        .min_by_key(|it| it.0);
    match other {
        Some((_, other)) => {
            let question = format!(
                "Is this the client? The {} seems to be a proxy or the server.",
                first.label
            );
            Guess::asking_if(other.name.is_empty(), Some(*other), &question)
        }
        None => Guess::sure(Some(first)),
    }
}

fn is_private(value: &str) -> bool {
    let address =
        log::address(value).and_then(|address| address.parse::<std::net::Ipv4Addr>().ok());
    address.is_some_and(|address| address.is_private() || address.is_loopback())
}

/// Whether the addresses that were found in a log's lines have ports, as those of upstream servers
/// do.
fn has_port(sample: &Sample, field: &Field) -> bool {
    let mut lines = sample.texts.iter().zip(&field.values).filter(|it| !it.1.is_empty());
    matches!(field.place, Place::Part(Part::Address(_)))
        && lines.any(|(text, value)| text.contains(&format!("{value}:")))
}

/// Takes a field of unknown meaning, in an input that has little else. A number is taken only if
/// `is_beside_time`: no other field has a role.
fn by_position<'s>(
    sample: &'s Sample,
    free: &[&'s Field],
    is_beside_time: bool,
) -> Guess<Option<&'s Field>> {
    let is_short = sample.texts.iter().all(|text| log::words(text).nth(4).is_none());
    let is_whole = |field: &&&Field| match field.place {
        Place::Column(_) | Place::Member(_) => true,
        Place::Part(Part::Word(_)) => is_short,
        _ => false,
    };
    let others: Vec<&Field> = free.iter().filter(is_whole).copied().collect();
    let is_other = |value: &str| {
        log::is_path(value)
            || log::request(value).is_some()
            || Operation::named(value).is_some()
            || value.contains('=')
            || LEVELS
                .split(' ')
                .any(|level| level.eq_ignore_ascii_case(value.trim_matches(['[', ']', ':'])))
    };
    let is_identifier =
        |value: &str| value.len() < 10 && value.bytes().all(|byte| byte.is_ascii_digit());
    let suits = |field: &&&Field| {
        let is_id = others.len() == 1
            && is_beside_time
            && field.is_mostly(is_identifier)
            && !field.is_status();
        let is_unnamed = !names::is_other(&field.name) && !KEY.fits_well(&field.name);
        let repeats = field.distinct() < field.filled().count()
            || (field.name.is_empty() && !field.is_counter())
            || sample.len() < 4;
        is_unnamed
            && repeats
            && !field.is_mostly(is_other)
            && (is_id || !field.is_mostly(is_figure))
            && field.distinct() > 0
    };
    let found = others.iter().filter(suits).min_by_key(|field| field.distinct() < 2).copied();
    // A record with many fields has a client only if its name or an address says so.
    let found = found.filter(|_| others.len() <= 3);
    let is_doubtful = found.is_some_and(|field| others.len() > 1 || field.is_numeric());
    Guess::asking_if(is_doubtful, found, "Nothing says which field is the client. Is it this one?")
}
