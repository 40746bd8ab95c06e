//! Decides which numbers and signs are a part of a step's name. All others must be used in its
//! calculation.

use super::token::{Kind, Token, at, before, has};
use super::vocabulary::{
    EACH, IN_ALL, MOBILE_NETWORKS, NUMBERED, PARALLEL, ROUND_TRIP, is_among, is_countable,
};

const STATUS_CODES: &str = "200 301 302 304 307 308 401 403 404 429 500 502 503 504";
const YEARS: std::ops::Range<f64> = 1990.0..2100.0;

/// The index of the colon that ends the step's name: the last one before any time.
pub fn colon(line: &str, tokens: &[Token]) -> Option<usize> {
    let is_colon = |it: &Token| {
        it.is(":") && line.get(it.span.end..).is_some_and(|rest| rest.starts_with(' '))
    };
    tokens[..tokens.iter().take_while(|it| !it.is_time()).count()].iter().rposition(is_colon)
}

/// Marks `1.3` in “TLS 1.3”, and the signs in “TCP + TLS: 5 ms”.
pub fn mark_in_line(tokens: &mut [Token], colon: Option<usize>) {
    for index in 0..tokens.len() {
        // In “3 trips: 3 × 70 ms”, the name repeats what the calculation says.
        let calculation =
            colon.filter(|colon| index < *colon).map_or(&[][..], |colon| &tokens[colon..]);
        let is_repeated =
            calculation.iter().any(|it| it.kind == tokens[index].kind) && !has(tokens, EACH);
        if tokens[index].is_count()
            && !is_multiplied(tokens, index)
            && (is_repeated || identifies(tokens, index))
        {
            tokens[index].kind = Kind::Name;
        }
    }
    let label = &mut tokens[..colon.unwrap_or(0)];
    if !label.iter().any(Token::is_operand) {
        label.iter_mut().filter(|it| !it.is(PARALLEL)).for_each(|it| it.kind = Kind::Name);
    }
}

fn is_multiplied(tokens: &[Token], index: usize) -> bool {
    [before(tokens, index), at(tokens, index + 1)]
        .iter()
        .any(|it| matches!(it.kind, Kind::Times | Kind::Over | Kind::Power))
}

/// Whether a number says which one is meant.
fn identifies(tokens: &[Token], index: usize) -> bool {
    let number = &tokens[index];
    let previous = before(tokens, index);
    let after = &tokens[index + 1..];
    let next = at(after, 0);
    let nouns = after.iter().take_while(|it| it.is_word()).count();
    let counts = after[..nouns]
        .iter()
        .any(|it| is_countable(it.text) || it.is(PARALLEL) || it.is(ROUND_TRIP));
    let is_factor = matches!(at(after, nouns).kind, Kind::Times | Kind::Over)
        || has(&after[..after.len().min(nouns + 1)], "at @ of");
    if is_among(number.text, MOBILE_NETWORKS)
        || (is_among(number.text, "4K 8K") && (previous.is_count() || (!counts && !is_factor)))
    {
        return true;
    }
    // As in “TLS 2 RTT”, where another line gives the RTT.
    if next.value().is_some_and(|it| it.is_reference) && !is_among(number.text, "1.1 1.2 1.3") {
        return false;
    }
    let is_setting =
        previous.is("=") && before(tokens, index - 1).is("acks rf w r quorum id limit");
    if is_setting || (previous.is("top limit") && !is_factor && !has(tokens, EACH)) {
        return true;
    }
    if next.kind == Kind::Close || after.is_empty() {
        let is_year =
            YEARS.contains(&number.amount()) && (next.kind == Kind::Close || previous.is("in"));
        let is_in_remark = previous.is(NUMBERED) && next.kind == Kind::Close;
        return ((is_year && !previous.is_operator()) || is_in_remark)
            && !has(tokens, "max min ceil floor log2 log10 sqrt");
    }
    if !number.text.starts_with(|letter: char| letter.is_ascii_digit())
        || (next.kind == Kind::Plus && !number.text.contains('.'))
    {
        return false;
    }
    if (is_among(number.text, STATUS_CODES) && next.is("ok redirect response error not"))
        || (number.text == "1" && previous.is_word() && next.is_time())
    {
        return true;
    }
    if (previous.is(NUMBERED) && !is_factor)
        || previous.is("http https tls ssl route step stage phase")
    {
        let is_listed = next.is(", ; and then")
            && !previous.is("step stage phase")
            && !is_among(number.text, "1.1 1.2 1.3");
        let has_other_count = after.iter().any(Token::is_count);
        return !is_listed
            && (has_other_count || !has(after, EACH))
            && (!counts || (number.text.contains('.') && !next.is("rtt rtts round")));
    }
    let repeats = is_countable(previous.text)
        || previous.is("retry repeat loop fanout fan-out")
        || previous.is(PARALLEL);
    if counts || repeats || has(tokens, EACH) {
        return false;
    }
    // “Kafka 3 produce 5 ms” has a version, but “db 3 cache 5 ms” lacks a unit.
    let is_version =
        previous.text.starts_with(char::is_uppercase) && next.text.starts_with(char::is_lowercase);
    let is_version = is_version && !is_factor && !next.is("and then") && at(after, nouns).is_time();
    (next.is(":") && (index == 0 || previous.is_word()))
        || (nouns > 0 && at(after, nouns).is(":") && !is_factor)
        || is_version
}

/// Marks what describes a time that is given: “read 1 MB 30 ms”, “100 rows in 5 ms”, “SELECT * FROM
/// t 5 ms”.
pub fn mark_in_product(tokens: &mut [Token]) {
    for index in 0..tokens.iter().take_while(|it| !it.is_operand()).count() {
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
    let Some(time) = tokens.iter().position(Token::is_time) else { return };
    let has_count = tokens.iter().any(Token::is_count);
    if tokens.iter().any(|it| it.kind == Kind::Over) || (has(tokens, EACH) && !has_count) {
        return;
    }
    let is_total = (has(tokens, IN_ALL) && !at(tokens, 0).is(IN_ALL))
        || before(tokens, time).is("in")
        || at(tokens, time + 1).is("for");
    let is_total = is_total && !has(tokens, EACH);
    // A time after a size and a bandwidth is that of the transfer only if it is about right.
    let is_extra =
        match (tokens.iter().find(|it| it.is_size()), tokens.iter().find(|it| it.is_speed())) {
            (Some(size), Some(speed)) => {
                !(0.9..1.5).contains(&(tokens[time].amount() * speed.amount() / size.amount()))
            }
            _ => false,
        };
    let is_extra = is_extra && !before(tokens, time).is(":");
    for index in 0..tokens.len() {
        let token = &tokens[index];
        let is_factor = tokens[index.min(time)..index.max(time)].iter().any(Token::is_operator);
        // As in “1 MB in blocks: 4 × 5 ms”.
        let mut following = tokens[index.min(time)..time].iter().take_while(|it| !it.is_operator());
        let is_counted_before = following.any(Token::is_count);
        let describes =
            (token.is_size() || token.is_speed()) && !is_extra && (!is_factor || is_counted_before);
        if describes
            || (token.is_count() && is_total && !is_factor && !is_multiplied(tokens, index))
        {
            tokens[index].kind = Kind::Name;
        }
    }
}
