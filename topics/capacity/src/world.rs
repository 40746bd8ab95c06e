//! The state of the explainer: the sheet's text, its results (an `Eval`), and the captions that say
//! what each action has changed.

use crate::Settings;
use crate::eval::Eval;
use crate::import::Data;
use crate::names::Wording;
use crate::order::{self, Order, Plan};
use crate::picture::day::DAY;
use crate::presets::Preset;
use crate::prices::{PriceList, with_own_prices};
use crate::settings::Action;
use crate::subjects::{self, line_subject};
use estimate::Unused;
use explainer::{ActionButton, Event, Names, SettingRules, Simulation, Tone};
use sim::Micros;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// For how many days the picture of a service plays.
const PLAYED_DAYS: u64 = 10;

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
    /// The sheet before the latest action, whose shapes are drawn dashed.
    pub before: Option<Rc<Eval>>,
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
        let wording = Wording::of(&written, names);
        let eval = Rc::new(written.with_wording(wording));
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
        let lines = (0..eval.sheet.lines.len())
            .filter(|index| eval.sheet.outcome(*index).is_some())
            .count();
        let results: Vec<usize> =
            eval.results().into_iter().filter(|index| !eval.hidden[*index]).collect();
        let last = self.last_equations(&results);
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
        let subject =
            if faults.is_empty() { results.last().map(|last| line_subject(*last)) } else { None };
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
        if self.has_main_shapes() {
            eval.panels().iter().map(|panel| panel.line).filter(is_result).collect()
        } else {
            eval.results()
        }
    }

    /// The result of a line, such as “peak = 6,944 posts/s”.
    fn equation(&self, line: usize) -> String {
        format!("{} = {}", self.eval.title(line), self.eval.precise_value(line))
    }

    /// Evaluates another text with this run's wording.
    pub fn evaluate(&self, text: &str, hidden_names: &[String]) -> Eval {
        let mut eval = Eval::new(text, self.preset, self.eval.prices, hidden_names);
        eval.wording = self.eval.wording.clone();
        eval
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

    /// The sheet before the latest action, and the index that a line had in that sheet. The line
    /// is found by its name.
    pub fn before_latest_action(&self, line: usize) -> Option<(&Eval, usize)> {
        let before = self.before.as_deref()?;
        Some((before, before.sheet.find(self.eval.sheet.lines.get(line)?.name.as_deref()?)?))
    }

    /// The value that a line had before the latest action. `None`: there is no earlier value to
    /// show, or the value has not changed.
    pub fn previous(&self, line: usize) -> Option<String> {
        let (before, then) = self.before_latest_action(line)?;
        let was_shown =
            !before.hidden[then] && before.sheet.outcome(then).is_some() && !self.eval.hidden[line];
        let value = before.drawn_value(then);
        (was_shown && value != self.eval.drawn_value(line)).then_some(value)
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
        let faults = now.faults();
        let order = self.order().and_then(Result::ok);
        let danger = order.as_ref().and_then(|order| order.danger(now));

        let mut text = previous;
        if let Some(order) = order {
            text += &(order.headline() + ". ");
        } else if let Some((line, why)) = faults.first() {
            text += &format!("Line {} has no value now: {why}.", line + 1);
        } else {
            text += &self.effect_of_change(changed, before);
        }
        let tone = if faults.is_empty() && danger.is_none() { Tone::Plain } else { Tone::Warn };
        text.extend(danger);
        let text = text.trim_end().to_string();
        self.events.push(Event { at, head, text, tone, subject: Some(line_subject(changed)) });
    }

    /// A sentence on what the change of one line did to the others. Empty if it changed only
    /// intermediate results.
    fn effect_of_change(&self, changed: usize, before: &Eval) -> String {
        let now = &self.eval;
        let has_changed = |line: &usize| {
            *line != changed && now.precise_value(*line) != before.precise_value(*line)
        };
        let results: Vec<usize> = now.results().into_iter().filter(has_changed).collect();
        if !results.is_empty() {
            return format!("Now {}.", self.last_equations(&results).join("; "));
        }

        let line_count = now.sheet.lines.len().max(before.sheet.lines.len());
        let is_unused_in = |eval: &Eval| eval.used_by.get(changed).is_none_or(Vec::is_empty);
        let sentence = if (0..line_count).any(|line| has_changed(&line)) {
            ""
        } else if is_unused_in(now) && is_unused_in(before) {
            "No other line uses this quantity."
        } else if now.ranged_input(changed) != before.ranged_input(changed) {
            "The results from the midpoints stay the same."
        } else {
            "Nothing else changes."
        };
        sentence.into()
    }

    /// The `equation` of each of the last three of these lines.
    fn last_equations(&self, lines: &[usize]) -> Vec<String> {
        lines.iter().rev().take(3).rev().map(|line| self.equation(*line)).collect()
    }

    /// The name of a line, as a link to this line. For a line without a name: only its number,
    /// without a link.
    pub fn linked(&self, line: usize) -> String {
        let title = self.eval.title(line);
        if self.eval.named(line) { format!("[{title}]({})", subjects::word(line)) } else { title }
    }
}
