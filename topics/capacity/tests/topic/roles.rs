//! The roles of lines, names with several values, and long sheets.

use super::services::open;
use estimate::MOST_LINES;
use explainer::Page;

fn page_of(text: &str) -> Page {
    let mut player = open("preset=empty");
    player.set_text(text);
    player.annotated_text()
}

fn last_result(text: &str) -> String {
    let last = page_of(text).notes.pop().unwrap();
    last.error.map_or(last.result, |error| error.why).replace('\u{a0}', " ")
}

#[test]
fn a_sheet_is_read_by_its_structure() {
    let wrong: Vec<_> = [
        ("Photos\nStorage - 90 TB\nVideos\nStorage - 40 TB\ntotal", "130 TB"),
        ("storage = 90 TB\nstorage - 40 TB", "50 TB"),
        ("donne\u{301}es = 20 GB\ncopies = 3 * donne\u{301}es", "60 GB"),
        ("media: 90 TB\n  photos: 60 TB\n  videos: 30 TB\nlogs: 5 TB\ntotal", "95 TB"),
        ("media: 90 TB\n├─ photos: 60 TB\n└─ videos: 30 TB\nlogs: 5 TB\ntotal", "95 TB"),
        ("media: 90 TB\nof which photos: 60 TB\nlogs: 5 TB\ntotal", "95 TB"),
        ("Total storage: 95 TB\n- media: 90 TB\n- logs: 5 TB\ntotal", "95 TB"),
        ("media: 90 TB\n~~backups: 60 TB~~\nlogs: 5 TB\ntotal", "95 TB"),
        (
            "media: 90 TB\nold: 60 TB @note\nhot: 9 TB @part\nall: 95 TB @total\nlogs: 5 TB\ntotal",
            "95 TB",
        ),
        (
            "Table     Count    Size (GB)\norders    3        20\nusers     1        5\ntotal",
            "65 GB",
        ),
    ]
    .into_iter()
    .map(|(text, expected)| (text, last_result(text), expected))
    .filter(|(_, found, expected)| found != expected)
    .collect();
    assert_eq!(wrong, []);
}

#[test]
fn each_line_shows_its_role() {
    let page = page_of("# Disks\nmedia: 90 TB\n  photos: 60 TB\n\ntotal");
    let roles: Vec<_> = page.notes.iter().map(|note| note.role).collect();
    assert_eq!(roles, ["note", "variable", "part", "", "total"]);
}

#[test]
fn a_name_with_two_values_is_asked_about() {
    const ABOVE: &str = "## Today\nMAU: 10M\n## In two years\nMAU: 40M\n";
    let asking = page_of(&format!("{ABOVE}DAU = MAU * 20%")).notes.pop().unwrap();
    assert!(asking.result.is_empty() && asking.error.unwrap().why.contains("lines 2, 4"));
    let choices = asking.clarification.unwrap().choices;
    for (choice, result) in choices.iter().zip(["2 million", "8 million"]) {
        assert!(choice.label.replace('\u{a0}', " ").ends_with(result), "{}", choice.label);
        assert_eq!(last_result(&format!("{ABOVE}{}", choice.line)), result);
    }

    // Above its second value, a name has only one.
    let page = page_of("MAU: 10M\nDAU = MAU * 20%\nMAU: 40M");
    assert_eq!(page.notes[1].error, None);
}

#[test]
fn every_line_of_a_long_sheet_counts() {
    let remarks = "# tenant\n".repeat(520);
    assert_eq!(last_result(&format!("size = 2 GB\n{remarks}disk = 520 * size")), "1.04 TB");
    let tenants: String = (1..MOST_LINES).map(|nth| format!("tenant_{nth}: 2 GB\n")).collect();
    assert_eq!(last_result(&format!("{tenants}total")), "3.998 TB");
}

#[test]
fn a_sheet_with_an_unread_number_is_not_said_to_have_all_values() {
    let says_so = |text: &str| {
        let mut player = open("preset=empty");
        player.set_text(text);
        player.checks().iter().any(|check| check.key == "dimensions")
    };
    assert!(says_so("disk = 2 GB"));
    assert!(!says_so("disk = 2 GB\nand we also keep some 40 of the old ones"));
}

#[test]
fn an_order_names_the_unit_that_is_missing() {
    const SHEET: &str =
        "orders = 5000 requests/s\nper server = 400 requests/s\nservers = orders / per server";
    let order = |text: &str| {
        let mut player = open("preset=empty&order=3-zones");
        player.set_text(text);
        player.table().unwrap().rows.into_iter().find(|row| row[0] == "order").unwrap().concat()
    };
    assert!(
        order(SHEET).contains("“servers” gives 12.5, but has no unit. End it with × 1 server.")
    );
    assert!(order(&format!("{SHEET} × 1 server")).contains("Order "));
}
