//! Follows a name through its aliases (CNAME records) to its records, in the output of one lookup.
//! From that *chain* come the zones and the settings of a run that simulates the same name.
//!
//! A *denial* is a reply that the name or the record does not exist. It has an SOA record.

use super::dig::{Content, Entry, Output};
use crate::model::{Data, Name, Record, Zone, Zones, is_within};
use crate::settings::{MAX_TTL, MIN_TTL, Setting};
use crate::site::{FIRST_ADDRESS, HOUR, Site, TWO_DAYS, zone};
use crate::words::value;
use std::collections::BTreeSet;

const MOST_ALIASES: usize = 6;
const MOST_LEVELS: usize = 5;

/// Where the chain of aliases ends.
#[derive(Clone, Copy, PartialEq)]
pub enum End {
    Records,
    /// The name does not exist (NXDOMAIN).
    Missing,
    /// The name has no record of this type. Without a status, the whole name may be missing.
    Empty,
    /// The output stops at an alias, as a trace does.
    Alias,
    /// There is neither a record nor a denial.
    Unanswered,
}

pub struct Chain<'a> {
    output: &'a Output,
    /// The name that was asked for.
    pub name: Name,
    pub aliases: Vec<Record>,
    /// The name at which the aliases end.
    pub target: Name,
    /// The record type that was asked for, such as `A`.
    pub kind: &'a str,
    /// The records of `target` that were asked for.
    pub answers: Vec<&'a Entry>,
    zones: Vec<Zone>,
    /// The zones that the output does not show.
    pub guessed: Vec<Name>,
}

impl<'a> Chain<'a> {
    pub fn of(output: &'a Output) -> Result<Chain<'a>, String> {
        let (name, kind) = output
            .asked()
            .ok_or("This does not show which name was asked for. Paste the whole output")?;
        if !name.contains('.') {
            return Err("The name needs at least two labels, such as example.org".into());
        }

        let mut chain = Chain {
            output,
            name: name.clone(),
            aliases: Vec::new(),
            target: name.clone(),
            kind,
            answers: Vec::new(),
            zones: vec![zone("", TWO_DAYS)],
            guessed: Vec::new(),
        };
        chain.add_zones()?;
        chain.follow_aliases()?;

        let wants_address = matches!(kind, "A" | "AAAA" | "CNAME");
        if wants_address
            && let Some(other) = output.records.iter().find(|record| chain.is_second_lookup(record))
        {
            return Err(format!(
                "This has answers for {name} and for {}. Paste one name at a time",
                other.name
            ));
        }

        let is_wanted = |record: &&Entry| match record.content {
            Content::Address(_) => wants_address,
            // The SOA record of a denial is no answer, even to a question for SOA.
            _ => record.kind == kind && (record.is_answer() || !output.is_nxdomain()),
        };
        let of_target = output.records.iter().filter(|record| record.name == chain.target);
        chain.answers = of_target.filter(is_wanted).collect();
        Ok(chain)
    }

    /// Moves `target` along the CNAME records until it has none.
    fn follow_aliases(&mut self) -> Result<(), String> {
        let records = &self.output.records;
        while let Some(alias) = records.iter().find(|record| {
            record.name == self.target && matches!(record.content, Content::Alias(_))
        }) && let Content::Alias(target) = &alias.content
        {
            if self.aliases.len() == MOST_ALIASES || !target.contains('.') {
                return Err(format!(
                    "The aliases form a loop, lead to no domain, or are more than {MOST_ALIASES}"
                ));
            }
            let data = Data::Alias(target.clone());
            self.aliases.push(Record { name: alias.name.clone(), data, ttl: alias.ttl });
            self.target = target.clone();
            self.add_zones()?;
        }
        Ok(())
    }

    pub fn end(&self) -> End {
        if !self.answers.is_empty() {
            return End::Records;
        }
        if self.output.is_nxdomain() {
            return End::Missing;
        }

        // If the header counts answers that the paste lacks, an SOA record is no denial.
        let counts_answers = self.output.answer_count.is_some_and(|count| count > 0);
        let lacks_answers = counts_answers && self.aliases.is_empty();
        let soa = self.output.start_of_authority();
        if !lacks_answers && soa.is_some_and(|(zone, _)| is_within(&self.target, zone)) {
            End::Empty
        } else if self.aliases.is_empty() {
            End::Unanswered
        } else {
            End::Alias
        }
    }

    /// Whether the whole answer of a resolver, which should follow aliases, ends at one.
    pub fn is_unfollowed(&self) -> bool {
        let output = self.output;
        let shown = output
            .records
            .iter()
            .filter(|record| matches!(&*record.kind, "CNAME" | "DNAME" | "RRSIG"))
            .count();
        let is_whole =
            output.answer_count.is_some_and(|answers| answers <= shown) && !output.has_flag("tc");
        let kind = output.question.as_ref().map(|(_, kind)| kind).or(output.command.kind.as_ref());
        let wants_target = match kind {
            Some(kind) => kind != "CNAME" && kind != "ANY",
            // A command without a type asks for an address.
            None => output.command.name.is_some(),
        };
        // The flags mean "recursion desired" and "recursion available".
        let is_recursive = output.has_flag("rd") && output.has_flag("ra");
        self.end() == End::Alias && is_whole && wants_target && is_recursive
    }

    /// How long the records or their denial may be cached, and the nearest time that the run
    /// allows.
    pub fn ttl(&self) -> Option<(u32, u32)> {
        let (ttl, longest) = match self.end() {
            End::Missing | End::Empty => (self.output.start_of_authority()?.1, HOUR),
            _ => (self.answers.first()?.ttl, MAX_TTL),
        };
        Some((ttl, ttl.clamp(MIN_TTL, longest)))
    }

    /// Whether a record answers a question about a name that is not in this chain. Without NS
    /// records, an address outside the chain cannot belong to a name server.
    fn is_second_lookup(&self, record: &Entry) -> bool {
        let has_name_servers =
            self.output.records.iter().any(|other| matches!(other.content, Content::NameServer));
        let is_answer = record.kind == "CNAME"
            || (!has_name_servers && matches!(record.content, Content::Address(_)));
        is_answer
            && record.name != self.target
            && self.aliases.iter().all(|alias| alias.name != record.name)
    }

    /// The TTL of the referral to a zone, if an NS or SOA record shows that this name is a zone.
    fn shown_referral_ttl(&self, name: &str) -> Option<u32> {
        let mut records = self.output.records.iter().filter(|record| *record.name == *name);
        records.find_map(|record| match record.content {
            Content::NameServer => Some(record.ttl),
            Content::Soa(_) => Some(HOUR),
            _ => None,
        })
    }

    /// Adds the zones above `target`. If the output shows no domain, the last two labels are taken
    /// for one.
    fn add_zones(&mut self) -> Result<(), String> {
        // For example `org`, `example.org` and `www.example.org`.
        let target = self.target.clone();
        let after_dots = target.rmatch_indices('.').filter_map(|(dot, _)| target.get(dot + 1..));
        let suffixes: Vec<_> = after_dots.chain([&*target]).collect();
        let shows_domain =
            suffixes.iter().skip(1).any(|suffix| self.shown_referral_ttl(suffix).is_some());

        for (level, suffix) in suffixes.into_iter().enumerate() {
            let is_guessed = level == 1 && !shows_domain;
            let ttl = match self.shown_referral_ttl(suffix) {
                Some(ttl) => ttl,
                None if level == 0 => TWO_DAYS,
                None if is_guessed => HOUR,
                None => continue,
            };
            if self.zones.iter().any(|zone| *zone.name == *suffix) {
                continue;
            }
            if is_guessed {
                self.guessed.push(suffix.into());
            }
            self.zones.push(zone(suffix, ttl));
        }

        let levels = self.zones.iter().filter(|zone| is_within(&target, &zone.name)).count();
        if levels > MOST_LEVELS {
            return Err(format!(
                "The way to {target} has more than {MOST_LEVELS} zones, which the picture cannot \
                 show"
            ));
        }
        Ok(())
    }

    /// The zones, aliases and address for the simulation.
    pub fn site(&self) -> Site {
        let address = match self.answers.first().map(|first| &first.content) {
            Some(Content::Address(first)) => first.clone(),
            _ => FIRST_ADDRESS.into(),
        };
        // Parents must come before their children, whichever name has brought them in.
        let mut zones: Vec<Zone> = Vec::new();
        for zone in &self.zones {
            let place = zones
                .iter()
                .position(|other| other.name.len() > zone.name.len())
                .unwrap_or(zones.len());
            zones.insert(place, zone.clone());
        }
        let name = self.name.clone();
        let target = self.target.clone();
        Site {
            zones: Zones { zones, records: self.aliases.clone() },
            names: vec![name.clone()],
            name,
            target,
            address,
        }
    }

    /// Lines from which the same site is read again.
    pub fn lines(&self) -> Vec<String> {
        let site = self.site();
        let zones = site
            .zones
            .zones
            .iter()
            .skip(1)
            .map(|zone| format!("{} {} NS ns", zone.name, zone.referral_ttl));
        let aliases = self
            .aliases
            .iter()
            .map(|alias| format!("{} {} CNAME {}", alias.name, alias.ttl, value(&alias.data)));
        zones.chain(aliases).chain([format!("{} 0 A {}", site.target, site.address)]).collect()
    }

    pub fn settings(&self) -> Vec<(&'static str, String)> {
        let is_negative = matches!(self.end(), End::Missing | End::Empty);
        let (exists, lifetime) =
            if is_negative { ("off", Setting::NegativeTtl) } else { ("on", Setting::Ttl) };
        let mut settings = vec![(Setting::Exists.key(), exists.into())];
        if let Some((_, allowed_ttl)) = self.ttl() {
            settings.push((lifetime.key(), allowed_ttl.to_string()));
        }
        settings
    }

    /// The parts in which two lookups must be equal to agree: the target, whether it is
    /// missing, and the data of its records.
    pub fn result(&self) -> (&str, bool, BTreeSet<&'a str>) {
        (
            &self.target,
            self.end() == End::Missing,
            self.answers.iter().map(|answer| &*answer.data).collect(),
        )
    }
}
