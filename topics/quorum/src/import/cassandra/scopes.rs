//! Finds each consistency level in pasted configuration files and code, and works out its *scope*:
//! the requests that it applies to.
//!
//! For example, `cluster.Consistency = gocql.LocalQuorum` becomes a `Found` with the name
//! [`DEFAULT`] and the value “LOCAL_QUORUM”. The constants below are the scopes, and the user sees
//! their text.
//!
//! There is no parser for each language. Lines are joined into statements, which are cut into
//! *pieces* at brackets and commas. The scan remembers the enclosing brackets and YAML keys, and
//! the queries that variables hold.

use super::signs::TRANSACTION;
use crate::model::level::Level;
use crate::settings::Driver;
use parsers::configuration::{CodeLine, Found, words};
use std::collections::{BTreeMap, BTreeSet};

pub const DEFAULT: &str = "default consistency level";
pub const READS: &str = "consistency level of reads";
pub const WRITES: &str = "consistency level of writes";
pub const SHELL: &str = "consistency level of cqlsh";
pub const PROFILE: &str = "level of an opt-in profile";
/// Requests of which the paste does not show whether they are reads or writes.
pub const SOME_REQUESTS: &str = "level of some requests";
pub const VARIABLE: &str = "level from a variable";
pub const DISCARDED: &str = "unused result of setConsistencyLevel";
pub const OLD_SPRING_NAME: &str = "spring.data.cassandra";
pub const PLAIN_READ: &str = "read without a level";
pub const PLAIN_WRITE: &str = "write without a level";

/// Longer statements or pieces, and deeper blocks, do not occur in a real configuration. The limits
/// keep the scan linear.
const MOST_PIECE_BYTES: usize = 300;
const MOST_STATEMENT_BYTES: usize = 2_000;
const MOST_PARENTS: usize = 8;
const OPENERS: [char; 3] = ['(', '[', '{'];
const CLOSERS: [char; 3] = [')', ']', '}'];
/// Keys of cassandra.yaml that begin like this set levels for the server, and not for a client's
/// requests.
const SERVER_KEYS: [&str; 3] = ["ideal_", "auth_", "denylist_"];
const PYTHON_PROFILE: &str = "ExecutionProfile(";
const PYTHON_DEFAULT: &str = "EXEC_PROFILE_DEFAULT";

pub fn levels(lines: &[CodeLine], driver: Driver) -> Vec<Found> {
    let mut scan = Scan::new(lines, driver);

    // A statement continues while a bracket is open, or if an operator joins two lines.
    let mut depth = 0usize;
    let are_joined = |(_, line): &CodeLine, (_, next): &CodeLine| {
        depth = (depth + line.matches('(').count()).saturating_sub(line.matches(')').count());
        depth > 0 || line.ends_with(['.', '+', '=']) || next.trim_start().starts_with(['.', '+'])
    };
    for statement in lines.chunk_by(are_joined) {
        scan.statement(statement);
    }

    scan.find_query_without_level(READS, PLAIN_READ);
    scan.find_query_without_level(WRITES, PLAIN_WRITE);
    scan.found
}

/// The identifiers in a text, including dotted ones such as `gocql.One`.
fn tokens(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    let pieces = text.split(|c: char| !c.is_ascii_alphanumeric() && !"._-".contains(c));
    pieces.map(|token| token.trim_matches(['.', '-'])).filter(|part| !part.is_empty())
}

fn names_consistency(text: &str) -> bool {
    text.to_ascii_lowercase().contains("consistenc")
}

/// The last part of `ConsistencyLevel.LOCAL_QUORUM.name` or `gocql.LocalQuorum`, as `local-quorum`.
fn level_word(token: &str) -> String {
    let is_method = |part: &&str| ["name", "toString", "String"].contains(part);
    let words = words(token.rsplit('.').find(|part| !is_method(part)).unwrap_or_default());
    // PHP and C have constants such as `CASS_CONSISTENCY_QUORUM`.
    words.join("-").trim_start_matches("cass-").trim_start_matches("consistency-").into()
}

/// `READS` or `WRITES`, if the text has words of only one of them.
fn direction(text: &str, reads: &[&str], writes: &[&str]) -> Option<&'static str> {
    let words = words(text);
    let has_any = |wanted: &[&str]| words.iter().any(|word| wanted.contains(&word.as_str()));
    match (has_any(reads), has_any(writes)) {
        (true, false) => Some(READS),
        (false, true) => Some(WRITES),
        _ => None,
    }
}

/// A statement of a program, or a line of a configuration.
struct Code<'a> {
    text: &'a str,
    /// `READS`, `WRITES` or `DEFAULT`, judged by its own text or by a variable that it mentions.
    scope: Option<&'static str>,
}

/// The text between two brackets or commas.
struct Piece<'a> {
    /// The name that the value is given to, such as `cluster.Consistency` or `setConsistencyLevel`.
    key: &'a str,
    value: &'a str,
    /// The joined words of the enclosing blocks and calls, and of the key.
    path: String,
}

struct Scan<'a> {
    driver: Driver,
    /// The variables that Python code registers as its default profile. `None` if it registers no
    /// profile.
    default_profiles: Option<BTreeSet<&'a str>>,
    /// YAML's enclosing keys, with their indentation.
    parents: Vec<(usize, &'a str)>,
    /// The text before each bracket that is still open.
    open: Vec<&'a str>,
    /// The piece before the current one.
    previous: &'a str,
    /// Whether this is between `startProfile` and `endProfile` of the Java driver.
    is_in_profile: bool,
    /// The line of the open `ExecutionProfile(`, until it gets a level.
    profile_without_level: Option<u32>,
    /// The scope of the query or options that each variable holds.
    variables: BTreeMap<&'a str, &'static str>,
    /// The scope and the line of each query in quotes.
    queries: Vec<(&'static str, u32)>,
    /// The line of a request of which the paste does not show whether it reads or writes.
    unknown_query: Option<u32>,
    found: Vec<Found>,
}

impl<'a> Scan<'a> {
    fn new(lines: &[CodeLine<'a>], driver: Driver) -> Scan<'a> {
        let registers_profiles = lines
            .iter()
            .any(|(_, line)| line.contains("execution_profile") || line.contains(PYTHON_DEFAULT));
        // The name after the constant in `{EXEC_PROFILE_DEFAULT: profile}`.
        let defaults = lines.iter().filter_map(|(_, line)| {
            let (_, rest) = line.rsplit_once(PYTHON_DEFAULT)?;
            tokens(rest).next()
        });
        Scan {
            driver,
            default_profiles: if registers_profiles { Some(defaults.collect()) } else { None },
            parents: Vec::new(),
            open: Vec::new(),
            previous: "",
            is_in_profile: false,
            profile_without_level: None,
            variables: BTreeMap::new(),
            queries: Vec::new(),
            unknown_query: None,
            found: Vec::new(),
        }
    }

    /// If some queries of `scope` set a level but not all do, records one of the rest as `name`.
    fn find_query_without_level(&mut self, scope: &str, name: &'static str) {
        let with_level = self.found.iter().filter(|found| found.name == scope).count();
        if with_level == 0 {
            return;
        }
        let mut queries = self.queries.iter().filter(|(of_query, _)| *of_query == scope);
        let surplus = queries.nth(with_level).map(|(_, line)| *line);
        if let Some(line) = surplus.or(self.unknown_query) {
            self.found.push(Found::new(name, "", line));
        }
    }

    fn statement(&mut self, lines: &[CodeLine<'a>]) {
        let mut text: String = lines.iter().map(|(_, line)| line.trim()).collect();
        text.truncate(text.floor_char_boundary(MOST_STATEMENT_BYTES));
        let (number, first) = lines[0];
        if text.starts_with("import ") || text.starts_with("from ") {
            return;
        }

        let query = direction(&text, &["select"], &["insert", "update", "delete"]);
        if text.contains(['"', '\'', '`']) {
            self.queries.extend(query.map(|scope| (scope, number)));
        }
        let from_text = if text.contains("new QueryOptions(") || text.contains("getQueryOptions(") {
            Some(DEFAULT)
        } else {
            query
        };
        let receiver = tokens(first).next().and_then(|token| token.split('.').next());
        let scope = from_text
            .or_else(|| tokens(&text).chain(receiver).find_map(|token| self.variable(token)));

        // An assignment passes the scope on to the variable.
        if let Some(variable) = first.split_once('=').and_then(|(left, _)| tokens(left).next_back())
        {
            match scope {
                Some(scope) => self.variables.insert(variable, scope),
                None => self.variables.remove(variable),
            };
        }

        let executes = text.contains(".execute(") || text.contains(".executeAsync(");
        if executes && scope.is_none() && !text.to_ascii_lowercase().contains("create ") {
            self.unknown_query = Some(number);
        }

        let code = Code { text: &text, scope };
        for (number, line) in lines {
            let indent = line.len() - line.trim_start().len();
            self.parents.retain(|(outer, _)| *outer < indent);
            if !self.shell_command(*number, line) {
                let pieces = line.split_inclusive(['(', '[', '{', ')', ']', '}', ',', ';']);
                pieces.for_each(|piece| self.piece(*number, piece, &code));
            }
            if line.ends_with(':')
                && line.len() < MOST_PIECE_BYTES
                && self.parents.len() < MOST_PARENTS
            {
                self.parents.push((indent, line));
            }
        }
    }

    fn variable(&self, token: &str) -> Option<&'static str> {
        self.variables.get(token.split('.').next()?).copied()
    }

    /// Reads cqlsh's `CONSISTENCY ONE;`, or its answer. Returns `false` for any other line.
    fn shell_command(&mut self, number: u32, line: &str) -> bool {
        let command = line.rsplit("> ").next().unwrap_or_default().trim();
        let begins_with = |start: &str| {
            command.get(..start.len()).is_some_and(|head| head.eq_ignore_ascii_case(start))
        };
        let is_command = begins_with("consistency ") || begins_with("current consistency ");
        let is_assignment = line.contains(['=', '{']) || command.contains(':');
        if !is_command || is_assignment {
            return false;
        }

        let last_word = tokens(command).next_back().map(level_word);
        let Some(level) = last_word.and_then(|word| Level::by_word(&word)) else { return false };
        self.found.push(Found::new(SHELL, level.name(), number));
        true
    }

    /// Splits a piece into what is assigned to, and the value. If the piece is no assignment, the
    /// former is the call or the argument before it.
    fn split_assignment(&self, text: &'a str) -> (&'a str, &'a str) {
        let outer = if self.previous.ends_with(',') {
            self.previous
        } else {
            self.open.last().copied().unwrap_or("")
        };
        match text.rsplit_once(['=', ':']) {
            // Kubernetes gives a variable's name on one line, and its value on the next.
            Some(("value", value)) => (self.previous, value),
            Some(assignment) => assignment,
            // The argument before this one is an assignment of its own.
            None if outer.contains(['=', ':']) && outer.ends_with(',') => ("", text),
            None => (outer, text),
        }
    }

    fn piece(&mut self, number: u32, whole: &'a str, code: &Code) {
        let start = whole.ceil_char_boundary(whole.len().saturating_sub(MOST_PIECE_BYTES));
        let text = whole[start..].trim();
        let (left, value) = self.split_assignment(text);

        let key = tokens(left).next_back().unwrap_or_default();
        let has_level_word = || {
            tokens(value)
                .map(level_word)
                .any(|word| Level::by_word(&word).is_some() || word.ends_with("serial"))
        };
        if (names_consistency(key) || has_level_word())
            && !SERVER_KEYS.iter().any(|start| key.starts_with(start))
        {
            let open = self.open.iter().rev().take(MOST_PARENTS).rev().copied();
            let blocks = self.parents.iter().map(|(_, key)| *key).chain(open);
            let steps: Vec<_> = blocks.chain([left]).collect();
            let path = words(&steps.join(" ")).concat();
            self.value(number, &Piece { key, value, path }, code);
        }

        self.track_blocks(number, text);
        self.previous = text;
    }

    /// Notes the brackets and execution profiles that a piece opens or closes.
    fn track_blocks(&mut self, number: u32, text: &'a str) {
        self.is_in_profile =
            text.contains("startProfile") || (self.is_in_profile && !text.contains("endProfile"));
        if text.ends_with(OPENERS) {
            self.open.push(text);
            if text.ends_with(PYTHON_PROFILE) && self.driver == Driver::Python {
                self.profile_without_level = Some(number);
            }
        } else if text.ends_with(CLOSERS)
            && let Some(opener) = self.open.pop().filter(|opener| opener.ends_with(PYTHON_PROFILE))
            && let Some(line) = self.profile_without_level.take()
            && self.python_profile(opener) == PROFILE
        {
            // A profile of Python's inherits nothing from the default one.
            self.found.push(Found::new(PROFILE, self.driver.default_level().name(), line));
        }
    }

    /// Records the levels in a piece's value, or that the level comes from a variable.
    fn value(&mut self, number: u32, piece: &Piece, code: &Code) {
        // The serial consistency level is a separate setting, for lightweight transactions.
        if piece.key.to_ascii_lowercase().contains("serial") {
            return;
        }
        let is_whole_value = tokens(piece.value).count() == 1 && names_consistency(&piece.path);
        let mut has_level = false;
        for token in tokens(piece.value) {
            let word = level_word(token);
            let is_constant = (token.contains(['.', '_']) && names_consistency(token))
                || token.starts_with("gocql.");
            // ALL, ANY and TWO are words of CQL or of prose, too.
            let is_unmistakable = !token.contains(char::is_lowercase)
                && (word.ends_with("quorum") || word.ends_with("one"));
            if !is_constant && !is_whole_value && !is_unmistakable {
                continue;
            }
            if let Some(level) = Level::by_word(&word) {
                let scope = self.scope(piece, token, code);
                self.found.push(Found::new(scope, level.name(), number));
                if piece.path.contains("springdatacassandra") {
                    self.found.push(Found::new(OLD_SPRING_NAME, "", number));
                }
                has_level = true;
            } else if word.ends_with("serial") {
                self.found.push(Found::new(TRANSACTION, "", number));
            }
        }

        // In `ConsistencyLevel.valueOf(`, the next piece has the value.
        let is_continued = piece.value.ends_with(OPENERS) && names_consistency(piece.value);
        let has_value = tokens(piece.value).next().is_some() && !is_continued;
        if names_consistency(piece.key) && has_value && !has_level {
            self.found.push(Found::new(VARIABLE, "", number));
        }
        if has_level {
            self.profile_without_level = None;
        }
    }

    /// The scope of the Python profile that begins with `opener`: `name = ExecutionProfile(`.
    fn python_profile(&self, opener: &str) -> &'static str {
        let is_default =
            |names: &BTreeSet<&str>| tokens(opener).rev().skip(1).any(|name| names.contains(name));
        if opener.contains(PYTHON_DEFAULT) {
            return DEFAULT;
        }
        match &self.default_profiles {
            Some(names) if is_default(names) => DEFAULT,
            Some(_) => PROFILE,
            None => SOME_REQUESTS,
        }
    }

    /// The requests to which the level in `token` applies.
    fn scope(&self, piece: &Piece, token: &str, code: &Code) -> &'static str {
        let Piece { key, path, .. } = piece;
        let mut open = self.open.iter().rev().take(MOST_PARENTS);
        if let Some(opener) = open.find(|opener| opener.ends_with(PYTHON_PROFILE)) {
            return self.python_profile(opener);
        }
        if self.is_in_profile || path.contains("profiles") {
            return PROFILE;
        }
        if self.is_discarded(code) {
            return DISCARDED;
        }

        let named = direction(
            key,
            &["read", "reads", "input", "select"],
            &["write", "writes", "output", "insert"],
        );
        if let Some(scope) = named {
            return scope;
        }
        if self.sets_default(piece, token, code) {
            DEFAULT
        } else {
            code.scope.unwrap_or(SOME_REQUESTS)
        }
    }

    /// Whether the piece is the place in which this driver gets its default level.
    fn sets_default(&self, piece: &Piece, token: &str, code: &Code) -> bool {
        let Piece { key, path, .. } = piece;
        match self.driver {
            Driver::Gocql => {
                (key.rsplit('.').next() == Some("Consistency")
                    && !code.text.contains(".Consistency("))
                    || key.to_ascii_lowercase().ends_with("session.setconsistency")
            }
            // On a cluster, this attribute has no effect.
            Driver::Python => {
                key.ends_with(".default_consistency_level") && !key.contains("cluster.")
            }
            Driver::Java | Driver::Spring => [
                "basicrequestconsistency",
                "optionrequestconsistency",
                "cassandrarequestconsistency",
                "springdatacassandraconsistency",
            ]
            .iter()
            .any(|name| path.contains(name)),
            Driver::Java3 => false,
            Driver::None | Driver::Unknown => {
                let is_property =
                    !token.contains('.') && !code.text.contains('(') && code.scope.is_none();
                (is_property && names_consistency(path))
                    || path.ends_with("queryoptionsconsistency")
            }
        }
    }

    /// In the Java driver 4, a statement is immutable, so `statement.setConsistencyLevel(…);` alone
    /// does nothing.
    fn is_discarded(&self, code: &Code) -> bool {
        let Some((receiver, rest)) = code.text.split_once(".setConsistencyLevel(") else {
            return false;
        };
        matches!(self.driver, Driver::Java | Driver::Spring)
            && receiver.chars().all(|c| c.is_ascii_alphanumeric())
            && !receiver.to_ascii_lowercase().contains("builder")
            && rest.ends_with(");")
    }
}
