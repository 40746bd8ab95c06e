//! Builds the annotations shown beside each line in the sheet editor.

use crate::import::{self, Data};
use crate::picture::{self, ViewCache};
use crate::prices::PriceList;
use crate::settings::Settings;
use crate::subjects::SubjectKind;
use crate::subjects::line;
use crate::world::{Eval, World, compare_with_published};
use crate::{export, reading};
use draw::scene::Subject;
use estimate::{MOST_LINES, Shown, Spread, Unused, shown_as, shown_briefly};
use explainer::page::{Example, KnownName};
use explainer::{Calculator, Note, Page, ParseError, Piece, Table};

const HINT: &str = "Change a number, or add a line and use its name in other lines. Here you see \
                    how the current line is calculated.";

const UNUSED: &str = "no line uses this number: write its name in a calculation";
const UNUSED_BY_NAME: &str = "not used by name";

/// No preset has these names, so each example can be added to any of them.
const EXAMPLES: &[Example] = &[
    Example { label: "Per second", text: "api_load = 40 M requests/day in requests/s" },
    Example { label: "Storage", text: "log_storage = 50 GB/day × 2 years in TB" },
    Example { label: "Bandwidth", text: "streaming = 2000 viewers × 5 Mbit/s/viewer" },
    Example {
        label: "Servers",
        text: "api_servers = ceil(2500 requests/s / (300 requests/s/server))",
    },
    Example { label: "Headroom", text: "with_headroom = 8 TB + 25%" },
    Example { label: "A range", text: "profile_data = 2..5 M users × 20..50 kB/user in GB" },
];

/// Builds the annotation for line `i`. This runs for every line on each keystroke, so the
/// calculation steps are left to `note_with_steps`.
fn note(world: &World, i: usize, spread: Option<Spread>) -> Note {
    let eval = &world.eval;
    let mut note = Note::default();
    let Some(written) = eval.sheet.lines.get(i) else { return note };
    if let Some(Err(fault)) = &written.outcome {
        let word =
            written.text.get(fault.from..fault.to).filter(|word| eval.sheet.find(word).is_none());
        let needs_list = eval.prices == PriceList::Own
            && PriceList::Aws.rows().any(|row| Some(row.name) == word);
        let why = if needs_list {
            "choose a price list, or add a line with this name"
        } else {
            &fault.why
        };
        note.error = Some(ParseError { from: fault.from, to: fault.to, why: why.into() });
    }
    let words = estimate::without_remark(&written.text).trim_end();
    let is_heading =
        (words.ends_with(':') || written.parts.is_blank()) && !words.contains(char::is_numeric);
    if written.outcome.is_none() && words.contains(char::is_alphanumeric) && !is_heading {
        let claim = eval.claims[i].as_ref();
        note.result = if claim.is_some() { checked(eval, i, "") } else { "not judged".into() };
        note.doubt = claim.map(|it| it.doubts.join("; ")).filter(|it| !it.is_empty());
    }
    if note.error.is_none() && (written.outcome.is_some() || eval.claims[i].is_none()) {
        note.short = eval.sheet.role(i).unwrap_or_default();
        note.reading = note.short.clone();
    }
    note.subject = eval.named(i).then(|| line(i));
    let Some(outcome) = eval.sheet.outcome(i) else { return note };
    if eval.hidden[i] {
        note.result = eval.value(i);
        return note;
    }
    reading::add_to(&mut note, eval, i);
    note.doubt = eval.doubts.get(i).cloned().flatten();
    if let Some(found) =
        eval.published.get(i).and_then(|found| found.as_ref()).filter(|found| !found.agrees)
    {
        let more = compare_with_published(eval, i, found);
        note.doubt = Some(note.doubt.map_or(more.clone(), |doubt| format!("{doubt}. {more}")));
    }
    let is_last_quotient = i + 1 == eval.sheet.lines.len() && written.calculation().contains(" / ");
    if !is_last_quotient && let Some(unused) = world.unused(i) {
        return marked_as_unused(note, unused);
    }
    // A line that is only a number has no result to show, unless it is converted into another unit.
    let converted = written.parsed.as_ref().is_some_and(|parsed| parsed.shown_in.is_some());
    if eval.is_input(i) && !outcome.has_range && !converted {
        note.result = checked(eval, i, "");
        // An amount without a name is a question, such as `2^30 bytes`. So is a last line like
        // `qps = 1M / day`.
        if note.result.is_empty() && (written.name.is_none() || is_last_quotient) {
            note.result = estimate::count(outcome.value, &outcome.dim);
        }
        return note;
    }
    let Some(shown) = estimate::shown(&eval.sheet, i) else { return note };
    note.result = shown.text();
    if let Some(price) = eval.sheet.price(written.calculation().trim())
        && let Some(row) = eval.prices.rows().find(|row| row.name == price.name)
    {
        note.result = row.price.into();
    }
    let more = checked(eval, i, &shown.number);
    if !more.is_empty() {
        note.result += &format!(" ({more})");
    }
    // No range is shown if both of its ends are equal after rounding.
    let ends = spread.and_then(|spread| ends(eval, i, spread.low, spread.high));
    if let Some((low, high)) = ends.filter(|(low, high)| low != high) {
        note.range = range_text(&low, &high);
        note.short = short_range_text(shown.units, low, high);
    }
    note
}

/// The editor shows a warning beside its line only if there is no result, so each note has one of
/// the two.
fn marked_as_unused(mut note: Note, unused: Unused) -> Note {
    match unused {
        Unused::ByName => note.result = UNUSED_BY_NAME.into(),
        Unused::Entirely => {
            note.doubt =
                Some(note.doubt.map_or(UNUSED.into(), |doubt| format!("{UNUSED}. Also, {doubt}")));
        }
    }
    note
}

/// What the results that a line claims come to, apart from the number that is `shown` already.
fn checked(eval: &Eval, i: usize, shown: &str) -> String {
    let Some(claim) = &eval.claims[i] else {
        let line = &eval.sheet.lines[i];
        if line.parts.result.is_some() && eval.published[i].is_none() {
            return "claim not checked".into();
        }
        let later_cells = estimate::without_remark(&line.text)
            .get(line.parts.calculation.end..)
            .unwrap_or_default();
        if line.parts.result.is_none() && later_cells.contains(char::is_numeric) {
            return if shown.is_empty() { "not judged" } else { "rest not checked" }.into();
        }
        let is_among_claims = shown.is_empty() && eval.claims.iter().any(Option::is_some);
        return if is_among_claims { "as given" } else { "" }.into();
    };
    let last = claim.results.last().filter(|it| {
        let repeats = !shown.is_empty()
            && it.trim_start_matches(['$', '€']).starts_with(shown)
            && !it.contains(';');
        claim.doubts.is_empty() && !repeats
    });
    let unchecked = if claim.results.is_empty() && claim.doubts.is_empty() {
        "claim not checked"
    } else {
        "rest not checked"
    };
    last.map(String::as_str)
        .into_iter()
        .chain(claim.is_unchecked.then_some(unchecked))
        .collect::<Vec<_>>()
        .join("; ")
}

/// The note of a line with the steps of its calculation.
pub fn note_with_steps(world: &World, view_cache: &ViewCache, i: usize) -> Note {
    let eval = &world.eval;
    let mut note = note(world, i, view_cache.spread(eval, i));
    let has_lent_unit = || eval.claims[i].as_ref().is_some_and(|claim| claim.lends_unit);
    if note.result.is_empty()
        || note.result == UNUSED_BY_NAME
        || !eval.is_known(i)
        || has_lent_unit()
        || (note.result == checked(eval, i, "") && eval.is_input(i))
    {
        return note;
    }
    note.working = estimate::working(&eval.sheet, i)
        .into_iter()
        .map(|p| Piece { text: p.text, struck: p.struck })
        .collect();
    if let Some(rough) = eval.rough(i) {
        let text =
            shown_as(&eval.sheet, i, rough.value).map(|shown| shown.text()).unwrap_or_default();
        if text != note.result {
            note.rough = format!(
                "in your head {text}{}{}",
                if rough.with.is_empty() { "" } else { ", " },
                rough.with
            );
        }
    }
    note
}

/// The 90% range of a line, such as “2,900 to 4,100 posts/s”.
pub fn range(eval: &Eval, i: usize, spread: Spread) -> String {
    between(eval, i, spread.low, spread.high)
}

/// Writes two values of a line as a range. If both have the same unit, the unit is written only
/// once.
pub fn between(eval: &Eval, i: usize, low: f64, high: f64) -> String {
    ends(eval, i, low, high)
        .map(|(low, high)| eval.wording.shown(&range_text(&low, &high)))
        .unwrap_or_default()
}

fn ends(eval: &Eval, i: usize, low: f64, high: f64) -> Option<(Shown, Shown)> {
    shown_briefly(&eval.sheet, i, low).zip(shown_briefly(&eval.sheet, i, high))
}

fn range_text(low: &Shown, high: &Shown) -> String {
    let sign =
        low.units.first().filter(|unit| ["$", "€"].contains(&unit.0.as_str()) && unit.1 == 1);
    match low.units == high.units {
        true => format!("{}{} to {}", sign.map_or("", |unit| &unit.0), low.number, high.text()),
        false => format!("{} to {}", low.text(), high.text()),
    }
}

/// Formats a range compactly for display beside the result: “2,900–4,100”. Units that the result
/// shows already are left out, and “million” becomes “M”.
fn short_range_text(mut result: Vec<(String, i16)>, mut low: Shown, mut high: Shown) -> String {
    while result
        .last()
        .is_some_and(|unit| low.units.last() == Some(unit) && high.units.last() == Some(unit))
    {
        [&mut result, &mut low.units, &mut high.units]
            .into_iter()
            .for_each(|units| drop(units.pop()));
    }
    let prefix = |number: &str| {
        let text = number.replace(" million", "\u{a0}M").replace(" billion", "\u{a0}bn");
        text.replace(" trillion", "\u{a0}tn").replace('%', "\u{a0}%")
    };
    (low.number, high.number) = (prefix(&low.number), prefix(&high.number));
    // A unit or suffix such as “M” that both bounds share appears only on the upper bound. Currency
    // signs appear on both.
    if low.units == high.units {
        low.units.retain(|unit| ["$", "€"].contains(&unit.0.as_str()));
        if let (Some((number, a)), Some((_, b))) =
            (low.number.split_once('\u{a0}'), high.number.split_once('\u{a0}'))
        {
            low.number = if a == b { number.to_string() } else { low.number.clone() };
        }
    }
    let between = if low.number.starts_with('−') || high.number.starts_with('−') {
        " to "
    } else {
        "–"
    };
    [&low.text(), between, &high.text()].concat().replace("\u{a0}%", "%")
}

/// The index of the sheet line that `subject` identifies, or `None` for other subjects.
pub fn index(subject: Subject) -> Option<usize> {
    SubjectKind::Line.includes(subject).then_some(subject.id.checked_sub(1)? as usize)
}

pub struct SheetEditor;

impl Calculator<World> for SheetEditor {
    fn label(&self) -> &'static str {
        "Sheet"
    }

    fn is_collapsed(&self) -> bool {
        true
    }

    fn link_key(&self) -> &'static str {
        import::KEY
    }

    fn known_names(&self, world: &World, line: usize) -> Vec<KnownName> {
        let eval = &world.eval;
        let sheet = &eval.sheet;
        let mut would_be_circular: Vec<_> =
            (0..sheet.lines.len()).map(|other| other == line).collect();
        for &other in sheet.order() {
            would_be_circular[other] |=
                eval.uses(other).iter().any(|used| would_be_circular[*used]);
        }
        let usable = (0..sheet.lines.len())
            .filter(|other| !would_be_circular[*other] && sheet.outcome(*other).is_some());
        let variables = usable.filter_map(|other| {
            Some(KnownName {
                name: sheet.lines[other].name.clone()?,
                value: eval.value_or_range(other),
            })
        });
        let prices = eval.prices.rows().filter(|row| row.from.is_empty()).filter_map(|row| {
            let limit = if sheet.price(row.name)?.tiers.len() > 1 { "up to " } else { "" };
            Some(KnownName {
                name: row.name.into(),
                value: format!("{limit}{} ({})", row.price, row.product),
            })
        });
        variables.chain(prices).collect()
    }

    fn page(&self, world: &World, view_cache: &picture::ViewCache) -> Page {
        let eval = &world.eval;
        let mut notes: Vec<Note> = (0..eval.sheet.lines.len())
            .map(|i| note(world, i, view_cache.spread(eval, i)))
            .collect();
        let lines = world.text.split('\n').count();
        // If the sheet exceeds the line limit, adds a note to the first ignored line.
        if eval.sheet.lines.len() == MOST_LINES && world.text.lines().count() > MOST_LINES {
            let why = format!(
                "a sheet has {MOST_LINES} lines at most: remove some, because this line and those \
                 below are not read"
            );
            let to = world.text.lines().nth(MOST_LINES).map_or(0, str::len);
            notes.push(Note { error: Some(ParseError { from: 0, to, why }), ..Note::default() });
        }
        notes.resize(lines.max(notes.len()), Note::default());
        let markdown = export::markdown(world, view_cache, &notes);
        Page {
            text: world.text.to_string(),
            notes,
            hint: if world.plan.is_some() { crate::order::HINT } else { HINT },
            copies: vec![("Copy as Markdown", markdown)],
            examples: EXAMPLES,
            total: None,
        }
    }

    fn line_details(
        &self,
        world: &World,
        view_cache: &picture::ViewCache,
        line: usize,
    ) -> Option<Note> {
        Some(note_with_steps(world, view_cache, line))
    }

    /// Keeps the text as the reader’s own sheet, unless it is equal to the preset.
    fn write(&self, settings: &Settings, data: &mut Data, text: &str) {
        data.write(settings.preset.text(settings.prices), text);
    }

    fn refine(&self, world: &World, view_cache: &mut picture::ViewCache) -> bool {
        view_cache.refine(&world.eval)
    }

    fn table(&self, world: &World, view_cache: &picture::ViewCache) -> Option<Table> {
        export::table(world, view_cache)
    }
}
