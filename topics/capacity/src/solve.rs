//! Solves backwards: finds the value of an input at which a line, or the whole order of machines,
//! has a wanted value.

use crate::edit;
use crate::eval::Eval;
use crate::order::{Order, Plan};
use crate::quantity::Quantity;
use crate::settings::Action;
use crate::world::World;
use estimate::number::ten;
use estimate::{Base, Sheet};
use explainer::words::count;
use explainer::{ActionButton, Event, Tone};
use sim::Micros;

/// How many inputs to try for a result. Each try evaluates the sheet a few hundred times.
const MOST_TRIED: usize = 4;
/// The names for the order's total. A line of the sheet with the same name comes first.
const ORDER_NAMES: [&str; 2] = ["machines", "order"];
/// For an order, an input is tried up to this many powers of ten to each side.
const REACH: i32 = 6;
/// This many halvings narrow a power of ten down to four digits.
const HALVINGS: usize = 17;
/// For a goal, this many inputs are tried, and this many solutions are offered.
const MOST_CANDIDATES: usize = 12;
const MOST_PROPOSALS: usize = 5;
const HOW_TO_ASK: &str = "write the result you want and the input to vary";

struct Solution {
    /// The sheet with the changed input.
    text: String,
    input: usize,
    /// Whether the result grows with the input.
    grows: bool,
    /// Such as “the order at 60 machines or fewer”.
    goal: String,
}

impl World {
    /// Says which values of which inputs meet a request such as `servers = 10`, and offers a button
    /// for each.
    pub fn propose(&mut self, at: Micros, request: &str) -> Result<(), String> {
        let request = self.with_result_named(request).unwrap_or_else(|| request.into());
        let (result, wanted, input) =
            edit::parse_solve_request(&request)?.ok_or_else(|| self.with_example(HOW_TO_ASK))?;
        if let Ok(line) = edit::find(&self.eval.sheet, result)
            && edit::lacks_unit(&self.eval.sheet, line, wanted)
        {
            return Err(format!(
                "“{wanted}” needs a unit: “{}” is {} now",
                self.eval.title(line),
                self.eval.value(line)
            ));
        }

        let inputs = match input {
            Some(input) => vec![input],
            None => self.candidates(result)?,
        };
        let mut found = Vec::new();
        let mut first_error = None;
        for input in inputs {
            match self.solution(result, wanted, input) {
                Ok(solution) => found.push((input, self.evaluate(&solution.text, &[]), solution)),
                Err(why) => first_error = first_error.or(Some(why)),
            }
        }
        // Offer impractical values only if there are no others.
        let is_usable = |(_, after, solution): &(&str, Eval, Solution)| {
            is_practical(&self.eval, after, solution.input)
        };
        if found.iter().any(is_usable) {
            found.retain(is_usable);
        }
        let Some((_, _, first)) = found.first() else {
            return Err(
                first_error.unwrap_or_else(|| self.with_example("this line depends on no input"))
            );
        };

        let head = format!("Choose an input below to keep {}.", first.goal);
        let mut descriptions = Vec::new();
        let mut proposals = Vec::new();
        for (name, after, solution) in found.iter().take(MOST_PROPOSALS) {
            let title = after.title(solution.input);
            let value = after.value_or_range(solution.input);
            descriptions.push(format!("{title} = {value}"));
            let act = Action::Solve(result.into(), wanted.into(), name.to_string());
            proposals.push(ActionButton {
                label: format!("Set {title} to {value}"),
                act,
                subject: None,
                key: None,
            });
        }

        let others =
            if input.is_none() { " For another input, add “by” and its name." } else { "" };
        let text = format!(
            "{}. Nothing changes until you press a “Set” button.{others}",
            descriptions.join(", or ")
        );
        self.proposals = proposals;
        self.events.push(Event { at, head, text, tone: Tone::Plain, subject: None });
        Ok(())
    }

    /// Turns “100 servers” into “servers = 100 servers”, if one of the words names a result.
    fn with_result_named(&self, request: &str) -> Option<String> {
        let is_name =
            |word: &&str| self.eval.sheet.find(word).is_some() || self.plan_called(word).is_some();
        let name = request.split(' ').skip(1).take_while(|word| *word != "by").find(is_name)?;
        if request.contains('=') { None } else { Some(format!("{name} = {request}")) }
    }

    /// The lines to vary for a result: its inputs in the order of the sheet, then calculations that
    /// contain a number.
    fn candidates(&self, result: &str) -> Result<Vec<&str>, String> {
        let eval = &self.eval;
        let mut sources = self.sources_of(result)?;
        sources.retain(|line| edit::find(&eval.sheet, result) != Ok(*line) && eval.is_known(*line));
        let inputs = (0..eval.sheet.lines.len())
            .filter(|line| eval.is_input(*line) && sources.contains(line));
        let mut names: Vec<_> =
            inputs.filter_map(|line| eval.sheet.lines[line].name.as_deref()).collect();
        sources.retain(|line| !eval.is_input(*line));
        names.extend(self.likely_inputs(&sources).into_iter().map(|(_, name)| name));
        names.truncate(MOST_CANDIDATES);
        Ok(names)
    }

    /// The lines on which a result may depend. For the order, those are all lines.
    fn sources_of(&self, result: &str) -> Result<Vec<usize>, String> {
        Ok(match self.plan_called(result) {
            Some(_) => self.eval.sheet.order().to_vec(),
            None => self.eval.sheet.dependencies(self.line_to_solve(result)?),
        })
    }

    /// Solves a link's request such as `servers = 10 by users`. Without an input, it takes the
    /// likeliest.
    pub fn want(&mut self, at: Micros, request: &str) -> Result<(), String> {
        let (result, wanted, input) =
            edit::parse_solve_request(request)?.ok_or_else(|| self.with_example(HOW_TO_ASK))?;
        let lines = self.sources_of(result)?;
        let likeliest = || self.likely_inputs(&lines).first().map(|(_, name)| name.to_string());
        let input = input.map(String::from).or_else(likeliest);
        let input = input.ok_or_else(|| self.with_example("name the input to vary"))?;
        self.solve(at, result, wanted, &input)
    }

    /// Changes `input` so that `result` has the `wanted` value.
    pub fn solve(
        &mut self,
        at: Micros,
        result: &str,
        wanted: &str,
        input: &str,
    ) -> Result<(), String> {
        self.apply_solution(at, self.solution(result, wanted, input)?);
        Ok(())
    }

    fn solution(&self, result: &str, wanted: &str, input: &str) -> Result<Solution, String> {
        if let Some(plan) = self.plan_called(result) {
            return self.solution_for_order(plan, wanted, self.line_to_solve(input)?);
        }
        self.line_to_solve(result).and(self.line_to_solve(input))?;
        let solved = edit::solve(&self.text, &self.eval.sheet, result, wanted, input)?;
        let is_part_of_order =
            self.plan.is_some() && self.eval.quantity(solved.result) == Quantity::Machines;
        let aside =
            if is_part_of_order { ", before the order’s headroom and spares" } else { "" };
        let side = if solved.is_availability { "more" } else { "less" };
        let wanted = self.eval.wording.shown(wanted);
        let goal = format!("“{}” at {wanted} or {side}{aside}", self.eval.title(solved.result));
        Ok(Solution { text: solved.text, input: solved.input, grows: solved.grows, goal })
    }

    /// A value near half of a result, and an input that leads to it.
    pub fn way_to_halve(&self, result: usize) -> Option<(String, &str)> {
        let sheet = &self.eval.sheet;
        let name = sheet.lines[result].name.as_deref()?;
        let wanted = edit::half(sheet, result)?;
        let works = |(rank, input): &(u8, &str)| {
            edit::solve(&self.text, sheet, name, &wanted, input)
                .is_ok_and(|solved| solved.rank == *rank)
        };
        let sources: Vec<_> =
            sheet.dependencies(result).into_iter().filter(|line| *line != result).collect();
        let (_, input) = self.likely_inputs(&sources).into_iter().take(MOST_TRIED).find(works)?;
        Some((wanted, input))
    }

    /// The ranks and names of these lines, first those that readers are most likely to change.
    /// Among equally likely ones, lines that are only a number come first.
    fn likely_inputs(&self, lines: &[usize]) -> Vec<(u8, &str)> {
        let eval = &self.eval;
        let mut ranked = Vec::new();
        for &line in lines {
            let Some(rank) = edit::best_input_rank(&eval.sheet, line) else { continue };
            let key = (rank, !eval.is_input(line), line);
            ranked.insert(ranked.partition_point(|other| *other < key), key);
        }
        ranked
            .into_iter()
            .filter_map(|(rank, _, index)| Some((rank, eval.sheet.lines[index].name.as_deref()?)))
            .collect()
    }

    fn line_to_solve(&self, name: &str) -> Result<usize, String> {
        edit::find(&self.eval.sheet, name).map_err(|why| self.with_example(&why))
    }

    /// The order's plan, if this name means the order's total.
    fn plan_called(&self, name: &str) -> Option<Plan> {
        let means_order = ORDER_NAMES.contains(&name) && self.eval.sheet.find(name).is_none();
        if means_order { self.plan } else { None }
    }

    /// Adds a request that works in this sheet to a message.
    fn with_example(&self, message: &str) -> String {
        let results = self.main_results().into_iter().rev().filter(|line| !self.eval.hidden[*line]);
        let (machines, others): (Vec<usize>, Vec<usize>) =
            results.partition(|line| self.eval.quantity(*line) == Quantity::Machines);
        let example = machines.into_iter().chain(others).take(MOST_TRIED).find_map(|result| {
            let (wanted, input) = self.way_to_halve(result)?;
            Some(format!(
                "; try “{} = {wanted} by {input}”",
                self.eval.sheet.lines[result].name.as_deref()?
            ))
        });
        let total = ORDER_NAMES.iter().find(|name| self.plan_called(name).is_some());
        let total = total.map(|name| format!("; the whole order is called “{name}”"));
        format!("{message}{}{}", example.unwrap_or_default(), total.unwrap_or_default())
    }

    /// Solves for the order's total. That is no formula of the sheet, so this searches by
    /// bisection.
    fn solution_for_order(
        &self,
        plan: Plan,
        wanted: &str,
        input: usize,
    ) -> Result<Solution, String> {
        Order::of(&self.eval, plan)?;
        let most = machines_in(wanted).ok_or("write a number of machines, such as 60")?;
        let title = self.eval.title(input);
        if !self.eval.is_input(input) {
            return Err(format!(
                "“{title}” is calculated: for the order, choose a line that is only a number"
            ));
        }
        let text_at =
            |times: f64| edit::with_scaled_input(&self.text, &self.eval.sheet, input, times);
        let machines_at = |times: f64| {
            let eval = Eval::new(&text_at(times)?, self.preset, self.eval.prices, &[]);
            Some(Order::of(&eval, plan).ok()?.machines())
        };

        // Scale the input by powers of ten, and find two neighbours of which exactly one fits.
        let tried: Vec<_> = (-REACH..=REACH)
            .map(ten)
            .filter_map(|times| Some((times, machines_at(times)?)))
            .collect();
        let mut neighbours = tried.iter().zip(tried.iter().skip(1));
        let Some((&(low, machines_at_low), &(high, _))) =
            neighbours.find(|((_, at_low), (_, at_high))| (*at_low <= most) != (*at_high <= most))
        else {
            let sizes = || tried.iter().map(|(_, machines)| *machines);
            let (bound, machines) = match sizes().min().unwrap_or(0) {
                fewest if fewest > most => ("least", fewest),
                _ => ("most", sizes().max().unwrap_or(0)),
            };
            let machines = count(machines, "machine");
            return Err(format!(
                "whatever “{title}” is, the order has at {bound} {machines}: choose another input"
            ));
        };

        let grows = machines_at_low <= most;
        let (mut fit, mut over) = if grows { (low, high) } else { (high, low) };
        for _ in 0..HALVINGS {
            let between = libm::sqrt(fit * over);
            if machines_at(between).is_some_and(|machines| machines <= most) {
                fit = between
            } else {
                over = between
            }
        }
        let text = text_at(fit).ok_or("no short number leads to this order: try another value")?;
        Ok(Solution {
            text,
            input,
            grows,
            goal: format!("the order at {} or fewer", count(most, "machine")),
        })
    }

    /// Takes the text with the solution, and adds a caption.
    fn apply_solution(&mut self, at: Micros, Solution { text, input, grows, goal }: Solution) {
        let before = self.change(text);
        let head = format!("{} = {}.", self.eval.title(input), self.eval.value_or_range(input));
        let what = if grows { "the largest" } else { "the smallest" };
        let about_range = match (before.ranged_input(input), self.eval.ranged_input(input)) {
            (Some(_), Some(_)) => ", and both ends have changed by the same factor",
            (Some(_), None) => ", which was a range",
            _ => "",
        };
        let text = format!(
            "This is {what} value that keeps {goal}. It was {}{about_range}. ",
            before.value_or_range(input)
        );
        self.announce_change(at, head, text, input, &before);
    }
}

/// Whether an input's new value can exist. Nobody can have a peak factor below 1, or a part of a
/// copy.
fn is_practical(before: &Eval, after: &Eval, input: usize) -> bool {
    let value = after.number(input);
    let is_factor = before.quantity(input) == Quantity::Plain && before.number(input) > 1.0;
    let is_part_of_copy =
        before.is_called(input, &["copies", "replicas"]) && quantity::whole(value).is_none();
    !is_factor || (value >= 1.0 && !is_part_of_copy)
}

/// Reads “60” or “60 servers”.
fn machines_in(text: &str) -> Option<u64> {
    let sheet = Sheet::read(text);
    let outcome = sheet.outcome(0)?;
    let is_machines = |(base, power): &(Base, i16)| *power == 1 && Quantity::is_machine(base);
    outcome.dim.parts().iter().all(is_machines).then_some(outcome.value as u64)
}
