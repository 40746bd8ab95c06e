//! Parses `robots.txt` (RFC 9309), and decides whether a crawler may fetch a URL. The results match
//! Protego, Scrapy's parser, which also forgives common mistakes.
//!
//! ```text
//! User-agent: *
//! Disallow: /cart
//! Allow: /cart/help
//! ```
//!
//! A *group* is a run of `User-agent` lines with the *rules* (`Allow`, `Disallow`) below them. A
//! crawler obeys the groups that name it best, and within them the longest matching rule.

use super::address::{Address, cut};
use super::escapes::{decode, encode};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Field {
    Agent,
    Allow,
    Disallow,
    /// A request about speed or hours, such as `Crawl-delay`.
    Pace,
    /// It belongs to no group, such as `Sitemap`.
    SiteWide,
    Unknown,
}

impl Field {
    fn named(name: &str) -> Option<Field> {
        Some(match name.trim().to_ascii_lowercase().as_str() {
            "user-agent" | "useragent" | "user agent" => Field::Agent,
            "allow" => Field::Allow,
            "disallow" | "dissallow" | "dissalow" | "disalow" | "diasllow" | "disallaw" => {
                Field::Disallow
            }
            "crawl-delay" | "crawl delay" | "request-rate" | "request rate" | "visit-time"
            | "visit time" => Field::Pace,
            "sitemap" | "sitemaps" | "site-map" | "host" => Field::SiteWide,
            _ => return None,
        })
    }

    pub fn is_rule(self) -> bool {
        matches!(self, Field::Allow | Field::Disallow)
    }
}

#[derive(Clone, Hash)]
pub struct Line {
    /// Counted from 1.
    pub number: u32,
    /// Counted from 1. Lines before the first `User-agent` have 0.
    pub group: u32,
    pub field: Field,
    pub value: String,
    /// The ways to read a rule's value, with uniform escapes.
    patterns: Vec<String>,
}

impl Line {
    /// A rule or an agent in its usual spelling.
    pub fn text(&self) -> String {
        let name = match self.field {
            Field::Agent => "User-agent: ",
            Field::Allow => "Allow: ",
            Field::Disallow => "Disallow: ",
            _ => "",
        };
        format!("{name}{}", self.value)
    }

    /// The length of a rule if only bytes outside ASCII are escaped. Protego also escapes signs
    /// such as `?`.
    pub fn written_length(&self) -> usize {
        self.value.bytes().map(|byte| if byte.is_ascii() { 1 } else { "%00".len() }).sum()
    }

    /// The names that a `User-agent` line stands for: its value, with and without stars.
    fn names(&self) -> [String; 2] {
        let name = self.value.to_ascii_lowercase();
        let without_stars = name.replace('*', "");
        [name, without_stars]
    }
}

#[derive(Clone, Default, Hash)]
pub struct Robots {
    pub lines: Vec<Line>,
}

/// A rule that fits an address.
#[derive(Clone, Copy, Hash)]
pub struct Match {
    /// An index into `Robots::lines`.
    pub line: usize,
    pub length: usize,
    pub allows: bool,
}

/// The answer to whether an address may be fetched.
#[derive(Clone, Default, Hash)]
pub struct Ruling {
    /// All rules that match the address.
    pub matches: Vec<Match>,
}

impl Ruling {
    /// The longest rule decides, and `Allow` wins a tie.
    pub fn winner(&self) -> Option<&Match> {
        self.matches.iter().max_by_key(|rule| (rule.length, rule.allows))
    }

    /// Whether an `Allow` and a `Disallow` share the greatest length.
    pub fn is_tie(&self) -> bool {
        let Some(winner) = self.winner() else { return false };
        self.matches.iter().any(|rule| rule.length == winner.length && rule.allows != winner.allows)
    }

    pub fn allows(&self) -> bool {
        self.winner().is_none_or(|rule| rule.allows)
    }
}

impl Robots {
    pub fn parse(text: &str) -> Robots {
        let mut lines = Vec::new();
        let mut group = 0;
        let mut previous = Field::Unknown;
        for (number, line) in numbered_lines(text) {
            let Some((field, value)) = directive(line) else { continue };
            if field == Field::Agent && previous != Field::Agent {
                group += 1;
            }
            if field != Field::SiteWide {
                previous = field;
            }
            lines.push(Line { number, group, field, patterns: patterns(field, &value), value });
        }
        Robots { lines }
    }

    pub fn agents(&self) -> impl Iterator<Item = &Line> {
        self.lines.iter().filter(|line| line.field == Field::Agent)
    }

    /// The groups that a crawler obeys, in order: those with the longest name that fits it.
    pub fn groups_for(&self, agent: &str) -> Vec<u32> {
        let agent = agent.trim().to_ascii_lowercase();
        // A name fits if the agent has it at the start of any of its words.
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c);
        let separators = agent.match_indices(is_separator);
        let word_starts: Vec<_> =
            separators.map(|(at, separator)| at + separator.len()).chain([0]).collect();

        let mut best = String::new();
        for name in self.agents().flat_map(Line::names) {
            let fits =
                name == "*" || word_starts.iter().any(|start| agent[*start..].starts_with(&name));
            if fits && name.len() > best.len() {
                best = name;
            }
        }

        self.agents()
            .filter(|line| !best.is_empty() && line.names().contains(&best))
            .map(|line| line.group)
            .collect()
    }

    /// Judges an address or a path by the rules of the groups from `groups_for`.
    pub fn judge(&self, groups: &[u32], address: &str) -> Ruling {
        let (without_fragment, _) = cut(address, '#');
        let target = Address::parse(address).map_or(without_fragment, |address| address.target);

        // robots.txt itself may always be fetched.
        let (without_query, _) = cut(target, '?');
        let (file, parameters) = cut(without_query, ';');
        if file == "/robots.txt" && !parameters.contains('/') {
            return Ruling::default();
        }

        let path =
            format!("/{}", normalise_escapes(target.strip_prefix('/').unwrap_or(target), b"/%"));
        let mut matches = Vec::new();
        for (index, line) in self.lines.iter().enumerate() {
            if groups.binary_search(&line.group).is_err() {
                continue;
            }
            let fitting = line.patterns.iter().filter(|pattern| fits(pattern, &path));
            if let Some(length) = fitting.map(String::len).max() {
                matches.push(Match { line: index, length, allows: line.field == Field::Allow });
            }
        }
        Ruling { matches }
    }
}

/// The lines of a text with their numbers, whichever way they end.
pub fn numbered_lines(text: &str) -> impl Iterator<Item = (u32, &str)> {
    (1..).zip(text.lines().flat_map(|line| line.split('\r')).map(str::trim))
}

/// The field and value of a line. A known field may lack its colon.
pub fn directive(line: &str) -> Option<(Field, String)> {
    let (without_comment, _) = cut(line, '#');
    let line = without_comment.trim();
    if let Some((name, value)) = line.split_once(':') {
        let field = Field::named(name);
        if field.is_some() || value.chars().next().is_none_or(char::is_whitespace) {
            return Some((field.unwrap_or(Field::Unknown), value.trim().into()));
        }
    }

    // The colon may be missing, so try the first word, and then the first two, as the field's name.
    let words: Vec<_> = line.split_whitespace().collect();
    for name_length in [1, 2] {
        if let Some((name, value)) = words.split_at_checked(name_length)
            && let Some(field) = Field::named(&name.join(" "))
        {
            return Some((field, value.join(" ")));
        }
    }
    if line.contains(':') { Some((Field::Unknown, String::new())) } else { None }
}

/// Spells percent-escapes in one way. A character in `distinct` means something else than its
/// escape, so both stay as they are.
fn normalise_escapes(text: &str, distinct: &[u8]) -> String {
    let decoded = decode(text, distinct);
    let safe = [distinct, b"="].concat();
    encode(String::from_utf8_lossy(&decoded).as_bytes(), &safe)
}

/// The patterns that a rule's value may mean. The rule matches if any of them does.
fn patterns(field: Field, value: &str) -> Vec<String> {
    if !field.is_rule() || value.is_empty() {
        return Vec::new();
    }
    let slash =
        if value.starts_with("http://") || value.starts_with("https://") { "/" } else { "" };
    let spelled = |value: &str| format!("{slash}{}", normalise_escapes(value, b"/%*"));

    // A final `$` is read both as the character itself and as the end of the address.
    let literal = spelled(value);
    let anchored = value.strip_suffix('$').map(|start| spelled(start) + "$");
    // Allowing `/docs/index.html` also allows exactly `/docs/`.
    let folder = match literal.strip_suffix("/index.html") {
        Some(folder) if field == Field::Allow => Some(format!("{folder}/$")),
        _ => None,
    };
    [Some(literal), anchored, folder].into_iter().flatten().collect()
}

/// Whether the path begins with the pattern, in which `*` is any text, and a final `$` is the end.
fn fits(pattern: &str, path: &str) -> bool {
    let is_anchored = pattern.ends_with('$');
    let mut pieces = pattern.trim_end_matches('$').split('*');
    let Some(mut rest) = pieces.next().and_then(|first| path.strip_prefix(first)) else {
        return false;
    };
    let Some(last) = pieces.next_back() else {
        // The pattern has no `*`.
        return !is_anchored || rest.is_empty();
    };

    // Each piece between two stars is matched as early as possible.
    for piece in pieces {
        let Some((_, after)) = rest.split_once(piece) else { return false };
        rest = after;
    }
    if is_anchored { rest.ends_with(last) } else { rest.contains(last) }
}
