//! The sheet with its results, and the changes that actions make to it.

use crate::Settings;
use crate::bottleneck::round_up;
use crate::import::Data;
use crate::impossible::ImpossibleRatio;
use crate::names::Wording;
use crate::order::{self, Order, Plan};
use crate::picture::day::DAY;
use crate::picture::plan::{self, Panel};
use crate::presets::Preset;
use crate::prices::{PriceList, with_own_prices};
use crate::quantity::Quantity;
use crate::settings::Action;
use crate::subjects::{self, line};
use estimate::{Claim, Expr, Kind, Published, Rough, Sheet, Swing, Unused, WarningKind};
use explainer::{ActionButton, Event, Names, SettingRules, Simulation, Tone};
use sim::{Micros, digest};
use std::cell::{OnceCell, RefCell};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// For how many days the picture of a service plays.
const PLAYED_DAYS: u64 = 10;

/// Everything that is computed from the text of the sheet.
pub struct Eval {
    pub sheet: Rc<Sheet>,
    pub prices: PriceList,
    pub wording: Rc<Wording>,
    /// For each line, the reason why its value is implausible. `None`: the value is plausible.
    pub doubts: Vec<Option<String>>,
    pub impossible_ratio: Option<ImpossibleRatio>,
    pub claims: Vec<Option<Claim>>,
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
    unused_inputs: Vec<Option<Unused>>,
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

#[derive(Clone)]
pub struct World {
    pub text: Rc<str>,
    pub eval: Rc<Eval>,
    pub preset: Preset,
    /// The unchanged preset, which gives the shapes their scale.
    pub example: Rc<Eval>,
    /// Whether the second picture compares the sizes of all quantities.
    pub sizes: bool,
    /// Whether days go by in the picture.
    pub plays: bool,
    /// Whether the sheet is an example, perhaps with other numbers. Only then does the picture
    /// assume a typical day.
    pub is_example: bool,
    /// The buttons that take a solution of the latest goal into the sheet.
    pub proposals: Vec<ActionButton<Action>>,
    /// What the order of machines has to withstand. `None` if only the minimum is shown.
    pub plan: Option<Plan>,
    pub events: Vec<Event>,
    /// The names of the lines whose values are hidden until the reader has guessed.
    pub hidden_names: Vec<String>,
    /// The sheet before the latest action, to show what has changed.
    pub before: Option<Rc<Eval>>,
    /// Whether the reader has just changed the sheet's text.
    is_edited: bool,
}

impl Hash for World {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.text.hash(state);
        self.events.hash(state);
        self.hidden_names.hash(state);
        self.plan
            .map(|plan| (plan.target.to_bits(), plan.zones, plan.failing_machines))
            .hash(state);
    }
}

impl Eval {
    pub fn new(text: &str, preset: Preset, prices: PriceList, hidden_names: &[String]) -> Eval {
        let (sheet, claims) = Sheet::read_with_prices(text, &prices.prices());
        let n = sheet.lines.len();
        let mut doubts = vec![None; n];
        let mut used_by = vec![Vec::new(); n];
        for (line, kind, why) in estimate::classified_warnings(&sheet) {
            // The warnings about units are of the calculation as it is typed.
            let is_about_claim =
                kind == WarningKind::ReadAsBits && !sheet.lines[line].calculation().contains('b');
            let is_settled =
                |claim: &Claim| claim.lends_unit || (is_about_claim && !claim.results.is_empty());
            if !claims[line].as_ref().is_some_and(is_settled) || kind == WarningKind::UnusuallyHigh
            {
                doubts[line] = Some(why);
            }
        }
        for (user, line) in sheet.lines.iter().enumerate() {
            if let Some(why) = sheet.doubt_about_prices(user) {
                doubts[user] = Some(why.into());
            }
            for used in &line.uses {
                if !used_by[*used].contains(&user) {
                    used_by[*used].push(user);
                }
            }
        }
        let mut published: Vec<Option<Published>> =
            (0..n).map(|line| figure_to_compare(&sheet, line, claims[line].as_ref())).collect();
        let changed = remove_outdated_figures(&sheet, text, preset.text(prices), &mut published);
        let swings = RefCell::new((usize::MAX, Rc::new(Vec::new())));
        let mut hidden = vec![false; n];
        // A hidden line also hides all lines that depend on it, because their values would reveal
        // the hidden value.
        let mut open: Vec<usize> =
            hidden_names.iter().filter_map(|name| sheet.find(name)).collect();
        while let Some(i) = open.pop() {
            if !std::mem::replace(&mut hidden[i], true) {
                open.extend(&used_by[i]);
            }
        }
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

    /// A line's result as estimated by mental arithmetic with rounded numbers.
    pub fn rough(&self, line: usize) -> Option<Rough> {
        self.rough.get_or_init(|| estimate::roughly(&self.sheet)).get(line).copied().flatten()
    }

    /// The ranges that the result of a line depends on, the most important first. The latest answer
    /// is cached, because each frame asks for it.
    pub fn tornado(&self, line: usize) -> Rc<Vec<Swing>> {
        let mut known = self.swings.borrow_mut();
        if known.0 != line {
            *known = (line, Rc::new(estimate::tornado(&self.sheet, line)));
        }
        known.1.clone()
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
        let worked =
            |i: &usize| self.sheet.outcome(*i).is_some() && !self.is_input(*i) && self.named(*i);
        let all: Vec<usize> =
            (0..self.sheet.lines.len()).filter(|i| worked(i) && !self.is_for_order[*i]).collect();
        let last: Vec<usize> =
            all.iter().copied().filter(|i| self.used_by[*i].is_empty()).collect();
        if last.is_empty() { all } else { last }
    }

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
        match self.ranged_input(line).filter(|_| self.hidden.get(line) != Some(&true)) {
            Some(ends) => ends.replace("..", "–"),
            None => self.value(line),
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
        all.filter_map(|(i, line)| Some((i, line.outcome.as_ref()?.as_ref().err()?.why.as_str())))
            .collect()
    }
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        World::named(settings, seed, data, &Names::default())
    }

    fn named(settings: &Settings, _seed: u64, data: &Data, names: &Names) -> World {
        let preset = settings.preset;
        let prices = settings.prices;
        let text: Rc<str> = match &data.sheet {
            Some(own) if prices == PriceList::Own => with_own_prices(own).into(),
            Some(own) => own.clone(),
            None => preset.text(prices).into(),
        };
        let written = Eval::new(&text, preset, prices, &[]);
        // The icons of the panels depend on the wording.
        let eval = Rc::new(Eval {
            wording: Rc::new(Wording::of(&written, names)),
            panels: OnceCell::new(),
            ..written
        });
        let example = if data.sheet.is_some() {
            Rc::new(Eval::new(preset.text(prices), preset, prices, &[]))
        } else {
            eval.clone()
        };
        let has_title_of_preset = text.lines().next() == preset.text(prices).lines().next();
        let mut world = World {
            text,
            eval,
            preset,
            example,
            sizes: settings.sizes(),
            plays: settings.plays(),
            is_example: has_title_of_preset && preset != Preset::Empty,
            proposals: Vec::new(),
            plan: settings.plan(),
            events: Vec::new(),
            hidden_names: Vec::new(),
            before: None,
            is_edited: data.is_edited && data.sheet.is_some(),
        };
        world.announce_sheet(0);
        world
    }

    fn advance(&mut self, _to: Micros) {}

    fn settled(&self) -> Micros {
        if self.plays { PLAYED_DAYS * DAY } else { 0 }
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    /// Each action rewrites the text, and a sheet that has been computed is far larger than its
    /// text.
    fn bytes(&self, _earlier: &World) -> usize {
        const SHEET_BYTES_PER_LETTER: usize = 100;
        SHEET_BYTES_PER_LETTER * self.text.len()
    }
}

impl World {
    /// The order of machines, or what the sheet lacks for one. `None` if only the minimum is shown.
    pub fn order(&self) -> Option<Result<Order, String>> {
        self.plan.map(|plan| Order::of(&self.eval, plan))
    }

    pub fn order_in_words(&self) -> Option<String> {
        Some(self.order()?.map_or_else(|missing| missing, |order| order.description(&self.eval)))
    }

    /// Whether a line has an effect on what is shown.
    pub fn has_use_for(&self, line: usize) -> bool {
        self.plan.is_some() || !self.eval.is_for_order[line]
    }

    /// Whether a line is an input that nothing uses: no other line, no comparison with a published
    /// figure, and no order.
    pub fn unused(&self, line: usize) -> Option<Unused> {
        let eval = &self.eval;
        let unused = (*eval.unused_inputs.get(line)?)?;
        let is_read_by_order = self.plan.is_some() && order::reads_by_name(eval, line);
        let has_other_use =
            is_read_by_order || eval.is_for_order[line] || eval.published[line].is_some();
        if has_other_use { None } else { Some(unused) }
    }

    /// Adds a caption about the whole sheet: the number of quantities, and the last three results.
    pub fn announce_sheet(&mut self, at: Micros) {
        let eval = &self.eval;
        let lines =
            (0..eval.sheet.lines.len()).filter(|i| eval.sheet.outcome(*i).is_some()).count();
        let results: Vec<usize> = eval.results().into_iter().filter(|i| !eval.hidden[*i]).collect();
        let last: Vec<String> =
            results.iter().rev().take(3).rev().map(|i| self.equation(*i)).collect();
        let faults = eval.faults();
        let head = match lines {
            0 if !faults.is_empty() => "No line has a value yet.".to_string(),
            0 => "An empty sheet.".into(),
            1 => "One quantity.".into(),
            n => format!("{n} quantities."),
        };
        let mut text = if last.is_empty() {
            "No named result is shown.".into()
        } else {
            last.join("; ") + "."
        };
        if let Some((line, why)) = faults.first() {
            text = format!("Line {} has no value: {why}. {text}", line + 1);
        }
        let order = self.order().and_then(Result::ok);
        let danger = order.as_ref().and_then(|order| order.danger(eval));
        if let Some(order) = order {
            text = format!("{}. {}", order.headline(), order.verdict(eval));
        }
        let tone = if faults.is_empty() && danger.is_none() { Tone::Plain } else { Tone::Warn };
        let subject = results.last().filter(|_| faults.is_empty()).map(|last| line(*last));
        self.events.push(Event { at, head, text, tone, subject });
    }

    /// Whether all lines of the preset lead to its cost, so that the main results are the lines
    /// with a shape.
    pub fn has_main_shapes(&self) -> bool {
        self.preset.plays() || matches!(self.preset, Preset::KafkaCluster | Preset::Metrics)
    }

    /// The results that sum a sheet up.
    pub fn main_results(&self) -> Vec<usize> {
        let eval = &self.eval;
        let is_result = |line: &usize| {
            eval.named(*line) && eval.expression(*line).is_some() && !eval.is_input(*line)
        };
        match self.has_main_shapes() {
            true => eval.panels().iter().map(|panel| panel.line).filter(is_result).collect(),
            false => eval.results(),
        }
    }

    /// The result of a line, such as “peak = 6,944 posts/s”.
    fn equation(&self, line: usize) -> String {
        format!("{} = {}", self.eval.title(line), self.eval.precise_value(line))
    }

    /// Evaluates another text with this run's wording.
    pub fn evaluate(&self, text: &str, hidden_names: &[String]) -> Eval {
        Eval {
            wording: self.eval.wording.clone(),
            ..Eval::new(text, self.preset, self.eval.prices, hidden_names)
        }
    }

    /// Replaces the text of the sheet, and returns the results before the change.
    pub fn change(&mut self, text: String) -> Rc<Eval> {
        self.text = text.into();
        self.proposals.clear();
        let eval = Rc::new(self.evaluate(&self.text, &self.hidden_names));
        let before = std::mem::replace(&mut self.eval, eval);
        self.before = Some(before.clone());
        before
    }

    /// The sheet before the latest action, and the index that line `i` had in that sheet. The line
    /// is found by its name.
    pub fn before_latest_action(&self, i: usize) -> Option<(&Eval, usize)> {
        let before = self.before.as_deref()?;
        Some((before, before.sheet.find(self.eval.sheet.lines.get(i)?.name.as_deref()?)?))
    }

    /// The sheet whose shapes are drawn dashed: the one before the latest action, or the example
    /// that is being edited.
    pub fn baseline(&self) -> Option<&Eval> {
        self.before
            .as_deref()
            .or(Some(&*self.example).filter(|_| self.is_edited && self.is_example))
    }

    /// The value that a line had before the latest action. `None`: there is no earlier value to
    /// show, or the value has not changed.
    pub fn previous(&self, i: usize) -> Option<String> {
        let (before, then) = self.before_latest_action(i)?;
        let was_shown =
            !before.hidden[then] && before.sheet.outcome(then).is_some() && !self.eval.hidden[i];
        Some(before.drawn_value(then))
            .filter(|value| was_shown && *value != self.eval.drawn_value(i))
    }

    /// Adds a caption that reports an edited line's previous content and the results that the edit
    /// changed.
    pub fn announce_change(
        &mut self,
        at: Micros,
        head: String,
        previous: String,
        changed: usize,
        before: &Eval,
    ) {
        let now = &self.eval;
        let has_changed =
            |i: &usize| *i != changed && now.precise_value(*i) != before.precise_value(*i);
        let all = now.sheet.lines.len().max(before.sheet.lines.len());
        let others_changed = (0..all).any(|i| has_changed(&i));
        let unused = now.used_by.get(changed).is_none_or(Vec::is_empty);
        let results: Vec<usize> = now.results().into_iter().filter(has_changed).collect();
        let equations: Vec<String> =
            results.iter().rev().take(3).rev().map(|i| self.equation(*i)).collect();
        let faults = now.faults();
        let order = self.order().and_then(Result::ok);
        let danger = order.as_ref().and_then(|order| order.danger(now));
        let mut text = previous;
        match (faults.first(), equations.is_empty()) {
            _ if order.is_some() => text.extend(order.map(|order| order.headline() + ". ")),
            (Some((line, why)), _) => {
                text += &format!("Line {} has no value now: {why}.", line + 1)
            }
            (None, true) if others_changed => {}
            (None, true) if unused && before.used_by.get(changed).is_none_or(Vec::is_empty) => {
                text += "No other line uses this quantity.";
            }
            (None, true) if now.ranged_input(changed) != before.ranged_input(changed) => {
                text += "The results from the midpoints stay the same.";
            }
            (None, true) => text += "Nothing else changes.",
            (None, false) => text += &format!("Now {}.", equations.join("; ")),
        }
        let tone = if faults.is_empty() && danger.is_none() { Tone::Plain } else { Tone::Warn };
        text.extend(danger);
        let text = text.trim_end().to_string();
        self.events.push(Event { at, head, text, tone, subject: Some(line(changed)) });
    }

    /// The name of a line, as a link to this line. For a line without a name: only its number,
    /// without a link.
    pub fn linked(&self, i: usize) -> String {
        match self.eval.named(i) {
            true => format!("[{}]({})", self.eval.title(i), subjects::word(i)),
            false => self.eval.title(i),
        }
    }
}

/// The published figure of a line, or the result that it claims.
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
    let line_of = |name: &str| {
        example.lines().find(|line| line.split('=').next().is_some_and(|n| n.trim() == name))
    };
    let formula =
        |line: &str| line.split('#').next().unwrap_or("").split_whitespace().collect::<String>();
    let figure = |line: &str| Some(line.split_once('#')?.1.split(';').next()?.trim().to_string());
    let is_unchanged = |i: &usize| {
        let line = sheet.lines.get(*i);
        line.and_then(|line| Some(formula(line_of(line.name.as_deref()?)?) == formula(&line.text)))
            .unwrap_or(false)
    };
    let mut removed = 0;
    for (i, found) in published.iter_mut().enumerate().filter(|(_, found)| found.is_some()) {
        let Some(line) = sheet.lines.get(i) else { continue };
        let is_of_preset = line
            .name
            .as_deref()
            .and_then(line_of)
            .is_some_and(|known| figure(known) == figure(&line.text));
        if is_of_preset
            && line.parts.result.is_none()
            && !sheet.dependencies(i).iter().all(is_unchanged)
        {
            (*found, removed) = (None, removed + 1);
        }
    }
    removed
}

/// Describes how a published figure compares with the value of its line.
pub fn compare_with_published(eval: &Eval, i: usize, found: &Published) -> String {
    let ours = eval.precise_value(i);
    let downtime = eval.sheet.outcome(i).is_some_and(|outcome| outcome.downtime.is_some());
    let remark =
        if found.remark.is_empty() { String::new() } else { format!(" ({})", found.remark) };
    let ratio = |times: f64| estimate::number::digits(libm::round(times * 100.0) / 100.0);
    let theirs = &found.said;
    match found.times {
        _ if eval.claims[i].is_some() => theirs.clone(),
        times if downtime || !times.is_finite() || times <= 0.0 => {
            format!("{theirs}; here it is {ours}{remark}")
        }
        times if times >= 1.0 => {
            format!("{theirs}; here it is {ours}, {} times as much{remark}", ratio(times))
        }
        times => {
            format!("{theirs}, {} times as much as the {ours} here{remark}", ratio(1.0 / times))
        }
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
