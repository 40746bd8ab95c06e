//! Finds the servers in plain lists, tables, YAML, JSON and TOML.
//!
//! The format is not known in advance, so the parser goes line by line. `Parser::line` first
//! handles the structure of configuration files (brackets, headings, `host: 10.0.0.1`), and passes
//! what remains to `Parser::plain_line`, which reads table rows and lines such as `cache-a 2`.
//! `mark` labels a piece of the paste for the user, and an `Err` rejects one line.

use super::counts::{COUNTS, Numbers};
use super::entry::{Entry, NAMES, WEIGHTS, is_port, objects, property, with_port};
use super::notation::{
    is_address, is_working, not_a_weight, unquoted, weight, with_weight, without_bullet,
};
use super::{Server, Servers};
use crate::import::separator;
use explainer::own_data::{Line, Text};
use link::shorten;
use parsers::cells::Separator;

/// Columns and properties that are ignored.
const OTHERS: [&str; 13] = [
    "port", "ready", "status", "restarts", "age", "id", "state", "zone", "region", "type", "image",
    "rack", "db",
];
/// What scripts print between a server and its number.
const CONNECTORS: [&str; 7] = ["", "-", ":", "=", "->", "=>", "→"];
const STATUSES: [&str; 3] = ["ready", "status", "state"];

/// The indices of a table's name, weight and port columns.
struct Columns {
    name: usize,
    weight: Option<usize>,
    port: Option<usize>,
    /// The columns that say whether a server works.
    statuses: Vec<usize>,
    separator: Separator,
    /// Whether the names are in the last column. Then they are the last cell of a row, even if
    /// another cell is blank.
    is_last: bool,
}

#[derive(Default)]
struct Parser {
    servers: Servers,
    columns: Option<Columns>,
    /// The server whose properties are being read, one in each line.
    entry: Entry,
    /// Whether the current lines are part of a configuration file, in which only some lines name a
    /// server.
    is_configuration: bool,
    /// Whether the current lines are the entries of a list in brackets.
    is_list: bool,
    /// In a Docker Compose file, the indentation of the service names. 0 until the first service is
    /// read.
    services: Option<usize>,
    /// Whether a heading was read, so that the next server is the first one of a group.
    is_new_group: bool,
    /// Whether the numbers that begin the lines count up by one.
    is_numbered: bool,
}

pub fn parse(text: &Text) -> Servers {
    let leading_number =
        |line: Line| line.text.trim().split([' ', '\t', ',', ';']).next()?.parse::<u32>().ok();
    let numbers: Vec<_> = text.lines().filter_map(leading_number).collect();
    let is_numbered = numbers.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]));
    let mut parser = Parser { is_numbered, ..Parser::default() };
    for line in text.lines() {
        parser.line(line).unwrap_or_else(|why| line.reject(why));
        if parser.servers.list.is_full {
            break;
        }
    }
    parser.end_entry(text);
    parser.servers
}

/// Whether a lower-case word is the name of a column or property.
fn is_column_name(name: &str) -> bool {
    NAMES.contains(&name)
        || WEIGHTS.contains(&name)
        || COUNTS.contains(&name)
        || OTHERS.contains(&name)
}

/// The index of the first column that has one of the `wanted` names.
fn find_column(names: &[String], wanted: &[&str]) -> Option<usize> {
    names.iter().position(|name| wanted.contains(&name.as_str()))
}

impl Parser {
    fn add(&mut self, line: Line, name: &str, weight: f64) -> Result<(), String> {
        let name = unquoted(name);
        if name.is_empty() || name.eq_ignore_ascii_case("total") || self.servers.has_other_groups {
            return Ok(());
        }
        self.servers.add(Server {
            name: name.into(),
            at: line.mark(name, "Server"),
            weight,
            is_down: false,
        })
    }

    /// A server after a heading begins a group. Only the first group is read.
    fn begin_group(&mut self) {
        if self.is_new_group && !self.servers.all.is_empty() {
            self.servers.has_other_groups = true;
        }
        self.is_new_group = false;
    }

    /// Adds the server whose properties were read, and begins the next one.
    fn end_entry(&mut self, text: &Text) {
        let entry = std::mem::take(&mut self.entry);
        let Some(name) = entry.server() else { return };
        if entry.is_listed {
            self.begin_group();
        }
        let weight = entry.weight.as_deref().and_then(weight).unwrap_or(1.0);
        if !self.servers.has_other_groups
            && let Err(why) =
                self.servers.add(Server { name, at: entry.at, weight, is_down: false })
        {
            text.reject(entry.at.line, why);
        }
    }

    /// Reads a line such as `host: 10.0.0.1`. Returns `false` if the line is something else.
    fn property(&mut self, line: Line, text: &str, is_item: bool) -> Result<bool, String> {
        if is_item {
            self.end_entry(line.paste);
        }

        let Some((name, value)) = property(text) else { return Ok(false) };
        let key = name.to_lowercase();
        let value = unquoted(value);
        let is_name = NAMES.contains(&key.as_str());
        if is_name && value.contains(',') {
            self.begin_group();
            value.split(',').try_for_each(|name| self.add(line, name, 1.0))?;
            return Ok(true);
        }

        if self.entry.has(&key) {
            self.end_entry(line.paste);
        }
        self.entry.is_listed |=
            is_item && (is_name || is_port(&key) || WEIGHTS.contains(&key.as_str()));
        let may_describe_server = self.entry.is_listed || is_name || is_port(&key);
        let was_stored = may_describe_server && self.entry.set(line, &key, value);
        if was_stored || self.entry.is_listed || self.is_configuration {
            return Ok(true);
        }

        // What remains may be a server with its weight: `cache-a: 2`.
        if !OTHERS.contains(&key.as_str()) {
            let Some(weight) = weight(value) else { return Ok(false) };
            self.servers.numbers = Numbers::Unnamed;
            self.add(line, name, weight)?;
        }
        Ok(true)
    }

    /// Reads a Docker Compose line, treating each service as a server. Returns `false` for any
    /// other line.
    fn service(&mut self, line: Line, indent: usize, text: &str) -> Result<bool, String> {
        if indent == 0 {
            self.services = (text == "services:").then_some(0);
            return Ok(self.services.is_some());
        }
        // If list items follow `services:`, this is a plain YAML list and not a Docker Compose
        // file.
        if self.services == Some(0) {
            self.services = if text.starts_with("- ") { None } else { Some(indent) };
        }
        let Some(service_indent) = self.services else { return Ok(false) };

        if indent == service_indent
            && let Some(name) = text.strip_suffix(':')
        {
            self.add(line, name, 1.0)?;
        }
        Ok(true)
    }

    /// Whether the line `text`, whose cells in lower case are `names`, is the header of a table.
    fn is_header(&self, text: &str, names: &[String], separator: Separator) -> bool {
        let known = names.iter().filter(|name| is_column_name(name)).count();
        let are_all_known = known == names.len();
        if !self.servers.all.is_empty() {
            return are_all_known && known > 1;
        }

        // Command-line tools print extra columns, so a header may include unknown column names.
        let has = |wanted: &[&str]| find_column(names, wanted).is_some();
        let is_delimited_header =
            separator != Separator::Words && has(&NAMES) && !text.contains(char::is_numeric);
        let is_tool_header = (separator == Separator::Gap || has(&STATUSES)) && known > 1;
        are_all_known || has(&WEIGHTS) || is_delimited_header || is_tool_header
    }

    /// Reads a header such as “name,weight”. Returns `false` if the line is not a header.
    fn take_header(&mut self, line: Line, text: &str, separator: Separator) -> bool {
        let cells = separator.split(text);
        let names: Vec<String> =
            cells.iter().map(|cell| unquoted(cell).trim_end_matches(',').to_lowercase()).collect();
        if !self.is_header(text, &names, separator) {
            return false;
        }

        let place = |wanted: &[&str]| find_column(&names, wanted);
        let name = match place(&NAMES) {
            Some(column) => column,
            // The column before the weights has the names, whatever it is called.
            None if place(&WEIGHTS) == Some(1) => 0,
            None => return false,
        };
        // A single word such as “server” is a name if nothing follows it.
        if names.len() == 1 {
            return line.number < line.paste.line_count();
        }

        for (index, cell) in cells.iter().enumerate() {
            line.paste.mark_heading(line.span(cell), if index == name { "Server" } else { cell });
        }
        let has_own_name = names.get(name).is_some_and(|name| name.starts_with("name"));
        // Lines above the table header were a title, so any servers parsed from them are discarded.
        for title in std::mem::take(&mut self.servers).all {
            line.paste.skip(title.at, "a title");
        }
        if place(&WEIGHTS).is_none() && place(&COUNTS).is_some() {
            self.servers.numbers = Numbers::Counts;
        }
        self.columns = Some(Columns {
            name,
            weight: place(&WEIGHTS).or(place(&COUNTS)),
            port: if has_own_name { None } else { names.iter().position(|name| is_port(name)) },
            statuses: STATUSES.into_iter().filter_map(|name| place(&[name])).collect(),
            separator,
            is_last: name + 1 == names.len(),
        });
        true
    }

    /// Reads a row below a header.
    fn row(&mut self, line: Line, columns: &Columns, text: &str) -> Result<(), String> {
        let cells = columns.separator.split(text);
        let cell = |at: usize| cells.get(at).map(|cell| unquoted(cell));
        let name = if columns.is_last {
            cells.last().map(|cell| unquoted(cell))
        } else {
            cell(columns.name)
        };
        let name = name.ok_or("the column with the name is missing")?;
        if matches!(name.to_lowercase().as_str(), "total" | "sum" | "-" | "") {
            return Ok(());
        }

        let at = line.mark(name, "Server");
        let marked = |index: Option<usize>, field| {
            index.and_then(cell).inspect(|cell| _ = line.mark(cell, field))
        };
        let statuses: Vec<_> =
            columns.statuses.iter().filter_map(|index| marked(Some(*index), "Status")).collect();
        let field = if self.servers.numbers == Numbers::Counts { "Count" } else { "Weight" };
        let given = marked(columns.weight, field).filter(|cell| !cell.is_empty());
        let given = given.map_or(Ok(1.0), |word| weight(word).ok_or_else(|| not_a_weight(word)))?;
        let name = with_port(name, marked(columns.port, "Port").unwrap_or_default());
        self.servers.add(Server {
            name,
            at,
            weight: given,
            is_down: !statuses.into_iter().all(is_working),
        })
    }

    /// The name, the count and its value in “cache-a 512 keys”, or in “512 cache-a” as `uniq -c`
    /// prints it.
    fn counted<'a>(&self, words: &[&'a str]) -> Option<(&'a str, &'a str, f64)> {
        let (name, count) = match *words {
            [name, count, unit] if COUNTS.contains(&unit) => (name, count),
            [count, name] if !self.is_numbered && weight(name).is_none() => (name, count),
            _ => return None,
        };
        Some((name, count, weight(count)?))
    }

    /// Reads a line with one name, with a name and its weight, or with several names.
    fn plain_line(&mut self, line: Line, text: &str) -> Result<(), String> {
        if self.servers.has_other_groups {
            line.skip("a server of another group");
            return Ok(());
        }
        if let Some(columns) = self.columns.take() {
            let result = self.row(line, &columns, text);
            self.columns = Some(columns);
            return result;
        }

        // The comma of “cache-a 1,5” is part of the number.
        let is_text_with_sign =
            |word: &str| word.contains([',', ';', '|']) && weight(word).is_none();
        let is_delimited = text.contains('\t') || text.split(' ').any(is_text_with_sign);
        let sign = if is_delimited { separator(text) } else { None };
        // Looks for a table header only near the start of the input.
        let may_be_header = self.servers.all.len() < 8;
        let is_aligned = sign.is_none() && text.contains("  ");
        let sign = sign.unwrap_or(Separator::Words);
        if may_be_header
            && ((is_aligned && self.take_header(line, text, Separator::Gap))
                || self.take_header(line, text, sign))
        {
            return Ok(());
        }

        let words = sign.split(text);
        let words: Vec<&str> = words
            .iter()
            .map(|word| unquoted(word))
            .filter(|word| !CONNECTORS.contains(word))
            .collect();
        self.words(line, text, &words)
    }

    /// Reads the `words` of a line `text` that is not part of a table.
    fn words(&mut self, line: Line, text: &str, words: &[&str]) -> Result<(), String> {
        if let Some((name, count, keys)) = self.counted(words) {
            line.mark(count, "Count");
            self.servers.numbers = Numbers::Counts;
            return self.add(line, name.trim_end_matches(':'), keys);
        }

        let Some(&first) = words.first() else { return Ok(()) };

        // twemproxy: `10.0.0.1:11211:2`, perhaps followed by a name.
        if let Some((address, weight)) = with_weight(first) {
            return self.add(line, words.get(1).unwrap_or(&address), weight);
        }
        // A server with its weight: `--SERVER=10.0.0.1:11211/?2` of libmemcached, or `cache-a=2`.
        let address = first.strip_prefix("--SERVER=").unwrap_or(first);
        if let Some((name, given)) = address.split_once("/?").or_else(|| address.split_once('='))
            && let Some(given) = weight(given)
        {
            return self.add(line, name, given);
        }
        let Some(&second) = words.get(1) else { return self.add(line, address, 1.0) };
        // A server in an inventory of Ansible: `cache-a ansible_host=10.0.0.1`.
        if words.iter().skip(1).all(|word| word.contains('=')) {
            let given = words.iter().find_map(|word| weight(word.strip_prefix("weight=")?));
            return self.add(line, first, given.unwrap_or(1.0));
        }

        // A name and a number: `cache-a 2`.
        if let Some(given) = weight(second) {
            line.mark(second, "Number");
            self.servers.numbers = Numbers::Unnamed;
            return match words.get(2) {
                Some(extra) => Err(format!(
                    "“{}” was not expected: a line has only a name and a weight",
                    shorten(extra)
                )),
                None => self.add(line, first.trim_end_matches([':', '=']), given),
            };
        }
        // An address and the name of its server, as in /etc/hosts: “10.0.0.1 cache-a”.
        if is_address(first) && !is_address(second) && !first.contains(':') {
            return self.add(line, second, 1.0);
        }

        // Several servers in one line.
        if words.iter().all(|word| is_address(word))
            || (text.contains(',') && words.iter().all(|word| weight(word).is_none()))
        {
            return words.iter().try_for_each(|word| self.add(line, word, 1.0));
        }
        Err(not_a_weight(second))
    }

    /// Reads a line that opens a block or a group of servers. Returns `false` for any other line.
    fn take_heading(&mut self, line: Line, text: &str, words: &[&str]) -> bool {
        // A list such as `"servers": [` or an object such as `"10": {`. Its entries follow.
        if property(text).is_some_and(|(_, value)| matches!(value, "[" | "{")) {
            self.end_entry(line.paste);
            self.entry.is_listed = text.ends_with('{');
            self.is_new_group = true;
            self.is_configuration = true;
            self.is_list = text.ends_with('[');
            return true;
        }

        // Headings that begin a group of servers: `alpha:`, `[cache]`.
        let is_ini = text.starts_with('[') && text.ends_with(']') && !text.contains(',');
        if words.len() == 1 && (text.ends_with(':') || is_ini) {
            self.end_entry(line.paste);
            self.is_new_group = true;
            // An INI heading such as `[cache]` is followed by a plain server list. Other headings
            // start a configuration block.
            self.is_configuration = !is_ini;
            return true;
        }

        if text.ends_with('{') {
            self.is_configuration = true;
            return true;
        }
        false
    }

    fn line(&mut self, line: Line) -> Result<(), String> {
        let text = line.text;
        let indent = text.len() - text.trim_start().len();
        let text = text.split(" #").next().unwrap_or_default().trim();
        // Skips comments, and the line below the header of a Markdown table.
        if text.starts_with('#')
            || text.starts_with("//")
            || text.trim_matches(['|', '-', ':', ' ']).is_empty()
        {
            return Ok(());
        }

        if self.service(line, indent, text)? || text.starts_with("sep=") {
            return Ok(());
        }
        // Brackets begin and end the lists and objects of JSON. `[[servers]]` begins an entry of
        // TOML.
        if text.trim_matches(['{', '}', '[', ']', '(', ')', ',', ';', ' ']).is_empty()
            || text.starts_with("[[")
        {
            self.end_entry(line.paste);
            self.entry.is_listed = text.ends_with('{') || text.starts_with("[[");
            self.is_list &= !text.starts_with(']');
            return Ok(());
        }

        let (text, is_item) = without_bullet(text);
        let text = text.trim_end_matches([',', ';']);

        // Whole objects in one line: `{"host": "10.0.0.1", "port": 6379}`.
        if text.trim_start_matches(['[', ' ']).starts_with('{') && text.contains('}') {
            for entry in objects(line, text) {
                self.end_entry(line.paste);
                self.entry = entry;
            }
            self.end_entry(line.paste);
            return Ok(());
        }
        let words: Vec<&str> = text.split_whitespace().collect();
        if self.take_heading(line, text, &words) {
            return Ok(());
        }

        // “server cache-a”, unless it is a header such as “server weight”.
        if let ["server", name] = words[..]
            && weight(name).is_none()
            && !name.contains([',', ';', '|'])
            && !is_column_name(&name.to_lowercase())
        {
            self.begin_group();
            return self.add(line, name, 1.0);
        }

        let is_item = is_item || (self.is_list && !self.entry.is_listed);
        if (self.columns.is_none() && self.property(line, text, is_item)?)
            || (self.is_configuration && !is_item)
        {
            return Ok(());
        }
        self.begin_group();
        self.plain_line(line, text)
    }
}
