//! Compares capacity sheets with published estimates, and checks that no text makes a sheet panic.

use super::runs;
use estimate::availability::{self, Block, DAY, MONTH, WEEK, YEAR};
use estimate::{
    Sampler, Sheet, plausibility_warnings, show, shown as show_line, solve, tornado, working,
};
use proptest::prelude::*;
use serde_json::Value;
use testkit::Json;

fn parse_json(text: &str) -> Value {
    serde_json::from_str(text).expect("a file of truth")
}

/// Whether `a` differs from `b` by at most the share `within`.
fn is_close(a: f64, b: f64, within: f64) -> bool {
    (a - b).abs() <= b.abs() * within
}

/// Puts `v_` before each name in a formula, because a sheet would read some names as units.
fn with_prefixed_names(formula: &str) -> String {
    let mut out = String::new();
    let mut before = ' ';
    for (i, c) in formula.char_indices() {
        let name = c.is_alphabetic() || c == '_';
        if name && !before.is_alphanumeric() && before != '_' && !formula[i..].starts_with("ceil(")
        {
            out.push_str("v_");
        }
        out.push(c);
        before = c;
    }
    out
}

#[test]
fn published_estimates_are_reproduced() {
    let cases = parse_json(include_str!("truth/capacity_cases.json"));
    let mut seen = 0;
    for case in cases.list("cases") {
        let mut sheet = String::new();
        for (name, value) in case.object("inputs") {
            sheet += &format!("v_{name} = {value}\n");
        }
        let outputs = case.list("outputs");
        for output in outputs {
            let formula = with_prefixed_names(output.text("formula"));
            sheet += &format!("v_{} = {formula}\n", output.text("name"));
        }

        // Each result must be exact, and as near to the printed figure as the source's rounding
        // allows.
        let sheet = Sheet::read(&sheet);
        for output in outputs {
            let name = output.text("name");
            let line = sheet.find(&format!("v_{name}")).expect("a line");
            let Some(outcome) = sheet.outcome(line) else {
                panic!("{name}: {:?}", sheet.lines[line].outcome)
            };
            assert!(
                is_close(outcome.value, output.f64("exact"), 1e-12),
                "{}: {name} = {}",
                case["id"],
                outcome.value
            );
            let off = output.f64("rel_diff").abs() + 1e-9;
            assert!(
                is_close(output.f64("published"), outcome.value, off * 1.1),
                "{}: {name}",
                case["id"]
            );
            seen += 1;
        }
    }
    assert!(seen >= 30, "{seen}");
    runs::agrees(
        "results of published estimates: their sources, when a sheet computes each from the \
         source’s inputs and formula; the known gap between the printed and the exact result is \
         allowed",
        seen,
    );
}

#[test]
fn downtime_of_nines() {
    let truth = parse_json(include_str!("truth/availability.json"));
    for row in truth.list("nines") {
        let downtime = row.f64("unavailability");
        let wanted = &row["downtime_s"];
        for (period, seconds) in [
            (YEAR, &wanted["gregorian_365.2425d"]["year"]),
            (MONTH, &wanted["gregorian_365.2425d"]["month"]),
        ] {
            assert!(is_close(downtime * period, seconds.to::<f64>(), 1e-9), "{row}");
        }
        assert!(
            is_close(downtime * WEEK, wanted.f64("week"), 1e-9)
                && is_close(downtime * DAY, wanted.f64("day"), 1e-9)
        );
    }
    for row in truth.list("combinations") {
        let part = |percent: &Value| {
            let up: f64 = percent.to::<&str>().parse().expect("a number");
            Block::Part((100.0 - up) / 100.0)
        };
        let block = match row["kind"].as_str() {
            Some("k_of_n") => {
                let n = row.usize("n");
                Block::Of(row.usize("k"), vec![part(&row["component_pct"]); n])
            }
            kind => {
                let parts = row.list("components_pct").iter().map(part).collect();
                if kind == Some("series") { Block::Series(parts) } else { Block::Parallel(parts) }
            }
        };
        assert!(
            is_close(block.downtime(), row.f64("unavailability"), 1e-9),
            "{row}: {}",
            block.downtime()
        );
    }
    for row in truth.list("mtbf_mttr") {
        let downtime = availability::down_of(row.f64("mtbf_h"), row.f64("mttr_h"));
        assert!(is_close(1.0 - downtime, row.f64("availability"), 1e-12), "{row}");
    }
}

#[test]
fn availability_in_a_sheet_loses_no_digits() {
    let truth = parse_json(include_str!("truth/availability.json"));
    let mut seen = 0;
    for row in truth.list("combinations") {
        let parts: Vec<String> = match row["kind"].as_str() {
            Some("k_of_n") => {
                let part = format!("{}%", row.text("component_pct"));
                vec![part; row.usize("n")]
            }
            _ => row.list_of::<&str>("components_pct").iter().map(|p| format!("{p}%")).collect(),
        };
        let call = match row["kind"].as_str() {
            Some("k_of_n") => format!("of({}; ", row["k"]),
            Some("series") => "series(".to_string(),
            _ => "parallel(".to_string(),
        };
        // The availability `a` passes through a second line, `x`. That line must not round it, or
        // the downtime would be wrong.
        let sheet = Sheet::read(&format!(
            "a = {call}{})\nx = series(a)\ngone = downtime(x)",
            parts.join("; ")
        ));
        let line = sheet.find("gone").expect("gone");
        let found = sheet.outcome(line).unwrap_or_else(|| panic!("{row}: {:?}", sheet.lines)).value;
        assert!(is_close(found, row.f64("unavailability"), 1e-9), "{row}: {found}");
        seen += 1;
    }
    for row in truth.list("mtbf_mttr") {
        let sheet = Sheet::read(&format!("a = up({} h; {} h)", row["mtbf_h"], row["mttr_h"]));
        assert!(
            is_close(sheet.outcome(0).expect("a value").value, row.f64("availability"), 1e-12),
            "{row}"
        );
    }
    assert!(seen > 3);
}

#[test]
fn availability_says_what_is_wrong() {
    for (text, why) in [
        ("a = series(5 MB)", "not bytes"),
        ("a = series(120%)", "at least 0%"),
        ("a = nines(100%)", "below 100%"),
        ("a = of(1.5; 99%; 99%)", "from 0 to 100%"),
        ("a = up(5; 3 h)", "two times"),
        ("a = up(1000 h)", "time to repair"),
        ("a = downtime(3 users)", "plain number"),
    ] {
        let sheet = Sheet::read(text);
        let Some(Some(Err(fault))) = sheet.lines.first().map(|line| line.outcome.clone()) else {
            panic!("{text}")
        };
        assert!(fault.why.contains(why), "{text}: {}", fault.why);
    }
    let shown = |text: &str| {
        let sheet = Sheet::read(text);
        show_line(&sheet, sheet.lines.len() - 1)
            .map(|shown| shown.text().replace('\u{a0}', " "))
            .expect("a value")
    };
    assert_eq!(shown("a = parallel(99.5%; 99.5%)"), "99.9975%");
    assert_eq!(shown("a = series(99.9%; 99.9%)"), "99.8%");
    assert_eq!(shown("a = downtime(99.9%) in min/month"), "43.8 min/month");
    assert_eq!(shown("a = 99.995%"), "99.995%");
    assert_eq!(shown("a = nines(99.95%)"), "3.301");
}

/// Random texts of words that occur in sheets, and of some that do not.
fn random_sheet() -> impl Strategy<Value = String> {
    let word = prop::sample::select(vec![
        "users", "a", "x", "=", " = ", "300 M", "5", "1e9", "50..80", "..", "MB", "/day", " per ",
        "in", " in ", "+", "-", "×", "/", "^", "(", ")", "ceil(", "min(", ",", "%", "$", "#", "\n",
        " ", "🙂", "é", "10^400", "0", "1,000", "_", "Gbps", "digits(", "series(", "of(", "nines(",
        "99.9%", ";", "up(", "h",
    ]);
    prop::collection::vec(word, 0..40).prop_map(|words| words.concat())
}

proptest! {
    #[test]
    fn no_text_panics(text in prop_oneof![random_sheet(), "\\PC{0,200}"]) {
        let sheet = Sheet::read(&text);
        for (i, line) in sheet.lines.iter().enumerate() {
            if let Some(Err(fault)) = &line.outcome {
                let text = &line.text;
                let is_inside = fault.from <= fault.to && fault.to <= text.len();
                let splits_no_letter =
                    text.is_char_boundary(fault.from) && text.is_char_boundary(fault.to);
                prop_assert!(is_inside && splits_no_letter, "{:?} {:?}", text, fault);
                prop_assert!(!fault.why.is_empty());
            }
            if let Some(outcome) = sheet.outcome(i) {
                prop_assert!(!show(outcome.value, &outcome.dim).text().is_empty());
            }
            let _ = (working(&sheet, i), tornado(&sheet, i), solve(&sheet, i, 1.0, 0));
        }
        let _ = plausibility_warnings(&sheet);
        let mut sampler = Sampler::new(std::rc::Rc::new(sheet), 16, 7);
        while sampler.step() {}
    }

    /// A result stays the same if its inputs are written in other units, or if the lines are in
    /// another order.
    #[test]
    fn units_and_order_do_not_matter(
        users in 1u32..1_000_000,
        posts in 1u32..1000,
        size in 1u32..100_000,
    ) {
        let lines = [
            format!("crowd = {users} users"),
            format!("rate = crowd × {posts} posts/user/day"),
            format!("daily = rate × {size} B/post × 1 day"),
        ];
        let exact = f64::from(users) * f64::from(posts) * f64::from(size);
        for order in [[0, 1, 2], [2, 1, 0], [1, 0, 2]] {
            let text: Vec<&str> = order.iter().map(|i| lines[*i].as_str()).collect();
            let sheet = Sheet::read(&text.join("\n"));
            let line = sheet.find("daily").expect("daily");
            prop_assert!(is_close(sheet.outcome(line).expect("a value").value, exact, 1e-12));
        }

let size_in_bits = u64::from(size) * 8;
        let text = format!("x = {users} users × {posts} posts/user × {size_in_bits} bit/post");
        let bits = Sheet::read(&text);
        prop_assert!(is_close(bits.outcome(0).expect("a value").value, exact, 1e-12));
    }

    /// The input that `solve` finds leads to the wanted result.
    #[test]
    fn solving_and_calculating_agree(
        a in 1u32..1000,
        per in 1u32..1000,
        wanted in 1u32..1_000_000,
    ) {
        let sheet = Sheet::read(&format!("a = {a} users\nload = a × {per} requests/user"));
        let found = solve(&sheet, 1, f64::from(wanted), 0).expect("it rises");
        prop_assert!(is_close(found * f64::from(per), f64::from(wanted), 1e-9));
    }
}
