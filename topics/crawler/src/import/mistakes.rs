//! Lines of a `robots.txt` that mislead their author, or that crawlers read in different ways.

use super::LineErrors;
use crate::model::robots::{Field, Line, Robots};

const GROUP_WITHOUT_RULE: &str = "the group above has no Allow or Disallow, so Googlebot and RFC \
                                  9309 give it this group’s rules, unlike Scrapy and the picture";

/// Regroups the file as RFC 9309 does, and lists its likely mistakes.
///
/// `Robots::parse` follows Scrapy, where a line such as `Crawl-delay` also ends a list of agents.
/// In the RFC only a rule does, so a group without a rule is merged with the next one.
pub fn regroup_by_rfc(mut robots: Robots) -> (Robots, LineErrors) {
    let mut faults = LineErrors::new();
    let mut merged_group = 0;
    let mut parsed_group = 0;
    let mut has_rule = true;
    for line in &mut robots.lines {
        if let Some(why) = mistake_in(line) {
            faults.push((line.number, why));
        }

        let starts_group = line.group != parsed_group;
        if starts_group && has_rule {
            merged_group = line.group;
            has_rule = false;
        } else if starts_group {
            faults.push((line.number, GROUP_WITHOUT_RULE));
        }
        has_rule |= line.field.is_rule();
        parsed_group = line.group;
        line.group = merged_group;
    }
    (robots, faults)
}

/// Why a line probably does not do what its author meant.
fn mistake_in(line: &Line) -> Option<&'static str> {
    match line.field {
        Field::Unknown => Some(
            "this is neither a standard rule nor a URL that begins with https:// or /; it blocks \
             nothing",
        ),
        Field::Agent if line.value.is_empty() || line.value.contains([',', ':']) => {
            Some("User-agent takes exactly one name")
        }
        Field::Agent if line.value.contains(['/', ' ']) => Some(
            "crawlers disagree about a name with a version or a space; it should be one word, \
             such as Googlebot",
        ),
        Field::Allow | Field::Disallow if !line.value.is_empty() => mistake_in_rule(line),
        _ => None,
    }
}

fn mistake_in_rule(line: &Line) -> Option<&'static str> {
    if line.group == 0 {
        Some("a rule before the first User-agent applies to no crawler")
    } else if !line.value.starts_with(['/', '*']) {
        Some("a rule must be a path that begins with / or *")
    } else if line.value.contains(char::is_whitespace) {
        Some("a rule takes one path; the space is read as part of it")
    } else if line.value.trim_end_matches('*').ends_with('%') {
        Some(
            "here, as in Scrapy, a final % also matches signs such as ? and &; for Googlebot it \
             does not",
        )
    } else {
        None
    }
}
