//! Every export states what the screen states.

use super::services::open;
use capacity::presets::Preset;
use capacity::prices::PriceList;
use capacity::settings::Provision;
use explainer::Player;
use explainer::csv::Dialect;
use explainer::settings::Choice;

/// The design document and the table in both formats, without their escapes.
fn exports(player: &dyn Player) -> [String; 3] {
    let table = player.table().unwrap();
    [player.annotated_text().copies.remove(0).1, table.markdown(), table.csv(Dialect::Comma)]
        .map(|export| export.replace('\\', ""))
}

/// Asserts that one line of the export contains all these parts.
fn assert_in_one_row(export: &str, parts: &[&str]) {
    let has_all = |row: &str| parts.iter().all(|part| row.contains(&part.replace('\u{a0}', " ")));
    assert!(export.lines().any(has_all), "{parts:?} in {export}");
}

#[test]
fn all_presets_and_orders_are_exported_as_they_are_shown() {
    for (preset, order) in
        Preset::all().flat_map(|preset| Provision::all().map(move |order| (preset, order)))
    {
        let player = open(&format!("preset={}&order={}", preset.word(), order.word()));
        let [document, markdown, csv] = &exports(&*player);
        for readout in player.readouts().iter().filter(|readout| !readout.label.is_empty()) {
            let label = readout.label.split(';').next().unwrap();
            assert_in_one_row(document, &[&readout.text, label]);
            for table in [markdown, csv] {
                if preset.find_name(PriceList::Own, readout.key).is_none() {
                    assert_in_one_row(table, &[readout.key, &readout.text, label]);
                } else if let Some((_, scope)) = label.split_once(", ") {
                    assert_in_one_row(table, &[readout.key, scope]);
                }
            }
        }
        for note in player.annotated_text().notes {
            let doubt = note.doubt.unwrap_or_default();
            assert_in_one_row(document, &[&doubt]);
            assert_in_one_row(csv, &[&note.result, &note.range, &doubt]);
        }
    }
}

#[test]
fn the_rent_of_an_order_and_the_cost_of_the_sheet_say_what_they_cover() {
    for export in exports(&*open("preset=peak-load&order=3-zones")) {
        assert_in_one_row(&export, &["$26,100/month", "rent for the ordered machines"]);
        assert_in_one_row(&export, &["$12,000/month", "without the order’s headroom"]);
    }
    for export in exports(&*open("preset=photo-sharing&order=3-zones")) {
        assert_in_one_row(&export, &["cost", "the whole bill"]);
    }
}

#[test]
fn an_export_says_that_lines_were_not_read() {
    let mut player = open("");
    player.set_text(&format!("x = 1 GB{}y = 2 GB", "\n".repeat(estimate::MOST_LINES)));
    for export in exports(&*player) {
        assert_in_one_row(&export, &["the lines from here on are missing"]);
    }
}

#[test]
fn a_remark_stays_text_in_markdown() {
    let mut player = open("");
    player.set_text(r"x = 1 GB # ![a](b) \<i>");
    assert!(player.annotated_text().copies[0].1.contains(r"!\[a](b) \\\<i>"));
}
