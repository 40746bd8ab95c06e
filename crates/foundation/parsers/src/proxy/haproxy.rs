//! The configuration of HAProxy: one directive in each line, in sections that inherit from
//! `defaults`.

use super::{
    Check, Configuration, Directive, Group, MOST_LINES_PER_SIGN, Product, Server, duration_ms,
    number,
};
use explainer::own_data::Span;
use link::shorten;
use quantity::Unit;
use std::collections::BTreeMap;

const PROXIES: [&str; 4] = ["defaults", "frontend", "backend", "listen"];
/// The other sections. Some of them have `server` lines, too.
const OTHER_SECTIONS: &str = "global peers resolvers userlist mailers cache program ring \
                              http-errors fcgi-app log-forward crt-store traces acme";
const COMMON_KEYWORDS: &str = "server server-template default-server balance bind mode timeout \
                               option maxconn default_backend use_backend log daemon stats \
                               stick-table http-request http-response http-check tcp-request acl \
                               errorfile";
/// The options of a server that are followed by a value, which must not be mistaken for an option.
const OPTIONS_WITH_VALUE: &str = "addr agent-addr agent-inter agent-port agent-send alpn ca-file check-alpn check-proto \
     check-sni ciphers ciphersuites cookie crl-file crt downinter error-limit fall fastinter id \
     init-addr init-state inter log-proto max-reuse maxconn maxqueue minconn namespace npn \
     observe on-error on-marked-down on-marked-up pool-low-conn pool-max-conn pool-purge-delay \
     port proto proxy-v2-options redir resolve-net resolve-opts resolve-prefer resolvers rise \
     slowstart sni socks4 source ssl-max-ver ssl-min-ver tcp-ut track verify verifyhost weight ws";
/// These bound what templates and inheritance can make of a short text.
const MOST_SERVERS: usize = 20_000;
const MOST_GROUPS: usize = 2_000;
const MOST_INHERITED_WORDS: usize = 500;
const LONGEST_WORD: usize = 256;

fn is_one_of(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

/// Whether a heading is followed by a directive, or a line is a server with its name and address.
pub fn is_configuration(lines: &[&str]) -> bool {
    let keywords = lines.iter().filter_map(|line| line.split_whitespace().next());
    if keywords.filter(|word| is_one_of(COMMON_KEYWORDS, word)).count() * MOST_LINES_PER_SIGN
        < lines.len()
    {
        return false;
    }
    let mut is_in_section = false;
    lines.iter().any(|line| {
        let words: Vec<_> = line.split_whitespace().take(5).collect();
        let is_typical = match words[..] {
            ["server", _] => false,
            [first, _, ..] if is_in_section && is_one_of(COMMON_KEYWORDS, first) => true,
            ["server", name, address, ..] => {
                let is_plain =
                    |letter: char| letter.is_ascii_alphanumeric() || "-_.:".contains(letter);
                let port = address.rsplit_once(':').map(|(_, port)| port.parse::<u16>());
                let has_option = words
                    .get(3)
                    .is_some_and(|it| matches!(*it, "check" | "weight" | "maxconn" | "backup"));
                let has_host =
                    address.contains(|letter: char| letter == '.' || letter.is_ascii_alphabetic());
                name.chars().all(is_plain)
                    && (has_option || (has_host && matches!(port, Some(Ok(_)))))
            }
            _ => false,
        };
        is_in_section |= match words[..] {
            ["global" | "defaults"] => true,
            [first, _] | [first, _, "from", _] => PROXIES.contains(&first),
            ["listen", _, address] => address.contains(':'),
            _ => false,
        };
        is_typical
    })
}

/// Splits a line into words without their quotes, up to its comment.
pub fn directive(text: &str, line: u32) -> Directive {
    let mut directive = Directive::default();
    let mut word = String::new();
    let mut quote = None;
    let mut from = 0;
    let mut end = text.len();
    let mut add = |word: String, from: usize, to: usize| {
        if !word.is_empty() {
            directive.push(
                word.chars().take(LONGEST_WORD).collect(),
                Span { line, from: from as u32, to: to as u32 },
            );
        }
    };
    let mut letters = text.char_indices();
    while let Some((at, letter)) = letters.next() {
        match letter {
            _ if quote == Some(letter) => quote = None,
            '"' | '\'' if quote.is_none() => quote = Some(letter),
            '#' if quote.is_none() => {
                end = at;
                break;
            }
            '\\' if quote != Some('\'') => word.extend(letters.next().map(|(_, escaped)| escaped)),
            _ if quote.is_none() && letter.is_whitespace() => {
                add(std::mem::take(&mut word), from, at);
                from = at + letter.len_utf8();
            }
            _ => word.push(letter),
        }
    }
    add(word, from, end);
    directive
}

/// What the options of `default-server` and `server` lines have said so far.
#[derive(Clone)]
struct Options {
    server: Server,
    is_checked: bool,
    interval_ms: u32,
    fall: u32,
    rise: u32,
}

#[derive(Clone)]
struct Section {
    group: Group,
    options: Options,
}

impl Options {
    fn with(&self, words: &[String]) -> Result<Options, String> {
        let mut options = self.clone();
        let mut words = words.iter().map(String::as_str);
        while let Some(name) = words.next() {
            let value = if is_one_of(OPTIONS_WITH_VALUE, name) {
                words.next().unwrap_or_default()
            } else {
                ""
            };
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
                _ if server.other_options.len() < 20 => server.other_options.push(shorten(name)),
                _ => {}
            }
        }
        Ok(options)
    }

    fn server(&self, name: String) -> Server {
        let Options { interval_ms, fall, rise, .. } = *self;
        let check =
            if self.is_checked { Check::Active { interval_ms, fall, rise } } else { Check::None };
        Server { name, check, ..self.server.clone() }
    }
}

impl Section {
    fn new(is_tcp: bool) -> Section {
        let server = Server { weight: 1, ..Server::default() };
        let options = Options { server, is_checked: false, interval_ms: 2_000, fall: 3, rise: 2 };
        Section { group: Group { is_tcp, ..Group::default() }, options }
    }

    /// The start of a section that inherits from this one.
    fn heir(&self, name: &str) -> Section {
        let mut words = 0;
        let inherited = self.group.directives.iter().take_while(|directive| {
            words += directive.words.len();
            words <= MOST_INHERITED_WORDS
        });
        let directives = inherited.cloned().collect();
        let group =
            Group { name: name.into(), is_tcp: self.group.is_tcp, directives, ..Group::default() };
        Section { group, options: self.options.clone() }
    }

    /// `room` is how many more servers the configuration may have.
    fn add(&mut self, directive: Directive, room: &mut usize) -> Result<(), String> {
        let left_out = |why| format!("{why}; this line is left out");
        let (names, address, options): (Vec<String>, _, _) =
            match (directive.words[0].as_str(), &directive.words[1..]) {
                ("server", [name, address, options @ ..]) => (vec![name.clone()], address, options),
                ("server-template", [prefix, range, address, options @ ..]) => {
                    let (first, last) = range.split_once('-').unwrap_or(("1", range));
                    let range =
                        number("a template’s range", first)?..=number("a template’s range", last)?;
                    (
                        range.take(*room + 1).map(|number| format!("{prefix}{number}")).collect(),
                        address,
                        options,
                    )
                }
                ("server" | "server-template", _) => {
                    return Err(left_out("a server needs a name and an address".into()));
                }
                ("default-server", options) => {
                    self.options = self.options.with(options).map_err(left_out)?;
                    return Ok(());
                }
                ("mode", [mode]) => {
                    self.group.is_tcp = mode == "tcp";
                    return Ok(());
                }
                (".if" | ".elif" | ".else", _) => {
                    return Err("conditions are not evaluated, so all branches apply".into());
                }
                _ => {
                    self.group.directives.push(directive);
                    return Ok(());
                }
            };
        let Some(left) = room.checked_sub(names.len()) else {
            *room = 0;
            return Err(left_out("there are too many servers".into()));
        };
        *room = left;
        let options = self.options.with(options).map_err(left_out)?;
        let server =
            |name| Server { address: address.clone(), at: directive.at, ..options.server(name) };
        self.group.servers.extend(names.into_iter().map(server));
        Ok(())
    }
}

pub fn read(text: &str) -> Configuration {
    // An excerpt without `defaults` does not say its mode, and most are about HTTP. In a whole file
    // the default is TCP.
    let mut sections = vec![Section::new(false), Section::new(false)];
    let mut latest_defaults = 0;
    let mut named_defaults = BTreeMap::new();
    let mut is_in_proxy = true;
    let mut room = MOST_SERVERS;
    let mut mistakes = Vec::new();
    for (text, line) in text.lines().zip(1..) {
        let directive = directive(text, line);
        let words = &directive.words;
        let line = directive.line;
        let Some(keyword) = words.first().map(String::as_str) else { continue };
        if PROXIES.contains(&keyword) {
            if sections.len() > MOST_GROUPS {
                mistakes.push((line, "there are too many sections; the rest is left out".into()));
                break;
            }
            let name = words.get(1).filter(|name| *name != "from").cloned().unwrap_or_default();
            let parent = match words.as_slice() {
                [.., from, parent] if from == "from" => {
                    named_defaults.get(parent).copied().or_else(|| {
                        mistakes.push((
                            line,
                            format!("the defaults “{}” are not in this text", shorten(parent)),
                        ));
                        Some(0)
                    })
                }
                _ => (keyword != "defaults").then_some(latest_defaults),
            };
            sections.push(
                parent.map_or(Section::new(true), |parent: usize| sections[parent].heir(&name)),
            );
            if keyword == "defaults" {
                latest_defaults = sections.len() - 1;
                named_defaults.insert(name, latest_defaults);
            }
            is_in_proxy = true;
        } else if is_one_of(OTHER_SECTIONS, keyword) {
            is_in_proxy = false;
        } else if let Some(section) = sections.last_mut().filter(|_| is_in_proxy)
            && let Err(why) = section.add(directive, &mut room)
        {
            mistakes.push((line, why));
        }
    }
    let groups = sections
        .into_iter()
        .map(|section| section.group)
        .filter(|group| !group.servers.is_empty())
        .collect();
    Configuration { product: Product::Haproxy, groups, limits: Vec::new(), mistakes }
}
