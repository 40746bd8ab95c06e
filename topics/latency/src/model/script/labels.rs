//! Keyword rules that guess a line's role from its words: a budget, a total, a step that is not
//! awaited, and so on. The *label* is the text before the line's value. `says(text, "a b")` is true
//! if the text has one of these words, and `says_only` if it has no others.

use super::Source;
use crate::model::percentiles::percentile;
use crate::model::read;
use crate::model::read::vocabulary::{BUDGET, PARALLEL, ROUND_TRIP, is_among};
use estimate::notepad::{Reference, says, says_only, words};

/// These describe the request as a whole, and so name no step.
const GENERAL: &str = "the we our my a of is be latency time response request client user overall \
                       total grand end to e2e global hard estimated expected approx about roughly \
                       around that typical worst best case so far above all ms in";
/// These can introduce a budget.
const GOAL: &str = "have want threshold acceptable target goal limit objective requirement \
                    allowed must should under within below";

/// The words of a label that say more than that it is a time.
fn specific(label: &str) -> String {
    let label = label.split('(').next().unwrap_or(label);
    let kept = words(label).filter(|word| {
        !is_among(word, GENERAL)
            && !word.starts_with(char::is_numeric)
            && percentile(word).is_none()
            && quantity::Unit::named(word).is_none()
    });
    kept.into_iter().collect::<Vec<_>>().join(" ")
}

/// Whether the label names no particular step, as in “response time”.
pub fn is_general(label: &str) -> bool {
    specific(label).is_empty()
}

/// Whether the line sets the request's time budget. A title such as “Latency budget” sets none.
pub fn sets_budget(source: &Source, has_mentions: bool) -> bool {
    let is_only_title = (source.is_title || source.heads_list || source.has_children)
        && !has_mentions
        && !source.text.split([' ', '(', ':', '=']).any(estimate::notepad::is_figure);
    is_budget(source) && !is_only_title
}

/// Whether a line that is no step is a heading or a sentence, and not a step that lacks its time.
pub fn is_heading(source: &Source) -> bool {
    let text = source.text.trim_matches('*');
    let has_number = text.split([' ', '(', ':']).any(estimate::notepad::is_figure);
    if !source.times.is_empty() || text.contains(['=', '+', '*']) || says(text, "fibre fiber") {
        return false;
    }
    if has_number {
        return source.heads_list && !text.contains(": ");
    }
    source.is_title || source.heads_list || source.is_set_apart || text.ends_with(['.', '!'])
}

/// Whether a heading or a remark says that something runs in parallel.
pub fn is_parallel(text: &str) -> bool {
    let fans_out = says(text, "fanout") || (says(text, "fan") && says(text, "out"));
    let awaits_all = says(text, "promise") && says(text, "all allsettled");
    (says(text, PARALLEL) || fans_out || awaits_all)
        && !says(text, "not no non vs sequential sequentially serial series")
}

/// Whether a label names the time of the whole request, as “response time” and “wall clock” do.
pub fn is_whole(label: &str) -> bool {
    const WHOLE: &str = "duration elapsed wall clock completed finished measured observed actual";
    let names_time = says(label, "time latency") || says(label, WHOLE);
    let is_only_time =
        names_time && says_only(&specific(label), WHOLE) && !says(label, "client user");
    is_only_time
        || sum(label).is_some()
        || says(label, "e2e overall")
        || label.contains("nd-to-end")
}

/// Whether the line's label names a budget, and nothing else. With any other word, as in “checkout
/// SLO” and “check user budget”, it may name a step: see `may_be_budget`.
pub fn is_budget(source: &Source) -> bool {
    let text = source.text.as_str();
    let label = if text.starts_with(char::is_numeric) {
        text.split([',', '(']).next().unwrap_or(text)
    } else {
        source.label()
    };

    // “our SLO 200 ms”, “target 200 ms”
    let is_named = (says(label, BUDGET) || says(label, GOAL))
        && says_only(&specific(label), &format!("{BUDGET} {GOAL} max"));
    // “max latency 200 ms”, “p99 < 200 ms”
    let is_bound = (says(label, "latency time") && is_among(&specific(label), "max maximum"))
        || (is_general(label) && text.contains(['<', '≤']) && !label.is_empty());
    // “budget soon” is a budget, too, so that the error asks for its time.
    let lacks_time = text.starts_with("budget ") && !text.contains(char::is_numeric);

    // “budget - db” calculates with the budget, and does not set it.
    let is_formula = text
        .strip_prefix(label)
        .is_some_and(|rest| rest.trim_start().starts_with(['-', '−', '/', '*']))
        && !text.contains("**")
        && (!text.contains(char::is_numeric) || text.matches(['-', '/']).count() > 1);
    (is_named || is_bound || lacks_time) && !is_formula
}

/// Whether a text has a word for a budget.
pub fn names_target(text: &str) -> bool {
    says(text, BUDGET) || says(text, "target goal")
}

/// Splits a line such as `a 200 ms target: db 50 ms, render 20 ms` into its budget and its steps.
pub fn budget_before_steps(text: &str) -> Option<(&str, &str)> {
    let has_time = |text: &str| !read::times(text).is_empty();
    let (budget, steps) = text.split_once(": ")?;
    (names_target(budget) && has_time(budget) && has_time(steps)).then_some((budget, steps))
}

/// Whether a line speaks of a budget, but could also be a step. Only the user knows.
pub fn may_be_budget(source: &Source) -> bool {
    const MOST_WORDS_IN_STEP: usize = 7;
    if budget_before_steps(&source.text).is_some() {
        return true;
    }

    let before_remark = source.text.split('(').next().unwrap_or_default();
    let word_count =
        words(before_remark).filter(|word| word.starts_with(char::is_alphabetic)).count();
    let is_sentence = !source.has_bullet && word_count > MOST_WORDS_IN_STEP;
    // As in `db 20 ms (budget 50 ms)`.
    let is_step_with_own_budget = !is_sentence
        && source.times.len() > 1
        && read::own_limits(&source.text, false).is_some_and(|(limits, _)| limits.budget.is_some());
    if is_step_with_own_budget || is_budget(source) {
        return false;
    }

    names_target(&source.text)
        || says(source.label(), "must should want aim")
        || (is_sentence && says(before_remark, "expect expected maximum"))
}

/// Whether the label names what is left of a budget.
pub fn is_remainder(label: &str) -> bool {
    const LEFT: &str = "remaining remainder left leftover spare unused";
    let subject = label.split(" for ").next().unwrap_or(label);
    says(subject, LEFT) && says_only(&specific(subject), &[LEFT, BUDGET, "headroom over"].join(" "))
}

/// The sum that a label names, if it names nothing else.
pub fn sum(label: &str) -> Option<Reference> {
    let is_whole = says(label, "total sum overall altogether e2e")
        || words(label).filter(|word| is_among(word, "end")).count() == 2;
    if says(label, "subtotal") {
        Some(Reference::Subtotal)
    } else if is_whole && says_only(&specific(label), "sum altogether") {
        Some(Reference::Total)
    } else {
        None
    }
}

/// Whether it gives the time of one unit, as “RTT 50 ms” and “per hop 2 ms” do.
pub fn is_unit_cost(text: &str) -> bool {
    says(text, ROUND_TRIP) || says(text, "per each one")
}

/// Whether a timeout is said to run out.
pub fn is_waited(text: &str) -> bool {
    says(text, "wait waits out fails failed expires hits")
        || (says(text, "attempt try retry") && !says(text, "per each"))
}

/// Whether a percentage with this label is added to the steps above.
pub fn is_surcharge(text: &str) -> bool {
    says(text, "headroom margin overhead buffer add") && !says(text, "of")
}

/// Whether the line says that the request does not wait for it.
pub fn is_excluded(text: &str) -> bool {
    let words: Vec<_> = words(text).filter(|word| !is_among(word, "on in the and")).collect();
    let has_pair = |first, second| {
        words.windows(2).any(|pair| is_among(pair[0], first) && is_among(pair[1], second))
    };
    (has_pair("not off", "critical") && says(text, "path"))
        || has_pair("not", "counted awaited")
        || has_pair("fire", "forget")
}

/// Whether the user may not have to wait for this step.
pub fn is_aside(text: &str) -> bool {
    says(text, "async asynchronous asynchronously background forget excluded skipped")
        || (says(text, "not non off") && says(text, "critical counted blocking included"))
}

/// Whether it names a result for the whole request, as “worst case” and “effective latency” do.
pub fn is_result(label: &str) -> bool {
    const RESULT: &str = "latency case average avg mean effective result critical path measured \
                          observed actual max min";
    says(label, RESULT) && says_only(&specific(label), RESULT) && !says(label, "client request")
}

/// Whether the label introduces another scenario, such as “option B” or “cached”.
pub fn is_alternative(label: &str) -> bool {
    says(label, "option scenario alternative vs versus")
        || is_among(&specific(label), "after new warm cached uncached optimized optimised proposed")
}
