//! `robots.txt` (RFC 9309), with the results of Protego, which also forgives common slips.

use super::address::{Address, cut};
use super::escapes::{decode, encode};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Field {
    Agent,
    Allow,
    Disallow,
    /// A wish about speed or hours, such as `Crawl-delay`.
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
        [name, &self.value].concat()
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

/// All rules that fit an address.
#[derive(Clone, Default, Hash)]
pub struct Ruling(pub Vec<Match>);

impl Ruling {
    /// The longest rule decides, and `Allow` wins a tie.
    pub fn winner(&self) -> Option<&Match> {
        self.0.iter().max_by_key(|rule| (rule.length, rule.allows))
    }

    /// Whether an `Allow` and a `Disallow` share the greatest length.
    pub fn is_tie(&self) -> bool {
        let Some(winner) = self.winner() else { return false };
        self.0.iter().any(|rule| rule.length == winner.length && rule.allows != winner.allows)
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
            group += u32::from(field == Field::Agent && previous != Field::Agent);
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
        let signs =
            agent.match_indices(|sign: char| !sign.is_ascii_alphanumeric() && !"-_".contains(sign));
        let word_starts: Vec<_> = signs.map(|(at, sign)| at + sign.len()).chain([0]).collect();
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
        let target = Address::parse(address).map_or(cut(address, '#').0, |address| address.target);
        let (file, parameters) = cut(cut(target, '?').0, ';');
        if file == "/robots.txt" && !parameters.contains('/') {
            return Ruling::default();
        }

        let path = format!("/{}", uniform(target.strip_prefix('/').unwrap_or(target), b"/%"));
        let obeyed = self
            .lines
            .iter()
            .enumerate()
            .filter(|(_, line)| groups.binary_search(&line.group).is_ok());
        let matches = obeyed.filter_map(|(index, line)| {
            let length = line
                .patterns
                .iter()
                .filter(|pattern| fits(pattern, &path))
                .map(String::len)
                .max()?;
            Some(Match { line: index, length, allows: line.field == Field::Allow })
        });
        Ruling(matches.collect())
    }
}

/// The lines of a text with their numbers, whichever way they end.
pub fn numbered_lines(text: &str) -> impl Iterator<Item = (u32, &str)> {
    (1..).zip(text.lines().flat_map(|line| line.split('\r')).map(str::trim))
}

/// The field and value of a line. A known field may lack its colon.
pub fn directive(line: &str) -> Option<(Field, String)> {
    let line = cut(line, '#').0.trim();
    if let Some((name, value)) = line.split_once(':') {
        let field = Field::named(name);
        if field.is_some() || value.chars().next().is_none_or(char::is_whitespace) {
            return Some((field.unwrap_or(Field::Unknown), value.trim().into()));
        }
    }
    let words: Vec<_> = line.split_whitespace().collect();
    let with_name_of = |count: usize| {
        Some((Field::named(&words.get(..count)?.join(" "))?, words[count..].join(" ")))
    };
    with_name_of(1)
        .or_else(|| with_name_of(2))
        .or(line.contains(':').then_some((Field::Unknown, String::new())))
}

/// Spells escapes in one way. A sign in `distinct` is not the same as its escape.
fn uniform(text: &str, distinct: &[u8]) -> String {
    encode(String::from_utf8_lossy(&decode(text, distinct)).as_bytes(), &[distinct, b"="].concat())
}

fn patterns(field: Field, value: &str) -> Vec<String> {
    if !field.is_rule() || value.is_empty() {
        return Vec::new();
    }
    let slash =
        if value.starts_with("http://") || value.starts_with("https://") { "/" } else { "" };
    let spelled = |value: &str| [slash, &uniform(value, b"/%*")].concat();
    // A final `$` is read both as the sign itself and as the end of the address.
    let literal = spelled(value);
    let anchored = value.strip_suffix('$').map(|start| spelled(start) + "$");
    let folder = literal
        .strip_suffix("/index.html")
        .filter(|_| field == Field::Allow)
        .map(|it| format!("{it}/$"));
    [Some(literal), anchored, folder].into_iter().flatten().collect()
}

/// Whether the path begins with the pattern, in which `*` is any text, and a final `$` is the end.
fn fits(pattern: &str, path: &str) -> bool {
    let is_anchored = pattern.ends_with('$');
    let mut pieces = pattern.trim_end_matches('$').split('*');
    let Some(rest) = pieces.next().and_then(|first| path.strip_prefix(first)) else { return false };
    let Some(last) = pieces.next_back() else { return !is_anchored || rest.is_empty() };
    let rest = pieces.try_fold(rest, |rest, piece| Some(rest.split_once(piece)?.1));
    rest.is_some_and(|rest| if is_anchored { rest.ends_with(last) } else { rest.contains(last) })
}
