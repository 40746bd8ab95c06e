//! The estimate as a table and as a design document. Both take their words from the readouts and
//! from the editor's notes, so that they state what the screen states.

use crate::bottleneck::Bottleneck;
use crate::formula::formula;
use crate::page::{self, SheetEditor};
use crate::picture::ViewCache;
use crate::quantity::Quantity;
use crate::readouts::order_readouts;
use crate::subjects;
use crate::world::World;
use explainer::{Calculator, Note, Readout, Table};

const HEAD: [&str; 8] = [
    "name",
    "line",
    "result",
    "range (90 of 100 samples)",
    "in your head",
    "working",
    "published",
    "remark",
];

fn ordered(world: &World) -> Vec<Readout> {
    world
        .order()
        .and_then(Result::ok)
        .map(|order| order_readouts(&order, &world.eval))
        .unwrap_or_default()
}

fn problem(note: &Note) -> Option<&str> {
    note.error.as_ref().map(|error| &*error.why).or(note.doubt.as_deref())
}

/// A row for each line that has a value or a note, and then the order. `None` if there is no row.
pub fn table(world: &World, view_cache: &ViewCache) -> Option<Table> {
    let eval = &*world.eval;
    let order = ordered(world);
    let mut rows = Vec::new();
    let mut add = |cells: [&str; HEAD.len()]| {
        rows.push(cells.map(|cell| cell.replace('\u{a0}', " ")).to_vec())
    };
    for (i, (text, note)) in
        world.text.lines().zip(SheetEditor.page(world, view_cache).notes).enumerate()
    {
        let value = eval.precise_value(i);
        if value.is_empty() && note.result.is_empty() && problem(&note).is_none() {
            continue;
        }
        let name = eval
            .sheet
            .lines
            .get(i)
            .and_then(|line| line.name.clone())
            .unwrap_or_else(|| subjects::word(i));
        let steps = if eval.is_known(i) {
            page::note_with_steps(world, view_cache, i)
        } else {
            Note::default()
        };
        let working: String = steps.working.iter().map(|piece| piece.text.as_str()).collect();
        let published =
            eval.published.get(i).and_then(Option::as_ref).map_or("", |found| &found.text);
        let whole_machines = eval.whole_machines(i).map(|whole| format!("rounded up: {whole}"));
        let remarks = [
            Some(&*note.result)
                .filter(|result| !result.is_empty() && eval.wording.shown(result) != value),
            whole_machines.as_deref(),
            if order.is_empty() { None } else { eval.beside_order(i) },
            problem(&note),
        ];
        let remark = remarks.into_iter().flatten().collect::<Vec<_>>().join("; ");
        let line = estimate::without_remark(text).trim();
        add([&name, line, &value, &note.range, &steps.rough, &working, published, &remark]);
    }
    if let Some(words) = world.order_in_words() {
        add(["order", "", "", "", "", "", "", &words]);
    }
    if let Some(notice) = eval.price_notice() {
        add(["prices", "", "", "", "", "", "", &notice.text()]);
    }
    for Readout { key, text, unit, label, .. } in order {
        add([key, "", &(text + unit), "", "", "", "", &label]);
    }
    let numeric_columns = &["result", "in your head", "published"];
    Some(Table { head: HEAD.map(String::from).to_vec(), rows, numeric_columns })
        .filter(|table| !table.rows.is_empty())
}

pub fn markdown(world: &World, view_cache: &ViewCache, notes: &[Note]) -> String {
    let eval = &*world.eval;
    let [mut verdicts, mut inputs, mut results, mut costs, mut problems] =
        [const { String::new() }; 5];
    if let Some(words) = world.order_in_words() {
        verdicts += &format!("\n{}\n", escaped(&words));
    }
    let order_row = |it: Readout| row([&it.key.replace('_', " "), &(it.text + it.unit), &it.label]);
    let order: String = ordered(world).into_iter().map(order_row).collect();
    for (i, (text, note)) in world.text.lines().zip(notes).enumerate() {
        let quantity = eval.quantity(i);
        if quantity == Quantity::Faulty {
            problems
                .extend(problem(note).map(|why| row([&link::shorten(text.trim()), "none", why])));
            continue;
        }
        let mut title = eval.title(i);
        let mut value = eval.drawn_value(i);
        problems.extend(problem(note).map(|why| row([&title, &value, why])));
        if !world.has_use_for(i) {
            continue;
        }
        if eval.is_input(i) {
            let remark = text.get(estimate::remark_at(text)..).unwrap_or_default();
            inputs += &row([&title, &value, remark.trim_start_matches(['#', '/', ' '])]);
            continue;
        }
        if let Some(bottleneck) = Bottleneck::of(eval, i).filter(|_| quantity == Quantity::Machines)
        {
            verdicts += &format!(
                "\n**Bare need: {}.** {}\n",
                escaped(&value),
                escaped(&bottleneck.explanation(eval))
            );
        }
        if eval.whole_machines(i).is_some() {
            value += &format!(", rounded up from {}", eval.value(i));
        }
        if let Some(spread) = view_cache.spread(eval, i).filter(|_| eval.is_known(i)) {
            value += &format!(" (90% range: {})", page::range(eval, i, spread));
        }
        if !order.is_empty() {
            title.extend(eval.beside_order(i).map(|scope| format!(", {scope}")));
        }
        let table = if quantity == Quantity::Money { &mut costs } else { &mut results };
        *table += &row([&title, &value, &formula(eval, i, &|_| false)]);
    }
    if let Some(notice) = eval.price_notice() {
        verdicts += &format!("\n{}\n", notice.text());
    }
    let mut text = format!("## Capacity estimate\n{verdicts}");
    for (heading, last_column, rows) in [
        ("Order", "meaning", order),
        ("Inputs", "remark", inputs),
        ("Results", "calculation", results),
        ("Cost", "calculation", costs),
        ("To check", "problem", problems),
    ] {
        if !rows.is_empty() {
            text += &format!(
                "\n### {heading}\n\n| name | value | {last_column} |\n| --- | ---: | --- |\n{rows}"
            );
        }
    }
    text.replace('\u{a0}', " ")
}

fn row(cells: [&str; 3]) -> String {
    format!("| {} |\n", cells.map(escaped).join(" | "))
}

fn escaped(text: &str) -> String {
    let mut out = String::new();
    for letter in text.chars() {
        if "\\|*`[<~".contains(letter) {
            out.push('\\');
        }
        out.push(letter);
    }
    out
}
