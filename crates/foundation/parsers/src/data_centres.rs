//! Holds what a paste asks of Cassandra's data centres against those that nodetool lists in it. The
//! parsers of the ring and of quorums both use it, so that they name the same cause.

use crate::keyspace::{ANY_CENTRE, Replication};
use explainer::own_data::{Finding, Span, Text};
use explainer::words::{count, listed};
use link::shorten;

/// A schema with more is not read whole, so that the work stays linear.
pub const MOST_KEYSPACES: usize = 200;
const CHECK_LISTING: &str = "`nodetool status KEYSPACE` lists all data centres and nodes, with \
                             their shares of that keyspace.";
/// The drivers' names for their local data centre, in lower case and without punctuation.
const LOCAL_CENTRE: [&str; 3] = ["localdatacenter", "localdc", "dcawareroundrobinpolicy"];

/// A data centre in nodetool's listing.
pub struct ListedCentre<'a> {
    /// Empty if the listing has no heading.
    pub name: &'a str,
    /// `None` if rows are missing.
    pub nodes: Option<usize>,
}

/// Why requests can fail although every node is up. These findings come before the error that they
/// explain.
pub fn mismatches(text: &Text, centres: &[ListedCentre]) -> Vec<Finding> {
    if centres.is_empty() {
        return Vec::new();
    }
    let keyspaces = Replication::all_in(text.as_str());
    let first_with = |rule: fn(&Replication, &[ListedCentre]) -> Option<Finding>| {
        keyspaces.iter().take(MOST_KEYSPACES).find_map(|keyspace| {
            let at = text.span(keyspace.map.lines().next()?);
            Some(rule(keyspace, centres)?.on([at]))
        })
    };
    let of_keyspace = first_with(unlisted_centre).or_else(|| first_with(too_few_nodes));
    let all = of_keyspace.into_iter().chain(unlisted_local_centre(text, centres));
    all.map(|finding| finding.lesson("quorum/partition.5").leading()).collect()
}

fn quoted<'a>(names: impl Iterator<Item = &'a str>) -> String {
    const MOST_NAMES: usize = 6;
    let names: Vec<String> =
        names.take(MOST_NAMES).map(|name| format!("“{}”", shorten(name))).collect();
    listed(&names)
}

fn is_unlisted(name: &str, centres: &[ListedCentre]) -> bool {
    centres.iter().all(|centre| !centre.name.is_empty() && centre.name != name)
}

fn unlisted_centre(keyspace: &Replication, centres: &[ListedCentre]) -> Option<Finding> {
    let factors = keyspace.factors()?;
    let names = factors.iter().map(|(name, _)| *name);
    let unlisted: Vec<&str> =
        names.filter(|name| *name != ANY_CENTRE && is_unlisted(name, centres)).collect();
    if unlisted.is_empty() || keyspace.is_simple() {
        return None;
    }
    let (finding, effect) = if unlisted.len() == factors.len() {
        (
            Finding::fault("The keyspace has replicas in none of the listed data centres."),
            "all its requests fail",
        )
    } else {
        let head = "The keyspace asks for replicas in a data centre that is not listed.";
        (
            Finding::risk(head),
            "those replicas do not exist, but still count for QUORUM, EACH_QUORUM and ALL",
        )
    };
    let reason = format!(
        "It names {}, but nodetool lists {}. Unless the listing leaves a data centre out, \
         {effect}. The names must match exactly, in case too.",
        quoted(unlisted.into_iter()),
        quoted(centres.iter().map(|centre| centre.name)),
    );
    Some(finding.because(reason).check(CHECK_LISTING))
}

fn too_few_nodes(keyspace: &Replication, centres: &[ListedCentre]) -> Option<Finding> {
    let factors = keyspace.factors()?;
    let (replicas, nodes, place) = if keyspace.is_simple() {
        (
            factors.first()?.1,
            centres.iter().map(|centre| centre.nodes).sum::<Option<usize>>()?,
            String::new(),
        )
    } else {
        centres.iter().find_map(|centre| {
            let named = |name: &str| factors.iter().find(|(it, _)| *it == name);
            let (_, factor) = named(centre.name).or(named(ANY_CENTRE))?;
            let place = if centre.name.is_empty() {
                String::new()
            } else {
                format!(" in “{}”", shorten(centre.name))
            };
            let nodes = centre.nodes?;
            (usize::from(*factor) > nodes).then_some((*factor, nodes, place))
        })?
    };
    if usize::from(replicas) <= nodes {
        return None;
    }
    let head = format!(
        "The keyspace asks for {replicas} replicas{place}, but nodetool lists only {}.",
        count(nodes, "node")
    );
    let reason = "A node holds at most one replica of a key, and the missing ones count as down. \
                  A consistency level that needs more replicas than there are nodes always fails.";
    Some(Finding::risk(head).because(reason).check(CHECK_LISTING))
}

fn unlisted_local_centre(text: &Text, centres: &[ListedCentre]) -> Option<Finding> {
    let (name, at) = local_centres(text).find(|(name, _)| is_unlisted(name, centres))?;
    let reason = format!(
        "It is set to “{}”, but nodetool lists {}. Unless the listing leaves a data centre out, \
         the driver has no local node to send requests to. The names must match exactly, in case \
         too.",
        shorten(name),
        quoted(centres.iter().map(|centre| centre.name)),
    );
    let finding = Finding::fault("The driver’s local data centre is not among the listed ones.");
    Some(finding.because(reason).check(CHECK_LISTING).on([at]))
}

/// The names that a driver is given as its local data centre, unless they are variables.
fn local_centres(text: &Text) -> impl Iterator<Item = (&str, Span)> {
    let is_name_sign = |it: char| it.is_ascii_alphanumeric() || "_-".contains(it);
    text.lines().filter(|line| !line.text.trim_start().starts_with(['#', '/'])).filter_map(
        move |line| {
            let is_key = |word: &&str| {
                let joined = word.to_ascii_lowercase().replace(['_', '-'], "");
                LOCAL_CENTRE.iter().any(|key| joined.ends_with(key))
            };
            let key = line.text.split(|it| !is_name_sign(it)).rfind(is_key)?;
            let after_key = line.text[line.span(key).to as usize..]
                .trim_start_matches(['"', '\''])
                .trim_start();
            let value = after_key.strip_prefix([':', '=', '('])?.trim_start_matches(['>', ' ']);
            let name = match value.strip_prefix(['"', '\'']) {
                Some(quoted) => quoted.split(['"', '\'']).next()?,
                // Without quotes, a value in code is a variable.
                None if key.contains('-') || !key.contains(char::is_lowercase) => value.trim_end(),
                None => return None,
            };
            (!name.is_empty() && name.chars().all(is_name_sign)).then(|| (name, line.whole()))
        },
    )
}
