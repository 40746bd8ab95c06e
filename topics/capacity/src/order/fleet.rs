//! A *fleet*: machines of one kind that share their work evenly, such as web servers. Its size is
//! the sum of what the work needs, headroom to reach the target utilisation, and spares for the
//! planned loss.

use super::need::{BareValues, Margin, bare_expression, machines_with_margins};
use super::{Data, Plan, checked_need};
use crate::bottleneck::{Bottleneck, resource, round_up};
use crate::eval::Eval;
use crate::formula::{addends, choice};
use crate::quantity::Quantity;
use estimate::number::{to_digits, words};
use estimate::{Kind, plural};
use explainer::words::number;
use sim::decimal::{trimmed, with_thousands_separators};

pub struct Fleet {
    pub line: usize,
    /// The line that decides the need, such as `by_network`.
    pub limit: usize,
    /// How many machines the work fills completely, such as 70.6.
    pub bare_need: f64,
    /// The minimum in whole machines, or more if each copy of the data would not have its own.
    pub needed: u64,
    /// The further machines that bring the utilisation down to the target, or to a lower one that
    /// the sheet has.
    pub headroom: u64,
    /// The further machines that make up for the loss.
    pub spares: u64,
    /// The amounts of data that these machines hold.
    pub data: Vec<Data>,
    /// How much one machine can hold, if data decides the need.
    pub bytes_per_machine: Option<f64>,
    /// How many copies of data the fleet holds, as far as the sheet counts them.
    copies: u64,
    /// A safety margin that the sheet already has in this calculation.
    margin: Option<Margin>,
}

impl Fleet {
    /// A fleet for each line that calculates machines, apart from intermediate results and from
    /// sums of fleets.
    pub fn all(eval: &Eval, bare: &BareValues, plan: Plan) -> Result<Vec<Fleet>, String> {
        let is_machines = |line: usize| eval.quantity(line) == Quantity::Machines;
        let is_sum = |line: usize| {
            addends(eval, line).is_some_and(|items| items.iter().all(|item| !eval.is_input(*item)))
        };
        let is_intermediate = |line: usize| {
            eval.used_by[line].iter().any(|user| is_machines(*user) && !is_sum(*user))
        };
        (0..eval.sheet.lines.len())
            .filter(|line| {
                is_machines(*line)
                    && !eval.is_input(*line)
                    && !is_sum(*line)
                    && !is_intermediate(*line)
            })
            .map(|line| Fleet::of(eval, bare, line, plan))
            .collect()
    }

    fn of(eval: &Eval, bare: &BareValues, line: usize, plan: Plan) -> Result<Fleet, String> {
        let bare_need = checked_need(eval, line, bare.machines(eval, line))?;
        let with_margins = checked_need(eval, line, machines_with_margins(eval, line))?;

        let steps = eval
            .sheet
            .dependencies(line)
            .into_iter()
            .filter(|dependency| eval.quantity(*dependency) == Quantity::Machines);
        let held = steps.flat_map(|step| eval.uses(step)).filter(|used| eval.is_data(**used));
        let data: Vec<_> = held.map(|used| Data::of(eval, *used)).collect();
        let copies =
            round_up(data.iter().filter_map(|data| data.copies).fold(0.0, f64::max)) as u64;

        // After the loss, the survivors must keep both the sheet's own margins and the plan's
        // target.
        let whole = |need: f64| (round_up(need) as u64).max(1);
        let for_work = whole(bare_need);
        let within_targets = whole(with_margins.max(bare_need / plan.target));
        let machines = plan.machines_for(within_targets).max(copies);
        let needed = for_work.max(plan.survivors(copies));
        let survivors = plan.survivors(machines);
        let headroom = survivors - needed;
        let spares = machines - survivors;

        let limit = deciding_line(eval, bare, line);
        let bytes_per_machine = bare.bytes_per_machine(eval, limit);
        let margin = bare.margin_in(eval, line);
        Ok(Fleet {
            line,
            limit,
            bare_need,
            needed,
            headroom,
            spares,
            data,
            bytes_per_machine,
            copies,
            margin,
        })
    }

    /// Whether a copy of all its data remains after the loss.
    pub fn keeps_data(&self, eval: &Eval, plan: Plan) -> bool {
        self.data.iter().all(|data| data.danger(eval, plan).is_none())
    }

    pub fn machines(&self) -> u64 {
        self.survivors() + self.spares
    }

    pub fn survivors(&self) -> u64 {
        self.needed + self.headroom
    }

    pub fn utilisation(&self) -> f64 {
        self.bare_need / self.machines() as f64
    }

    pub fn utilisation_after_loss(&self) -> f64 {
        self.bare_need / self.survivors() as f64
    }

    /// “101 servers”, or “36 cache servers” for a line that has this name.
    pub fn title(&self, eval: &Eval) -> String {
        let name = eval.written_title(self.line);
        let noun = eval.noun(self.line).unwrap_or("machine");
        let kind = name.strip_suffix(&plural(noun)).unwrap_or_default();
        let noun = if self.machines() == 1 { noun.into() } else { plural(noun) };
        let words = eval
            .wording
            .own_title(&name)
            .unwrap_or_else(|| eval.wording.shown(&format!("{kind}{noun}")));
        format!("{} {words}", number(self.machines()))
    }

    /// The terms of the sum: “47 needed”, “+ 20 for headroom”, “+ 34 spare”.
    pub fn parts(&self) -> [String; 3] {
        [
            format!("{} needed", number(self.needed)),
            format!("+ {} for headroom", number(self.headroom)),
            format!("+ {} spare", number(self.spares)),
        ]
    }

    /// “minimum 46.3, for the network”. The need is rounded up, so that it never looks as if fewer
    /// would do.
    pub fn reason(&self, eval: &Eval) -> String {
        let need = if self.bare_need < 1.0 {
            words(to_digits(self.bare_need, 2))
        } else {
            with_thousands_separators(&trimmed(round_up(self.bare_need * 10.0) / 10.0, 1))
        };
        match Bottleneck::of(eval, self.line) {
            Some(_) => format!("minimum {need}, for {}", resource(eval, self.limit)),
            None => format!("minimum {need}"),
        }
    }

    pub fn has_peak(&self, eval: &Eval) -> bool {
        eval.sheet.dependencies(self.limit).iter().any(|line| eval.is_called(*line, &["peak"]))
    }

    /// What the reader has to know about the lines from which the need comes.
    pub fn remarks(&self, eval: &Eval, plan: Plan) -> Vec<String> {
        let mut remarks: Vec<_> =
            self.margin.map(|margin| margin.remark(eval)).into_iter().collect();
        let is_load =
            |line: &usize| matches!(eval.quantity(*line), Quantity::Rate | Quantity::Bandwidth);
        if eval.uses(self.limit).iter().any(is_load) && !self.has_peak(eval) {
            remarks.push("The load has no peak factor.".into());
        }
        if self.copies > 1 && self.machines() == self.copies {
            remarks.push("Each copy of the data needs a machine of its own.".into());
        }
        if self.copies > 1 && plan.zones.is_some() && self.keeps_data(eval, plan) {
            remarks.push("The spares include room to rebuild the lost zone’s data.".into());
        }
        remarks
    }
}

/// The line among those in `max` that needs the most, or the line that is only rounded, or else the
/// line itself.
fn deciding_line(eval: &Eval, bare: &BareValues, line: usize) -> usize {
    if let Some(Kind::Name(name)) = bare_expression(eval, line).map(|expr| &expr.kind) {
        return eval.sheet.find(name).unwrap_or(line);
    }
    let Some(choice) = choice(eval, line).filter(|choice| choice.largest) else { return line };
    let limits = choice.others.into_iter().chain([choice.chosen]);
    limits.max_by(|a, b| bare.value(*a).total_cmp(&bare.value(*b))).unwrap_or(line)
}
