//! How nginx chooses a `location` for a path, and which path `proxy_pass` sends on.
//!
//! An exact match (`=`) wins at once. Otherwise nginx finds the longest matching prefix, and then
//! tries the regular expressions (`~`, `~*`) in the order of the file. The first that matches wins
//! over the prefix, unless the prefix has `^~`.

use regex_lite::RegexBuilder;

const MOST_REGEX_BYTES: usize = 64 << 10;
/// nginx uses PCRE, which reads these signs otherwise than `regex_lite` does.
const READ_DIFFERENTLY: [&str; 15] = [
    "++", "*+", "?+", "}+", r"\<", r"\>", r"\b{", "[--", "[^--", "[]-", "[^]-", "[:^", "(?R",
    "(?x", r"\Q",
];
/// With one of these in a block, `proxy_pass` alone does not say what happens.
pub const DETOURS: [&str; 8] =
    ["location", "internal", "return", "rewrite", "if", "try_files", "deny", LUA];
/// Stands for the directives that run a script.
pub const LUA: &str = "Lua";
/// These hand a request to another program, as `proxy_pass` does.
pub const OTHER_PASSES: [&str; 5] =
    ["fastcgi_pass", "uwsgi_pass", "scgi_pass", "grpc_pass", "memcached_pass"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Modifier {
    Exact,
    /// A prefix that, if it is the longest, keeps regular expressions from being tried.
    FinalPrefix,
    CaselessRegex,
    Regex,
    Prefix,
}

impl Modifier {
    /// In the order in which to try their signs: `~*` before `~`, and the empty one last.
    pub const ALL: [Modifier; 5] =
        [Self::Exact, Self::FinalPrefix, Self::CaselessRegex, Self::Regex, Self::Prefix];

    pub fn sign(self) -> &'static str {
        match self {
            Self::Exact => "=",
            Self::FinalPrefix => "^~",
            Self::CaselessRegex => "~*",
            Self::Regex => "~",
            Self::Prefix => "",
        }
    }

    pub fn is_regex(self) -> bool {
        matches!(self, Self::Regex | Self::CaselessRegex)
    }

    pub fn is_prefix(self) -> bool {
        matches!(self, Self::Prefix | Self::FinalPrefix)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Location {
    pub modifier: Modifier,
    pub pattern: String,
    pub proxy_pass: Option<String>,
    /// The names of the block's other directives that bear on where a request goes.
    pub directives: Vec<&'static str>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The service receives this path.
    Passed(String),
    /// The path lacks only the block's last slash, so nginx answers 301.
    Redirected,
    /// The block takes the request, and has no `proxy_pass`.
    Kept,
    /// The request gets as far as this block. What follows depends on this part of it, which the
    /// model lacks.
    Unknown(&'static str),
}

impl Location {
    pub fn new(modifier: Modifier, pattern: &str, proxy_pass: Option<&str>) -> Location {
        Location {
            modifier,
            pattern: pattern.into(),
            proxy_pass: proxy_pass.map(String::from),
            directives: Vec::new(),
        }
    }

    pub fn heading(&self) -> String {
        format!("{} {}", self.modifier.sign(), self.pattern).trim_start().into()
    }

    /// The host of `proxy_pass`, and the path after it, which may be empty.
    pub fn target(&self) -> Option<(&str, &str)> {
        let (_, address) = self.proxy_pass.as_ref()?.split_once("://")?;
        Some(match address.strip_prefix("unix:") {
            Some(socket) => socket.split_once(':').unwrap_or((socket, "")),
            None => address.split_at(address.find(['/', '?']).unwrap_or(address.len())),
        })
    }

    /// `None` for a regular expression that cannot be run here, such as one that looks ahead.
    pub fn matches(&self, path: &str) -> Option<bool> {
        match self.modifier {
            Modifier::Exact => Some(path == self.pattern),
            Modifier::Prefix | Modifier::FinalPrefix => Some(path.starts_with(&self.pattern)),
            Modifier::Regex | Modifier::CaselessRegex => self.matches_regex(path),
        }
    }

    fn matches_regex(&self, path: &str) -> Option<bool> {
        if needs_pcre(&self.pattern) {
            return None;
        }
        // A lookahead cannot be run, but it is never reached if what precedes it does not match.
        if let Some((start, rest)) = self.pattern.split_once("(?!")
            && !rest.contains('|')
        {
            let reaches_lookahead = self.search(start, path)?;
            return if reaches_lookahead { None } else { Some(false) };
        }
        self.search(&self.pattern, path)
    }

    fn search(&self, expression: &str, path: &str) -> Option<bool> {
        let mut builder = RegexBuilder::new(expression);
        builder
            .case_insensitive(self.modifier == Modifier::CaselessRegex)
            .size_limit(MOST_REGEX_BYTES);
        Some(builder.build().ok()?.is_match(path))
    }

    /// Whether nginx answers this path with a redirect that adds the pattern's last slash.
    pub fn redirects(&self, path: &str) -> bool {
        let passes = self.proxy_pass.is_some()
            || self.directives.iter().any(|name| OTHER_PASSES.contains(name));
        passes && !self.modifier.is_regex() && self.pattern.strip_suffix('/') == Some(path)
    }

    fn outcome(&self, request: &str) -> Outcome {
        if let Some(detour) = DETOURS.iter().find(|name| self.directives.contains(name)) {
            return Outcome::Unknown(if *detour == "location" {
                "nested location"
            } else {
                detour
            });
        }
        let Some(address) = &self.proxy_pass else { return Outcome::Kept };
        let has_variable = address.contains(['$', '{']);
        match self.target() {
            Some((_, "")) if !has_variable => Outcome::Passed(request.into()),
            // The path of `proxy_pass` replaces the location's prefix.
            Some((_, start)) if !has_variable => {
                let rest = request.get(self.pattern.len()..).unwrap_or("");
                Outcome::Passed(format!("{start}{rest}"))
            }
            _ => Outcome::Unknown("variable address"),
        }
    }
}

/// `regex_lite` ignores case only in a part of a range such as `[A-f]`.
fn has_range_across_cases(expression: &str) -> bool {
    let classes = expression.split('[').skip(1).filter_map(|rest| rest.split(']').next());
    classes
        .flat_map(|class| class.as_bytes().windows(3))
        .any(|range| matches!(range, [..=b'Z', b'-', b'a'..=b'y']))
}

/// Whether `regex_lite` might run an expression differently from nginx's library, PCRE.
/// PCRE also repeats only the last byte of a letter outside ASCII, and its versions disagree about
/// `{1, 2}`.
pub fn needs_pcre(expression: &str) -> bool {
    let has_spaced_count = expression.contains('{') && expression.contains(char::is_whitespace);
    !expression.is_ascii()
        || has_spaced_count
        || has_range_across_cases(expression)
        || READ_DIFFERENTLY.iter().any(|signs| expression.contains(signs))
}

pub fn without_query(request: &str) -> &str {
    request.split('?').next().unwrap_or(request)
}

/// The index of the block that takes a request, and what it does. The path is already normalised.
pub fn route(locations: &[Location], request: &str) -> Option<(usize, Outcome)> {
    let path = without_query(request);
    let blocks = || locations.iter().enumerate();
    let take = |(index, block): (usize, &Location)| (index, block.outcome(request));
    let exact_block = |path: &str| {
        blocks().find(|(_, block)| block.modifier == Modifier::Exact && block.pattern == path)
    };
    if let Some(exact) = exact_block(path) {
        return Some(take(exact));
    }

    let longest = blocks()
        .filter(|(_, block)| block.modifier.is_prefix() && path.starts_with(&block.pattern))
        .max_by_key(|(_, block)| block.pattern.len());
    let has_own_prefix = longest.is_some_and(|(_, block)| block.pattern == path);
    if !has_own_prefix
        && let Some((index, block)) = blocks().find(|(_, block)| block.redirects(path))
    {
        // If an exact block has the same pattern, that one sends the redirect.
        let index = exact_block(&block.pattern).map_or(index, |(exact, _)| exact);
        return Some((index, Outcome::Redirected));
    }

    // Nested locations are tried before the outer expressions, and the model stops at them.
    let is_final = longest.is_some_and(|(_, block)| {
        block.modifier != Modifier::Prefix || block.directives.contains(&"location")
    });
    if !is_final {
        for (index, block) in blocks().filter(|(_, block)| block.modifier.is_regex()) {
            match block.matches(path) {
                Some(true) => return Some(take((index, block))),
                Some(false) => {}
                None => return Some((index, Outcome::Unknown("regular expression"))),
            }
        }
    }
    longest.map(take)
}
