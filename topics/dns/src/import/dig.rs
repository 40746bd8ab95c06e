//! What `dig` has printed for one lookup (`Output`), and the parser for a record (`Entry`), such as
//! `www.example.org. 300 IN A 192.0.2.7`: its name, TTL, class, type and data.

use super::comments::{Command, ExtendedError, Reply};
use crate::model::Name;
use crate::site::FIRST_ADDRESS;
use explainer::own_data::Span;
use quantity::{Notation, Separators, Unit};
use std::net::IpAddr;

const MOST_RECORDS: usize = 500;
const MAX_QUOTE_LENGTH: usize = 140;
const MAX_NAME_LENGTH: usize = 253;
/// RFC 2181, section 8.
const MAX_TTL: u32 = i32::MAX as u32;
const EXPECTED: &str = "expected a record, such as “www.example.org. 300 IN A 192.0.2.7”";

pub enum Content {
    Address(Name),
    Alias(Name),
    NameServer,
    /// An SOA record, with its MINIMUM field.
    Soa(u32),
    /// A record of another type, such as a signature.
    Other,
}

pub struct Entry {
    pub name: Name,
    pub ttl: u32,
    /// The type, such as `MX`.
    pub kind: String,
    pub content: Content,
    /// The text after the type, without its last dot.
    pub data: String,
    /// Where the TTL and the data are in the pasted text.
    pub ttl_at: Span,
    pub data_at: Span,
}

impl Entry {
    pub fn of(words: &[&str]) -> Result<Entry, String> {
        let ([owner, ttl, "IN" | "CH", kind, data @ ..] | [owner, ttl, kind, data @ ..]) = words
        else {
            return Err(EXPECTED.into());
        };
        let ttl = seconds(ttl).ok_or(EXPECTED)?;
        let is_type_name =
            kind.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
        let content = match (*kind, data) {
            ("A" | "AAAA", [address]) => match address.parse::<IpAddr>() {
                Ok(_) => Content::Address((*address).into()),
                Err(_) if is_masked(address) => Content::Address(FIRST_ADDRESS.into()),
                Err(_) => return Err("expected an IP address, such as 192.0.2.7".into()),
            },
            ("CNAME", [target]) => Content::Alias(name(target)?),
            ("NS", [_]) => Content::NameServer,
            ("SOA", [_, _, _, _, _, _, minimum]) => Content::Soa(seconds(minimum).ok_or(EXPECTED)?),
            ("A" | "AAAA" | "CNAME" | "NS" | "SOA", _) | (_, []) => return Err(EXPECTED.into()),
            (_, [_, ..]) if is_type_name => Content::Other,
            _ => return Err(EXPECTED.into()),
        };
        Ok(Entry {
            name: name(owner)?,
            ttl,
            kind: shorten_for_quote(kind),
            content,
            data: data.join(" ").trim_end_matches('.').into(),
            ttl_at: Span::default(),
            data_at: Span::default(),
        })
    }

    /// Whether the type is none that servers add to explain or to sign a reply.
    pub fn is_answer(&self) -> bool {
        !matches!(&*self.kind, "NS" | "SOA" | "DS" | "RRSIG" | "NSEC" | "NSEC3" | "DNAME")
    }
}

#[derive(Default)]
pub struct Output {
    pub records: Vec<Entry>,
    pub command: Command,
    /// The name and the type.
    pub question: Option<(Name, String)>,
    pub status: Option<String>,
    pub flags: Vec<String>,
    pub answer_count: Option<usize>,
    pub extended_errors: Vec<ExtendedError>,
    pub server: Option<String>,
    /// Whether the statistics or the last reply of a trace have ended the records.
    pub is_complete: bool,
    pub network_error: Option<String>,
    /// A name server for which no address was found.
    pub unresolved_server: Option<String>,
    pub has_bad_referral: bool,
    pub has_retried_over_tcp: bool,
    /// Whether the first record only explains the reply, and is no answer.
    pub begins_with_authority: bool,
    pub is_malformed: bool,
    pub replies: Vec<Reply>,
    /// Whether the program gave up because it could reach no server.
    pub has_no_server: bool,
    /// Why a line that looks like a record could not be read.
    pub broken: Option<String>,
    pub query_ms: Option<u32>,
    /// Where each field around the records is in the pasted text.
    pub places: Vec<(&'static str, Span)>,
}

/// A domain name in lower case, without its final dot. The root is the empty name.
pub fn name(word: &str) -> Result<Name, String> {
    let bare = word.strip_suffix('.').unwrap_or(word);
    let is_label = |label: &str| {
        (1..=63).contains(&label.len())
            && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_*".contains(&byte))
    };
    let is_valid = word == "." || (bare.len() <= MAX_NAME_LENGTH && bare.split('.').all(is_label));
    if !is_valid {
        return Err("expected a domain name in ASCII, such as “www.example.org.”".into());
    }
    Ok(bare.to_ascii_lowercase().into())
}

/// Reads `300`, and `5m` or `1h30m` as `+ttlunits` prints them.
fn seconds(word: &str) -> Option<u32> {
    const TTL: Notation = Notation::strict(&[
        ("", Unit::SECOND),
        ("s S", Unit::SECOND),
        ("m M", Unit::MINUTE),
        ("h H", Unit::HOUR),
        ("d D", Unit::DAY),
        ("w W", Unit::WEEK),
    ]);
    let seconds = TTL.with_separators(Separators::DigitsOnly).value(word, Unit::SECOND)?;
    if seconds <= f64::from(MAX_TTL) { Some(seconds as u32) } else { None }
}

/// Whether the words are only the data of a record, as `+short` prints an address, an alias, MX or
/// TXT.
pub fn is_bare_value(words: &[&str]) -> bool {
    let Some((last, before)) = words.split_last() else { return false };
    let is_target = last.ends_with('.') || last.parse::<IpAddr>().is_ok();
    let is_text =
        words.first().is_some_and(|first| first.starts_with('"') && !first.ends_with(':'))
            && last.ends_with('"');
    is_text || (is_target && before.iter().all(|word| word.parse::<u16>().is_ok()))
}

impl Output {
    pub fn has_flag(&self, flag: &str) -> bool {
        self.flags.iter().any(|known| known == flag)
    }

    /// Whether the paste shows the flags, and this one is not among them.
    pub fn lacks_flag(&self, flag: &str) -> bool {
        !self.flags.is_empty() && !self.has_flag(flag)
    }

    pub fn is_nxdomain(&self) -> bool {
        self.status.as_deref() == Some("NXDOMAIN")
    }

    pub fn is_trace(&self) -> bool {
        self.command.is_trace || !self.replies.is_empty()
    }

    pub fn has_result(&self) -> bool {
        self.status.is_some()
            || !self.records.is_empty()
            || !self.replies.is_empty()
            || self.has_no_server
    }

    /// The first record that answers a question. The addresses of name servers do not, unless they
    /// were asked for.
    pub fn first_answer(&self) -> Option<&Entry> {
        let is_name_server = |name: &Name| {
            self.records.iter().any(|ns| ns.kind == "NS" && ns.data.eq_ignore_ascii_case(name))
        };
        let is_glue = |record: &Entry| {
            let was_asked_for = self.command.name.as_ref() == Some(&record.name);
            self.is_trace() && !was_asked_for && is_name_server(&record.name)
        };
        self.records.iter().find(|record| record.is_answer() && !is_glue(record))
    }

    /// The zone of the SOA record, and how long a denial from that zone may be cached (RFC 2308).
    pub fn start_of_authority(&self) -> Option<(&Name, u32)> {
        self.records.iter().find_map(|record| match record.content {
            Content::Soa(minimum) => Some((&record.name, minimum.min(record.ttl))),
            _ => None,
        })
    }

    /// The name and the type that were asked for, by the question, the records or the command.
    pub fn asked(&self) -> Option<(&Name, &str)> {
        // For the type ANY, the answer says more than the question.
        if let Some((name, kind)) = &self.question
            && (kind != "ANY" || self.first_answer().is_none())
        {
            return Some((name, kind));
        }
        if let Some(first) = self.first_answer() {
            let mut from_first = self.records.iter().skip_while(|record| record.name != first.name);
            let end = from_first.find(|record| record.is_answer() && record.kind != "CNAME");
            return Some((&first.name, end.map_or("A", |record| &record.kind)));
        }
        if let Some(name) = &self.command.name {
            return Some((name, self.command.kind.as_deref().unwrap_or("A")));
        }

        // Bare NS or SOA records were asked for, unless something shows that they are no answer.
        let is_bare_answer = !self.is_trace()
            && self.status.is_none()
            && self.answer_count != Some(0)
            && !self.begins_with_authority;
        let first = self.records.first()?;
        is_bare_answer.then_some((&first.name, &*first.kind))
    }

    pub fn places_of(&self, field: &str) -> impl Iterator<Item = Span> {
        self.places.iter().filter(move |(known, _)| *known == field).map(|(_, at)| *at)
    }

    pub fn add(&mut self, record: Entry) -> Result<(), String> {
        if self.records.len() == MOST_RECORDS {
            return Err(format!(
                "This has more than {MOST_RECORDS} records. Paste the output for one name."
            ));
        }
        self.records.push(record);
        Ok(())
    }
}

/// The words of a record, without its comment. A semicolon in quoted text begins none.
pub fn words(line: &str) -> Vec<&str> {
    let record = match line.split_once(';') {
        Some((record, _comment)) if !record.contains('"') => record,
        _ => line,
    };
    record.split_whitespace().collect()
}

/// Whether somebody has hidden an address, as in `10.x.x.x` or `<redacted>`.
fn is_masked(address: &str) -> bool {
    !address.ends_with('.') && address.contains(|c: char| !c.is_ascii_digit() && !".:".contains(c))
}

pub fn shorten_for_quote(text: &str) -> String {
    explainer::words::shortened(text, MAX_QUOTE_LENGTH)
}
