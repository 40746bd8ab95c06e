//! Compares a line's result with a published figure quoted in its comment, such as
//! `# published: 4,000 posts/s`.

use super::compile::{Outcome, Scope};
use super::line::remark_at;
use super::sheet::Sheet;

/// The largest ratio between two results that rough rounding can explain, such as 86,400 to 10^5,
/// or 219 to 200.
const ROUNDED: f64 = 1.25;

/// A published figure, compared with our own result.
#[derive(Clone, Debug, PartialEq)]
pub struct Published {
    /// The published figure, in base units.
    pub value: f64,
    /// The figure as its author wrote it. If there are several, each has the name of its author:
    /// `retold: 4,000 posts/s; Xu: 7,000 posts/s`.
    pub text: String,
    /// Like `text`, but prefixed with “published” if no author is named.
    pub said: String,
    /// Our value divided by the published one. For availabilities, our downtime divided by the
    /// published downtime.
    pub times: f64,
    /// A remark on the published figure, from the author of the figure or of the sheet; may be
    /// empty.
    pub remark: String,
    pub agrees: bool,
}

/// The reference figure written after `# published:` or a second `=`, if its dimension matches the
/// line's result.
pub fn published(sheet: &Sheet, line: usize) -> Option<Published> {
    let outcome = sheet.outcome(line)?;
    let written = sheet.lines.get(line)?;
    let note = written.text.get(remark_at(&written.text)..)?.trim_start_matches(['#', '/']);
    let Some(rest) = note.trim_start().strip_prefix("published:") else {
        return written_result(sheet, line, written.text.get(written.parts.result.clone()?)?);
    };
    let (first, mut remark) = rest.split_once(';').unwrap_or((rest, ""));
    // The comment is `published: [author] figure[; author figure][; remark]`.
    let comparable_figure =
        |text: &str| figure(text).filter(|found| found.dim.is_comparable_to(&outcome.dim));
    let (who, text) = author_and_figure(first);
    let found = comparable_figure(text)?;
    let mut text = match who {
        Some(who) => format!("{who}: {}", text.trim()),
        None => text.trim().to_string(),
    };
    // The remark may begin with a second author's figure for the same line.
    if who.is_some() {
        let (second, rest) = remark.split_once(';').unwrap_or((remark, ""));
        if let (Some(who), other) = author_and_figure(second)
            && comparable_figure(other).is_some()
        {
            text += &format!("; {who}: {}", other.trim());
            remark = rest;
        }
    }
    let said = if who.is_some() { text.clone() } else { format!("published {text}") };
    // Availabilities are compared by their downtimes, because the availabilities themselves are all
    // close to 1.
    let times = match outcome.downtime {
        Some(downtime) => downtime / (1.0 - found.value),
        None => outcome.value / found.value,
    };
    let agrees = is_rounded(times) || outcome.value == found.value;
    Some(Published { value: found.value, text, said, times, remark: remark.trim().into(), agrees })
}

/// Whether rounding can explain that one result is `times` the other.
pub fn is_rounded(times: f64) -> bool {
    times.is_finite() && times <= ROUNDED && times * ROUNDED >= 1.0
}

fn figure(text: &str) -> Option<Outcome> {
    Sheet::read(text.trim()).outcome(0).cloned()
}

/// The result that the author of a line wrote after it: `rps = 10 M × 20 / 86,400 = 2300`. Its unit
/// may be missing.
fn written_result(sheet: &Sheet, line: usize, text: &str) -> Option<Published> {
    let outcome = sheet.outcome(line)?;
    let found = figure(text)?;
    let same_kind = found.dim.is_comparable_to(&outcome.dim);
    // A result written without a unit is assumed to be in the line's display unit.
    let shown = super::show::shown(sheet, line).map_or(1.0, |shown| super::show::size(&shown));
    let values =
        [found.value, found.value * shown, found.value * sheet.unit_size(line).unwrap_or(1.0)];
    let near = |value: &&f64| is_rounded(outcome.value / **value) || outcome.value == **value;
    let value = values.iter().find(near).copied().or(same_kind.then_some(found.value))?;
    let times = outcome.value / value;
    let text = text.trim().to_string();
    let said = format!("the line says {text}");
    let agrees = is_rounded(times) || outcome.value == value;
    Some(Published { value, text, said, times, remark: String::new(), agrees })
}

/// Separates the name of the author from the figure, as in “Xu 7,000 posts/s”.
fn author_and_figure(text: &str) -> (Option<&str>, &str) {
    match text.trim().split_once(' ') {
        Some((who, figure)) if who.chars().all(char::is_alphabetic) => (Some(who), figure),
        _ => (None, text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_compared_with_the_published_or_written_figure() {
        let of = |text: &str| published(&Sheet::read(text), 0);
        let slip =
            of("peak = 7,000 posts/s # published: 4,000 posts/s; 2 × 3,500 is 7,000").unwrap();
        assert_eq!(
            (slip.agrees, slip.times, slip.remark.as_str()),
            (false, 1.75, "2 × 3,500 is 7,000")
        );
        let two =
            of("peak = 7,000 posts/s # published: notes 4,000 posts/s; Xu 7,000 posts/s; a slip")
                .unwrap();
        assert_eq!(
            (two.agrees, two.said.as_str()),
            (false, "notes: 4,000 posts/s; Xu: 7,000 posts/s")
        );
        assert_eq!(two.remark, "a slip");
        assert!(of("a = 46.3 MB/s # published: 40 MB/s").unwrap().agrees);
        assert!(!of("a = 29 MB/s # published: 40 MB/s").unwrap().agrees);
        assert_eq!(of("a = 5 MB # published: 5 users"), None, "the dimensions differ");
        assert_eq!(of("a = 5 MB # five"), None);
        let own = |text: &str| of(text).map(|found| (found.agrees, found.said));
        assert_eq!(
            own("rps = 10 M * 20 / 86400 = 2300"),
            Some((true, "the line says 2300".into()))
        );
        assert_eq!(own("a = 5 × 3 = 20"), Some((false, "the line says 20".into())));
        assert_eq!(own("a = 9 M × 2 kB in GB = 18"), Some((true, "the line says 18".into())));
        assert_eq!(own("a = 9 M × 2 kB in GB = 300"), None, "300 of what?");
        assert!(of("a = 0 # published: 0").unwrap().agrees);
        assert!(of("a = series(99.9%; 99.9%) # published: 99.8%").unwrap().agrees);
        assert!(
            !of("a = series(99.9%; 99.9%) # published: 99.98%").unwrap().agrees,
            "ten times as long down"
        );
    }
}
