//! Guesses which field of a log or table says who has sent each request: an IP address, a user or
//! another id of a client.

use crate::records::names::{self, CLIENT, KEY};
use crate::records::table::is_number_or_time;
use crate::records::{Field, Guess, Operation, Part, Place, Sample, log};
use std::collections::BTreeSet;
use std::net::Ipv4Addr;

/// Words in the names of addresses and users that are not the client.
const NOT_CLIENTS: &str =
    "server upstream backend target dest destination dst origin local s edge node pod service resp";
const LOG_LEVELS: &str = "trace debug info notice warn warning error fatal ok ko";

// Addresses rank after all reliable names, and before the names that often mean something else.
const RANK_OF_ADDRESS_FIELD: usize = names::BY_LAST_WORD + 40;
const RANK_OF_FIRST_ADDRESS_IN_TEXT: usize = names::BY_LAST_WORD + 50;

/// A field whose name or content suggests a client.
struct Candidate<'s> {
    field: &'s Field,
    /// A lower rank is better.
    rank: usize,
}

impl<'s> Candidate<'s> {
    fn of(field: &'s Field) -> Option<Candidate<'s>> {
        let rank = match &field.place {
            Place::Part(Part::Address(index)) => RANK_OF_FIRST_ADDRESS_IN_TEXT + index,
            Place::Part(Part::Word(_)) => return None,
            _ => match CLIENT.rank(&field.name) {
                Some(rank) => rank,
                None if field.is_mostly(is_address) => RANK_OF_ADDRESS_FIELD,
                None => return None,
            },
        };
        // A name is better evidence than content, so a named field may be empty more often.
        let least_share = if field.name.is_empty() { 0.5 } else { 0.2 };
        (field.filled_share() >= least_share).then_some(Candidate { field, rank })
    }
}

/// Finds the client among the fields that are not `taken` by other roles.
pub fn client<'s>(sample: &'s Sample, taken: &[&Field]) -> Guess<Option<&'s Field>> {
    let free: Vec<&Field> = sample.fields.iter().filter(|field| is_free(field, taken)).collect();
    let candidates: Vec<Candidate> = free.iter().filter_map(|field| Candidate::of(field)).collect();
    let best = candidates.iter().min_by_key(|candidate| {
        let is_sparse = !candidate.field.is_mostly_filled();
        (is_sparse, candidate.rank)
    });
    let Some(Candidate { field: best, .. }) = best else {
        return by_elimination(sample, &free, taken);
    };

    let Some(real_client) = client_behind_proxy(sample, best, &candidates) else {
        return Guess::sure(Some(best));
    };
    let question =
        format!("Is this the client? The {} seems to be a proxy or the server.", best.label);
    Guess::asking_if(real_client.name.is_empty(), Some(real_client), &question)
}

fn is_free(field: &Field, taken: &[&Field]) -> bool {
    // The whole text of a record overlaps every other field.
    let overlaps = |other: &&Field| {
        other.place == field.place || other.values == field.values || other.place == Place::Text
    };
    field.place != Place::Text
        && !taken.iter().any(overlaps)
        && !names::has_word(&field.name, NOT_CLIENTS)
}

/// Behind a proxy, every request comes from the proxy's address, and another field has the client.
/// Returns that field, if `suspect` looks like a proxy.
fn client_behind_proxy<'s>(
    sample: &Sample,
    suspect: &Field,
    candidates: &[Candidate<'s>],
) -> Option<&'s Field> {
    let is_constant = distinct_clients(suspect) == 1;
    if !is_constant && !suspect.filled().all(is_private_address) {
        return None;
    }

    let is_public_address = |value: &str| is_address(value) && !is_private_address(value);
    let is_better = |field: &Field| {
        distinct_clients(field) > 1
            && field.is_mostly_filled()
            && (is_constant || field.is_mostly(is_public_address))
            && !has_ports(sample, field)
    };
    let better = candidates.iter().filter(|candidate| is_better(candidate.field));
    Some(better.min_by_key(|candidate| candidate.rank)?.field)
}

/// The number of different values in a field, without regard to ports.
fn distinct_clients(field: &Field) -> usize {
    let clients: BTreeSet<&str> =
        field.filled().map(|value| log::address(value).unwrap_or(value)).collect();
    clients.len()
}

fn is_address(value: &str) -> bool {
    log::address(value).is_some()
}

fn is_private_address(value: &str) -> bool {
    let address = log::address(value).and_then(|address| address.parse::<Ipv4Addr>().ok());
    address.is_some_and(|address| address.is_private() || address.is_loopback())
}

/// Whether the addresses that were found in a log's lines have ports, as the addresses of upstream
/// servers do.
fn has_ports(sample: &Sample, field: &Field) -> bool {
    matches!(field.place, Place::Part(Part::Address(_)))
        && sample.texts_with_values(field).any(|(text, value)| text.contains(&format!("{value}:")))
}

/// Takes a field of unknown meaning, in an input that has little else.
fn by_elimination<'s>(
    sample: &'s Sample,
    free: &[&'s Field],
    taken: &[&Field],
) -> Guess<Option<&'s Field>> {
    /// A record with more free fields has a client only if a name or an address says so.
    const MOST_FREE_FIELDS: usize = 3;
    /// The words of a longer line are prose, and no fields.
    const MOST_WORDS: usize = 4;
    let are_lines_short = sample.texts.iter().all(|text| log::words(text).count() <= MOST_WORDS);
    let mut fields = free.to_vec();
    fields.retain(|field| {
        let is_word = matches!(field.place, Place::Part(Part::Word(_)));
        field.is_column_or_member() || (is_word && are_lines_short)
    });
    if fields.len() > MOST_FREE_FIELDS {
        return Guess::sure(None);
    }

    // Numbers are taken for ids only if the record has nothing else but its time.
    let is_alone_with_time = fields.len() == 1 && taken.len() == 1;
    let is_plausible = |field: &&Field| {
        let is_numeric_id =
            is_alone_with_time && field.is_mostly(is_short_number) && !field.is_status();
        could_name_clients(sample, field) && (is_numeric_id || !field.is_mostly(is_number_or_time))
    };
    let is_constant = |field: &&Field| field.distinct() < 2;
    let client = fields.iter().copied().filter(is_plausible).min_by_key(is_constant);

    let is_doubtful = client.is_some_and(|field| fields.len() > 1 || field.is_numeric());
    Guess::asking_if(is_doubtful, client, "Nothing says which field is the client. Is it this one?")
}

/// Whether neither the name nor the values of a field speak against its being the client.
fn could_name_clients(sample: &Sample, field: &Field) -> bool {
    let has_other_meaning = names::is_other(&field.name) || KEY.fits_well(&field.name);
    // Clients send several requests, but that need not show in a few records or in a bare list.
    let may_repeat = field.distinct() < field.filled().count()
        || (field.name.is_empty() && !field.is_counter())
        || sample.len() < 4;
    !has_other_meaning && may_repeat && field.distinct() > 0 && !field.is_mostly(is_no_client)
}

/// Whether a value is a path, a request, an operation, a `name=value` pair or a log level.
fn is_no_client(value: &str) -> bool {
    let word = value.trim_matches(['[', ']', ':']);
    log::is_path(value)
        || log::request(value).is_some()
        || Operation::named(value).is_some()
        || value.contains('=')
        || LOG_LEVELS.split(' ').any(|level| level.eq_ignore_ascii_case(word))
}

/// A number with ten digits or more may be a Unix time.
fn is_short_number(value: &str) -> bool {
    value.len() < 10 && value.bytes().all(|byte| byte.is_ascii_digit())
}
