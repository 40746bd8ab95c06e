//! Tests of the capacity explainer, in addition to the tests that all explainers share.

mod answers;
mod any_text;
mod editing;
mod exports;
mod order;
mod pictures;
mod prices;
mod roles;
mod services;
mod unused;

use capacity::import;
use capacity::presets::Preset;
use capacity::prices::PriceList;
use estimate::{Sheet, WarningKind, classified_warnings, plausibility_warnings};
use explainer::Simulation;
use explainer::settings::Choice;
use testkit::Json;

#[test]
fn every_preset_calculates() {
    for preset in Preset::all() {
        let sheet = Sheet::read(preset.text(PriceList::Own));
        for line in &sheet.lines {
            if let Some(Err(fault)) = &line.outcome {
                panic!("{}: {}: {}", preset.word(), line.text, fault.why);
            }
            if line.text.contains("published:") {
                let i = sheet.lines.iter().position(|other| std::ptr::eq(other, line)).unwrap();
                assert!(
                    estimate::published(&sheet, i).is_some(),
                    "{}: {}",
                    preset.word(),
                    line.text
                );
            }
        }
        assert_eq!(plausibility_warnings(&sheet), [], "{}", preset.word());
    }
}

/// Lessons link to sheet lines by number. Comparing the link text with the line's name catches a
/// wrong number.
#[test]
fn linked_words_are_the_names_of_their_lines() {
    let mut seen = 0;
    for step in teaching::lessons_of(&capacity::ENTRY).iter().flat_map(|lesson| lesson.steps) {
        let (link, _) = link::parse(&format!("#/capacity?{}", step.state));
        let (mut player, complaints) = (capacity::ENTRY.open)(&link);
        assert!(complaints.is_empty(), "{}: {complaints:?}", step.title);
        player.seek(player.end());
        for words in [step.lead, step.text].iter().flat_map(|text| text.split('[').skip(1)) {
            let (words, rest) = words.split_once("](").unwrap();
            if !rest.starts_with("line-") {
                continue;
            }
            let subject = player.parse_subject(rest.split_once(')').unwrap().0).unwrap();
            assert_eq!(player.subject_name(subject).as_deref(), Some(words), "{}", step.title);
            seen += 1;
        }
    }
    assert!(seen > 10, "{seen}");
}

fn parse_json(text: &str) -> serde_json::Value {
    serde_json::from_str(text).unwrap()
}

/// Compares every published estimate with the preset that reproduces it.
#[test]
fn presets_have_the_published_results() {
    let truth = parse_json(include_str!("truth/capacity_cases.json"));
    // Columns: published estimate, its result, the preset and line that reproduce the result, and
    // the published unit.
    let known = [
        ("pastebin", "bytes_per_paste", "pastebin", "size", "B/paste"),
        ("pastebin", "new_bytes_month", "pastebin", "monthly", "B/month"),
        ("pastebin", "bytes_3y", "pastebin", "three_years", "B"),
        ("pastebin", "links_3y", "pastebin", "links", "pastes"),
        ("pastebin", "writes_s", "pastebin", "writes", "pastes/s"),
        ("pastebin", "reads_s", "pastebin", "reads", "pastes/s"),
        ("web_crawler", "bytes_month", "crawler", "monthly", "B/month"),
        ("web_crawler", "bytes_3y", "crawler", "three_years", "B"),
        ("web_crawler", "writes_s", "crawler", "writes", "pages/s"),
        ("web_crawler", "searches_s", "crawler", "searches", "queries/s"),
        ("amazon_sales_rank", "tx_B", "sales", "fields", "B/sale"),
        ("amazon_sales_rank", "bytes_month", "sales", "monthly", "B/month"),
        ("amazon_sales_rank", "bytes_3y", "sales", "three_years", "B"),
        ("amazon_sales_rank", "tx_s", "sales", "writes", "sales/s"),
        ("amazon_sales_rank", "reads_s", "sales", "reads", "reads/s"),
        ("social_graph", "edges", "graph", "edges", "friends"),
        ("social_graph", "searches_s", "graph", "searches", "queries/s"),
        ("alex_xu_twitter", "dau", "posts", "daily", "users"),
        ("alex_xu_twitter", "qps", "posts", "posts", "posts/s"),
        ("alex_xu_twitter", "peak_qps", "posts", "peak", "posts/s"),
        ("alex_xu_twitter", "media_bytes_day", "posts", "media", "B/day"),
        ("alex_xu_twitter", "media_bytes_5y", "posts", "five_years", "B"),
        ("nalsd_disks", "disks", "adwords", "disks", "disks"),
        ("nalsd_disks", "ram_machines", "adwords", "machines", "machines"),
        ("nalsd_clickmap_querymap", "clickmap_day", "adwords", "click_map", "B/day"),
        ("nalsd_clickmap_querymap", "querymap_day", "adwords", "query_map", "B/day"),
        ("cassandra_storage_packt", "rows_month", "cassandra", "rows", "rows"),
        ("cassandra_storage_packt", "storage_TiB", "cassandra", "storage", "TiB"),
        ("kafka_partition_failover", "leaders", "kafka", "leaders", "partitions"),
        ("kafka_partition_failover", "unavailable_s", "kafka", "unavailable", "s"),
        ("kafka_disk_retention", "total_MB", "kafka", "stored", "MB"),
        ("kafka_disk_retention", "brokers", "kafka", "brokers", "brokers"),
        ("kafka_replication_network", "replication_MB_s", "kafka", "replication", "MB/s"),
        ("ddia_timeline_fanout", "timeline_qps", "fanout", "polls", "queries/s"),
        ("ddia_timeline_fanout", "lookups_s", "fanout", "lookups", "lookups/s"),
        ("ddia_timeline_fanout", "fanout_writes_s", "fanout", "fan_out", "writes/s"),
    ];

    // Every result in the file must be one of these.
    let mut seen = 0;
    for case in truth.list("cases") {
        for output in case.list("outputs") {
            let at = |row: &&(&str, &str, &str, &str, &str)| {
                case["id"] == row.0 && output["name"] == row.1
            };
            let Some((_, _, key, name, unit)) = known.iter().find(at) else {
                // Only one published case has no preset of its own: the conversion of a month into
                // seconds.
                assert_eq!(case["id"], "primer_conversion", "{output}");
                continue;
            };
            let preset = Preset::all().find(|preset| preset.word() == *key).unwrap();
            // Kafka's sheet is one cluster, but each of its sources has a cluster of its own.
            let text = match case.text("id") {
                "kafka_replication_network" => {
                    preset.text(PriceList::Own).replace("writes = 200", "writes = 100")
                }
                "kafka_partition_failover" => {
                    preset.text(PriceList::Own).replace("copies = 3", "copies = 2")
                }
                _ => preset.text(PriceList::Own).into(),
            };
            let sheet = Sheet::read(&format!("{text}\nasked_for = {name} in {unit}"));
            let outcome = sheet.outcome(sheet.find("asked_for").unwrap()).unwrap();
            let asked_for = sheet.lines.last().unwrap().parsed.as_ref().unwrap();
            let unit = asked_for.shown_in.as_ref().unwrap().factor;

            // Our result may differ from theirs by as much as their own rounding does.
            let ours = outcome.value / unit;
            let theirs = output.f64("published");
            let off = output.f64("rel_diff").abs();
            assert!(
                (theirs / ours - 1.0).abs() <= off * 1.1 + 1e-9,
                "{key}: {name} = {ours}, published {theirs}"
            );
            // The comment in the preset also quotes the published value, rounded as in its source.
            let line = sheet.find(name).unwrap();
            let quoted = estimate::published(&sheet, line);
            let is_mistake = *key == "posts" && *name == "peak";
            assert!(
                is_mistake
                    || text != preset.text(PriceList::Own)
                    || quoted
                        .is_some_and(|quoted| (quoted.value / unit / theirs - 1.0).abs() < 1e-3),
                "{key}: {name}"
            );
            seen += 1;
        }
    }
    assert_eq!(seen, known.len());
    crate::runs::agrees(
        "results of the ready-made sheets: the published estimates that they follow; the known \
         gap between the printed and the exact result is allowed, and no running system was \
         measured",
        seen,
    );
}

/// The mistakes in the presets’ sources are found, and no correct figure is reported as a mistake.
#[test]
fn mistakes_of_sources_are_found() {
    let mut found = Vec::new();
    for preset in Preset::all() {
        let sheet = Sheet::read(preset.text(PriceList::Own));
        for line in 0..sheet.lines.len() {
            if let Some(published) = estimate::published(&sheet, line).filter(|found| !found.agrees)
            {
                assert!(
                    !published.remark.is_empty(),
                    "{}: {}",
                    preset.word(),
                    sheet.lines[line].text
                );
                found.push((preset.word(), sheet.lines[line].name.clone().unwrap()));
            }
        }
    }
    let found: Vec<(&str, &str)> = found.iter().map(|(key, name)| (*key, name.as_str())).collect();
    let wanted = [
        ("posts", "peak"),
        ("shortener", "memory"),
        ("comments", "writes"),
        ("comments", "reads"),
        ("timelines", "machines"),
    ];
    assert_eq!(found, wanted);
}

#[test]
fn solving_writes_what_was_asked_for() {
    let open = |query: &str| {
        let (link, complaints) = link::parse(&format!("#/capacity?{query}"));
        assert!(complaints.is_empty(), "{complaints:?}");
        (capacity::ENTRY.open)(&link)
    };

    let (mut player, complaints) =
        open("preset=timelines&do=0s:solve(machines,100 machines,timelines)");
    assert!(complaints.is_empty(), "{complaints:?}");
    assert!(
        player.annotated_text().text.contains("timelines = 260.4 M timelines"),
        "{}",
        player.annotated_text().text
    );
    let value = |player: &dyn explainer::Player, key: &str| {
        player
            .readouts()
            .iter()
            .find(|readout| readout.key == key)
            .and_then(|readout| readout.value)
            .unwrap()
    };
    assert_eq!(value(&*player, "machines"), 100.0);
    // The input is the largest possible solution: if its last digit were larger by one, the result
    // would be above the wanted value.
    player.act("set(timelines,260.5 M timelines)").unwrap();
    assert_eq!(value(&*player, "machines"), 101.0);
    // `want` is `solve` with a single string argument. The unitless 100 takes the result's unit.
    player.act("want(machines = 100%2C timelines)").unwrap();
    assert_eq!(value(&*player, "machines"), 100.0);
    for (act, why) in [
        ("solve(machine,1,timelines)", "no line of the calculation is called"),
        ("solve(machines,5 MB,timelines)", "the result is in machines"),
        ("solve(machines,1,machines)", "for itself"),
        ("solve(machines,0.5 machines,copies)", "stays above"),
        ("set(machines,5 MB + 1 user)", "cannot be added"),
        ("set(MB,5)", "is a unit already"),
        ("drop(nothing)", "no line of the calculation is called"),
        ("want(machines)", "write the result you want"),
    ] {
        assert!(player.act(act).unwrap_err().contains(why), "{act}: {:?}", player.act(act));
    }
}

/// If the reader changes an input, the results that depend on it are no longer compared with
/// published figures.
#[test]
fn results_of_changed_inputs_are_not_compared() {
    let broken = |action: &str| {
        let (mut player, _) = (capacity::ENTRY.open)(&link::parse("#/capacity").0);
        if !action.is_empty() {
            player.act(action).unwrap();
        }
        let check = player.checks().into_iter().find(|check| check.key == "published").unwrap();
        (matches!(check.verdict, explainer::Verdict::Broken(..)), check.claim)
    };
    assert!(broken("").0, "the published slip");
    let (found, claim) = broken("set(users,10 M users)");
    assert!(!found && claim.contains("nothing is compared"), "{claim}");
    // The published figure with the mistake does not depend on the number of copies. So it is still
    // compared after the reader has changed that number.
    assert!(broken("set(copies,3)").0);
}

#[test]
fn a_match_with_published_figures_is_claimed_only_after_a_comparison() {
    let claims_match = |query: &str| {
        let (player, _) = (capacity::ENTRY.open)(&link::parse(&format!("#/capacity?{query}")).0);
        player.checks().iter().any(|check| check.claim.contains("match the published"))
    };
    for preset in Preset::all() {
        let word = preset.word();
        assert_eq!(
            claims_match(&format!("preset={word}")),
            preset.text(PriceList::Own).contains("published:"),
            "{word}"
        );
    }
    assert!(claims_match("do=0s:set(copies,3)"));
    assert!(!claims_match("do=0s:set(users,10 M users)"), "every figure depends on the users");
}

/// The solution that is written into the sheet leads to the wanted result, also for an availability
/// with many digits and for a range.
#[test]
fn solutions_lead_to_the_wanted_result() {
    let solved = |query: &str, act: &str| {
        let (mut player, _) =
            (capacity::ENTRY.open)(&link::parse(&format!("#/capacity?{query}")).0);
        player.act(act).unwrap_or_else(|why| panic!("{act}: {why}"));
        (Sheet::read(&player.annotated_text().text), player.events().last().unwrap().clone())
    };
    let value = |sheet: &Sheet, name: &str| sheet.outcome(sheet.find(name).unwrap()).unwrap().value;
    let (sheet, caption) = solved("preset=nines", "solve(a_month,4.5 min/month,balancer)");
    let downtime = 1.0 - value(&sheet, "balancer");
    let wanted = 4.5 / (365.0 * 1_440.0 / 12.0);
    assert!(downtime > 1e-7 && value(&sheet, "a_month") <= wanted, "{downtime} {caption:?}");
    assert!(value(&sheet, "a_month") > wanted * 0.999, "and no better than it has to be");

    let (sheet, caption) = solved("preset=nines", "solve(site,99.985%,balancer)");
    assert!(value(&sheet, "site") >= 0.99985 && value(&sheet, "balancer") < 1.0);
    assert!(
        caption.text.contains("the smallest value that keeps “site” at 99.985% or more"),
        "{caption:?}"
    );

    for act in [
        "want(users for servers = 100)",
        "want(servers = 100 by users)",
        "want(servers = 100%2C users)",
    ] {
        let (sheet, caption) = solved("preset=photos", act);
        let line = &sheet.lines[sheet.find("users").unwrap()].text;
        assert!(line.contains("..") && line.ends_with(" users"), "{line}");
        assert_eq!(value(&sheet, "servers"), 100.0, "{line}");
        assert!(
            caption.text.contains("both ends have changed") && caption.text.contains("50–80"),
            "{caption:?}"
        );
    }
    let (mut player, _) = (capacity::ENTRY.open)(&link::parse("#/capacity").0);
    let why = player.act("solve(stored,5 EB,with_media)").unwrap_err();
    assert!(why.contains("even at 0% or 100%"), "{why}");
}

#[test]
fn solving_keeps_the_rest_of_the_line() {
    let (mut player, _) = (capacity::ENTRY.open)(&link::parse("#/capacity").0);
    player.set_text("load = 50 M users × 16 B/user  # as it was");
    player.act("set(x,load / 2)").unwrap();
    player.act("solve(x,200 MB,load)").unwrap();
    assert!(
        player.annotated_text().text.starts_with("load = 25 M users × 16 B/user  # as it was"),
        "{}",
        player.annotated_text().text
    );
}

#[test]
fn a_unit_keeps_its_meaning_if_a_line_has_its_name() {
    let sheet = Sheet::read("s = 5\nrate = 7 MB/s\nMB = 2");
    assert!(sheet.outcome(0).is_some() && sheet.outcome(2).is_none());
    assert_eq!(sheet.outcome(1).unwrap().value, 7e6);
}

/// Counts the significant digits of the number at the start of `text`, ignoring trailing zeros.
fn digits_of(text: &str) -> usize {
    let number = text.split([' ', '\u{a0}', '/', '×']).next().unwrap();
    let digits: String = number.chars().filter(char::is_ascii_digit).collect();
    digits.trim_matches('0').len()
}

#[test]
fn results_of_mental_arithmetic_are_short_and_close() {
    let mut seen = 0;
    for preset in Preset::all() {
        let sheet = Sheet::read(preset.text(PriceList::Own));
        for (i, rough) in estimate::roughly(&sheet).into_iter().enumerate() {
            let (Some(rough), Some(outcome)) = (rough, sheet.outcome(i)) else { continue };
            let ratio = rough.value / outcome.value;
            assert!(
                (0.66..1.51).contains(&ratio),
                "{}: {}: {ratio}",
                preset.word(),
                sheet.lines[i].text
            );
            let text = estimate::shown_as(&sheet, i, rough.value).unwrap().text();
            assert!(digits_of(&text) <= 2, "{}: {}: {text}", preset.word(), sheet.lines[i].text);
            seen += 1;
        }
        let (player, _) =
            (capacity::ENTRY.open)(&link::parse(&format!("#/capacity?preset={}", preset.word())).0);
        for line in 0..player.annotated_text().notes.len() {
            let note = player.line_details(line).unwrap();
            let working: String = note.working.iter().map(|piece| piece.text.as_str()).collect();
            assert!(
                !note.rough.contains("10^5 s") || working.contains("86,400"),
                "{working}: {}",
                note.rough
            );
        }
    }
    assert!(seen > 40, "{seen}");
}

/// The sheet and the histogram show the same 90% range, with few digits.
#[test]
fn sheet_and_histogram_show_the_same_range() {
    let link = link::parse("#/capacity?preset=photos&follow=line-16").0;
    let (mut player, _) = (capacity::ENTRY.open)(&link);
    while player.refine() {}
    let range = player.annotated_text().notes[15].range.clone();
    let short = player.annotated_text().notes[15].short.clone();
    assert!(
        short.contains('–') && !short.contains("month") && short.len() < range.len(),
        "{short}; {range}"
    );
    let mut study = player.studies().remove(0);
    while study.step() {}
    let note = study.chart().note;
    assert!(!range.is_empty() && note.contains(&range), "{range}; {note}");
    for end in range.trim_start_matches('$').split(" to ") {
        assert!(digits_of(end.trim_start_matches('$')) <= 3, "{range}");
    }
}

/// Comparing two custom sheets matches their results by name, not by line number.
#[test]
fn results_are_compared_by_name() {
    let of = |text: &str| {
        let (mut player, _) = (capacity::ENTRY.open)(&link::parse("#/capacity").0);
        player.set_text(text);
        player.readouts()
    };
    let mine = of("p = 2 × 3\nq = 5 × 1");
    let theirs = of("q = 7 × 1\nz = 1 + 1\np = 9 + 1");
    for readout in mine.iter().filter(|readout| !readout.label.is_empty()) {
        let other = theirs.iter().find(|other| readout.pairs(other)).unwrap();
        assert_eq!(other.label, readout.label);
        assert_eq!(
            theirs.iter().filter(|other| readout.pairs(other)).count(),
            1,
            "{}",
            readout.label
        );
    }
}

/// Calculation steps are generated on demand for one line, not for every line's annotation.
#[test]
fn only_a_single_line_has_the_steps_of_its_calculation() {
    let (mut player, _) = (capacity::ENTRY.open)(&link::parse("#/capacity").0);
    player.set_text("users = 5 M users\nposts = users × 2 posts/user");
    let short = player.annotated_text().notes[1].clone();
    let full = player.line_details(1).unwrap();
    assert!(short.working.is_empty() && !full.working.is_empty());
    assert_eq!((&short.result, &short.range), (&full.result, &full.range));
}

/// The block diagram shows the availability formula with the most components. If a component is
/// highlighted, only formulas that use it are considered.
#[test]
fn the_largest_availability_is_drawn() {
    let (player, _) = (capacity::ENTRY.open)(&link::parse("#/capacity?preset=nines").0);
    let title = |focus: Option<&str>| {
        let focus = focus.and_then(|word| player.parse_subject(word));
        let view = explainer::View { focus, ..explainer::View::sized(800.0, 560.0) };
        let scene = player.diagram(&view).unwrap();
        let title = scene.shapes().find_map(|shape| match shape {
            draw::scene::Shape::Text { text, .. } => Some(text.clone()),
            _ => None,
        });
        title.unwrap()
    };
    assert_eq!(title(None), "site");
    assert_eq!(title(Some("line-2")), "site", "the balancer is a part of it");
    assert_eq!(title(Some("line-4")), "apps");
}

/// In a long sheet, the picture says how many lines are left out, and it always shows the line that
/// the reader follows.
#[test]
fn a_long_sheet_leaves_lines_out() {
    let mut player = (capacity::ENTRY.open)(&link::parse("#/capacity").0).0;
    let text: String = (0..200)
        .map(|i| {
            format!(
                "l{i} = {} + 1..2 users\n",
                if i == 0 { "5 users".into() } else { format!("l{}", i - 1) }
            )
        })
        .collect();
    player.set_text(&text);
    while player.refine() {}

    let follow = player.parse_subject("line-100");
    let view = explainer::View { follow, ..explainer::View::sized(1200.0, 700.0) };
    let texts: Vec<String> = player
        .scene(&view)
        .shapes()
        .filter_map(|shape| match shape {
            draw::scene::Shape::Text { text, .. } => Some(text.clone()),
            _ => None,
        })
        .collect();
    assert!(
        texts.iter().any(|text| text.starts_with("and ") && text.ends_with(" more lines")),
        "{texts:?}"
    );
    assert!(texts.iter().any(|text| text == "l99"));
    assert!(player.annotated_text().notes[199].range.contains(" to "));
    assert!(player.data_missing_from_link().is_none());

    player.set_text(&text.repeat(4));
    assert!(player.data_missing_from_link().is_some_and(|words| words.contains("800 lines")));
    player.set_text(&text.repeat(11));
    assert!(player.annotated_text().notes.iter().any(|note| {
        note.error.as_ref().is_some_and(|fault| fault.why.contains("from here on are missing"))
    }));
}

/// A long chain of dependent ranges is sampled in a bounded number of batches, and the tornado
/// diagram's data is computed only once.
#[test]
fn long_chains_of_ranges_are_bounded() {
    let mut player = (capacity::ENTRY.open)(&link::parse("#/capacity").0).0;
    let text: String = (0..300)
        .map(|i| {
            format!(
                "l{i} = {} × 1..1.02\n",
                if i == 0 { "5 users".into() } else { format!("l{}", i - 1) }
            )
        })
        .collect();
    player.set_text(&text);
    let steps = std::iter::from_fn(|| player.refine().then_some(())).count();
    assert!(steps <= capacity::picture::samples::MOST_SLICES + 1, "{steps}");
    assert!(player.annotated_text().notes[299].range.contains(" to "));

    let data = import::Data { sheet: Some(text.into()) };
    let world =
        capacity::World::new(&<capacity::Settings as explainer::SettingsSchema>::new(), 0, &data);
    let swings = world.eval.tornado(299);
    assert_eq!(swings.len(), 60);
    assert!(world.eval.compares_all_ranges(9) && !world.eval.compares_all_ranges(299));
    assert!(std::rc::Rc::ptr_eq(&swings, &world.clone().eval.tornado(299)), "once for a text");
}

/// Even if a sheet has only one line, its 90% range is shown after sampling, and `refine` reports
/// that there is something new to draw.
#[test]
fn a_single_range_is_shown() {
    let mut player = (capacity::ENTRY.open)(&link::parse("#/capacity").0).0;
    player.set_text("disk = 10..20 GB");
    let before = player.annotated_text();
    assert!(player.refine(), "there is something to see");

    while player.refine() {}
    assert!(
        before != player.annotated_text()
            && player.annotated_text().notes[0].range.contains(" to "),
        "{:?}",
        player.annotated_text()
    );
}

/// The line “1 Gbit/s in MB/s” has a result: 125 MB/s.
#[test]
fn a_number_in_another_unit_has_a_result() {
    let mut player = (capacity::ENTRY.open)(&link::parse("#/capacity").0).0;
    player.set_text("line = 1 Gbit/s in MB/s\nram = 64 GiB in GB\ncopies = 3");
    let results: Vec<String> = player
        .annotated_text()
        .notes
        .iter()
        .map(|note| note.result.replace('\u{a0}', " "))
        .collect();
    assert_eq!(results, ["125 MB/s", "68.72 GB", ""]);
}

/// The value of a hidden line, and the values that depend on it, are nowhere on the page until the
/// line is shown.
#[test]
fn hidden_values_are_nowhere_on_the_page() {
    let mut player = (capacity::ENTRY.open)(&link::parse("#/capacity").0).0;
    let all_texts = |player: &mut dyn explainer::Player| {
        while player.refine() {}
        let parts = explainer::Parts::ALL.with_buttons(player.parts());
        let view = explainer::View { parts, ..explainer::View::sized(800.0, 560.0) };
        let scenes = [player.scene(&view), player.diagram(&view).unwrap()];
        let mut all = format!(
            "{:?} {:?} {:?}",
            player.annotated_text().notes,
            player.readouts(),
            player.action_buttons()
        );
        all += &format!("{:?} {:?} {}", player.events(), player.checks(), player.describe());
        for subject in player.followable() {
            all += &format!(
                "{:?} {:?}",
                player.describe_subject(subject),
                player.subject_state(subject)
            );
        }
        for shape in scenes.iter().flat_map(|scene| scene.shapes()) {
            all += &format!("{shape:?}");
        }
        for line in 0..player.annotated_text().notes.len() {
            all += &format!("{:?}", player.line_details(line));
        }
        all.replace('\u{a0}', " ").replace("\\u{a0}", " ")
    };

    let values = ["30 TB/day", "54.75 PB", "54.8 PB", "109.5 PB"];
    let before = all_texts(&mut *player);
    assert!(values.iter().all(|value| before.contains(value)));

    player.act("hide(media)").unwrap();
    let hidden = all_texts(&mut *player);
    for value in values {
        assert!(!hidden.contains(value), "{value} in {hidden}");
    }
    assert!(player.act("hide(stored)").is_err() && player.act("show(peak)").is_err());
    player.act("show(five_years)").unwrap();
    assert!(player.events().last().unwrap().head.contains("54.8"));
    let after = all_texts(&mut *player);
    assert!(values.iter().all(|value| after.contains(value)));
}

#[test]
fn a_warning_has_a_kind() {
    let warnings =
        classified_warnings(&Sheet::read("disk = 5 Gb\ncrowd = 90 billion users\nrest = 1 - 2"));
    let kinds: Vec<_> = warnings.into_iter().map(|(_, kind, _)| kind).collect();
    assert_eq!(kinds, [WarningKind::ReadAsBits, WarningKind::UnusuallyHigh, WarningKind::Other]);
}
