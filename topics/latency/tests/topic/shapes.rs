//! Whole sheets as people paste them: their roles, their questions, and what is said of a sheet
//! that is read only in part.

use super::open;
use explainer::player::*;
use explainer::{Fit, OwnData, Page, Session};
use latency::World;
use latency::model::path::{MOST_LINES, time_ns};

fn typed(text: &str) -> Session<World> {
    let mut session = open("show=sheet");
    session.set_text(text);
    while session.refine() {}
    session
}

fn with_line(text: &str, index: usize, line: &str) -> String {
    let mut lines: Vec<_> = text.lines().collect();
    lines[index] = line;
    lines.join("\n")
}

/// The page after the answer with this label has been chosen.
fn answered(page: &Page, answer: &str) -> Option<Page> {
    let mut notes = page.notes.iter().enumerate();
    let (index, asked) =
        notes.find_map(|(index, note)| Some((index, note.clarification.as_ref()?)))?;
    let choice = asked.choices.iter().find(|choice| choice.label.starts_with(answer))?;
    let answered = typed(&with_line(&page.text, index, &choice.line)).annotated_text();

    // Only the answer to the last question can announce the total.
    let total = &answered.total.as_ref()?.value;
    let is_announced = total == "?" || choice.label.ends_with(total);
    (page.total.as_ref()?.value == "?" && is_announced).then_some(answered)
}

/// Compares a sheet with what `tests/shapes.txt` expects of it.
fn check(text: &str, expected: &str) -> Result<(), String> {
    let clause = |word: &str| expected.split("; ").find_map(|clause| clause.strip_prefix(word));
    let mut page = typed(text).annotated_text();
    for answer in clause("after ").into_iter().flat_map(|answers| answers.split(", ")) {
        page = answered(&page, answer).ok_or(format!("no such question: {}", described(&page)))?;
    }

    let total = page.total.clone().unwrap();
    let wanted = expected.split("; ").next().unwrap();
    let tolerance = if wanted.starts_with('~') { 0.05 } else { 0.001 };
    let ratio =
        time_ns(&total.value).unwrap_or(0.0) / time_ns(wanted.trim_start_matches("~ ")).unwrap();
    let roles: Vec<_> = page.notes.iter().map(|note| note.role).collect();
    let is_right = (ratio - 1.0).abs() < tolerance
        && total.left_out.is_empty()
        && page.notes.iter().any(|note| note.doubt.is_some()) == clause("warns").is_some()
        && clause("roles ").is_none_or(|wanted| roles.join(" ") == wanted);
    if is_right { Ok(()) } else { Err(described(&page)) }
}

fn described(page: &Page) -> String {
    let mut text = format!("{:?}", page.total);
    for (line, note) in page.text.lines().zip(&page.notes) {
        let problem = note.error.as_ref().map(|error| &error.why).or(note.doubt.as_ref());
        text += &format!("\n    {line} [{}] {} {problem:?}", note.role, note.result);
    }
    text
}

#[test]
fn pasted_shapes_are_read_or_asked_about() {
    let mut wrong = Vec::new();
    for shape in include_str!("../shapes.txt").split("\n== ").skip(1) {
        let (title, text) = shape.split_once('\n').unwrap();
        let (_, expected) = title.split_once(" ⇒ ").unwrap();
        wrong.extend(
            check(text.trim_end(), expected).err().map(|found| format!("{title}: {found}")),
        );
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_role_that_is_offered_is_taken() {
    let text = "auth 20ms\n- db 70ms # warm\nrender 15ms";
    let roles = typed(text).line_details(1).unwrap().roles;
    assert_eq!(roles.len(), 7);
    for role in roles {
        let page = typed(&with_line(text, 1, &role.line)).annotated_text();
        assert_eq!(page.notes[1].role, role.label);
    }
}

#[test]
fn an_average_is_the_mean() {
    let readouts = typed("db 20ms avg, p99 200ms").readouts();
    let ms = |key| readouts.iter().find(|readout| readout.key == key).unwrap().value.unwrap();
    assert!((ms("mean") - 20.0).abs() < 1.5 && ms("p99") == 200.0, "{}", ms("mean"));
}

#[test]
fn reported_pastes_have_their_right_totals() {
    let samples = testkit::pastes::samples(&latency::REGISTRATION, "latency");
    for (name, expected) in [
        ("step-equals-the-sum", "200 ms; after step"),
        ("budget-in-a-name", "51 ms; after step"),
        ("budget-after-a-title", "120 ms; after budget; roles budget step step"),
        ("budget-and-steps-in-a-sentence", "65 ms; after budget; roles budget step"),
        ("percentile-of-a-total", "60 ms; warns"),
        ("in-parallel-without-brackets", "78 ms"),
        ("unit-in-csv-header", "1.249 s"),
    ] {
        let (_, bytes) = samples.iter().find(|(sample, _)| sample == name).unwrap();
        assert_eq!(check(str::from_utf8(bytes).unwrap().trim_end(), expected), Ok(()), "{name}");
    }
}

#[test]
fn a_budget_in_a_title_is_judged_after_the_answer() {
    for title in ["Checkout (200ms budget)", "Checkout: 200 ms budget", "A 200ms target: dns 0ms"] {
        let page = typed(&format!("{title}\nauth 20ms\ndb 70ms")).annotated_text();
        assert_eq!(answered(&page, "budget").unwrap().notes[0].result, "110 ms to spare");
    }
}

#[test]
fn the_value_of_a_step_never_takes_it_out_of_the_total() {
    for sheet in [
        "dns 12ms\ntls 31ms\ndb 27ms\npayment Nms",
        "payment Nms\ndns 12ms\ntls 31ms\ndb 27ms",
        "dns 12ms\ntls 31ms\ndb 27ms\n**payment Nms**",
        "budget 140ms\ndb 70ms\nslack Nms",
        "auth per request Nms\ndb: 1 x 70ms",
    ] {
        for ms in 68..=72 {
            let text = sheet.replace('N', &ms.to_string());
            let total = typed(&text).annotated_text().total.unwrap().value;
            assert!(total == "?" || total == format!("{} ms", 70 + ms), "{text}: {total}");
        }
    }
}

#[test]
fn an_unused_number_holds_back_the_verdict() {
    for steps in [
        "Total: 60ms (P95: 140ms)\nqueue 10ms\nwrite 50ms",
        "queue 10ms\nwrite 50ms\nTotal: 60ms (P95: 140ms)",
        "queue 10ms\nwrite 50ms\nTotal: 300ms",
        "queue 100ms\nwrite 50ms\nTotal: 90ms",
        "queue 10ms\nwrite 50ms\nTotal: 60ms (warm) vs 300ms (cold)",
        "handler 70ms\n  db 50ms p99 400ms",
        "hit ratio = 90%\ndb 50ms",
        "proxy: 3 ms (usually: 1-400)",
        "| Step | Time | Max |\n|---|---|---|\n| db | 20ms | 900ms |",
    ] {
        let session = typed(&format!("{steps}\n\nbudget 100ms"));
        let budget = session.annotated_text().notes.pop().unwrap();
        assert!(budget.range.starts_with("not judged"), "{steps}: {budget:?}");
        assert!(session.checks().iter().all(|check| check.key != "budget"), "{steps}");
        let readouts = session.readouts();
        let p99 = readouts.iter().find(|readout| readout.key == "p99").unwrap();
        assert_eq!(p99.value, None, "{steps}");
    }
}

#[test]
fn a_rough_total_holds_back_only_a_verdict_that_it_could_change() {
    for (budget, is_judged) in [(110, false), (120, true)] {
        let session = typed(&format!("budget {budget}ms\ndb 95-100ms\nTotal: 115ms"));
        assert_eq!(session.checks().iter().any(|check| check.key == "budget"), is_judged);
    }
}

#[test]
fn colour_codes_and_decomposed_accents_are_no_errors() {
    let colours = "auth: \u{1b}[32m20ms\u{1b}[0m\ndb: \u{1b}[31m70ms\u{1b}[0m\ntotal";
    assert_eq!(check(colours, "90 ms"), Ok(()));
    assert_eq!(check("de\u{301}lai = 20 ms\n3 * délai", "60 ms"), Ok(()));
}

#[test]
fn every_line_of_a_long_request_counts() {
    for (steps, verdict) in [(90, "over by 60 ms"), (MOST_LINES - 1, "over by 7.7 s")] {
        let text = format!("budget 300 ms{}", "\nquery: 4 ms".repeat(steps));
        let page = typed(&text).annotated_text();
        assert_eq!(page.notes[0].result, verdict);
        assert_eq!(page.notes[steps].result, "4 ms");
    }
}

#[test]
fn a_part_of_a_request_gets_no_good_verdict() {
    let too_long = format!("budget 300 s{}", "\nquery: 4 ms".repeat(MOST_LINES));
    for text in ["budget 300 ms\ndb 4 ms\ncache 20", "budget 300 ms\ndb p99 40 ms", &too_long] {
        let session = typed(text);
        let budget = &session.annotated_text().notes[0];
        assert!(budget.result.starts_with("300") && budget.range.is_empty(), "{budget:?}");
        assert!(session.checks().iter().all(|check| check.key != "budget"));
        assert!(
            session.readouts().iter().all(|readout| !["within", "over"].contains(&readout.key))
        );
    }
}

#[test]
fn a_list_of_steps_is_recognised() {
    let fit = latency::import::Data::TYPED.unwrap().fit;
    assert!(fit("budget 200 ms\nDNS 20 ms\nTLS 40 ms\ndb 3 x 10 ms") == Fit::Likely);
    assert!(fit("connect timeout: 200 ms\nread timeout: 900 ms") == Fit::No);
}
