//! Writes what the page would say about a paste as plain text, for `native read KIND FILE` and for
//! tests.

use super::echo::Echo;
use super::{Answer, Paste};
use crate::encoding::data_text;
use explainer::{Choice, Entry, Interpretation, Note, Player, Registration, Verdict};
use link::Link;

/// The names of the formats that a topic reads. If users can type a text into the topic, as into a
/// calculator, that format is named after the topic.
pub fn kinds(topic: &Registration) -> Vec<&'static str> {
    let mut kinds: Vec<&str> = topic.imports.iter().map(|import| import.kind).collect();
    let slug = topic.entry.meta.slug;
    let (player, _) = (topic.entry.open)(&Link { slug: slug.into(), ..Link::default() });
    let has_text_editor = !player.text_label().is_empty();
    if has_text_editor {
        kinds.push(slug);
    }
    kinds
}

/// Imports `bytes` as one of the topic's `kinds`. Returns the message that the page would show, and
/// whether anything was understood.
pub fn import_report(topic: &Registration, kind: &str, bytes: &[u8]) -> (String, bool) {
    import_report_with(topic, kind, bytes, &[])
}

/// Like `import_report`, with the user's choices of fields.
pub fn import_report_with(
    topic: &Registration,
    kind: &str,
    bytes: &[u8],
    choices: &[Choice],
) -> (String, bool) {
    let Some(chosen) = topic.imports.iter().position(|import| import.kind == kind) else {
        return typed_text_report(topic.entry, &data_text(bytes));
    };
    let answer = Paste::new(topic.imports, chosen).choosing(choices).read(bytes).analysed();

    let mut lines = vec![answer.words()];
    if let Ok(imported) = &answer.result {
        lines.extend(describe_unjudged_lines(&answer));
        if let Some(run) = imported.run.clone() {
            let meta = topic.entry.meta;
            let run = Link { slug: meta.slug.into(), ..*run };
            let run = explainer::revision::stamped(run, meta.corrections.len());
            lines.push(format!("Simulation: {}", link::write(&run)));
        }
    }
    if let Some(interpretation) = answer.interpretation() {
        lines.extend(describe_interpretation(&interpretation));
    }
    (lines.join("\n"), answer.result.is_ok())
}

/// Such as “Lines not judged: 1–3, 7”.
fn describe_unjudged_lines(answer: &Answer) -> Option<String> {
    const MOST_RANGES: usize = 12;
    let numbers: Vec<u32> = Echo::new(answer, &[]).unjudged_lines().collect();
    if numbers.is_empty() {
        return None;
    }

    let consecutive_runs = numbers.chunk_by(|number, next| number + 1 == *next);
    let mut ranges = consecutive_runs.map(|run| match run {
        [first, .., last] => format!("{first}–{last}"),
        single => single[0].to_string(),
    });
    let first_ranges: Vec<String> = ranges.by_ref().take(MOST_RANGES).collect();
    let more = if ranges.next().is_some() { " and more" } else { "" };
    Some(format!("Lines not judged: {}{more}", first_ranges.join(", ")))
}

/// Lines that say which field was taken for each role, what the user would be asked, and what the
/// first rows contain.
fn describe_interpretation(interpretation: &Interpretation) -> Vec<String> {
    let Interpretation { format, picks, columns } = interpretation;
    let decisions: Vec<String> =
        picks.iter().map(|pick| format!("{}: {}", pick.role, pick.options[pick.chosen])).collect();
    let decisions = decisions.join(", ");
    let summary =
        if format.is_empty() { decisions } else { format!("Read as {format}. {decisions}") };
    let mut lines = vec![summary];

    for pick in picks {
        if let Some(question) = &pick.question {
            lines.push(format!("? {question} {}: {}", pick.role, pick.options.join(" | ")));
        }
    }

    let row_count = columns.first().map_or(0, |(_, values)| values.len());
    for row in 0..row_count {
        let cells: Vec<&str> = columns.iter().map(|(_, values)| values[row].as_str()).collect();
        let line = format!("    {}", cells.join(" | "));
        if !line.trim().is_empty() {
            lines.push(line.trim_end().into());
        }
    }
    lines
}

/// Each line of a text that users type into a topic, followed by its role and its result or
/// error. Also returns whether any line was understood.
fn typed_text_report(entry: &Entry, text: &str) -> (String, bool) {
    if text.trim().is_empty() {
        return ("There is nothing to read: the text is empty.".into(), false);
    }
    let (mut player, _) = (entry.open)(&Link { slug: entry.meta.slug.into(), ..Link::default() });
    let opened_at = player.now();
    // The page's editor turns every kind of line end into a line feed.
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    // A form's limit depends on the text that it shows, so it reports a long text itself.
    if player.form_label().is_empty()
        && let Some(why) = player.parameter_error(player.text_link_key(), &text)
    {
        return (format!("Nothing was read: {why}."), false);
    }
    player.set_text(&text);
    while player.refine() {}
    let page = player.annotated_text();

    let mut is_understood = false;
    let mut report = Vec::new();
    for (index, line) in page.text.lines().enumerate() {
        let details = player.line_details(index).unwrap_or_default();
        let has_result = !details.result.is_empty();
        let is_accepted = details.error.is_none() && !line.trim().is_empty();
        is_understood |= has_result || is_accepted;
        report.push(annotated(line, details));
    }
    if let Some(total) = page.total {
        let parts = [format!("{}: {}", total.label, total.value), total.detail, total.left_out];
        let parts: Vec<_> = parts.into_iter().filter(|part| !part.is_empty()).collect();
        report.extend([String::new(), parts.join("; ")]);
    }

    // Some topics run the text, and jump to the end of that run.
    if player.now() > opened_at {
        report.push(String::new());
        report.extend(describe_outcome(&*player));
    }
    (report.join("\n"), is_understood)
}

/// A line with what the page shows beside it.
fn annotated(line: &str, note: Note) -> String {
    let mut text = line.to_string();
    if !note.role.is_empty() {
        text += &format!("  [{}]", note.role);
    }
    if !note.result.is_empty() {
        text += &format!("  = {}", note.result);
    }
    if let Some(error) = note.error {
        text += &format!("  ✗ {}", error.why);
    }
    if let Some(doubt) = note.doubt {
        text += &format!("  ? {doubt}");
    }
    if let Some(asked) = note.clarification {
        text += &format!("\n    {}", asked.question);
        for choice in asked.choices {
            text += &format!("\n      {} → {}", choice.label, choice.line.trim());
        }
    }
    text
}

/// The first and the last event of a run, and the verdicts of its checks.
fn describe_outcome(player: &dyn Player) -> Vec<String> {
    let mut lines = Vec::new();
    if let [first, .., last] = player.events() {
        lines.push(format!("{}.", first.head));
        lines.push(format!("{}. {}", last.head, last.text));
    }
    for check in player.checks() {
        lines.push(match check.verdict {
            Verdict::Holds => format!("Holds: {}.", check.claim),
            Verdict::Broken(..) => format!("Broken: {}.", check.claim),
        });
    }
    lines
}
