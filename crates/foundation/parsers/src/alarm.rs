//! Decides from its form alone whether a pasted line reports an error or a warning, such as
//! `12:00:01 WARN the disk is slow` or `java.io.IOException: Broken pipe`.
//!
//! It knows no particular message. It lets the page point out errors that no parser has explained.
//! Pastes also contain source code and settings, so `catch (error)` and `loglevel warning` must not
//! count.

/// The log levels of errors and warnings.
const PROBLEM_LEVELS: [&str; 12] = [
    "error", "err", "warn", "warning", "wrn", "fatal", "severe", "critical", "crit", "emerg",
    "panic", "fail",
];
const FAILURE_WORDS: [&str; 12] = [
    "error", "err", "warn", "warning", "fatal", "emerg", "failed", "refused", "denied", "oom",
    "invalid", "unable",
];
/// How programs print a null value.
const NULLS: [&str; 3] = ["<nil>", "nil", "null"];
/// The other values with which a field such as `err` says that there was no error.
const EMPTY_VALUES: [&str; 6] = ["none", "0", "0.0", "false", "[]", ""];
/// The fields in which an API that answers in JSON reports an error.
const ERROR_FIELDS: [&str; 6] =
    ["error", "errors", "error_code", "errorcode", "error_message", "errormessage"];
/// How messages without a level begin in cqlsh, librdkafka, Elixir and redis-cli.
const MESSAGE_PREFIXES: [&str; 8] =
    ["Warnings :", "%0|", "%1|", "%2|", "%3|", "%4|", "** (", "(error) "];
/// librdkafka writes its level as a number, and this one is a warning.
const LIBRDKAFKA_WARNING: &str = "%4|";
/// Parts of the messages of Rust and Monolog.
const MESSAGE_FRAGMENTS: [&str; 3] = [" panicked at ", ".ERROR: ", ".WARNING: "];
/// The words with which lines of source code begin.
const CODE_KEYWORDS: &str = "catch except rescue raise throw if elif else case when import from \
                             use using def func fn fun function class public private protected \
                             return let var val const await go throws try } *";

/// How sure it is that a line is a program's report of a problem, from least to most sure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Certainty {
    /// A person's sentence with a word such as “failed”.
    Remark,
    /// Any other line with such a word.
    Likely,
    /// The line has a log level, an exception or an error field.
    Certain,
}

/// The verdict that a line reports a problem.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Alarm {
    pub certainty: Certainty,
    /// “an error” or “a warning”, for use in a sentence.
    pub description: &'static str,
}

impl Alarm {
    /// Returns `None` if the line reports no problem. A name such as `error_log`, a log level in a
    /// setting, a comment, code and `err: <nil>` report none.
    pub fn of(whole_line: &str) -> Option<Alarm> {
        /// The start of a long line is enough to classify it.
        const MOST_BYTES: usize = 1_000;
        let whole_line = whole_line.trim();
        let line = &whole_line[..whole_line.floor_char_boundary(MOST_BYTES)];
        if begins_like_code(line) || is_stack_frame(line) {
            return None;
        }

        let pieces = line.split([' ', '\t', ':', ',', '(', ')', '[', ']', '|']);
        let words: Vec<&str> = pieces.filter(|word| !word.is_empty()).collect();
        let marker = log_level(line, &words)
            .or_else(|| structured_marker(line))
            .or_else(|| fixed_marker(line))
            .or_else(|| glog_level(&words));
        if let Some(marker) = marker {
            return Some(Alarm::new(Certainty::Certain, marker));
        }

        // The weaker evidence below is common in source code, too.
        if ends_like_code(whole_line) {
            return None;
        }
        if let Some(exception) = thrown_exception(line, &words) {
            return Some(Alarm::new(Certainty::Certain, exception));
        }
        let word = failure_word(line, &words)?;
        let certainty =
            if is_remark(whole_line, &words) { Certainty::Remark } else { Certainty::Likely };
        Some(Alarm::new(certainty, word))
    }

    /// `evidence` is the word that shows the problem. It decides between error and warning.
    fn new(certainty: Certainty, evidence: &str) -> Alarm {
        let word = evidence.to_ascii_lowercase();
        let is_warning = word.starts_with("warn")
            || word.ends_with("warning")
            || word == "wrn"
            || word == LIBRDKAFKA_WARNING;
        Alarm { certainty, description: if is_warning { "a warning" } else { "an error" } }
    }
}

/// Whether a word is in a list, ignoring case.
fn is_among(list: &[&str], word: &str) -> bool {
    list.iter().any(|entry| word.eq_ignore_ascii_case(entry))
}

fn means_no_error(value: &str) -> bool {
    is_among(&NULLS, value) || is_among(&EMPTY_VALUES, value)
}

/// Whether a line is part of a stack trace of Java, Scala, JavaScript or Python.
pub fn is_stack_frame(line: &str) -> bool {
    const SOURCE_FILES: [&str; 3] = [".java:", ".scala:", ".js:"];
    let line = line.trim();
    match line.strip_prefix("at ") {
        Some(call) => SOURCE_FILES.iter().any(|extension| call.contains(extension)),
        None => line.starts_with("File \""),
    }
}

/// Whether a line belongs to the log message above it, as an exception and its stack trace do.
pub fn continues_message(line: &str) -> bool {
    let first_word = line.split([' ', ':']).next().unwrap_or_default();
    line.starts_with([' ', '\t'])
        || line.starts_with("Caused by")
        || is_stack_frame(line)
        || is_exception_name(first_word)
}

/// Holds for `java.io.IOException` and `Rdkafka::RdkafkaError`, but not for `onError`.
fn is_exception_name(word: &str) -> bool {
    let class = word.rsplit(['.', '\\', '$']).next().unwrap_or_default();
    let has_ending = ["Exception", "Error", "Warning"].iter().any(|ending| class.ends_with(ending));
    has_ending && class.starts_with(char::is_uppercase)
}

fn begins_like_code(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let first_word = words.next().unwrap_or_default();
    let second_word = words.next();

    let is_comment = ["#", "//", "/*", "<!--", "-- "].iter().any(|start| line.starts_with(start));
    let is_assignment =
        second_word == Some("=") || line.contains(" := ") || line.contains(", err = ");
    let is_annotation_or_chain = line.starts_with(['@', '.']) && !line.starts_with("./");
    is_comment
        || is_assignment
        || is_call(first_word)
        || is_annotation_or_chain
        || CODE_KEYWORDS.split(' ').any(|keyword| keyword == first_word)
}

/// Whether a word begins a call, as `print("it` and `log.Fatal(err)` do.
fn is_call(word: &str) -> bool {
    let Some((callee, _)) = word.split_once('(') else { return false };
    let is_method = callee.contains(['.', '!', '>']) && !callee.contains(": ");
    let is_function =
        callee.starts_with(char::is_lowercase) && callee.chars().all(char::is_alphanumeric);
    // `log.Error(…)` is a call, and `kafka.errors.KafkaError(…)` a printed exception.
    let is_exception =
        is_exception_name(callee) && !callee.ends_with(".Error") && !callee.ends_with(".Warning");
    let has_digits = callee.contains(|letter: char| letter.is_ascii_digit());
    (is_method || is_function) && !is_exception && !has_digits
}

fn ends_like_code(line: &str) -> bool {
    line.ends_with([';', '{']) || line.ends_with("err)")
}

/// Finds a log level that is followed by a message, as in `12:00 WARN …`, `[error] …` or
/// `Error: …`.
fn log_level<'a>(line: &str, words: &[&'a str]) -> Option<&'a str> {
    /// A time, a thread and a logger may come before the level.
    const MOST_WORDS_BEFORE: usize = 16;
    let mut indexes = 0..words.len().min(MOST_WORDS_BEFORE);
    let index = indexes.find(|index| is_level_of_message(line, words, *index))?;
    Some(words[index])
}

/// Whether the word at `index` is the level of a log message, and not a value or a name.
fn is_level_of_message(line: &str, words: &[&str], index: usize) -> bool {
    let [word, next_word, ..] = words[index..] else { return false };
    if !is_among(&PROBLEM_LEVELS, word) || is_among(&NULLS, next_word) {
        return false;
    }

    let is_heading = index == 0 && line.starts_with(&format!("{word}: "));
    if is_heading {
        // A single word after it is a setting in YAML, as in `error: false`.
        return words.len() > 2;
    }

    let is_in_capitals = !word.contains(char::is_lowercase);
    let has_message = index == 0 || words.len() > index + 2;
    // In `rootLogger: WARN, stdout`, the level is a value in a list.
    let is_in_list = line.contains(&format!("{word},"));
    (is_in_capitals && has_message && !is_in_list) || line.contains(&format!("[{word}] "))
}

/// Finds one of `MESSAGE_PREFIXES` or `MESSAGE_FRAGMENTS`, and returns it without its punctuation.
fn fixed_marker(line: &str) -> Option<&'static str> {
    let prefix = MESSAGE_PREFIXES.into_iter().find(|prefix| line.starts_with(prefix));
    let fragment = MESSAGE_FRAGMENTS.into_iter().find(|fragment| line.contains(fragment));
    Some(prefix.or(fragment)?.trim_matches(['.', ':', ' ']))
}

/// Google's logs begin with a letter for the level, and the date: `E0314 10:00:00`.
fn glog_level(words: &[&str]) -> Option<&'static str> {
    let is_number = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());
    let [first_word, hour, ..] = words else { return None };
    let (letter, date) = first_word.split_at_checked(1)?;
    if date.len() != 4 || !is_number(date) || !is_number(hour) {
        return None;
    }
    match letter {
        "W" => Some("warning"),
        "E" | "F" => Some("error"),
        _ => None,
    }
}

/// Finds the level of a message in JSON or logfmt (`level=warn msg=…`), or the name of a JSON field
/// that holds an error.
fn structured_marker(line: &str) -> Option<&str> {
    let mut level = None;
    let mut has_message = false;
    for field in structured_fields(line) {
        let Some((written_name, value)) = field.trim().split_once([':', '=']) else { continue };
        let name = written_name.trim().trim_matches(is_quote);
        let value = value.trim().trim_end_matches('}').trim_matches(is_quote);

        let is_error_field = written_name.starts_with(is_quote) && is_among(&ERROR_FIELDS, name);
        // The line was split at `{`, so nothing is left of a value that is an object.
        let holds_object = field.trim_end().ends_with(':');
        if is_error_field && (holds_object || !means_no_error(value)) {
            return Some(name);
        }

        has_message |= is_among(&["msg", "message"], name);
        let is_level_field = is_among(&["level", "lvl", "severity", "log.level"], name);
        if is_level_field && is_among(&PROBLEM_LEVELS, value) {
            level = Some(value);
        }
    }
    if has_message { level } else { None }
}

/// Splits a line roughly into fields: JSON at commas and opening braces, and logfmt at spaces too.
fn structured_fields(line: &str) -> impl Iterator<Item = &str> {
    line.split([',', '{']).flat_map(|piece| {
        let is_logfmt = piece.contains('=') && !piece.trim_start().starts_with(is_quote);
        piece.split(move |letter| is_logfmt && letter == ' ')
    })
}

fn is_quote(letter: char) -> bool {
    letter == '"' || letter == '\''
}

/// Finds the name of an exception that begins the line, or that is followed by its message.
fn thrown_exception<'a>(line: &str, words: &[&'a str]) -> Option<&'a str> {
    for (index, word) in words.iter().enumerate() {
        // The details may follow in braces: `KafkaError{code=…}`.
        let name = word.split('{').next().unwrap_or_default();
        if !is_exception_name(name) || matches!(name, "Error" | "Warning") {
            continue;
        }

        let begins_message = index == 0 || line.starts_with("Caused by");
        let has_details =
            line.contains(&format!("{name}: ")) || line.contains(&format!("{name}{{"));
        if begins_message || has_details {
            return Some(name);
        }
    }
    None
}

/// Finds a word such as “failed”, unless the line is data, code or a setting.
fn failure_word<'a>(line: &str, words: &[&'a str]) -> Option<&'a str> {
    let is_data = line.starts_with(['"', '{']);
    let is_code = ["err != nil", ") => ", ") -> "].iter().any(|code| line.contains(code));
    // As in `loglevel warning`, which may be an item of a list in YAML.
    let sets_level =
        matches!(words, [_, level] | ["-", _, level] if is_among(&PROBLEM_LEVELS, level));
    if is_data || is_code || sets_level {
        return None;
    }

    for (index, written_word) in words.iter().enumerate() {
        let word = written_word.trim_end_matches(['.', '!']);
        let names_failure = is_exception_name(word) || is_among(&FAILURE_WORDS, word);
        // As in `rootLogger: WARN, stdout`.
        let is_level_in_list = is_among(&PROBLEM_LEVELS, word)
            && line.contains(&format!("{word},"))
            && !word.contains(char::is_lowercase);
        // As in `err: <nil>`.
        let is_empty_field = words.get(index + 1).is_some_and(|next| means_no_error(next));
        if names_failure && !is_level_in_list && !is_empty_field {
            return Some(written_word);
        }
    }
    None
}

/// Whether a person has written the line, and not a program.
fn is_remark(line: &str, words: &[&str]) -> bool {
    let is_first_person =
        words.iter().any(|word| *word == "I" || is_among(&["we", "my", "our", "me"], word));
    if is_first_person || line.ends_with('?') {
        return true;
    }

    let is_prose = line.chars().all(|letter| letter.is_alphabetic() || " ,.'’".contains(letter));
    let is_sentence = is_prose && line.ends_with('.');
    let introduces_next_line = line.ends_with(':');
    // Programs write sentences too, but tend to begin them like “Failed to connect.”
    let begins_with_failure = words.first().is_some_and(|word| is_among(&FAILURE_WORDS, word));
    (is_sentence || introduces_next_line) && !begins_with_failure
}

#[cfg(test)]
mod tests {
    use super::{Alarm, Certainty};

    /// Asserts that each of the lines gets this verdict.
    #[track_caller]
    fn assert_certainty(lines: &str, expected: Option<Certainty>) {
        let certainty_of = |line: &str| Alarm::of(line).map(|alarm| alarm.certainty);
        let misjudged: Vec<_> =
            lines.lines().filter(|line| certainty_of(line) != expected).collect();
        assert!(misjudged.is_empty(), "{misjudged:#?}");
    }

    #[test]
    fn levels_exceptions_and_error_fields_are_certain() {
        let lines = r#"(error) ERR unknown command
            ERROR 1045: Access denied
            [2026-01-02 10:00:00,123] WARN [Consumer clientId=a] These settings are not used (a.b.C)
            WARNING:kafka.conn:the socket was closed
            2026/01/02 10:00:00 [warn] 7#7: the zone is too small
            %4|1700000000.123|CONFWARN|rdkafka#producer-1| it will be ignored
            time=10:00 level=warning msg="it is slow"
            {"level":"WARN","logger":"kafkajs","message":"a default has changed"}
            {"error_code":400,"message":"It is not allowed"}
            "error": {
            Caused by: java.io.EOFException
            Shop::OrderError: no such order
            cimpl.KafkaException: KafkaError{code=_INVALID_ARG,val=-186}
            E0314 10:00:00.000000 1 main.go:10] it broke
            ** (RuntimeError) it broke
            thread 'main' panicked at src/main.rs:4:5:
            panic: runtime error: index out of range
            warn: Shop.Worker[0] It is slow"#;
        assert_certainty(lines, Some(Certainty::Certain));
    }

    #[test]
    fn a_failure_word_without_a_level_is_less_certain() {
        let messages = "read: 16, err: EOF\n\
                        kafka: invalid configuration (it must be > 0)\n\
                        Failed to create a client";
        assert_certainty(messages, Some(Certainty::Likely));
        assert_certainty("The error is:\nOur deploy failed.", Some(Certainty::Remark));
    }

    #[test]
    fn code_settings_and_empty_fields_report_nothing() {
        let lines = r#"client, err := connect()
            if err != nil {
            log.Fatal(err)
            log.Error("ERROR it has failed")
            print("it failed")
            read: 16, err: <nil>
            } catch (WakeupException e) {
            except KafkaError as error:
            void run() throws InterruptedException {
            throws IOException
            @Retryable(value = TimeoutException.class)
            await handle(message).catch((error) => report(error))
            Err(e) => warn!("Kafka error: {}", e),
            onError: report,
            logging.level.root=ERROR
            org.apache.kafka: WARN
            log4j.rootLogger: WARN, stdout, file
            loglevel warning
            error_log /var/log/nginx/error.log warn;
            auto.offset.reset = error
            "errors.tolerance": "all",
            {"error": null, "errors": [], "level": "warn"}
            at shop.OrderError.raise(OrderError.java:4)"#;
        assert_certainty(lines, None);
    }
}
