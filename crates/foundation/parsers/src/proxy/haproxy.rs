//! Reads a configuration of HAProxy. It has one directive in each line, in sections that inherit
//! from the latest `defaults`, or from the one that they name after `from`:
//!
//! ```text
//! defaults
//!     mode http
//! backend app
//!     server a 192.0.2.1:80 check weight 2
//! ```

use super::{
    Check, Configuration, Directive, Group, MOST_LINES_PER_TYPICAL_LINE, Mistake, Product, Server,
    duration_ms, number,
};
use explainer::own_data::Span;
use link::shorten;
use quantity::Unit;
use std::collections::BTreeMap;

/// The sections that describe proxies.
const PROXY_SECTIONS: [&str; 4] = ["defaults", "frontend", "backend", "listen"];
/// The other sections. Some of them have `server` lines, too.
const OTHER_SECTIONS: &str = "global peers resolvers userlist mailers cache program ring \
                              http-errors fcgi-app log-forward crt-store traces acme";
const COMMON_KEYWORDS: &str = "server server-template default-server balance bind mode timeout \
                               option maxconn default_backend use_backend log daemon stats \
                               stick-table http-request http-response http-check tcp-request acl \
                               errorfile";
/// The options of a server that are followed by a value, which must not be mistaken for an option.
const OPTIONS_WITH_VALUE: &str = "\
    addr agent-addr agent-inter agent-port agent-send alpn ca-file check-alpn check-proto \
    check-sni ciphers ciphersuites cookie crl-file crt downinter error-limit fall fastinter id \
    init-addr init-state inter log-proto max-reuse maxconn maxqueue minconn namespace npn \
    observe on-error on-marked-down on-marked-up pool-low-conn pool-max-conn pool-purge-delay \
    port proto proxy-v2-options redir resolve-net resolve-opts resolve-prefer resolvers rise \
    slowstart sni socks4 source ssl-max-ver ssl-min-ver tcp-ut track verify verifyhost weight ws";

// These limits bound what templates and inheritance can make of a short text.
const MOST_SERVERS: usize = 20_000;
const MOST_SECTIONS: usize = 2_000;
const MOST_INHERITED_WORDS: usize = 500;
const MOST_OTHER_OPTIONS: usize = 20;
const LONGEST_WORD: usize = 256;

fn is_one_of(list: &str, word: &str) -> bool {
    list.split(' ').any(|entry| entry == word)
}

/// Whether lines without comments are a configuration of HAProxy. Enough of them must begin with a
/// keyword, and one must be a directive below a heading, or a server with its name and address.
pub fn is_configuration(lines: &[&str]) -> bool {
    let first_words = lines.iter().filter_map(|line| line.split_whitespace().next());
    let keyword_count = first_words.filter(|word| is_one_of(COMMON_KEYWORDS, word)).count();
    if keyword_count * MOST_LINES_PER_TYPICAL_LINE < lines.len() {
        return false;
    }

    let mut is_in_section = false;
    for line in lines {
        let words: Vec<_> = line.split_whitespace().take(5).collect();
        if (is_in_section && is_common_directive(&words)) || is_server_line(&words) {
            return true;
        }
        is_in_section |= is_heading(&words);
    }
    false
}

fn is_common_directive(words: &[&str]) -> bool {
    match words {
        // A server needs a name and an address, so this is rather a row of a table.
        ["server", _] => false,
        [keyword, _, ..] => is_one_of(COMMON_KEYWORDS, keyword),
        _ => false,
    }
}

/// Holds for `server a 192.0.2.1:80`, and for `server a anything check`.
fn is_server_line(words: &[&str]) -> bool {
    let ["server", name, address, options @ ..] = words else { return false };
    let is_name =
        name.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_.:".contains(letter));
    let has_usual_option = matches!(options, ["check" | "weight" | "maxconn" | "backup", ..]);
    let has_host = address.contains(|letter: char| letter == '.' || letter.is_ascii_alphabetic());
    let has_port = address.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
    is_name && (has_usual_option || (has_host && has_port))
}

fn is_heading(words: &[&str]) -> bool {
    match words {
        ["global" | "defaults"] => true,
        [keyword, _] | [keyword, _, "from", _] => PROXY_SECTIONS.contains(keyword),
        ["listen", _, address] => address.contains(':'),
        _ => false,
    }
}

/// Splits a line into words without their quotes, up to its comment.
pub fn directive(text: &str, line: u32) -> Directive {
    let mut directive = Directive::default();
    let mut add_word = |word: String, from: usize, to: usize| {
        if !word.is_empty() {
            let at = Span { line, from: from as u32, to: to as u32 };
            directive.push(word.chars().take(LONGEST_WORD).collect(), at);
        }
    };

    let mut word = String::new();
    let mut word_start = 0;
    let mut open_quote = None;
    let mut code_end = text.len();
    let mut letters = text.char_indices();
    while let Some((offset, letter)) = letters.next() {
        if letter == '\\' && open_quote != Some('\'') {
            word.extend(letters.next().map(|(_, escaped)| escaped));
        } else if open_quote == Some(letter) {
            open_quote = None;
        } else if open_quote.is_some() {
            word.push(letter);
        } else if letter == '"' || letter == '\'' {
            open_quote = Some(letter);
        } else if letter == '#' {
            code_end = offset;
            break;
        } else if letter.is_whitespace() {
            add_word(std::mem::take(&mut word), word_start, offset);
            word_start = offset + letter.len_utf8();
        } else {
            word.push(letter);
        }
    }
    add_word(word, word_start, code_end);
    directive
}

/// What the options of `default-server` and `server` lines have said so far.
#[derive(Clone)]
struct ServerOptions {
    /// Without a name, an address and a health check.
    server: Server,
    is_checked: bool,
    interval_ms: u32,
    fall: u32,
    rise: u32,
}

impl Default for ServerOptions {
    /// HAProxy's own defaults.
    fn default() -> ServerOptions {
        let server = Server { weight: 1, ..Server::default() };
        ServerOptions { server, is_checked: false, interval_ms: 2_000, fall: 3, rise: 2 }
    }
}

impl ServerOptions {
    /// These options, overridden by words such as `check weight 2`.
    fn overridden_by(&self, words: &[String]) -> Result<ServerOptions, String> {
        let mut options = self.clone();
        let mut words = words.iter().map(String::as_str);
        while let Some(name) = words.next() {
            let has_value = is_one_of(OPTIONS_WITH_VALUE, name);
            let value = if has_value { words.next().unwrap_or_default() } else { "" };

            let server = &mut options.server;
            match name {
                "weight" => server.weight = number(name, value)?,
                "maxconn" => server.max_connections = number(name, value)?,
                "slowstart" => server.slow_start_ms = duration_ms(name, value, Unit::MILLISECOND)?,
                "inter" => options.interval_ms = duration_ms(name, value, Unit::MILLISECOND)?,
                "fall" => options.fall = number(name, value)?,
                "rise" => options.rise = number(name, value)?,
                "backup" | "no-backup" => server.is_backup = name == "backup",
                "disabled" | "enabled" => server.is_down = name == "disabled",
                "check" | "no-check" => options.is_checked = name == "check",
                _ => {
                    if server.other_options.len() < MOST_OTHER_OPTIONS {
                        server.other_options.push(shorten(name));
                    }
                }
            }
        }
        Ok(options)
    }

    fn to_server(&self, name: String, address: &str, at: Span) -> Server {
        let ServerOptions { interval_ms, fall, rise, .. } = *self;
        let check =
            if self.is_checked { Check::Active { interval_ms, fall, rise } } else { Check::None };
        Server { name, address: address.into(), at, check, ..self.server.clone() }
    }
}

/// One of the `PROXY_SECTIONS`.
#[derive(Default)]
struct Section {
    group: Group,
    server_defaults: ServerOptions,
}

impl Section {
    /// The start of a section that inherits from this one.
    fn child(&self, name: &str) -> Section {
        let mut directives = Vec::new();
        let mut word_count = 0;
        for directive in &self.group.directives {
            word_count += directive.words.len();
            if word_count > MOST_INHERITED_WORDS {
                break;
            }
            directives.push(directive.clone());
        }

        let group =
            Group { name: name.into(), is_tcp: self.group.is_tcp, directives, ..Group::default() };
        Section { group, server_defaults: self.server_defaults.clone() }
    }

    /// `servers_left` is how many more servers the configuration may have.
    fn add(&mut self, directive: Directive, servers_left: &mut usize) -> Result<(), String> {
        let at = directive.at;
        match (directive.word(0), &directive.words[1..]) {
            ("server", [name, address, options @ ..]) => {
                self.add_servers(vec![name.clone()], address, options, at, servers_left)?;
            }
            ("server-template", [prefix, range, address, options @ ..]) => {
                // One name too many is enough to find out that the limit is exceeded.
                let names = template_names(prefix, range, *servers_left + 1)?;
                self.add_servers(names, address, options, at, servers_left)?;
            }
            ("server" | "server-template", _) => {
                return Err(left_out("a server needs a name and an address"));
            }
            ("default-server", options) => {
                self.server_defaults =
                    self.server_defaults.overridden_by(options).map_err(|why| left_out(&why))?;
            }
            ("mode", [mode]) => self.group.is_tcp = mode == "tcp",
            (".if" | ".elif" | ".else", _) => {
                return Err("conditions are not evaluated, so all branches apply".into());
            }
            _ => self.group.directives.push(directive),
        }
        Ok(())
    }

    fn add_servers(
        &mut self,
        names: Vec<String>,
        address: &str,
        options: &[String],
        at: Span,
        servers_left: &mut usize,
    ) -> Result<(), String> {
        if names.len() > *servers_left {
            *servers_left = 0;
            return Err(left_out("there are too many servers"));
        }
        *servers_left -= names.len();

        let options = self.server_defaults.overridden_by(options).map_err(|why| left_out(&why))?;
        for name in names {
            self.group.servers.push(options.to_server(name, address, at));
        }
        Ok(())
    }
}

fn left_out(why: &str) -> String {
    format!("{why}; this line is left out")
}

/// The names that `server-template web 1-3` or `server-template web 3` gives its servers.
fn template_names(prefix: &str, range: &str, most: usize) -> Result<Vec<String>, String> {
    let (first, last) = range.split_once('-').unwrap_or(("1", range));
    let first = number("a template’s range", first)?;
    let last = number("a template’s range", last)?;
    Ok((first..=last).take(most).map(|number| format!("{prefix}{number}")).collect())
}

/// The index of the section that takes the place of a `defaults` which the paste lacks.
const MISSING_DEFAULTS: usize = 0;

struct Parser {
    /// The last one is the current one.
    sections: Vec<Section>,
    /// An index into `sections`.
    latest_defaults: usize,
    defaults_by_name: BTreeMap<String, usize>,
    mistakes: Vec<Mistake>,
}

impl Parser {
    fn new() -> Parser {
        // An excerpt without `defaults` does not say its mode, and most are about HTTP.
        let missing_defaults = Section::default();
        let above_first_heading = Section::default();
        Parser {
            sections: vec![missing_defaults, above_first_heading],
            latest_defaults: MISSING_DEFAULTS,
            defaults_by_name: BTreeMap::new(),
            mistakes: Vec::new(),
        }
    }

    fn begin_section(&mut self, heading: &Directive) {
        let name = match heading.word(1) {
            "from" => "",
            name => name,
        };
        let is_defaults = heading.word(0) == "defaults";

        let section = if let [.., keyword, parent_name] = heading.words.as_slice()
            && keyword == "from"
        {
            let parent = self.defaults_named(parent_name, heading.line);
            self.sections[parent].child(name)
        } else if is_defaults {
            // HAProxy's own default is TCP.
            Section { group: Group { is_tcp: true, ..Group::default() }, ..Section::default() }
        } else {
            self.sections[self.latest_defaults].child(name)
        };

        if is_defaults {
            self.latest_defaults = self.sections.len();
            self.defaults_by_name.insert(name.into(), self.latest_defaults);
        }
        self.sections.push(section);
    }

    /// The index of a named `defaults`. Notes a mistake in this line if there is none.
    fn defaults_named(&mut self, name: &str, line: u64) -> usize {
        if let Some(index) = self.defaults_by_name.get(name) {
            return *index;
        }
        self.mistakes
            .push((line, format!("the defaults “{}” are not in this text", shorten(name))));
        MISSING_DEFAULTS
    }
}

pub fn read(text: &str) -> Configuration {
    let mut parser = Parser::new();
    let mut is_in_proxy_section = true;
    let mut servers_left = MOST_SERVERS;
    for (number, text) in (1..).zip(text.lines()) {
        let directive = directive(text, number);
        let line = directive.line;
        let Some(keyword) = directive.words.first().map(String::as_str) else { continue };

        if PROXY_SECTIONS.contains(&keyword) {
            if parser.sections.len() > MOST_SECTIONS {
                let why = "there are too many sections; the rest is left out";
                parser.mistakes.push((line, why.into()));
                break;
            }
            parser.begin_section(&directive);
            is_in_proxy_section = true;
        } else if is_one_of(OTHER_SECTIONS, keyword) {
            is_in_proxy_section = false;
        } else if is_in_proxy_section
            && let Some(section) = parser.sections.last_mut()
            && let Err(why) = section.add(directive, &mut servers_left)
        {
            parser.mistakes.push((line, why));
        }
    }

    let Parser { sections, mistakes, .. } = parser;
    let groups = sections.into_iter().map(|section| section.group);
    let groups = groups.filter(|group| !group.servers.is_empty()).collect();
    Configuration { product: Product::Haproxy, groups, limits: Vec::new(), mistakes }
}
