//! The way from a name through its aliases to its records, and the run that shows it.

use super::dig::{Content, Entry, Output};
use crate::model::{Data, Name, Record, Zone, Zones, is_within};
use crate::settings::{LONGEST_TTL, SHORTEST_TTL, Setting};
use crate::site::{FIRST_ADDRESS, HOUR, Site, TWO_DAYS, zone};
use crate::words::value;
use std::collections::BTreeSet;

const MOST_ALIASES: usize = 6;
const MOST_LEVELS: usize = 5;

/// Where the chain of aliases ends.
#[derive(Clone, Copy, PartialEq)]
pub enum End {
    Records,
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
    pub name: Name,
    pub aliases: Vec<Record>,
    pub target: Name,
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
        let (aliases, answers, guessed) = Default::default();
        let target = name.clone();
        let zones = vec![zone("", TWO_DAYS)];
        let mut chain =
            Chain { output, target, name: name.clone(), kind, aliases, answers, zones, guessed };
        chain.add_zones()?;
        while let Some(Entry { name, ttl, content: Content::Alias(target), .. }) = output
            .records
            .iter()
            .find(|it| it.name == chain.target && matches!(it.content, Content::Alias(_)))
        {
            if chain.aliases.len() == MOST_ALIASES || !target.contains('.') {
                return Err(format!(
                    "The aliases form a loop, lead to no domain, or are more than {MOST_ALIASES}"
                ));
            }
            chain.aliases.push(Record {
                name: name.clone(),
                data: Data::Alias(target.clone()),
                ttl: *ttl,
            });
            chain.target = target.clone();
            chain.add_zones()?;
        }
        let wants_address = matches!(kind, "A" | "AAAA" | "CNAME");
        if let Some(other) =
            output.records.iter().find(|it| wants_address && chain.is_second_lookup(it))
        {
            return Err(format!(
                "This has answers for {name} and for {}. Paste one name at a time",
                other.name
            ));
        }
        let is_wanted = |it: &&Entry| match it.content {
            Content::Address(_) => wants_address,
            _ => it.kind == kind && (it.is_answer() || !output.is_missing()),
        };
        chain.answers =
            output.records.iter().filter(|it| it.name == chain.target).filter(is_wanted).collect();
        Ok(chain)
    }

    pub fn end(&self) -> End {
        let lacks_answers = self.output.answer_count > Some(0) && self.aliases.is_empty();
        match self.output.start_of_authority() {
            _ if !self.answers.is_empty() => End::Records,
            _ if self.output.is_missing() => End::Missing,
            Some((zone, _)) if is_within(&self.target, zone) && !lacks_answers => End::Empty,
            _ if !self.aliases.is_empty() => End::Alias,
            _ => End::Unanswered,
        }
    }

    /// Whether the whole answer of a resolver, which should follow aliases, ends at one.
    pub fn is_unfollowed(&self) -> bool {
        let output = self.output;
        let shown = output
            .records
            .iter()
            .filter(|it| matches!(&*it.kind, "CNAME" | "DNAME" | "RRSIG"))
            .count();
        let is_whole =
            output.answer_count.is_some_and(|answers| answers <= shown) && !output.has_flag("tc");
        let kind = output.question.as_ref().map(|(_, kind)| kind).or(output.command.kind.as_ref());
        let wants_target =
            kind.map_or(output.command.name.is_some(), |kind| kind != "CNAME" && kind != "ANY");
        self.end() == End::Alias
            && is_whole
            && wants_target
            && output.has_flag("rd")
            && output.has_flag("ra")
    }

    /// How long the records or their denial may be cached, and the nearest time that the run
    /// allows.
    pub fn ttl(&self) -> Option<(u32, u32)> {
        let (ttl, longest) = match self.end() {
            End::Missing | End::Empty => (self.output.start_of_authority()?.1, HOUR),
            _ => (self.answers.first()?.ttl, LONGEST_TTL),
        };
        Some((ttl, ttl.clamp(SHORTEST_TTL, longest)))
    }

    /// Without NS records, an address outside the chain cannot be that of a name server.
    fn is_second_lookup(&self, record: &Entry) -> bool {
        let has_name_servers =
            self.output.records.iter().any(|it| matches!(it.content, Content::NameServer));
        let is_answer = record.kind == "CNAME"
            || (!has_name_servers && matches!(record.content, Content::Address(_)));
        is_answer
            && record.name != self.target
            && self.aliases.iter().all(|alias| alias.name != record.name)
    }

    /// Adds the zones above `target`. If the output shows no domain, the last two labels are taken
    /// for one.
    fn add_zones(&mut self) -> Result<(), String> {
        let target = self.target.clone();
        let shown = |name: &str| {
            let is_top = |it: &&Entry| {
                *it.name == *name && matches!(it.content, Content::NameServer | Content::Start(_))
            };
            self.output
                .records
                .iter()
                .find(is_top)
                .map(|it| if matches!(it.content, Content::NameServer) { it.ttl } else { HOUR })
        };
        let below_dots = target.rmatch_indices('.').filter_map(|(dot, _)| target.get(dot + 1..));
        let suffixes: Vec<_> = below_dots.chain([&*target]).collect();
        let shows_domain = suffixes.iter().skip(1).any(|suffix| shown(suffix).is_some());
        for (level, suffix) in suffixes.into_iter().enumerate() {
            let assumed = match level {
                0 => Some(TWO_DAYS),
                1 if !shows_domain => Some(HOUR),
                _ => None,
            };
            let Some(ttl) = shown(suffix).or(assumed) else { continue };
            if self.zones.iter().all(|zone| *zone.name != *suffix) {
                self.guessed.extend((level == 1 && !shows_domain).then(|| suffix.into()));
                self.zones.push(zone(suffix, ttl));
            }
        }
        match self.zones.iter().filter(|zone| is_within(&target, &zone.name)).count() {
            0..=MOST_LEVELS => Ok(()),
            _ => Err(format!(
                "The way to {target} has more than {MOST_LEVELS} zones, which the picture cannot \
                 show"
            )),
        }
    }

    pub fn site(&self) -> Site {
        let address = match self.answers.first().map(|first| &first.content) {
            Some(Content::Address(first)) => first.clone(),
            _ => FIRST_ADDRESS.into(),
        };
        // Parents must stand before their children, whichever name has brought them in.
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
            .map(|it| format!("{} {} CNAME {}", it.name, it.ttl, value(&it.data)));
        zones.chain(aliases).chain([format!("{} 0 A {}", site.target, site.address)]).collect()
    }

    pub fn settings(&self) -> Vec<(&'static str, String)> {
        let is_negative = matches!(self.end(), End::Missing | End::Empty);
        let (exists, lifetime) =
            if is_negative { ("off", Setting::NegativeTtl) } else { ("on", Setting::Ttl) };
        let mut set = vec![(Setting::Exists.key(), exists.into())];
        set.extend(self.ttl().map(|(_, ttl)| (lifetime.key(), ttl.to_string())));
        set
    }

    /// The parts in which two lookups must be equal to agree.
    pub fn result(&self) -> (&str, bool, BTreeSet<&'a str>) {
        (
            &self.target,
            self.end() == End::Missing,
            self.answers.iter().map(|it| &*it.data).collect(),
        )
    }
}
