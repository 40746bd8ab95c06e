//! An input that no line uses is marked as unused, but a calculated result is not.

use super::services::open;
use capacity::presets::Preset;
use capacity::prices::PriceList;
use explainer::Page;
use explainer::settings::Choice;

/// The lines that have the warning about an unused number. The editor shows it only if the line has
/// no result.
fn marked_lines(page: &Page) -> Vec<String> {
    let mut marked = Vec::new();
    for (line, note) in page.text.lines().zip(&page.notes) {
        if note.result.is_empty()
            && note.doubt.as_ref().is_some_and(|doubt| doubt.starts_with("no line uses this"))
        {
            marked.push(line.to_string());
        }
    }
    marked
}

fn page_of(settings: &str, text: &str) -> Page {
    open(&format!("preset=empty&{settings}&sheet={}", link::encode(text))).annotated_text()
}

fn marked_in(settings: &str, text: &str) -> Vec<String> {
    marked_lines(&page_of(settings, text))
}

#[test]
fn an_unused_number_says_so_under_any_name() {
    let calculations = ["db = reads * 2", "db = reads * 2 = 10000/s", "5000/s * 2", "* 2"];
    for name in [
        "miss ratio = ",
        "hit_rate=",
        "Miss ratio: ",
        "- **zebra:** ",
        "egres_price = ",
        "copies = ",
    ] {
        for amount in ["10%", "0.1", "5..10%", "3", "7 kB", "$1/TB", "40 ms"] {
            for calculation in calculations {
                let line = format!("{name}{amount}");
                let rest = format!("reads = 5000/s\n{calculation}");
                for text in [format!("{line}\n{rest}"), format!("{rest}\n{line}")] {
                    assert_eq!(marked_in("prices=aws", &text), [line.as_str()], "{text}");
                }
            }
        }
    }
}

#[test]
fn a_used_number_or_a_result_is_not_marked() {
    for text in [
        "reads = 5000/s\nmiss ratio = 10%\ndb = reads * miss ratio",
        "- DAU: 8M\n- 25 views / user / day -> 200M views/day",
        "* Total users: 500M\n* DAU: 100M (20%)",
        "a = 2 * 3\nb = 4 * 5\nsize = 2 kB in B\nqps = 1M / day",
        "servers = $5\ndisks = $6\ntotal",
        "servers = $5\ndisks = $6\nTotal: $11\n\nyear = 12 * 30",
        "users = 5 M users\nsize = 2 kB",
    ] {
        let page = page_of("prices=own", text);
        assert_eq!(marked_lines(&page), [""; 0], "{text}");
        assert!(page.notes.iter().all(|note| !note.result.contains("not used")), "{text}");
    }
}

#[test]
fn a_number_that_is_typed_again_says_so_without_a_warning() {
    for text in [
        "miss ratio = 10%\nreads = 5000/s\ndb = reads * 0.1",
        "copies = 3\nreads = 5000/s\npeak = reads * 3",
        "logs = 5 GB/day\n5 GB * 365",
        "row size = 250 bytes\n345,600,000 x 250 bytes = 86.4 MB per day",
    ] {
        let note = page_of("prices=own", text).notes.remove(0);
        assert_eq!((note.result.as_str(), note.doubt), ("not used by name", None), "{text}");
    }
}

#[test]
fn an_order_uses_the_lines_that_it_finds_by_name() {
    let for_order = [
        "database_size = 10 TB",
        "database_disk = 4 TB/server",
        "copies = 4",
        "database_price = $900/month/server",
        "cache_server_price = $300/month/server",
    ];
    let rest = "memory = 1 TB\ncache_servers = memory / (256 GB/server)\nmiss ratio = 10%";
    let text = format!("{}\n{rest}", for_order.join("\n"));
    assert_eq!(marked_in("order=3-zones", &text), ["miss ratio = 10%"]);
    assert_eq!(marked_in("order=off", &text).len(), for_order.len() + 1);
}

#[test]
fn no_example_lesson_question_or_exercise_has_an_unused_number() {
    let mut queries = Vec::new();
    for preset in Preset::all() {
        queries.extend(
            PriceList::all().map(|list| format!("preset={}&prices={}", preset.word(), list.word())),
        );
    }
    let questions =
        include_str!("../../questions.md").lines().filter_map(|line| line.strip_prefix("- Run: `"));
    let exercises = include_str!("../exercises.txt")
        .lines()
        .filter_map(|line| line.split("#/capacity?").nth(1));
    queries.extend(questions.chain(exercises).map(|query| query.trim_end_matches('`').to_string()));

    let mut marked = Vec::new();
    for query in &queries {
        marked.extend(
            marked_lines(&open(query).annotated_text())
                .into_iter()
                .map(|line| format!("{query}: {line}")),
        );
    }
    for at in testkit::steps::steps(&capacity::REGISTRATION) {
        for player in [at.begun(), at.ended()] {
            marked.extend(
                marked_lines(&player.annotated_text())
                    .into_iter()
                    .map(|line| format!("{}: {line}", at.place)),
            );
        }
    }
    assert!(marked.is_empty(), "{marked:#?}");
}
