//! Finds the `location` blocks of each server in a configuration of nginx, such as
//! `server { location /orders { proxy_pass http://orders/; } }`, and reports the first mistake for
//! which nginx would refuse it. The text has already been split into blocks and directives.

use crate::model::routing::{DETOURS, LUA, Location, Modifier, OTHER_PASSES};
use link::shorten;
use parsers::proxy::{NginxBlock, TEMPLATE_TAGS, nginx_blocks};

const MOST_LOCATIONS: usize = 100;
const MAX_PATTERN_LENGTH: usize = 1_000;
/// How a template's tag begins, once it is read.
const PLACEHOLDER: &str = "${";
pub const UNCLOSED: &str = "this location block is never closed; paste it up to its }";
pub const TOO_MANY: &str = "a server may have at most 100 locations here; paste fewer";
pub const NO_LOCATION: &str =
    "the text has no location block of nginx; compare it with the example";
const LUA_PHASES: [&str; 3] = ["rewrite_by_lua", "access_by_lua", "content_by_lua"];
pub const UNFILLED: &str = "a template has yet to be filled in; paste the output of nginx -T";

#[derive(Default)]
pub struct Server {
    pub name: Option<String>,
    pub locations: Vec<Location>,
}

/// The kind of a block, with the index of its server.
#[derive(Clone, Copy)]
enum Block {
    Server(usize),
    Location(usize),
    Other,
}

/// nginx drops a backslash before a quote or another backslash, even in a regular expression.
pub fn unescape(word: &str) -> String {
    let word = TEMPLATE_TAGS.into_iter().fold(word.into(), with_placeholders);
    word.split(r"\\")
        .map(|part| part.replace("\\\"", "\"").replace("\\'", "'"))
        .collect::<Vec<_>>()
        .join("\\")
}

/// Turns `{{ name }}` into `${name}`.
fn with_placeholders(word: String, (opens, closes): (&str, &str)) -> String {
    let mut done = String::new();
    let mut rest = word.as_str();
    while let Some((before, tag)) = rest.split_once(opens)
        && let Some((content, after)) = tag.split_once(closes)
    {
        let name =
            content.replace(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_', "");
        done.extend([before, PLACEHOLDER, &name, "}"]);
        rest = after;
    }
    done + rest
}

/// The modifier and the pattern in the words after `location`, as in `~* \.png$` or `=/health`.
pub fn split_heading(heading: &[String]) -> Result<(Modifier, &str), &'static str> {
    let with = |modifier: Modifier| match heading {
        [sign, pattern] if sign == modifier.sign() => Some((modifier, pattern.as_str())),
        [joined] => Some((modifier, joined.strip_prefix(modifier.sign())?)),
        _ => None,
    };
    (Modifier::ALL.into_iter().find_map(with))
        .filter(|(_, pattern)| (1..=MAX_PATTERN_LENGTH).contains(&pattern.len()))
        .ok_or("a location needs one pattern of up to 1,000 bytes, perhaps after =, ^~, ~ or ~*")
}

impl Server {
    fn add_location(&mut self, heading: &[String]) -> Result<(), String> {
        let (modifier, pattern) = split_heading(heading)?;
        if pattern.contains(PLACEHOLDER) {
            return Err(UNFILLED.into());
        }
        let is_same_kind =
            |other: Modifier| other == modifier || (other.is_prefix() && modifier.is_prefix());
        let is_duplicate =
            |other: &Location| other.pattern == pattern && is_same_kind(other.modifier);
        if !modifier.is_regex() && self.locations.iter().any(is_duplicate) {
            return Err(format!(
                "nginx refuses a second location “{}”; keep one of them",
                shorten(pattern)
            ));
        }
        if self.locations.len() == MOST_LOCATIONS {
            return Err(TOO_MANY.into());
        }
        self.locations.push(Location::new(modifier, pattern, None));
        Ok(())
    }

    fn add_to_location(&mut self, name: &str, arguments: &[String]) -> Result<(), String> {
        let Some(location) = self.locations.last_mut() else { return Ok(()) };
        let known = DETOURS.into_iter().chain(OTHER_PASSES).find(|known| *known == name);
        if let Some(known) = known
            && !location.directives.contains(&known)
        {
            location.directives.push(known);
        }

        // An unquoted expression such as `\d{3}` opens a block that begins with a digit.
        if location.modifier.is_regex() && name.starts_with(|first: char| first.is_ascii_digit()) {
            return Err("nginx takes this { for the start of a block; put the regular expression \
                        in quotes"
                .into());
        }
        if name == "proxy_pass" {
            set_proxy_pass(location, arguments)?;
        }
        Ok(())
    }
}

fn set_proxy_pass(location: &mut Location, arguments: &[String]) -> Result<(), &'static str> {
    let [address] = arguments else {
        return Err("proxy_pass takes one address; is a semicolon missing?");
    };
    if location.proxy_pass.replace(address.clone()).is_some() {
        return Err("nginx refuses a second proxy_pass in a block; keep one of them");
    }
    // An address with a variable is known only for each request.
    if address.contains(['$', '{']) {
        return Ok(());
    }

    let (_, path) =
        location.target().ok_or("the address of proxy_pass must begin with http:// or https://")?;
    if location.modifier.is_regex() && !path.is_empty() {
        return Err(
            "nginx refuses a path in proxy_pass under a regular expression; only a rewrite \
                    or a variable can set it there",
        );
    }
    Ok(())
}

/// How a statement ends.
#[derive(Clone, Copy, PartialEq)]
enum Ending {
    Brace,
    Semicolon,
}

/// Fails if a word that must begin a statement is among the arguments of another one.
fn check_separated(name: &str, arguments: &[String], ending: Ending) -> Result<(), String> {
    if ["location", "upstream"].contains(&name) {
        return Ok(());
    }
    let always_first = match ending {
        Ending::Brace => ["location", "server", "http"],
        Ending::Semicolon => ["proxy_pass", "rewrite", "try_files"],
    };
    match arguments.iter().find(|word| always_first.contains(&word.as_str())) {
        Some(word) => Err(format!(
            "“{}” stands before {word}; remove it, or end it with a semicolon",
            shorten(name)
        )),
        None => Ok(()),
    }
}

/// Reads a directive or a block's heading, and returns the kind of block that it would open.
fn statement(
    servers: &mut Vec<Server>,
    within: Block,
    words: &[String],
    ending: Ending,
) -> Result<Block, String> {
    let words: Vec<_> = words.iter().map(|word| unescape(word)).collect();
    let (Block::Server(_) | Block::Location(_), [name, arguments @ ..]) =
        (within, words.as_slice())
    else {
        return Ok(Block::Other);
    };
    if name.starts_with(PLACEHOLDER) {
        return Err(UNFILLED.into());
    }
    let name = if LUA_PHASES.iter().any(|phase| name.starts_with(phase)) { LUA } else { name };
    check_separated(name, arguments, ending)?;

    let opens = ending == Ending::Brace;
    let first_begins_with =
        |signs: &[char]| arguments.first().is_some_and(|word| word.starts_with(signs));
    match (within, name) {
        (Block::Server(_), "http") => return Ok(within),
        (Block::Server(_), "server") if opens => {
            servers.push(Server::default());
            return Ok(Block::Server(servers.len() - 1));
        }
        (Block::Server(_), "location") if !opens => {
            return Err("a location needs a space and { after it".into());
        }
        (Block::Server(1..), "proxy_pass") if arguments.iter().any(|word| word.contains("://")) => {
            return Err("proxy_pass stands outside a location block; put it into one".into());
        }
        // A named location takes no request by its path.
        (Block::Server(_), "location") if first_begins_with(&['@']) => {}
        (Block::Server(index), "location") => {
            return servers[index].add_location(arguments).map(|()| Block::Location(index));
        }
        (Block::Server(_), _) if opens && first_begins_with(&['/', '~', '=', '^']) => {
            return Err(format!("nginx has no block “{}”; write location", shorten(name)));
        }
        (Block::Server(index), "server_name") => {
            servers[index].name = arguments.first().map(|name| shorten(name))
        }
        (Block::Location(index), _) => servers[index].add_to_location(name, arguments)?,
        _ => {}
    }
    Ok(Block::Other)
}

/// Server 0 has the blocks that are outside any server. A mistake comes with its line.
pub fn all_servers(
    blocks: &[NginxBlock],
    open_quote: Option<u64>,
) -> Result<Vec<Server>, (u64, String)> {
    if let Some(line) = open_quote {
        return Err((line, "this quote is never closed".into()));
    }
    let mut servers = vec![Server::default()];
    let mut kinds = Vec::new();
    for block in blocks {
        let kind = match kinds.get(block.parent) {
            Some(within) => statement(&mut servers, *within, &block.opening.words, Ending::Brace)
                .map_err(|why| (block.opening.line, why))?,
            None => Block::Server(0),
        };
        if matches!(kind, Block::Location(_)) && !block.is_closed {
            return Err((block.opening.line, UNCLOSED.into()));
        }
        for directive in &block.directives {
            statement(&mut servers, kind, &directive.words, Ending::Semicolon)
                .map_err(|why| (directive.line, why))?;
        }
        kinds.push(kind);
    }
    Ok(servers)
}

pub fn read(text: &str) -> Result<(Server, usize), String> {
    let (blocks, open_quote) = nginx_blocks(text);
    main_server(
        all_servers(&blocks, open_quote).map_err(|(line, why)| format!("in line {line}, {why}"))?,
    )
}

/// Returns the server that proxies most locations, and how many others have locations.
pub fn main_server(mut servers: Vec<Server>) -> Result<(Server, usize), String> {
    servers.retain(|server| !server.locations.is_empty());
    let others = servers.len().saturating_sub(1);
    let proxied = |server: &Server| {
        server.locations.iter().filter(|location| location.proxy_pass.is_some()).count()
    };
    let chosen = servers.into_iter().rev().max_by_key(proxied);
    Ok((chosen.ok_or(NO_LOCATION)?, others))
}

/// A short text from which `read` gets the same blocks.
pub fn write(locations: &[Location]) -> String {
    let quoted = |word: &str| format!("'{}'", word.replace('\\', "\\\\").replace('\'', "\\'"));
    let block = |location: &Location| {
        let sign = location.modifier.sign();
        let pattern = quoted(&location.pattern);
        let pass = match &location.proxy_pass {
            Some(address) => format!("proxy_pass {};", quoted(address)),
            None => String::new(),
        };
        let directives = location.directives.join(";");
        format!("location {sign} {pattern}{{{pass}{directives}}}")
    };
    locations.iter().map(block).collect()
}
