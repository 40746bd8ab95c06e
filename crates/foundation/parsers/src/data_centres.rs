//! Compares the Cassandra data centres that a paste refers to with those that `nodetool` lists in
//! the same paste.
//!
//! A keyspace names data centres in its replication map, such as `{'class':
//! 'NetworkTopologyStrategy', 'eu': 3}`, and a driver names its local one. If such a name is wrong,
//! or a data centre has too few nodes, requests fail although every node is up. The topics on the
//! hash ring and on quorums both use this module, so that they name the same cause.

use crate::keyspace::{ANY_CENTRE, Replication};
use explainer::own_data::{Finding, Line, Text};
use explainer::words::{count, listed};
use link::shorten;

/// Further keyspaces of a schema are ignored, so that the work stays linear.
pub const MOST_KEYSPACES: usize = 200;
const LISTING_ADVICE: &str = "`nodetool status KEYSPACE` lists all data centres and nodes, with \
                              their shares of that keyspace.";
/// How drivers name the setting for their local data centre, in lower case and without punctuation.
const LOCAL_CENTRE_KEYS: [&str; 3] = ["localdatacenter", "localdc", "dcawareroundrobinpolicy"];
const QUOTES: [char; 2] = ['"', '\''];

/// A data centre in nodetool's listing.
pub struct ListedCentre<'a> {
    /// Empty if the listing has no heading.
    pub name: &'a str,
    /// `None` if rows are missing.
    pub nodes: Option<usize>,
}

/// Checks one keyspace against the listed data centres.
type KeyspaceRule = fn(&Replication, &[ListedCentre]) -> Option<Finding>;

/// At most one finding about the keyspaces, and one about the driver. They are shown before the
/// error that they explain.
pub fn mismatches(text: &Text, centres: &[ListedCentre]) -> Vec<Finding> {
    if centres.is_empty() {
        return Vec::new();
    }

    let keyspaces = Replication::all_in(text.as_str());
    let first_violation = |rule: KeyspaceRule| {
        keyspaces.iter().take(MOST_KEYSPACES).find_map(|keyspace| {
            let at = text.span(keyspace.map.lines().next()?);
            Some(rule(keyspace, centres)?.on([at]))
        })
    };
    let about_keyspace =
        first_violation(unlisted_centre).or_else(|| first_violation(too_few_nodes));
    let about_driver = unlisted_local_centre(text, centres);

    let findings = about_keyspace.into_iter().chain(about_driver);
    findings.map(|finding| finding.lesson("quorum/partition.5").leading()).collect()
}

/// Lists the first few names in quotation marks, for use in a sentence.
fn quoted_list<'a>(names: impl Iterator<Item = &'a str>) -> String {
    const MOST_NAMES: usize = 6;
    let names: Vec<String> =
        names.take(MOST_NAMES).map(|name| format!("“{}”", shorten(name))).collect();
    listed(&names)
}

/// A listed data centre without a heading may have any name.
fn is_unlisted(name: &str, centres: &[ListedCentre]) -> bool {
    centres.iter().all(|centre| !centre.name.is_empty() && centre.name != name)
}

/// Finds out whether a keyspace has replicas in a data centre that is not listed.
fn unlisted_centre(keyspace: &Replication, centres: &[ListedCentre]) -> Option<Finding> {
    let factors = keyspace.factors()?;
    let names = factors.iter().map(|(name, _)| *name);
    let unlisted: Vec<&str> =
        names.filter(|name| *name != ANY_CENTRE && is_unlisted(name, centres)).collect();
    if unlisted.is_empty() || keyspace.is_simple() {
        return None;
    }

    let (finding, effect) = if unlisted.len() == factors.len() {
        let head = "The keyspace has replicas in none of the listed data centres.";
        (Finding::fault(head), "all its requests fail")
    } else {
        let head = "The keyspace asks for replicas in a data centre that is not listed.";
        let effect = "those replicas do not exist, but still count for QUORUM, EACH_QUORUM and ALL";
        (Finding::risk(head), effect)
    };
    let unlisted_names = quoted_list(unlisted.into_iter());
    let listed_names = quoted_list(centres.iter().map(|centre| centre.name));
    let reason = format!(
        "It names {unlisted_names}, but nodetool lists {listed_names}. Unless the listing leaves a \
         data centre out, {effect}. The names must match exactly, in case too."
    );
    Some(finding.because(reason).check(LISTING_ADVICE))
}

/// How many replicas a keyspace asks for in a data centre, and how many nodes there are.
struct Demand<'a> {
    /// Empty for the whole cluster, and for a listing without a heading.
    centre: &'a str,
    replicas: u8,
    nodes: usize,
}

/// The demand on each data centre whose nodes can be counted.
fn demands<'a>(keyspace: &Replication, centres: &[ListedCentre<'a>]) -> Option<Vec<Demand<'a>>> {
    let factors = keyspace.factors()?;
    if keyspace.is_simple() {
        // SimpleStrategy spreads its replicas over the whole cluster.
        let (_, replicas) = *factors.first()?;
        let nodes = centres.iter().map(|centre| centre.nodes).sum::<Option<usize>>()?;
        return Some(vec![Demand { centre: "", replicas, nodes }]);
    }

    let factor_for = |wanted: &str| factors.iter().find(|(name, _)| *name == wanted);
    let demand_on = |centre: &ListedCentre<'a>| {
        let (_, replicas) = *factor_for(centre.name).or(factor_for(ANY_CENTRE))?;
        Some(Demand { centre: centre.name, replicas, nodes: centre.nodes? })
    };
    Some(centres.iter().filter_map(demand_on).collect())
}

/// Finds out whether a keyspace asks for more replicas than there are nodes.
fn too_few_nodes(keyspace: &Replication, centres: &[ListedCentre]) -> Option<Finding> {
    let is_unmet = |demand: &Demand| usize::from(demand.replicas) > demand.nodes;
    let Demand { centre, replicas, nodes } =
        demands(keyspace, centres)?.into_iter().find(is_unmet)?;

    let place =
        if centre.is_empty() { String::new() } else { format!(" in “{}”", shorten(centre)) };
    let nodes = count(nodes, "node");
    let head = format!(
        "The keyspace asks for {replicas} replicas{place}, but nodetool lists only {nodes}."
    );
    let reason = "A node holds at most one replica of a key, and the missing ones count as down. \
                  A consistency level that needs more replicas than there are nodes always fails.";
    Some(Finding::risk(head).because(reason).check(LISTING_ADVICE))
}

/// Finds out whether a driver's local data centre is not listed.
fn unlisted_local_centre(text: &Text, centres: &[ListedCentre]) -> Option<Finding> {
    let mut local_centres = text.lines().filter_map(|line| Some((local_centre_in(line)?, line)));
    let (name, line) = local_centres.find(|(name, _)| is_unlisted(name, centres))?;

    let name = shorten(name);
    let listed_names = quoted_list(centres.iter().map(|centre| centre.name));
    let reason = format!(
        "It is set to “{name}”, but nodetool lists {listed_names}. Unless the listing leaves a \
         data centre out, the driver has no local node to send requests to. The names must match \
         exactly, in case too."
    );
    let finding = Finding::fault("The driver’s local data centre is not among the listed ones.");
    Some(finding.because(reason).check(LISTING_ADVICE).on([line.whole()]))
}

/// The name in a line such as `local-datacenter = eu` or `.withLocalDatacenter("eu")`. Returns
/// `None` if the value is a variable.
fn local_centre_in(line: Line<'_>) -> Option<&str> {
    let is_comment = line.text.trim_start().starts_with(['#', '/']);
    if is_comment {
        return None;
    }

    let mut words = line.text.split(|letter| !is_name_letter(letter));
    let key = words.rfind(|word| is_local_centre_key(word))?;
    let key_end = line.span(key).to as usize;
    let after_key = line.text[key_end..].trim_start_matches(QUOTES).trim_start();
    let value = after_key.strip_prefix([':', '=', '('])?.trim_start_matches(['>', ' ']);

    // In code, a value without quotes is a variable. Keys such as `local-dc` and `LOCAL_DC` are
    // from configuration files and the environment, where values need no quotes.
    let is_outside_code = key.contains('-') || !key.contains(char::is_lowercase);
    let name = match value.strip_prefix(QUOTES) {
        Some(quoted) => quoted.split(QUOTES).next()?,
        None if is_outside_code => value.trim_end(),
        None => return None,
    };
    let is_name = !name.is_empty() && name.chars().all(is_name_letter);
    is_name.then_some(name)
}

fn is_local_centre_key(word: &str) -> bool {
    let normalised = word.to_ascii_lowercase().replace(['_', '-'], "");
    LOCAL_CENTRE_KEYS.iter().any(|key| normalised.ends_with(key))
}

fn is_name_letter(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || "_-".contains(letter)
}
