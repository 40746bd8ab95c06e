//! Reads configurations of nginx and HAProxy, whole or in part: their groups of servers, and
//! nginx's limits on rates and connections.
//!
//! [`read`] recognises the product and returns a [`Configuration`], which has the same form for
//! both. A line that cannot be used does not fail the whole text. It is listed as a mistake.

mod haproxy;
mod marks;
mod nginx;
mod scanner;

pub use marks::{FIELDS, logged_error, mark};
pub use scanner::{Block as NginxBlock, TEMPLATE_TAGS, blocks as nginx_blocks};

use explainer::own_data::{Span, Text};
use link::shorten;
use quantity::{Notation, Separators, Unit};

/// The size limit for imports of such configurations.
pub const MOST_BYTES: usize = 4 << 20;
/// In a configuration, at least one line in this many is typical of the product.
const MOST_LINES_PER_TYPICAL_LINE: usize = 4;

/// The number of a line, and what is wrong with it.
type Mistake = (u64, String);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Product {
    Nginx,
    Haproxy,
}

/// A statement of nginx, or a line of HAProxy. It has at least one word.
#[derive(Clone, Debug, Default)]
pub struct Directive {
    pub line: u64,
    pub words: Vec<String>,
    /// Its position, as far as it is in its first line.
    pub at: Span,
    /// The position of each word.
    pub spans: Vec<Span>,
    /// Only for nginx.
    pub lacks_semicolon: bool,
}

/// A `server` line. What it does not say has the product's default.
#[derive(Clone, Debug, Default)]
pub struct Server {
    /// In nginx, this is the address.
    pub name: String,
    pub address: String,
    pub at: Span,
    pub weight: u32,
    pub is_backup: bool,
    /// `down` in nginx, `disabled` in HAProxy.
    pub is_down: bool,
    /// 0 means no limit.
    pub max_connections: u32,
    pub slow_start_ms: u32,
    pub check: Check,
    /// The names of all other options.
    pub other_options: Vec<String>,
}

/// How the balancer finds out that a server has failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Check {
    #[default]
    None,
    /// nginx: after `max_fails` failed requests, the server is left out for the timeout.
    Passive { max_fails: u32, fail_timeout_ms: u32 },
    /// HAProxy: the server is down after `fall` failed probes, and up after `rise` good ones.
    Active { interval_ms: u32, fall: u32, rise: u32 },
}

/// An `upstream` of nginx, or a `backend` or `listen` of HAProxy.
#[derive(Clone, Debug, Default)]
pub struct Group {
    /// Empty if `server` lines were pasted without their heading.
    pub name: String,
    /// The position of an upstream's heading.
    pub at: Span,
    /// Whether the text passes requests on, but never to this upstream.
    pub is_bypassed: bool,
    /// Whether connections are balanced, and not HTTP requests.
    pub is_tcp: bool,
    pub servers: Vec<Server>,
    /// What else applies to it. Inherited directives come first, so a later one overrides an
    /// earlier one.
    pub directives: Vec<Directive>,
}

/// A `limit_req` or `limit_conn` of nginx, with what its zone says.
#[derive(Clone, Debug)]
pub struct Limit {
    pub zone: String,
    /// The variables by which requests are counted together, such as `$binary_remote_addr`.
    pub key: String,
    pub kind: LimitKind,
    /// The position of the directive that applies it, or else the position of the zone.
    pub at: Span,
    pub zone_at: Span,
    pub rate_at: Span,
    /// The position of a `return` in the same block.
    pub returns_at: Option<Span>,
    /// `false` if the text only defines the zone.
    pub is_applied: bool,
    pub is_dry_run: bool,
    /// The HTTP status of a refusal.
    pub status: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LimitKind {
    /// Up to `burst` requests above the rate are accepted. The first `undelayed` of those pass at
    /// once.
    Rate {
        requests: u32,
        per_seconds: u32,
        burst: u32,
        undelayed: u32,
    },
    Connections(u32),
}

#[derive(Debug)]
pub struct Configuration {
    pub product: Product,
    /// The groups that have servers.
    pub groups: Vec<Group>,
    pub limits: Vec<Limit>,
    /// The directives that were left out.
    pub mistakes: Vec<Mistake>,
}

impl Product {
    /// The product of which a text is unmistakably a configuration. One such line in a log or a
    /// table is not enough.
    pub fn of(text: &str) -> Option<Product> {
        let mut lines = Vec::new();
        for line in text.lines() {
            let before_comment = line.split('#').next().unwrap_or_default();
            let code = before_comment.trim().trim_matches('`');
            if !code.is_empty() {
                lines.push(code);
            }
        }

        if nginx::is_configuration(&lines) {
            Some(Product::Nginx)
        } else if haproxy::is_configuration(&lines) {
            Some(Product::Haproxy)
        } else {
            None
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            Product::Nginx => "nginx",
            Product::Haproxy => "HAProxy",
        }
    }

    /// The product's word for a group of servers.
    pub fn group_noun(self) -> &'static str {
        match self {
            Product::Nginx => "upstream",
            Product::Haproxy => "backend",
        }
    }
}

impl Configuration {
    /// Reads a paste and marks its directives. The paste's import must have the fields `FIELDS`.
    pub fn marked(text: &Text) -> Result<Configuration, String> {
        if let Some(configuration) = read(text.as_str()) {
            mark(text, configuration.product);
            return Ok(configuration);
        }

        Err(match logged_error(text) {
            Some(error) => {
                format!("This is a log, not a configuration of nginx or HAProxy. {}", error.words())
            }
            None => "This text is not a configuration of nginx or HAProxy. Compare it with the \
                     example."
                .into(),
        })
    }

    /// Shows the lines with mistakes as rejected in the paste.
    pub fn reject_mistakes(&self, text: &Text) {
        for (line, why) in &self.mistakes {
            text.reject(*line as u32, why);
        }
    }

    /// The message of a topic that has no use for this configuration: what it is, and which topics
    /// can run it. `why_not` ends the first sentence, as “, which cannot be used here” does.
    pub fn refusal(&self, why_not: &str) -> String {
        let mut message = format!("This is an {} configuration{why_not}.", self.product.name());
        if !self.groups.is_empty() {
            let group = self.product.group_noun();
            message += &format!(" To run its {group}, paste it in Load balancing.");
        }
        if !self.limits.is_empty() {
            message += " To run its limit, paste it in Rate limiting.";
        }
        if let Some((line, why)) = self.mistakes.first() {
            message += &format!(" Line {line}: {why}.");
        }
        message
    }
}

impl Group {
    /// The words after `keyword` in the last directive that begins with it. The keyword may have
    /// several words, such as `["timeout", "connect"]`.
    pub fn setting(&self, keyword: &[&str]) -> Option<&[String]> {
        self.directives.iter().rev().find_map(|directive| directive.after(keyword))
    }
}

impl Directive {
    fn push(&mut self, word: String, at: Span) {
        if self.words.is_empty() {
            self.line = at.line.into();
            self.at = at;
        } else if self.at.line == at.line {
            self.at.to = at.to;
        }
        self.words.push(word);
        self.spans.push(at);
    }

    /// Word 0 is the name. A word that is not there is empty.
    pub fn word(&self, index: usize) -> &str {
        self.words.get(index).map_or("", String::as_str)
    }

    /// The words after `keyword`, if the directive begins with it.
    pub fn after(&self, keyword: &[&str]) -> Option<&[String]> {
        let (first, rest) = self.words.split_at_checked(keyword.len())?;
        (first == keyword).then_some(rest)
    }
}

/// Lists names without repeating any: “a, b, c and 2 more”.
pub fn listed<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    const MOST_SHOWN: usize = 8;
    let mut seen = std::collections::BTreeSet::new();
    let distinct: Vec<&str> = names.into_iter().filter(|name| seen.insert(*name)).collect();

    let shown: Vec<String> = distinct.iter().take(MOST_SHOWN).map(|name| shorten(name)).collect();
    let list = shown.join(", ");
    let more = distinct.len() - shown.len();
    if more > 0 { format!("{list} and {more} more") } else { list }
}

/// Reads a configuration of either product. Returns `None` if the text is neither.
pub fn read(text: &str) -> Option<Configuration> {
    Product::of(text).map(|product| match product {
        Product::Nginx => nginx::read(text),
        Product::Haproxy => haproxy::read(text),
    })
}

/// Reads the value of an option, whose name is for the error message.
fn number(option: &str, text: &str) -> Result<u32, String> {
    text.parse().map_err(|_| format!("{option} must be a whole number, not “{}”", shorten(text)))
}

/// Reads a time such as `500ms` or `1m30s`, in ms. A number without a unit has `bare_unit`.
fn duration_ms(option: &str, text: &str, bare_unit: Unit) -> Result<u32, String> {
    let units = [
        ("", bare_unit),
        ("us", Unit::MICROSECOND),
        ("ms", Unit::MILLISECOND),
        ("s", Unit::SECOND),
        ("m", Unit::MINUTE),
        ("h", Unit::HOUR),
        ("d", Unit::DAY),
    ];
    let notation = Notation::strict(&units).with_separators(Separators::DigitsOnly);
    match notation.value(text, Unit::MILLISECOND) {
        Some(ms) => Ok(ms as u32),
        None => {
            Err(format!("{option} must be a time such as 10s or 500ms, not “{}”", shorten(text)))
        }
    }
}

/// Reads a time of HAProxy, in ms.
pub fn haproxy_time_ms(text: &str) -> Option<u32> {
    duration_ms("", text, Unit::MILLISECOND).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn logs_and_tables_are_no_configurations() {
        for text in [
            "server name;weight\nserver 1;2\nserver 2;1",
            "server 1;\nserver 2;",
            "backend weight\nserver 2\nother 1",
            &format!("server listening localhost:3000\n{}", "10:00:01 GET /\n".repeat(5)),
            &format!("upstream app {{\n{}", "10:00:01 GET /\n".repeat(5)),
            "backend app has no server available!\nserver app/a is down",
        ] {
            assert_eq!(Product::of(text), None, "{text}");
        }
    }

    #[test]
    fn a_few_lines_are_enough_to_recognise_the_product() {
        for (text, product) in [
            ("server 192.0.2.1;", Product::Nginx),
            ("server a weight=2\nserver b", Product::Nginx),
            ("upstream app\n{\nserver a;\n}", Product::Nginx),
            ("limit_req zone=a", Product::Nginx),
            ("server a 192.0.2.1:80", Product::Haproxy),
            ("backend app\nserver a a", Product::Haproxy),
        ] {
            assert_eq!(Product::of(text), Some(product), "{text}");
        }
    }
}
