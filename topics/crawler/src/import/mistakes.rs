//! Lines of a `robots.txt` that mislead their author, or that crawlers read in different ways.

use super::LineErrors;
use crate::model::robots::{Field, Line, Robots};

const GROUP_WITHOUT_RULE: &str = "the group above has no Allow or Disallow, so Googlebot and RFC \
                                  9309 give it this group’s rules, unlike Scrapy and the picture";

/// The file with the groups of RFC 9309, where only a rule ends a list of agents, and its slips.
pub fn standardised(mut robots: Robots) -> (Robots, LineErrors) {
    let mut faults = LineErrors::new();
    let mut group = 0;
    let mut written_group = 0;
    let mut has_rule = true;
    for line in &mut robots.lines {
        faults.extend(slip(line).map(|why| (line.number, why)));
        if line.group != written_group && has_rule {
            group = line.group;
            has_rule = false;
        } else if line.group != written_group {
            faults.push((line.number, GROUP_WITHOUT_RULE));
        }
        has_rule |= line.field.is_rule();
        written_group = std::mem::replace(&mut line.group, group);
    }
    (robots, faults)
}

/// Why a line probably does not do what its author meant.
fn slip(line: &Line) -> Option<&'static str> {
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
        _ if !line.field.is_rule() || line.value.is_empty() => None,
        _ if line.group == 0 => Some("a rule before the first User-agent applies to no crawler"),
        _ if !line.value.starts_with(['/', '*']) => {
            Some("a rule must be a path that begins with / or *")
        }
        _ if line.value.contains(char::is_whitespace) => {
            Some("a rule takes one path; the space is read as part of it")
        }
        _ if line.value.trim_end_matches('*').ends_with('%') => Some(
            "here, as in Scrapy, a final % also matches signs such as ? and &; for Googlebot it \
             does not",
        ),
        _ => None,
    }
}
