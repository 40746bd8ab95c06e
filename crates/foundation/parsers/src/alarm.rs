//! Tells from its form whether a line reports an error or a warning. It knows no particular
//! message.

const LEVELS: [&str; 12] = [
    "error", "err", "warn", "warning", "wrn", "fatal", "severe", "critical", "crit", "emerg",
    "panic", "fail",
];
const FAILURE_WORDS: [&str; 12] = [
    "error", "err", "warn", "warning", "fatal", "emerg", "failed", "refused", "denied", "oom",
    "invalid", "unable",
];
/// Values with which a field such as `err` reports nothing.
const NOTHING: [&str; 9] = ["<nil>", "nil", "null", "none", "0", "0.0", "false", "[]", ""];
/// The fields in which an API that answers in JSON reports an error.
const ERROR_FIELDS: [&str; 6] =
    ["error", "errors", "error_code", "errorcode", "error_message", "errormessage"];
/// How messages without a level begin: those of cqlsh, librdkafka, Elixir and redis-cli.
const OPENINGS: [&str; 8] = ["Warnings :", "%0|", "%1|", "%2|", "%3|", "%4|", "** (", "(error) "];
/// Parts of the messages of Rust and Monolog.
const FRAGMENTS: [&str; 3] = [" panicked at ", ".ERROR: ", ".WARNING: "];
/// How lines of code begin.
const KEYWORDS: &str = "catch except rescue raise throw if elif else case when import from use \
                        using def func fn fun function class public private protected return let \
                        var val const await go throws try } *";

/// How sure it is that a line is a program's report of a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Certainty {
    /// A person's sentence with a word such as “failed”.
    Remark,
    /// Another line with such a word.
    Likely,
    /// It has a log level, an exception or an error field.
    Certain,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Alarm {
    pub certainty: Certainty,
    /// “an error” or “a warning”.
    pub what: &'static str,
}

impl Alarm {
    /// A name such as `error_log`, a log level in a setting, a comment, code or `err: <nil>` is no
    /// alarm.
    pub fn of(line: &str) -> Option<Alarm> {
        /// A message shows early what it is.
        const MOST_BYTES: usize = 1_000;
        let line = line.trim();
        let start = &line[..line.floor_char_boundary(MOST_BYTES)];
        if begins_like_code(start) || is_stack_frame(start) {
            return None;
        }
        let pieces = start.split([' ', '\t', ':', ',', '(', ')', '[', ']', '|']);
        let words: Vec<&str> = pieces.filter(|word| !word.is_empty()).collect();
        let alarm = |certainty, word: &str| {
            let word = word.to_ascii_lowercase();
            let is_warning = word.starts_with("warn")
                || word.ends_with("warning")
                || word == "wrn"
                || word == "%4|";
            Alarm { certainty, what: if is_warning { "a warning" } else { "an error" } }
        };

        let fixed_sign = || {
            let opening = OPENINGS.into_iter().find(|sign| start.starts_with(sign));
            opening
                .or(FRAGMENTS.into_iter().find(|sign| start.contains(sign)))
                .map(|it| it.trim_matches(['.', ':', ' ']))
        };
        let sign = log_level(start, &words)
            .or_else(|| structured_sign(start))
            .or_else(fixed_sign)
            .or_else(|| glog_level(&words));
        if let Some(sign) = sign {
            return Some(alarm(Certainty::Certain, sign));
        }
        if ends_like_code(line) {
            return None;
        }
        if let Some(name) = thrown_exception(start, &words) {
            return Some(alarm(Certainty::Certain, name));
        }
        let word = failure_word(start, &words)?;
        Some(alarm(
            if is_remark(line, &words) { Certainty::Remark } else { Certainty::Likely },
            word,
        ))
    }
}

fn is_among(words: &[&str], word: &str) -> bool {
    words.iter().any(|it| word.eq_ignore_ascii_case(it))
}

pub fn is_stack_frame(line: &str) -> bool {
    let line = line.trim();
    let is_call = line
        .strip_prefix("at ")
        .is_some_and(|call| [".java:", ".scala:", ".js:"].iter().any(|it| call.contains(it)));
    is_call || line.starts_with("File \"")
}

/// Whether a line belongs to the log message above it, as an exception and its stack trace do.
pub fn continues_message(line: &str) -> bool {
    let first_word = line.split([' ', ':']).next().unwrap_or_default();
    line.starts_with([' ', '\t'])
        || line.starts_with("Caused by")
        || is_stack_frame(line)
        || is_exception_name(first_word)
}

/// As `java.io.IOException` or `Rdkafka::RdkafkaError`, unlike `onError`.
fn is_exception_name(word: &str) -> bool {
    let class = word.rsplit(['.', '\\', '$']).next().unwrap_or_default();
    let has_ending = ["Exception", "Error", "Warning"].iter().any(|ending| class.ends_with(ending));
    has_ending && class.starts_with(char::is_uppercase)
}

fn begins_like_code(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let first = words.next().unwrap_or_default();
    let is_comment = ["#", "//", "/*", "<!--", "-- "].iter().any(|sign| line.starts_with(sign));
    let is_assignment =
        words.next() == Some("=") || line.contains(" := ") || line.contains(", err = ");
    let is_call = first.split_once('(').is_some_and(|(callee, _)| {
        let is_method = callee.contains(['.', '!', '>']) && !callee.contains(": ");
        let is_function =
            callee.starts_with(char::is_lowercase) && callee.chars().all(char::is_alphanumeric);
        // `log.Error(…)` is a call, and `kafka.errors.KafkaError(…)` a printed exception.
        let is_exception = is_exception_name(callee)
            && !callee.ends_with(".Error")
            && !callee.ends_with(".Warning");
        (is_method || is_function)
            && !is_exception
            && !callee.contains(|sign: char| sign.is_ascii_digit())
    });
    let is_annotation_or_chain = line.starts_with(['@', '.']) && !line.starts_with("./");
    is_comment
        || is_assignment
        || is_call
        || is_annotation_or_chain
        || KEYWORDS.split(' ').any(|keyword| keyword == first)
}

fn ends_like_code(line: &str) -> bool {
    line.ends_with([';', '{']) || line.ends_with("err)")
}

/// A level that a message follows, as in `12:00 WARN …`, `[error] …` or `Error: …`.
fn log_level<'a>(line: &str, words: &[&'a str]) -> Option<&'a str> {
    /// A time, a thread and a logger may come first.
    const MOST_WORDS_BEFORE: usize = 16;
    let is_level = |index: &usize| {
        let word = words[*index];
        let Some(next) = words.get(index + 1) else { return false };
        if !is_among(&LEVELS, word) || is_among(&NOTHING[..3], next) {
            return false;
        }
        let is_heading = *index == 0 && line.starts_with(&format!("{word}: "));
        if is_heading {
            // In YAML, `error: false` is a setting.
            return words.len() > 2;
        }
        let is_capitals = !word.contains(char::is_lowercase);
        // In `rootLogger: WARN, stdout`, the level is a value.
        let has_message =
            (*index == 0 || words.len() > index + 2) && !line.contains(&format!("{word},"));
        (is_capitals && has_message) || line.contains(&format!("[{word}] "))
    };
    (0..words.len().min(MOST_WORDS_BEFORE)).find(is_level).map(|index| words[index])
}

/// Google's logs begin with a letter for the level, and the date: `E0314 10:00:00`.
fn glog_level(words: &[&str]) -> Option<&'static str> {
    let is_number = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());
    let [first, hour, ..] = words else { return None };
    let (letter, date) = first.split_at_checked(1)?;
    if date.len() != 4 || !is_number(date) || !is_number(hour) {
        return None;
    }
    match letter {
        "W" => Some("warning"),
        "E" | "F" => Some("error"),
        _ => None,
    }
}

/// The level of a message in JSON or logfmt, or a field of JSON that holds an error.
fn structured_sign(line: &str) -> Option<&str> {
    let is_quote = |sign: char| sign == '"' || sign == '\'';
    let mut level = None;
    let mut has_message = false;
    for field in line.split([',', '{']).flat_map(|part| {
        let is_logfmt = part.contains('=') && !part.trim_start().starts_with(is_quote);
        part.splitn(if is_logfmt { usize::MAX } else { 1 }, ' ')
    }) {
        let Some((written_name, value)) = field.trim().split_once([':', '=']) else { continue };
        let name = written_name.trim().trim_matches(is_quote);
        let value = value.trim().trim_end_matches('}').trim_matches(is_quote);
        if written_name.starts_with(is_quote) && is_among(&ERROR_FIELDS, name) {
            // The split has cut off an object, which leaves nothing at all.
            let is_object = field.trim_end().ends_with(':');
            if is_object || !is_among(&NOTHING, value) {
                return Some(name);
            }
        }
        has_message |= is_among(&["msg", "message"], name);
        if is_among(&["level", "lvl", "severity", "log.level"], name) && is_among(&LEVELS, value) {
            level = Some(value);
        }
    }
    if has_message { level } else { None }
}

/// An exception that begins the line, or that its message follows.
fn thrown_exception<'a>(line: &str, words: &[&'a str]) -> Option<&'a str> {
    let mut names = words.iter().map(|word| word.split('{').next().unwrap_or_default()).enumerate();
    let is_thrown = |(index, name): &(usize, &str)| {
        let is_bare_word = ["Error", "Warning"].contains(name);
        let has_message =
            || line.contains(&format!("{name}: ")) || line.contains(&format!("{name}{{"));
        is_exception_name(name)
            && !is_bare_word
            && (*index == 0 || line.starts_with("Caused by") || has_message())
    };
    names.find(is_thrown).map(|(_, name)| name)
}

fn failure_word<'a>(line: &str, words: &[&'a str]) -> Option<&'a str> {
    let is_data_or_code = line.starts_with(['"', '{'])
        || ["err != nil", ") => ", ") -> "].iter().any(|it| line.contains(it));
    // As in `loglevel warning`.
    let sets_level = matches!(words, [_, level] | ["-", _, level] if is_among(&LEVELS, level));
    if is_data_or_code || sets_level {
        return None;
    }
    let reports_failure = |index: &usize| {
        let word = words[*index].trim_end_matches(['.', '!']);
        // A level in capitals that `log_level` has left is a setting's value.
        let is_value = is_among(&LEVELS, word)
            && line.contains(&format!("{word},"))
            && !word.contains(char::is_lowercase);
        let is_empty = words.get(index + 1).is_some_and(|next| is_among(&NOTHING, next));
        (is_exception_name(word) || is_among(&FAILURE_WORDS, word)) && !is_value && !is_empty
    };
    (0..words.len()).find(reports_failure).map(|index| words[index])
}

/// A person speaks in the first person, asks, announces what follows, or writes a plain sentence.
fn is_remark(line: &str, words: &[&str]) -> bool {
    let is_personal =
        words.iter().any(|word| *word == "I" || is_among(&["we", "my", "our", "me"], word));
    let is_sentence =
        line.ends_with('.') && line.chars().all(|it| it.is_alphabetic() || " ,.'’".contains(it));
    let begins_with_failure = words.first().is_some_and(|word| is_among(&FAILURE_WORDS, word));
    is_personal
        || line.ends_with('?')
        || ((is_sentence || line.ends_with(':')) && !begins_with_failure)
}

#[cfg(test)]
mod tests {
    use super::{Alarm, Certainty};

    fn misjudged(lines: &'static str, expected: Option<Certainty>) -> Vec<&'static str> {
        lines.lines().filter(|line| Alarm::of(line).map(|it| it.certainty) != expected).collect()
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
        assert_eq!(misjudged(lines, Some(Certainty::Certain)), [""; 0]);
    }

    #[test]
    fn a_word_alone_is_less_certain() {
        let messages = "read: 16, err: EOF\n\
                        kafka: invalid configuration (it must be > 0)\n\
                        Failed to create a client";
        assert_eq!(misjudged(messages, Some(Certainty::Likely)), [""; 0]);
        assert_eq!(
            misjudged("The error is:\nOur deploy failed.", Some(Certainty::Remark)),
            [""; 0]
        );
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
        assert_eq!(misjudged(lines, None), [""; 0]);
    }
}
