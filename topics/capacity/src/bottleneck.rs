//! Finds the resource that decides a result such as `servers = max(by_cpu; by_network)`, and
//! describes it. Each argument of `max` is a line with the machines that one resource needs.

use crate::eval::Eval;
use crate::formula::choice;
use crate::picture::plan::Panel;
use explainer::words::whole_percent;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bottleneck {
    /// The line that needs the most.
    pub binding: usize,
    /// The line that would decide without it.
    pub next: usize,
}

impl Bottleneck {
    /// `None` unless the line's value is visible, and it takes the `max` of several lines.
    pub fn of(eval: &Eval, line: usize) -> Option<Bottleneck> {
        let choice = choice(eval, line).filter(|choice| choice.largest && eval.is_known(line))?;
        Some(Bottleneck { binding: choice.chosen, next: eval.largest(&choice.others)? })
    }

    /// Whether the work fills a machine at all. If not, the tightest limit is no bottleneck yet.
    pub fn is_reached(self, eval: &Eval) -> bool {
        eval.number(self.binding) >= 1.0
    }

    /// Whether the limit is reached only at the peak of the day's load.
    pub fn is_at_peak(self, eval: &Eval) -> bool {
        let has_day = eval.panels().iter().find_map(Panel::day).is_some();
        has_day && self.is_reached(eval) && !holds_data(eval, self.binding)
    }

    pub fn verdict(self, eval: &Eval) -> String {
        let resource = resource(eval, self.binding);
        match (self.is_reached(eval), self.is_at_peak(eval)) {
            (false, _) => "There is no bottleneck yet.".into(),
            (true, true) => format!("At the peak, the bottleneck is {resource}."),
            (true, false) => format!("The bottleneck is {resource}."),
        }
    }

    /// The verdict, and how it compares with the next resource.
    pub fn explanation(self, eval: &Eval) -> String {
        let need = eval.number(self.binding);
        let enough = round_up(eval.number(self.next)).max(1.0);
        let detail = if !self.is_reached(eval) {
            let share = share_used(need);
            format!(
                "The tightest limit is {}: {share} of one machine.",
                resource(eval, self.binding)
            )
        } else if enough >= round_up(need) {
            format!("As many are needed for {}.", resource(eval, self.next))
        } else {
            format!(
                "For {} alone, {} would do.",
                resource(eval, self.next),
                eval.in_unit_of(self.next, enough)
            )
        };
        format!("{} {detail}", self.verdict(eval))
    }
}

/// “the network” for a line that is called `by_network`.
pub fn resource(eval: &Eval, line: usize) -> String {
    let title = eval.title(line);
    match title.strip_prefix("by ") {
        Some("cpu") => "the CPU".into(),
        Some("sockets") => "the connections".into(),
        Some(name) => format!("the {name}"),
        None => format!("“{title}”"),
    }
}

/// Whether a line counts machines for an amount of data, which stays when the load falls.
pub fn holds_data(eval: &Eval, line: usize) -> bool {
    eval.uses(line).iter().any(|used| eval.is_data(*used))
}

/// A share in whole per cent, which is “0%” only if nothing is used.
pub fn share_used(share: f64) -> String {
    if share > 0.0 && share < 0.01 { "<1%".into() } else { whole_percent(share) }
}

/// Rounds up as the sheet's `ceil` does: a floating-point error adds no machine.
pub fn round_up(machines: f64) -> f64 {
    libm::ceil(machines * (1.0 - 1e-12))
}
