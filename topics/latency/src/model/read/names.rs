//! Decides which numbers and signs are a part of a step's name, such as the 1.3 in `TLS 1.3 30 ms`,
//! and marks them as `Kind::Name`. All others must be used in the step's calculation.

use super::token::{Kind, Token, at, before, has};
use super::vocabulary::{
    EACH, FAN_OUT, IN_ALL, MOBILE_NETWORKS, NUMBERED, PARALLEL, ROUND_TRIP, THEN, is_among,
    is_countable,
};

const STATUS_CODES: &str = "200 301 302 304 307 308 401 403 404 429 500 502 503 504";
const YEARS: std::ops::Range<f64> = 1990.0..2100.0;

/// The index of the colon that ends the step's name: the last one before any time.
pub fn colon(line: &str, tokens: &[Token]) -> Option<usize> {
    let is_colon = |token: &Token| {
        token.is(":") && line.get(token.span.end..).is_some_and(|rest| rest.starts_with(' '))
    };
    tokens[..tokens.iter().take_while(|token| !token.is_time()).count()].iter().rposition(is_colon)
}

/// Marks the `p99` in `db p99 60 ms`, where a named step has no other time. Returns it.
pub fn mark_lone_percentile<'a>(tokens: &mut [Token<'a>]) -> Option<&'a str> {
    let is_percentile = |token: &Token| matches!(token.kind, Kind::Percentile(_));
    let index = tokens.iter().position(is_percentile)?;
    let is_lone = tokens.iter().filter(|token| is_percentile(token)).count() == 1
        && tokens.iter().filter(|token| token.is_time()).count() == 1
        && tokens[index].kind != Kind::Percentile(0.5);
    let is_named = tokens.iter().any(|token| token.is_word() || token.kind == Kind::Name);
    if !is_lone || !is_named {
        return None;
    }
    tokens[index].kind = Kind::Name;
    Some(tokens[index].text)
}

/// In `3 parallel calls: 10 ms, 20 ms, 30 ms` and `fan out to 3 shards: …`, the words before the
/// first time are about the whole list. Marks their count, which only says how long it is.
pub fn mark_parallel_list(tokens: &mut [Token], colon: Option<usize>) {
    let Some(first_time) = tokens.iter().position(Token::is_time) else { return };
    let (lead, list) = tokens.split_at_mut(first_time);
    let Some(word) = lead.iter().position(|token| token.is(PARALLEL) || token.is(FAN_OUT)) else {
        return;
    };
    let times = list.iter().filter(|token| token.is_time()).count();
    let is_list = times > 1
        && !has(lead, "not no non of at @")
        && !has(list, EACH)
        && !has(list, THEN)
        && !lead.iter().chain(&*list).any(|token| matches!(token.kind, Kind::Times | Kind::Plus));
    if !is_list {
        return;
    }
    lead[word].text = "parallel";
    for (index, token) in lead.iter_mut().enumerate() {
        let is_in_label = colon.is_some_and(|colon| index < colon);
        if token.is_count() && (is_in_label || token.amount() == times as f64) {
            token.kind = Kind::Name;
        }
    }
}

/// Marks `1.3` in “TLS 1.3”, and the signs in “TCP + TLS: 5 ms”.
pub fn mark_in_line(tokens: &mut [Token], colon: Option<usize>) {
    for index in 0..tokens.len() {
        // In “3 trips: 3 × 70 ms”, the name repeats what the calculation says.
        let calculation =
            colon.filter(|colon| index < *colon).map_or(&[][..], |colon| &tokens[colon..]);
        let is_repeated =
            calculation.iter().any(|token| token.kind == tokens[index].kind) && !has(tokens, EACH);
        if tokens[index].is_count()
            && !is_multiplied(tokens, index)
            && (is_repeated || identifies(tokens, index))
        {
            tokens[index].kind = Kind::Name;
        }
    }

    let label = &mut tokens[..colon.unwrap_or(0)];
    if !label.iter().any(Token::is_operand) {
        for token in label.iter_mut().filter(|token| !token.is(PARALLEL)) {
            token.kind = Kind::Name;
        }
    }
}

/// Whether the token has `×`, `÷` or `^` beside it.
fn is_multiplied(tokens: &[Token], index: usize) -> bool {
    [before(tokens, index), at(tokens, index + 1)]
        .iter()
        .any(|token| matches!(token.kind, Kind::Times | Kind::Over | Kind::Power))
}

/// Whether the number at `index` identifies something (“shard 2”, “HTTP 404”), and counts nothing.
/// The first rule that applies decides.
fn identifies(tokens: &[Token], index: usize) -> bool {
    let number = &tokens[index];
    let previous = before(tokens, index);
    let after = &tokens[index + 1..];
    let next = at(after, 0);

    // Look at the words after the number: a plural (“3 calls”), or an operator after them (“3 hop @
    // 5 ms”), suggests a count.
    let nouns = after.iter().take_while(|token| token.is_word()).count();
    let is_counted_noun = after[..nouns]
        .iter()
        .any(|token| is_countable(token.text) || token.is(PARALLEL) || token.is(ROUND_TRIP));
    let is_factor = matches!(at(after, nouns).kind, Kind::Times | Kind::Over)
        || has(&after[..after.len().min(nouns + 1)], "at @ of");

    // As in “4G” and “4K page”.
    if is_among(number.text, MOBILE_NETWORKS)
        || (is_among(number.text, "4K 8K")
            && (previous.is_count() || (!is_counted_noun && !is_factor)))
    {
        return true;
    }
    // As in “TLS 2 RTT”, where another line gives the RTT.
    if next.value().is_some_and(|value| value.is_reference) && !is_among(number.text, "1.1 1.2 1.3")
    {
        return false;
    }

    // As in “acks=1” and “top 10”.
    let is_setting =
        previous.is("=") && before(tokens, index - 1).is("acks rf w r quorum id limit");
    if is_setting || (previous.is("top limit") && !is_factor && !has(tokens, EACH)) {
        return true;
    }

    // A number at the end of the line or of a bracket: “in 2012”, “(shard 2)”.
    if next.kind == Kind::Close || after.is_empty() {
        let is_year =
            YEARS.contains(&number.amount()) && (next.kind == Kind::Close || previous.is("in"));
        let is_in_remark = previous.is(NUMBERED) && next.kind == Kind::Close;
        return ((is_year && !previous.is_operator()) || is_in_remark)
            && !has(tokens, "max min ceil floor log2 log10 sqrt");
    }

    // A number in words always counts, and so does a whole number before a `+`.
    if !number.text.starts_with(|letter: char| letter.is_ascii_digit())
        || (next.kind == Kind::Plus && !number.text.contains('.'))
    {
        return false;
    }

    // As in “301 redirect” and “db 1 5 ms”.
    if (is_among(number.text, STATUS_CODES) && next.is("ok redirect response error not"))
        || (number.text == "1" && previous.is_word() && next.is_time())
    {
        return true;
    }

    // As in “shard 2” and “TLS 1.3”, but not “server 3 calls”.
    if (previous.is(NUMBERED) && !is_factor)
        || previous.is("http https tls ssl route step stage phase")
    {
        let is_listed = next.is(", ; and then")
            && !previous.is("step stage phase")
            && !is_among(number.text, "1.1 1.2 1.3");
        let has_other_count = after.iter().any(Token::is_count);
        return !is_listed
            && (has_other_count || !has(after, EACH))
            && (!is_counted_noun || (number.text.contains('.') && !next.is("rtt rtts round")));
    }

    // As in “retries 3” and “fan-out 20”.
    let repeats = is_countable(previous.text)
        || previous.is("retry repeat loop fanout fan-out")
        || previous.is(PARALLEL);
    if is_counted_noun || repeats || has(tokens, EACH) {
        return false;
    }
    // “Kafka 3 produce 5 ms” has a version, but “db 3 cache 5 ms” lacks a unit.
    let is_version =
        previous.text.starts_with(char::is_uppercase) && next.text.starts_with(char::is_lowercase);
    let is_version = is_version && !is_factor && !next.is("and then") && at(after, nouns).is_time();

    // A number in a label, as in “db 2: 5 ms”, is a part of it.
    (next.is(":") && (index == 0 || previous.is_word()))
        || (nouns > 0 && at(after, nouns).is(":") && !is_factor)
        || is_version
}

/// Marks the tokens of one term that are a part of the name.
pub fn mark_in_product(tokens: &mut [Token]) {
    mark_signs_in_name(tokens);
    mark_descriptions_of_time(tokens);
}

/// Marks the false operators before the first number: “service X”, “SELECT *”, “GET /”.
fn mark_signs_in_name(tokens: &mut [Token]) {
    for index in 0..tokens.iter().take_while(|token| !token.is_operand()).count() {
        let previous = before(tokens, index);
        let next = at(tokens, index + 1);
        let is_name = match tokens[index].text {
            "x" | "X" => {
                !next.is_count() && (index == 0 || previous.is(NUMBERED) || previous.is("to call"))
            }
            "*" => previous.is("select"),
            "/" => next.is_word() || previous.is("get post"),
            _ => false,
        };
        if is_name {
            tokens[index].kind = Kind::Name;
        }
    }
}

/// Marks the sizes and counts that only describe a given time: “read 1 MB 30 ms”, “100 rows in
/// 5 ms”.
fn mark_descriptions_of_time(tokens: &mut [Token]) {
    let Some(time) = tokens.iter().position(Token::is_time) else { return };
    let has_count = tokens.iter().any(Token::is_count);
    if tokens.iter().any(|token| token.kind == Kind::Over) || (has(tokens, EACH) && !has_count) {
        return;
    }

    // Whether the time is for all items together, as in “100 rows in 5 ms”.
    let is_total = (has(tokens, IN_ALL) && !at(tokens, 0).is(IN_ALL))
        || before(tokens, time).is("in")
        || at(tokens, time + 1).is("for");
    let is_total = is_total && !has(tokens, EACH);

    // A time after a size and a bandwidth is the time of the transfer only if it is about right.
    // Otherwise it is an extra, and all three stay operands.
    let is_extra_time = match (
        tokens.iter().find(|token| token.is_size()),
        tokens.iter().find(|token| token.is_speed()),
    ) {
        (Some(size), Some(speed)) => {
            !(0.9..1.5).contains(&(tokens[time].amount() * speed.amount() / size.amount()))
        }
        _ => false,
    };
    let is_extra_time = is_extra_time && !before(tokens, time).is(":");

    for index in 0..tokens.len() {
        let token = &tokens[index];
        let is_factor = tokens[index.min(time)..index.max(time)].iter().any(Token::is_operator);
        // As in “1 MB in blocks: 4 × 5 ms”.
        let mut following =
            tokens[index.min(time)..time].iter().take_while(|token| !token.is_operator());
        let is_counted_before = following.any(Token::is_count);
        let describes = (token.is_size() || token.is_speed())
            && !is_extra_time
            && (!is_factor || is_counted_before);
        if describes
            || (token.is_count() && is_total && !is_factor && !is_multiplied(tokens, index))
        {
            tokens[index].kind = Kind::Name;
        }
    }
}
