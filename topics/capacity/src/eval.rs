//! The results of a sheet: each line's value as a number and as text, its warnings, and how it
//! compares with a published figure. Lines are addressed by their index. Other modules add methods
//! to `Eval`, such as `quantity.rs` for what a line measures.

use crate::bottleneck::round_up;
use crate::impossible::ImpossibleRatio;
use crate::names::Wording;
use crate::picture::plan::{self, Panel};
use crate::presets::Preset;
use crate::prices::PriceList;
use crate::quantity::Quantity;
use estimate::{Claim, Expr, Kind, Published, Rough, Sheet, Swing, Unused, WarningKind};
use sim::digest;
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

/// Everything that is computed from the text of the sheet.
pub struct Eval {
    pub sheet: Rc<Sheet>,
    pub prices: PriceList,
    pub wording: Rc<Wording>,
    /// For each line, the reason why its value is implausible. `None`: the value is plausible.
    pub doubts: Vec<Option<String>>,
    pub impossible_ratio: Option<ImpossibleRatio>,
    /// For each line, the check of a result that it states itself, as in `2 × 3 GB = 6 GB`.
    pub claims: Vec<Option<Claim>>,
    pub has_claims: bool,
    /// For each line, the published figure with which its result is compared.
    pub published: Vec<Option<Published>>,
    /// The number of published values that no longer apply because the user has changed their
    /// inputs.
    pub changed: usize,
    /// Each line's result as estimated by mental arithmetic with rounded numbers. Computed lazily.
    rough: OnceCell<Vec<Option<Rough>>>,
    panels: OnceCell<Vec<Panel>>,
    /// For each line, the indices of the lines that refer to it.
    pub used_by: Vec<Vec<usize>>,
    /// For each line whether it is an input that no line uses.
    pub unused_inputs: Vec<Option<Unused>>,
    /// The latest result of `tornado`, with the line for which it was computed.
    swings: RefCell<(usize, Rc<Vec<Swing>>)>,
    /// For each line whether its value is hidden.
    pub hidden: Vec<bool>,
    /// For each line whether it belongs to a preset's database, which only an order of machines
    /// shows.
    pub is_for_order: Vec<bool>,
    /// A digest of the sheet’s text and its price list.
    pub revision: u64,
}

impl Eval {
    /// Parses and evaluates a sheet. `preset` is the example that it was made from.
    pub fn new(text: &str, preset: Preset, prices: PriceList, hidden_names: &[String]) -> Eval {
        let (sheet, claims) = Sheet::read_with_prices(text, &prices.prices());
        let used_by = users_of_lines(&sheet);
        let hidden = hidden_lines(&sheet, &used_by, hidden_names);
        let doubts = warnings(&sheet, &claims);
        let mut published: Vec<Option<Published>> = (0..sheet.lines.len())
            .map(|line| figure_to_compare(&sheet, line, claims[line].as_ref()))
            .collect();
        let changed = remove_outdated_figures(&sheet, text, preset.text(prices), &mut published);
        let swings = RefCell::new((usize::MAX, Rc::new(Vec::new())));

        let is_of_database =
            |name: &str| name.starts_with("database_") && preset.find_name(prices, name).is_some();
        let is_for_order = sheet
            .lines
            .iter()
            .map(|line| line.name.as_deref().is_some_and(is_of_database))
            .collect();

        let mut eval = Eval {
            unused_inputs: sheet.unused_inputs(&claims),
            sheet: Rc::new(sheet),
            prices,
            wording: Rc::default(),
            doubts,
            impossible_ratio: None,
            has_claims: claims.iter().any(Option::is_some),
            claims,
            published,
            changed,
            rough: OnceCell::new(),
            panels: OnceCell::new(),
            used_by,
            swings,
            hidden,
            is_for_order,
            revision: digest(text).wrapping_add(prices as u64).max(1),
        };
        eval.mark_impossible_ratio();
        eval
    }

    /// The same results in other words. The panels are planned again, because their icons depend
    /// on the wording.
    pub fn with_wording(self, wording: Wording) -> Eval {
        Eval { wording: Rc::new(wording), panels: OnceCell::new(), ..self }
    }

    /// A line's result as estimated by mental arithmetic with rounded numbers.
    pub fn rough(&self, line: usize) -> Option<Rough> {
        self.rough.get_or_init(|| estimate::roughly(&self.sheet)).get(line).copied().flatten()
    }

    /// The ranges that the result of a line depends on, the most important first. The latest answer
    /// is cached, because each frame asks for it.
    pub fn tornado(&self, line: usize) -> Rc<Vec<Swing>> {
        let (cached_line, swings) = &mut *self.swings.borrow_mut();
        if *cached_line != line {
            *cached_line = line;
            *swings = Rc::new(estimate::tornado(&self.sheet, line));
        }
        swings.clone()
    }

    /// Whether `tornado` covers every range that the result of a line depends on.
    pub fn compares_all_ranges(&self, line: usize) -> bool {
        let sources = self.sheet.dependencies(line);
        let literals = sources.iter().flat_map(|source| self.sheet.literals_of(*source));
        literals.filter(|(_, literal)| literal.is_range()).count() <= estimate::MOST_RANGES
    }

    /// Whether a line is an input: only a number or a range, not a calculation.
    pub fn is_input(&self, line: usize) -> bool {
        let parsed = self.sheet.lines.get(line).and_then(|line| line.parsed.as_ref());
        parsed.is_some_and(|parsed| matches!(parsed.expr.kind, Kind::Literal(_)))
    }

    /// The text of a line that is only a range, such as “50..80 million users”.
    pub fn ranged_input(&self, line: usize) -> Option<String> {
        match &self.sheet.lines.get(line)?.parsed.as_ref()?.expr.kind {
            Kind::Literal(literal) if literal.is_range() => Some(self.literal_text(literal)),
            _ => None,
        }
    }

    pub fn literal_text(&self, literal: &estimate::Literal) -> String {
        self.wording.shown(&estimate::literal_text(literal).text())
    }

    /// The calculated lines that no other line uses. If there are none: all calculated lines.
    pub fn results(&self) -> Vec<usize> {
        let is_calculated = |line: &usize| {
            self.sheet.outcome(*line).is_some() && !self.is_input(*line) && self.named(*line)
        };
        let all: Vec<usize> = (0..self.sheet.lines.len())
            .filter(|line| is_calculated(line) && !self.is_for_order[*line])
            .collect();
        let last: Vec<usize> =
            all.iter().copied().filter(|line| self.used_by[*line].is_empty()).collect();
        if last.is_empty() { all } else { last }
    }

    /// The parts of the picture: which lines are drawn, and as what.
    pub fn panels(&self) -> &[Panel] {
        self.panels.get_or_init(|| plan::panels(self))
    }

    /// Whether a line has a value that may be shown.
    pub fn is_known(&self, line: usize) -> bool {
        self.sheet.outcome(line).is_some() && !self.hidden[line] && !self.is_impossible(line)
    }

    /// A line's value in base units, or 0 if it has none.
    pub fn number(&self, line: usize) -> f64 {
        self.sheet.outcome(line).map_or(0.0, |outcome| outcome.value)
    }

    /// The line with the largest value.
    pub fn largest(&self, lines: &[usize]) -> Option<usize> {
        lines.iter().copied().max_by(|a, b| self.number(*a).total_cmp(&self.number(*b)))
    }

    /// Whether two lines have values whose units can be compared.
    pub fn is_comparable(&self, one: usize, other: usize) -> bool {
        self.sheet
            .outcome(one)
            .zip(self.sheet.outcome(other))
            .is_some_and(|(a, b)| a.dim.is_comparable_to(&b.dim))
    }

    /// Writes any value as this line would show it.
    pub fn in_unit_of(&self, line: usize, value: f64) -> String {
        estimate::shown_as(&self.sheet, line, value)
            .map(|shown| self.wording.shown(&shown.text()))
            .unwrap_or_default()
    }

    /// The calculation of a line that has a value.
    pub fn expression(&self, line: usize) -> Option<&Expr> {
        self.sheet
            .outcome(line)
            .and(self.sheet.lines.get(line)?.parsed.as_ref())
            .map(|parsed| &parsed.expr)
    }

    /// The lines that this one refers to.
    pub fn uses(&self, line: usize) -> &[usize] {
        self.sheet.lines.get(line).map_or(&[], |line| &line.uses)
    }

    pub fn named(&self, line: usize) -> bool {
        self.sheet.lines.get(line).is_some_and(|line| line.name.is_some())
    }

    /// Like `in_unit_of`, but with the three digits that an estimate deserves.
    pub fn rounded(&self, line: usize, value: f64) -> String {
        estimate::shown_briefly(&self.sheet, line, value)
            .map(|shown| self.wording.shown(&shown.text()))
            .unwrap_or_default()
    }

    /// Like `precise_value`, but results are rounded, except for whole machines and numbers without
    /// a unit.
    pub fn value(&self, line: usize) -> String {
        let number = self.number(line);
        let is_exact = match self.quantity(line) {
            Quantity::Machines => libm::floor(number) == number,
            quantity => quantity == Quantity::Plain,
        };
        if is_exact || self.is_input(line) || !self.is_known(line) {
            self.precise_value(line)
        } else {
            self.rounded(line, number)
        }
    }

    /// The value of a line with its unit. If the line has a mistake, a description of the mistake;
    /// if the value is hidden, “?”.
    pub fn precise_value(&self, line: usize) -> String {
        if self.hidden.get(line) == Some(&true) {
            return "?".into();
        }
        match estimate::shown(&self.sheet, line) {
            Some(shown) => self.wording.shown(&shown.text()),
            None => match self.sheet.lines.get(line).map(|line| &line.outcome) {
                Some(Some(Err(fault))) => fault.why.clone(),
                _ => String::new(),
            },
        }
    }

    /// Like `value`, but shows both bounds if the line is a range literal.
    pub fn value_or_range(&self, line: usize) -> String {
        let is_hidden = self.hidden.get(line) == Some(&true);
        match self.ranged_input(line) {
            Some(ends) if !is_hidden => ends.replace("..", "–"),
            _ => self.value(line),
        }
    }

    /// The whole machines that a line calls for, if it calculates a fraction.
    pub fn whole_machines(&self, line: usize) -> Option<String> {
        let is_need = self.quantity(line) == Quantity::Machines
            && !self.is_input(line)
            && !self.is_called(line, &["share"]);
        let need = self.number(line);
        let whole = round_up(need);
        if is_need && self.is_known(line) && need > 0.0 && whole > need {
            Some(self.in_unit_of(line, whole))
        } else {
            None
        }
    }

    /// Like `value_or_range`, but with whole machines.
    pub fn drawn_value(&self, line: usize) -> String {
        self.whole_machines(line).unwrap_or_else(|| self.value_or_range(line))
    }

    /// A line's numeric value in a fixed unit, which is not rescaled as the value grows or shrinks.
    pub fn figure(&self, line: usize) -> Option<f64> {
        let outcome = self.sheet.outcome(line)?;
        let parsed = self.sheet.lines.get(line)?.parsed.as_ref()?;
        Some(match (&parsed.shown_in, &parsed.expr.kind) {
            (Some(unit), _) => outcome.value / unit.factor,
            (None, _) if outcome.downtime.is_some() => outcome.value * 100.0,
            (None, Kind::Literal(literal)) if literal.percent => outcome.value * 100.0,
            (None, Kind::Literal(literal)) => outcome.value / literal.unit.factor,
            _ => outcome.value,
        })
    }

    /// All mistakes in the sheet, each with its line.
    pub fn faults(&self) -> Vec<(usize, &str)> {
        let all = self.sheet.lines.iter().enumerate();
        all.filter_map(|(index, line)| {
            Some((index, line.outcome.as_ref()?.as_ref().err()?.why.as_str()))
        })
        .collect()
    }
}

/// For each line, the lines that refer to it.
fn users_of_lines(sheet: &Sheet) -> Vec<Vec<usize>> {
    let mut used_by: Vec<_> = sheet.lines.iter().map(|line| line.users.clone()).collect();
    used_by.iter_mut().for_each(Vec::dedup);
    used_by
}

/// For each line whether it is hidden. A hidden line also hides all lines that depend on it,
/// because their values would reveal the hidden value.
fn hidden_lines(sheet: &Sheet, used_by: &[Vec<usize>], hidden_names: &[String]) -> Vec<bool> {
    let mut hidden = vec![false; sheet.lines.len()];
    let mut pending: Vec<usize> = hidden_names.iter().filter_map(|name| sheet.find(name)).collect();
    while let Some(line) = pending.pop() {
        if !hidden[line] {
            hidden[line] = true;
            pending.extend(&used_by[line]);
        }
    }
    hidden
}

/// For each line, why its value is implausible or its price is misapplied.
fn warnings(sheet: &Sheet, claims: &[Option<Claim>]) -> Vec<Option<String>> {
    let mut doubts = vec![None; sheet.lines.len()];
    for (line, kind, why) in estimate::classified_warnings(sheet) {
        // A checked claim settles a warning about units: it has given the line its unit, or the
        // ambiguous “b” is in the claim and not in the calculation.
        let is_about_claim =
            kind == WarningKind::ReadAsBits && !sheet.lines[line].calculation().contains('b');
        let is_settled = claims[line]
            .as_ref()
            .is_some_and(|claim| claim.lends_unit || (is_about_claim && !claim.results.is_empty()));
        if !is_settled || kind == WarningKind::UnusuallyHigh {
            doubts[line] = Some(why);
        }
    }
    for (line, doubt) in doubts.iter_mut().enumerate() {
        if let Some(why) = sheet.doubt_about_prices(line) {
            *doubt = Some(why.into());
        }
    }
    doubts
}

/// The figure that a line's result is compared with: its own claim if the claim is wrong, or else a
/// `# published:` comment.
fn figure_to_compare(sheet: &Sheet, line: usize, claim: Option<&Claim>) -> Option<Published> {
    let found = estimate::published(sheet, line);
    let Some(said) = claim.map(|claim| claim.doubts.join("; ")).filter(|said| !said.is_empty())
    else {
        return found.filter(|found| found.agrees || claim.is_none());
    };
    let (value, text) = found
        .filter(|found| !found.agrees)
        .map_or((0.0, said.clone()), |found| (found.value, found.text));
    Some(Published { value, text, said, times: f64::NAN, remark: String::new(), agrees: false })
}

/// Removes the published figures of lines that the reader has changed, or that depend on a changed
/// line. Returns how many figures it has removed.
fn remove_outdated_figures(
    sheet: &Sheet,
    text: &str,
    example: &str,
    published: &mut [Option<Published>],
) -> usize {
    if text == example {
        return 0;
    }

    // A figure is outdated if it is still the example's, but a line that it depends on is not.
    let example_line = |name: &str| {
        example.lines().find(|line| line.split('=').next().is_some_and(|n| n.trim() == name))
    };
    let formula =
        |line: &str| line.split('#').next().unwrap_or("").split_whitespace().collect::<String>();
    let figure = |line: &str| Some(line.split_once('#')?.1.split(';').next()?.trim().to_string());
    let is_unchanged = |index: &usize| {
        let line = sheet.lines.get(*index);
        line.and_then(|line| {
            Some(formula(example_line(line.name.as_deref()?)?) == formula(&line.text))
        })
        .unwrap_or(false)
    };

    let mut removed = 0;
    for (index, found) in published.iter_mut().enumerate().filter(|(_, found)| found.is_some()) {
        let Some(line) = sheet.lines.get(index) else { continue };
        let is_of_preset = line
            .name
            .as_deref()
            .and_then(example_line)
            .is_some_and(|known| figure(known) == figure(&line.text));
        if is_of_preset
            && line.parts.result.is_none()
            && !sheet.dependencies(index).iter().all(is_unchanged)
        {
            *found = None;
            removed += 1;
        }
    }
    removed
}

/// Describes how a published figure compares with the value of its line.
pub fn compare_with_published(eval: &Eval, line: usize, found: &Published) -> String {
    let ours = eval.precise_value(line);
    let downtime = eval.sheet.outcome(line).is_some_and(|outcome| outcome.downtime.is_some());
    let remark =
        if found.remark.is_empty() { String::new() } else { format!(" ({})", found.remark) };
    let ratio = |times: f64| estimate::number::digits(libm::round(times * 100.0) / 100.0);
    let theirs = &found.said;
    let times = found.times;
    if eval.claims[line].is_some() {
        theirs.clone()
    } else if downtime || !times.is_finite() || times <= 0.0 {
        format!("{theirs}; here it is {ours}{remark}")
    } else if times >= 1.0 {
        format!("{theirs}; here it is {ours}, {} times as much{remark}", ratio(times))
    } else {
        format!("{theirs}, {} times as much as the {ours} here{remark}", ratio(1.0 / times))
    }
}

/// Calls `each` with the start and end offsets of every number in an expression, from left to
/// right.
pub fn literals(expr: &Expr, each: &mut dyn FnMut(usize, usize)) {
    match &expr.kind {
        Kind::Literal(_) => each(expr.from, expr.to),
        Kind::Name(_) => {}
        Kind::Negative(a) => literals(a, each),
        Kind::Add(a, b)
        | Kind::Sub(a, b)
        | Kind::Mul(a, b)
        | Kind::Div(a, b)
        | Kind::Power(a, b) => {
            literals(a, each);
            literals(b, each);
        }
        Kind::Call(_, given) => given.iter().for_each(|value| literals(value, each)),
    }
}
