//! Tests of the exported table.

use explainer::settings::Choice;
use latency::presets::Preset;

#[test]
fn the_table_states_what_the_editor_states() {
    let presets = Preset::all().map(|preset| format!("request={}", preset.word()));
    let own = ["budget: 100 ms\ndb: 1234 ms\ncache: (20", "db: 10..90 ms\nbudget: 50 ms"];
    for query in presets.chain(own.map(|text| format!("path={}", link::encode(text)))) {
        let (player, complaints) =
            (latency::ENTRY.open)(&link::parse(&format!("#/latency?{query}")).0);
        assert_eq!(complaints, []);
        let page = player.annotated_text();
        let mut rows = player.table().unwrap().rows;
        rows.retain(|row| row[2] == latency::export::OWN);

        for note in page.notes {
            let stated = [note.result, note.range, note.error.unwrap_or_default().why];
            assert!(
                rows.iter().any(|row| stated.iter().all(|text| row.concat().contains(text))),
                "{query}: {stated:?}"
            );
        }

        // The last two rows are the total. Column 4 is “Time”, and column 6 is “Remark”.
        let total = page.total.unwrap();
        let [.., median, p99] = &rows[..] else { panic!("{query}") };
        assert_eq!((&median[4], &median[6]), (&total.value, &total.left_out), "{query}");
        assert!(p99[4] == total.value || total.detail.ends_with(&p99[4]), "{query}");
    }
}
