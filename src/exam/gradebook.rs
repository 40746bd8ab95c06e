//! Marks as the CSV files that Moodle and Canvas import.
//!
//! The columns follow Moodle's `mod/assign/feedback/offline/importgradeslib.php` and Canvas's
//! `lib/gradebook_importer.rb`.

use super::account::{AccountId, MOODLE_PARTICIPANT, Platform};
use super::marking::{Row, score};
use super::table::untrusted_cell;
use explainer::csv::{self, Dialect};
use explainer::words::{count, listed};
use practice::formatting;
use time::OffsetDateTime;

const MOST_POINTS: usize = 10_000;

/// The maximum grade to offer. Canvas takes it from the file. Moodle ignores the file's, imports
/// grades unscaled, and skips those above the assignment's maximum, so only the teacher knows the
/// right number.
pub fn suggested_points(platform: Platform, exercises: usize) -> Option<usize> {
    match platform {
        Platform::Moodle => None,
        Platform::Canvas => Some(exercises),
    }
}

pub fn read_points(text: &str) -> Result<usize, String> {
    let points = text.trim().parse().ok().filter(|points| (1..=MOST_POINTS).contains(points));
    points.ok_or_else(|| {
        format!("type the assignment’s maximum grade, a whole number from 1 to {MOST_POINTS}")
    })
}

/// The ID under which a platform imports this row. `None` if the row has no account there, or no
/// marked question.
pub fn id_of(row: &Row, platform: Platform) -> Option<u64> {
    let (_, marked) = score(&row.marks);
    match row.submission.account.as_ref()?.id {
        AccountId::Number(own, id) if own == platform && marked > 0 => Some(id),
        _ => None,
    }
}

/// A time in seconds since 1970 as ISO 8601 has it. Moodle reads it with PHP's `strtotime`.
fn timestamp(unix_s: u64) -> String {
    let moment = i64::try_from(unix_s)
        .ok()
        .and_then(|seconds| OffsetDateTime::from_unix_timestamp(seconds).ok());
    let moment = moment.unwrap_or(OffsetDateTime::UNIX_EPOCH);
    let (year, month, day) = moment.to_calendar_date();
    let (hour, minute, second) = moment.to_hms();
    format!("{year}-{:02}-{day:02}T{hour:02}:{minute:02}:{second:02}Z", u8::from(month))
}

/// `points` is the grade of a student whose answers are all right, and `now_s` the time in seconds
/// since 1970.
pub fn csv(platform: Platform, title: &str, points: usize, rows: &[Row], now_s: u64) -> String {
    let line = |cells: &[&str]| cells.iter().map(|text| untrusted_cell(text)).collect::<Vec<_>>();
    let maximum = points.to_string();
    // Moodle skips a student whose grade record is newer than this, and creates such records before
    // any grading.
    let modified = timestamp(now_s);
    // Canvas keeps the byte order mark, so the first cell must have no quotes.
    let mut lines = match platform {
        Platform::Moodle => vec![line(&[
            "Identifier",
            "Full name",
            "Grade",
            "Maximum grade",
            "Last modified (grade)",
        ])],
        Platform::Canvas => vec![
            line(&["Student", "ID", "SIS User ID", "SIS Login ID", "Section", title]),
            line(&["Points Possible", "", "", "", "", &maximum]),
        ],
    };
    for row in rows {
        let Some(id) = id_of(row, platform) else { continue };
        let (right, marked) = score(&row.marks);
        // Adding half the divisor rounds to the nearest hundredth.
        let hundredths = (100 * points * right + marked / 2) / marked;
        let grade = formatting::exact(hundredths as f64 / 100.0);
        let name = row.submission.name().as_str();
        lines.push(match platform {
            Platform::Moodle => {
                line(&[&format!("{MOODLE_PARTICIPANT} {id}"), name, &grade, &maximum, &modified])
            }
            Platform::Canvas => line(&[name, &id.to_string(), "", "", "", &grade]),
        });
    }
    csv::write(&lines, Dialect::Comma)
}

/// What the teacher must know before importing the file, which has no room for remarks.
pub fn cautions(platform: Platform, rows: &[Row]) -> Vec<String> {
    let (included, left_out): (Vec<_>, Vec<_>) =
        rows.iter().partition(|row| id_of(row, platform).is_some());
    let doubtful = included.iter().filter(|row| !row.doubts().is_empty()).count();
    let mut sentences =
        vec![format!("The file has grades for {}.", count(included.len(), "student"))];
    if doubtful > 0 {
        sentences.push(format!(
            "It includes {} listed under “Please check”.",
            count(doubtful, "student")
        ));
    }
    if !left_out.is_empty() {
        let students: Vec<_> = left_out.iter().map(|row| row.submission.student()).collect();
        let students = listed(&students);
        sentences.push(format!(
            "Left out, without a {} ID or a marked question: {students}.",
            platform.name()
        ));
    }
    sentences
}
