//! The table for CSV and Markdown: published latencies, the reader's measurements, and the request
//! as the editor shows it.

use crate::model::numbers::{MEASUREMENTS, NumberSet};
use crate::model::show::{humanised, time};
use crate::model::table::{NUMBERS, PUBLICATIONS};
use crate::picture::ViewCache;
use crate::world::World;
use crate::{costs, probes, sheet};
use explainer::Table;

const HEAD: [&str; 7] =
    ["Operation", "Conditions", "Source", "ns", "Time", "If 1 ns were 1 s", "Remark"];
const SOURCES_TSV: &str = include_str!("../data/sources.tsv");
const OWN: &str = "your path";
const WHOLE: &str = "The whole request";
const MEDIAN: &str = "median";
const P99: &str = "99th percentile";

pub fn table(world: &World, view_cache: &ViewCache) -> Table {
    let mut rows = Vec::new();
    for number in NUMBERS {
        for said in number.said {
            let source =
                PUBLICATIONS.get(usize::from(said.by)).map_or("", |publication| publication.name);
            let conditions = if said.derived { "computed from a rate" } else { number.conditions };
            rows.push(row([number.name, conditions, source], Some(said.ns), &time(said.ns), ""));
        }
    }
    for it in MEASUREMENTS.iter().filter(|_| world.number_set() == NumberSet::Today) {
        let name = NUMBERS.get(it.row).map_or(it.name, |number| number.name);
        let source = NumberSet::Today.citation(it.row).unwrap_or_default();
        let url = source_url(it.source, it.year).unwrap_or_default();
        rows.push(row([name, it.conditions, &source], Some(it.ns), &time(it.ns), url));
    }
    for (key, found) in &view_cache.found {
        let what = probes::title(key).map_or("Branch mispredict", |(_, title)| title);
        rows.push(row(
            [what, "median of several rounds", "measured here"],
            Some(found.middle),
            &time(found.middle),
            "",
        ));
    }
    rows.extend(request_rows(world));
    Table { head: HEAD.map(String::from).to_vec(), rows, numeric_columns: &["ns"] }
}

pub fn source_url(source: &str, year: &str) -> Option<&'static str> {
    SOURCES_TSV.lines().find_map(|line| line.strip_prefix(&format!("{source}\t{year}\t")))
}

fn row(
    [what, conditions, source]: [&str; 3],
    ns: Option<f64>,
    shown: &str,
    remark: &str,
) -> Vec<String> {
    let (number, scaled) =
        ns.map(|ns| (estimate::digits(ns).replace(',', ""), humanised(ns))).unwrap_or_default();
    [what, conditions, source, &number, shown, &scaled, remark].map(String::from).to_vec()
}

fn request_rows(world: &World) -> Vec<Vec<String>> {
    let page = sheet::page(world);
    let outcome = world.setup.outcome();
    let steps: Vec<_> = costs::steps(world).collect();
    let mut rows = Vec::new();
    for (line, (text, note)) in page.text.lines().zip(page.notes).enumerate() {
        let problem = note.error.map(|error| error.why).or(note.doubt).unwrap_or_default();
        let remarks =
            [note.reading, note.range, problem].into_iter().filter(|remark| !remark.is_empty());
        let remark = remarks.into_iter().collect::<Vec<_>>().join("; ");
        if let Some(took) =
            outcome.rows.get(line).filter(|took| steps.contains(&line) && took.ran > 0.0)
        {
            let label = &world.setup.path.lines[line].label;
            let [_, p99] = costs::step_times(took);
            let p99 = if took.p99 == took.median { &note.result } else { &p99 };
            rows.push(row([label, MEDIAN, OWN], Some(took.median), &note.result, &remark));
            rows.push(row([label, P99, OWN], Some(took.p99), p99, ""));
        } else if !note.result.is_empty() || !remark.is_empty() {
            rows.push(row([text.trim(), "", OWN], None, &note.result, &remark));
        }
    }
    if let Some(total) = page.total.filter(|_| !steps.is_empty()) {
        let ([median_ns, p99_ns], p99) = if world.setup.path.varies() {
            (costs::shown_times(&world.setup), costs::p99(world))
        } else {
            ([outcome.median; 2], total.value.clone())
        };
        rows.push(row([WHOLE, MEDIAN, OWN], Some(median_ns), &total.value, &total.left_out));
        rows.push(row([WHOLE, P99, OWN], Some(p99_ns), &p99, &total.left_out));
    }
    rows
}

#[cfg(test)]
mod tests {
    use crate::presets::Preset;
    use explainer::settings::Choice;

    #[test]
    fn the_table_states_what_the_editor_states() {
        let presets = Preset::all().map(|preset| format!("request={}", preset.word()));
        let own = ["budget: 100 ms\ndb: 1234 ms\ncache: (20", "db: 10..90 ms\nbudget: 50 ms"];
        for query in presets.chain(own.map(|text| format!("path={}", link::encode(text)))) {
            let (player, complaints) =
                (crate::ENTRY.open)(&link::parse(&format!("#/latency?{query}")).0);
            assert_eq!(complaints, []);
            let page = player.annotated_text();
            let mut rows = player.table().unwrap().rows;
            rows.retain(|row| row[2] == super::OWN);
            for note in page.notes {
                let said = [note.result, note.range, note.error.unwrap_or_default().why];
                assert!(
                    rows.iter().any(|row| said.iter().all(|it| row.concat().contains(it))),
                    "{query}: {said:?}"
                );
            }
            let total = page.total.unwrap();
            let [.., median, p99] = &rows[..] else { panic!("{query}") };
            assert_eq!((&median[4], &median[6]), (&total.value, &total.left_out), "{query}");
            assert!(p99[4] == total.value || total.detail.ends_with(&p99[4]), "{query}");
        }
    }
}
