//! Splits a paste into its lookups, and has each of them judged.
//!
//! A paste can hold the output of several runs of `dig`, often without their commands and headers.
//! So the parser starts a new lookup whenever a line cannot belong to the current one, such as a
//! second header, or a record that contradicts an earlier one.

use super::chain::{Chain, End};
use super::comments::{arguments, question};
use super::dig::{self, Content, Entry, Output, shorten_for_quote};
use super::{Pasted, diagnosis, other_tools, rules};
use explainer::own_data::{Finding, Imported, Line, Rank, Reading, Span, Text, judge};
use explainer::words::count;
use parsers::margin::Margin;

const MOST_LOOKUPS: usize = 8;

pub struct Lookup<'a> {
    pub output: &'a Output,
    pub chain: Result<Chain<'a>, String>,
    pub has_failed: bool,
}

impl<'a> Lookup<'a> {
    fn of(output: &'a Output) -> Lookup<'a> {
        let chain = match &output.broken {
            Some(error) => Err(error.clone()),
            None => Chain::of(output),
        };
        Lookup { output, chain, has_failed: diagnosis::failure(output).is_some() }
    }

    /// The chain, if it ends in records, an alias or a denial.
    pub fn answer(&self) -> Option<&Chain<'a>> {
        self.chain.as_ref().ok().filter(|chain| !self.has_failed && chain.end() != End::Unanswered)
    }
}

#[derive(Default)]
struct Parser<'a> {
    done: Vec<Output>,
    current: Output,
    /// Whether a line without a record precedes this one. A command with a prompt arrives as a
    /// blank line.
    follows_gap: bool,
    /// The words of a record whose brackets are still open, as with `+multiline`.
    open: Vec<&'a str>,
    other_program: Option<&'static str>,
    /// The lines of other programs, and bare values, as with `+short`.
    uncompared: Vec<Span>,
}

impl<'a> Parser<'a> {
    fn close_lookup(&mut self) {
        let output = std::mem::take(&mut self.current);
        // `+qr` also prints the query, which lacks this flag.
        if !output.lacks_flag("qr") {
            self.done.push(output);
        }
    }

    fn begins_lookup(&self, line: &str) -> bool {
        let current = &self.current;
        if arguments(line).is_some() {
            current.has_result()
        } else if current.is_trace() && !current.is_complete {
            false
        } else if line.contains(">HEADER<") {
            current.status.is_some() || !current.records.is_empty()
        } else if line.starts_with(";; communications error")
            || line.contains("no servers could be reached")
        {
            current.is_complete || !current.records.is_empty()
        } else {
            question(line).is_some() && (current.question.is_some() || !current.records.is_empty())
        }
    }

    /// Whether a record cannot be part of the same reply as those before it.
    fn is_of_next_lookup(&self, record: &Entry) -> bool {
        let current = &self.current;
        let earlier = &self.current.records;
        if current.is_trace() || current.status.is_some() || record.kind == "RRSIG" {
            return current.is_complete;
        }

        // Name servers that follow an answer are its authority section.
        let is_same_set = |other: &Entry| other.name == record.name && other.kind == record.kind;
        if matches!(record.content, Content::NameServer) && !earlier.iter().all(is_same_set) {
            return false;
        }
        // The records of one set are adjacent, share their TTL and differ in their data. A name
        // has one alias.
        let is_apart = self.follows_gap || matches!(record.content, Content::Alias(_));
        let conflicts = |other: &Entry| {
            is_same_set(other) && (is_apart || other.ttl != record.ttl || other.data == record.data)
        };
        let starts_again = record.is_answer()
            && earlier.first().is_some_and(|first| first.is_answer() && first.name == record.name);
        earlier.iter().any(conflicts) || (self.follows_gap && starts_again)
    }

    fn line(&mut self, line: Line<'a>) -> Result<(), String> {
        if self.begins_lookup(line.text) {
            self.close_lookup();
        }
        if let Some(arguments) = arguments(line.text) {
            line.mark(line.text, "Command");
            self.current.read_command(arguments);
        } else if self.current.read_error(line.text) {
            self.current.mark(line, line.text, "Error");
        } else if line.text.starts_with(';') || line.text.contains(">HEADER<") {
            self.current.read_comment(line);
        } else if let Some(record) = self.record(line) {
            if self.is_of_next_lookup(&record) {
                self.close_lookup();
            }
            self.follows_gap = false;
            return self.current.add(record);
        }
        self.follows_gap = true;
        Ok(())
    }

    /// The record that the line completes.
    fn record(&mut self, line: Line<'a>) -> Option<Entry> {
        let words = dig::words(line.text);
        let is_open = !self.open.is_empty() || words.last() == Some(&"(");
        self.open.extend(words.iter().filter(|word| !matches!(**word, "(" | ")")));
        if is_open && !words.iter().any(|word| word.contains(')')) {
            return None;
        }

        let words = std::mem::take(&mut self.open);
        let program = other_tools::program(line.text);
        let is_short_form = dig::is_bare_value(&words) && line.text.contains(char::is_alphanumeric);
        if program.is_some() || is_short_form {
            self.other_program = self.other_program.or(program);
            self.uncompared.push(line.whole());
            return None;
        }
        let record = Entry::of(&words);
        let looks_like_record =
            words.contains(&"IN") || (words.contains(&"CNAME") && words[0].contains('.'));
        if looks_like_record && let Err(why) = &record {
            line.reject(why);
            self.current.broken.get_or_insert_with(|| {
                format!("The line “{}” cannot be read: {why}", shorten_for_quote(&words.join(" ")))
            });
        }
        Some(mark_record(record.ok()?, &words, line.paste))
    }

    /// The error message for a paste without any lookup.
    fn refusal(&self) -> String {
        match self.other_program {
            Some(program) => other_tools::refusal(program),
            None if self.uncompared.is_empty() => "No status and no record of dig was found. \
                                                   Paste what “dig NAME” prints, without options."
                .into(),
            None => {
                "This has no TTLs, like the output of “dig +short”. Run dig without +short.".into()
            }
        }
    }
}

/// Marks the words of a record in the pasted text, and notes where its TTL and its data are.
fn mark_record(record: Entry, words: &[&str], text: &Text) -> Entry {
    let [name, ttl, rest @ ..] = words else { return record };
    text.mark(name, "Name");
    let ttl_at = text.mark(ttl, "TTL");
    let cells: Vec<_> = rest
        .iter()
        .map(|word| text.mark(word, if *word == "IN" { word } else { &record.kind }))
        .collect();
    Entry { ttl_at, data_at: cells.last().copied().unwrap_or_default(), ..record }
}

fn parse(text: &Text) -> Result<Parser<'_>, String> {
    let mut parser = Parser::default();
    let mut margin = Margin::default();
    for line in text.lines() {
        let bare =
            margin.strip(line.text, |rest| rest.starts_with(";; ") || rest.starts_with("; <<>>"));
        parser.line(line.with_text(bare.trim().trim_start_matches(['\u{feff}', '>', ' '])))?;
        let unfinished = if parser.current.has_result() { 1 } else { 0 };
        if parser.done.len() + unfinished > MOST_LOOKUPS {
            return Err(format!("This has more than {MOST_LOOKUPS} lookups. Paste fewer."));
        }
    }

    let last = std::mem::take(&mut parser.current);
    if last.has_result() || (parser.uncompared.is_empty() && diagnosis::failure(&last).is_some()) {
        parser.done.push(last);
    } else if parser.done.is_empty()
        && let Some(why) = last.broken
    {
        return Err(why + ".");
    }
    if parser.done.is_empty() { Err(parser.refusal()) } else { Ok(parser) }
}

fn findings(lookups: &[Lookup]) -> Vec<Finding> {
    if let [only] = lookups {
        return judge(only, rules::RULES);
    }
    let mut findings: Vec<_> = rules::comparison(lookups).into_iter().collect();
    for (number, lookup) in (1..).zip(lookups) {
        let server = match &lookup.output.server {
            Some(server) => format!(", at {server}"),
            None => String::new(),
        };
        for finding in judge(lookup, rules::RULES) {
            if finding.rank != Rank::Limit {
                let head = format!("Lookup {number}{server}: {}", finding.head);
                findings.push(Finding { head, ..finding });
            }
        }
    }
    findings
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let Parser { done, uncompared, .. } = parse(text)?;
    let lookups: Vec<_> = done.iter().map(Lookup::of).collect();
    let records: usize = done.iter().map(|output| output.records.len()).sum();
    let summary = format!("{} with {}", count(done.len(), "lookup"), count(records, "record"));
    let all_have_status = done.iter().all(|output| output.status.is_some());
    let all_have_time = done.iter().all(|output| output.query_ms.is_some());
    let mut imported = Imported::new("Your output of dig", summary, findings(&lookups))
        .checked_for(all_have_status.then_some("an error status"))
        .checked_for([
            "an alias beside other records",
            "mistyped targets",
            "addresses that lead nowhere",
        ])
        .checked_for(all_have_time.then_some("a slow reply"));
    if !uncompared.is_empty() {
        imported.findings.push(
            Finding::note("The lines of +short, nslookup or host are not compared.").on(uncompared),
        );
    }

    // The run shows the last lookup that a zone's own server answered, or else the last answered.
    let answered = (1..)
        .zip(&lookups)
        .filter_map(|(number, lookup)| Some((number, lookup.output, lookup.answer()?)));
    if let Some((number, _, chain)) = answered.max_by_key(|(_, output, _)| output.has_flag("aa")) {
        if done.len() > 1 {
            imported.findings.push(Finding::limit(format!("The run shows lookup {number}.")));
        }
        imported = imported.playing(Pasted::of(chain), chain.settings());
    }
    Ok(Reading::Done(imported))
}
