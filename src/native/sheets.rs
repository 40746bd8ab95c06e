//! Benchmarks of the capacity calculator: reading, drawing and sampling a long sheet.

use super::{RUNS, Row, median, ms};
use estimate::{Sampler, Sheet, tornado};
use explainer::{Player, View};
use moving_parts::explainers::find;
use std::rc::Rc;

/// Generates a calculator sheet in which each line has a range of values and refers to three
/// earlier lines.
fn text(lines: usize) -> String {
    let line = |i: usize| match i {
        0..3 => format!("line_{i} = 10..{} M users\n", 20 + i),
        _ => format!(
            "line_{i} = (line_{} + line_{} × 2..3) / 1.5..15 + line_{} × 10%\n",
            i - 1,
            i - 2,
            i - 3
        ),
    };
    (0..lines).map(line).collect()
}

pub fn run(rows: &mut Vec<Row>) {
    let text = text(200);
    let mut row = |name: &str, value: f64| rows.push(Row { name: name.into(), value, unit: "ms" });
    row(
        "capacity sheet of 200 lines with ranges: read",
        median((0..RUNS).map(|_| ms(|| Sheet::read(&text))).collect()),
    );
    let sheet = Rc::new(Sheet::read(&text));
    let sampled = || {
        let mut sampler = Sampler::new(sheet.clone(), 10_000, 7);
        while sampler.step() {}
        sampler.spread(199)
    };
    row("capacity sheet: 10,000 samples", median((0..RUNS).map(|_| ms(sampled)).collect()));
    row(
        "capacity sheet: which input matters most for the last line",
        median((0..RUNS).map(|_| ms(|| tornado(&sheet, 199))).collect()),
    );
    let Some(entry) = find("capacity") else { return };
    let mut player = (entry.open)(&link::parse("#/capacity").0).0;
    let typed = (0..RUNS as u64).map(|i| {
        // Measures a keystroke, together with everything that the page computes after it.
        let text = format!("{text}# {i}");
        ms(|| {
            player.set_text(&text);
            (
                player.annotated_text(),
                player.readouts(),
                player.checks(),
                player.action_buttons(),
                player.scene(&View::sized(815.0, 560.0)),
            )
        })
    });
    row("capacity sheet: everything after a keystroke", median(typed.collect()));
    let mut part = |name: &str, work: &mut dyn FnMut(&mut dyn Player, u64)| {
        let all = (0..RUNS as u64).map(|i| {
            // Each round changes a number in the sheet's first line, as a keystroke would.
            player.set_text(&text.replacen("20 M", &format!("{} M", 30 + i), 1));
            ms(|| work(&mut *player, i))
        });
        rows.push(Row {
            name: format!("capacity sheet: after a keystroke, {name}"),
            value: median(all.collect()),
            unit: "ms",
        });
    };
    part("reading the text", &mut |player, i| player.set_text(&format!("{text}# {i}")));
    part("the page", &mut |player, _| drop(player.annotated_text()));
    part("readouts and checks", &mut |player, _| drop((player.readouts(), player.checks())));
    part("offers", &mut |player, _| drop(player.action_buttons()));
    part("the picture", &mut |player, _| drop(player.scene(&View::sized(815.0, 560.0))));
    part("the diagram", &mut |player, _| drop(player.diagram(&View::sized(815.0, 560.0))));
    let mut row = |name: &str, value: f64| rows.push(Row { name: name.into(), value, unit: "ms" });
    let mut sampled = |text: &dyn Fn(u64) -> String| {
        let all = (0..RUNS as u64).map(|i| {
            player.set_text(&text(i));
            ms(|| while player.refine() {})
        });
        median(all.collect())
    };
    row(
        "capacity sheet: sampling after a change in the first line",
        sampled(&|i| text.replacen("20 M", &format!("{} M", 30 + i), 1)),
    );
    row(
        "capacity sheet: sampling after a change in the last line",
        sampled(&|i| format!("{}{i}%", text.trim_end().trim_end_matches("0%"))),
    );
    row(
        "capacity sheet: sampling after a change in a comment",
        sampled(&|i| format!("{text}# {i}")),
    );
    player.set_text(&text.replacen("20 M", "99 M", 1));
    let longest = std::iter::from_fn(|| {
        let mut more = true;
        let took = ms(|| more = player.refine());
        more.then_some(took)
    });
    row("capacity sheet: longest slice of sampling", longest.fold(0.0, f64::max));
}
