//! The page's messages about pasted data, as plain text for the command line and for tests.

use super::echo::Echo;
use super::{Answer, Paste};
use explainer::{Choice, Entry, Interpretation, Player, Registration, Verdict};
use link::Link;

/// The names of the kinds of data that a topic reads. The text of a calculator is named after its
/// topic.
pub fn kinds(topic: &Registration) -> Vec<&'static str> {
    let slug = topic.entry.meta.slug;
    let (player, _) = (topic.entry.open)(&Link { slug: slug.into(), ..Link::default() });
    let text = (!player.text_label().is_empty()).then_some(slug);
    topic.imports.iter().map(|import| import.kind).chain(text).collect()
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
        return typed_text_report(topic.entry, &String::from_utf8_lossy(bytes));
    };
    let answer = Paste::new(topic.imports, chosen).choosing(choices).read(bytes).analysed();
    let mut words = answer.words();
    if answer.result.is_ok() {
        words.extend(unjudged_in_words(&answer));
    }
    if let Some(run) = answer.result.as_ref().ok().and_then(|imported| imported.run.clone()) {
        let meta = topic.entry.meta;
        let run = explainer::revision::stamped(
            Link { slug: meta.slug.into(), ..*run },
            meta.corrections.len(),
        );
        words += &format!("\nSimulation: {}", link::write(&run));
    }
    words.extend(answer.interpretation().as_ref().map(interpretation_in_words));
    (words, answer.result.is_ok())
}

fn unjudged_in_words(answer: &Answer) -> Option<String> {
    const MOST_RANGES: usize = 12;
    let lines: Vec<_> = Echo::new(answer, &[]).unjudged_lines().collect();
    let mut ranges = lines.chunk_by(|one, next| one + 1 == *next).map(|range| match range {
        [first, .., last] => format!("{first}–{last}"),
        one => one[0].to_string(),
    });
    let listed = ranges.by_ref().take(MOST_RANGES).collect::<Vec<_>>().join(", ");
    let more = if ranges.next().is_some() { " and more" } else { "" };
    (!lines.is_empty()).then(|| format!("\nLines not judged: {listed}{more}"))
}

/// What was taken for each role, the questions with their options, and the first rows. Each line
/// follows a line break.
fn interpretation_in_words(read: &Interpretation) -> String {
    let taken: Vec<String> = read
        .picks
        .iter()
        .map(|pick| format!("{}: {}", pick.role, pick.options[pick.chosen]))
        .collect();
    let format =
        if read.format.is_empty() { String::new() } else { format!("Read as {}. ", read.format) };
    let mut out = format!("\n{format}{}", taken.join(", "));
    for pick in &read.picks {
        out.extend(
            pick.question.iter().map(|question| {
                format!("\n? {question} {}: {}", pick.role, pick.options.join(" | "))
            }),
        );
    }
    for row in 0..read.columns.first().map_or(0, |column| column.1.len()) {
        let cells: Vec<&str> = read.columns.iter().map(|column| column.1[row].as_str()).collect();
        out += format!("\n    {}", cells.join(" | ")).trim_end();
    }
    out
}

/// Each line of a text that users type into an explainer, followed by its result or its error.
fn typed_text_report(entry: &Entry, text: &str) -> (String, bool) {
    if text.trim().is_empty() {
        return ("There is nothing to read: the text is empty.".into(), false);
    }
    let (mut player, _) = (entry.open)(&Link { slug: entry.meta.slug.into(), ..Link::default() });
    let opened_at = player.now();
    // The page's editor turns every kind of line end into this one.
    player.set_text(&text.replace("\r\n", "\n").replace('\r', "\n"));
    let mut understood = false;
    let mut out = Vec::new();
    for (i, line) in player.annotated_text().text.lines().enumerate() {
        let note = player.line_details(i).unwrap_or_default();
        understood |= !note.result.is_empty() || (note.error.is_none() && !line.trim().is_empty());
        let fault = note.error.map_or(String::new(), |fault| format!("  ✗ {}", fault.why));
        let doubt = note.doubt.map_or(String::new(), |doubt| format!("  ? {doubt}"));
        let result =
            if note.result.is_empty() { String::new() } else { format!("  = {}", note.result) };
        out.push(format!("{line}{result}{fault}{doubt}"));
    }
    if player.now() > opened_at {
        out.extend(outcome_in_words(&*player));
    }
    (out.join("\n"), understood)
}

/// The first and the last caption and the checks, for a text whose run has jumped to its end.
fn outcome_in_words(player: &dyn Player) -> Vec<String> {
    let mut lines = vec![String::new()];
    if let [first, .., last] = player.events() {
        lines.extend([format!("{}.", first.head), format!("{}. {}", last.head, last.text)]);
    }
    lines.extend(player.checks().into_iter().map(|check| match check.verdict {
        Verdict::Holds => format!("Holds: {}.", check.claim),
        Verdict::Broken(..) => format!("Broken: {}.", check.claim),
    }));
    lines
}
