//! Sizes a database in equal shards. Every server of a shard stores its data and applies its
//! writes; they share its reads. The sheet gives each demand and the limit of one server in lines
//! with fixed names.

use super::need::{BareValues, Margin};
use super::{Plan, checked_need};
use crate::bottleneck::round_up;
use crate::eval::Eval;
use crate::quantity::Quantity;
use explainer::words::{count, listed, number};

/// The names of the lines for a demand, and for how much of it one server can take.
const SIZE: [&str; 2] = ["database_size", "database_disk"];
const READS: [&str; 2] = ["database_reads", "database_read_speed"];
const WRITES: [&str; 2] = ["database_writes", "database_write_speed"];
pub const LINE_NAMES: [[&str; 2]; 3] = [SIZE, READS, WRITES];
/// For a sheet that has no line `copies` or `replicas`.
const USUAL_COPIES: u64 = 3;
/// Read replicas are added until a shard has this many servers. Beyond that, only more shards help.
const LARGEST_SHARD_FOR_READS: u64 = 6;

/// How many servers each demand alone would fill completely, without any replica.
#[derive(Clone, Copy)]
pub struct Demand {
    pub size: f64,
    pub reads: f64,
    pub writes: f64,
}

pub struct Database {
    /// The lines of the size, the reads and the writes, as far as the sheet has them.
    pub lines: Vec<usize>,
    pub demand: Demand,
    /// How many copies of its data the sheet asks for.
    copies: u64,
    /// A safety margin that the sheet already has in these lines.
    margin: Option<Margin>,
    pub shards: u64,
    /// The primary and its replicas.
    pub servers_per_shard: u64,
    /// How many servers a shard has at least after the loss.
    pub survivors_per_shard: u64,
}

impl Database {
    /// The layout with the fewest servers, and among those with the fewest shards. `None` if the
    /// sheet has no database.
    pub fn of(
        eval: &Eval,
        bare: &BareValues,
        copies_line: Option<usize>,
        plan: Plan,
    ) -> Result<Option<Database>, String> {
        let lines: Vec<_> =
            LINE_NAMES.iter().filter_map(|[demand, _]| eval.sheet.find(demand)).collect();
        if lines.is_empty() {
            return Ok(None);
        }

        let demand = Demand::of(eval, &|line| bare.value(line))?;
        let with_margins = Demand::of(eval, &|line| eval.number(line))?;
        let margin = LINE_NAMES
            .iter()
            .flatten()
            .find_map(|name| bare.margin_in(eval, eval.sheet.find(name)?));
        let copies = copies_line.map_or(USUAL_COPIES, |line| round_up(eval.number(line)) as u64);

        // Try each size of a shard. It needs enough shards to stay within both the sheet's own
        // margins and the plan's target, even after the loss.
        let smallest_shard = copies.max(plan.machines_for(1));
        let layout = |servers_per_shard: u64| {
            let survivors_per_shard = plan.survivors(servers_per_shard);
            let fullest = |demand: Demand| demand.size.max(demand.work(survivors_per_shard));
            let shards =
                (round_up(fullest(with_margins).max(fullest(demand) / plan.target)) as u64).max(1);
            Database {
                lines: lines.clone(),
                demand,
                copies,
                margin,
                shards,
                servers_per_shard,
                survivors_per_shard,
            }
        };
        let layouts = (smallest_shard..=smallest_shard.max(LARGEST_SHARD_FOR_READS)).map(layout);
        Ok(layouts.min_by_key(|database| (database.machines(), database.shards)))
    }

    pub fn machines(&self) -> u64 {
        self.shards * self.servers_per_shard
    }

    pub fn disk_utilisation(&self) -> f64 {
        self.demand.size / self.shards as f64
    }

    /// How busy the servers are at the peak, in the shard that has lost the most.
    pub fn utilisation_after_loss(&self) -> f64 {
        self.demand.work(self.survivors_per_shard) / self.shards as f64
    }

    /// What decides the number of servers, in words: the demand that fills them most, or the copies
    /// if no database could be smaller.
    pub fn limit(&self) -> &'static str {
        if self.machines() == self.copies || (self.shards == 1 && self.survivors_per_shard == 1) {
            "its copies"
        } else if self.disk_utilisation() >= self.utilisation_after_loss() {
            "the disks"
        } else if self.demand.writes >= self.demand.reads / self.survivors_per_shard as f64 {
            "the writes"
        } else {
            "the reads"
        }
    }

    /// Whether a line is the size of this database with all its copies.
    pub fn stores(&self, eval: &Eval, line: usize) -> bool {
        let Some(size) = eval.sheet.find(SIZE[0]) else { return false };
        (eval.number(size) * self.copies as f64 - eval.number(line)).abs()
            <= eval.number(line) * 1e-9
    }

    pub fn title(&self) -> String {
        count(self.machines(), "database server")
    }

    /// “5 shards × (1 primary + 2 replicas)”.
    pub fn layout(&self) -> String {
        format!(
            "{} × (1 primary + {})",
            count(self.shards, "shard"),
            count(self.servers_per_shard - 1, "replica")
        )
    }

    /// “13.7 TB, 17,400 reads/s and 347 writes/s”.
    pub fn demands(&self, eval: &Eval) -> String {
        listed(&self.lines.iter().map(|line| eval.value(*line)).collect::<Vec<_>>())
    }

    /// Why a shard has more servers than the sheet has copies, and which margin the sheet has.
    pub fn remarks(&self, eval: &Eval, plan: Plan) -> Vec<String> {
        let reason = match plan.loss() {
            Some(loss) if self.servers_per_shard == plan.machines_for(1) => {
                format!("to survive losing {loss}")
            }
            _ => "to share its reads".into(),
        };
        let kept = self.servers_per_shard;
        let asked = self.copies;
        let mut remarks = Vec::new();
        if kept > asked.max(1) {
            remarks.push(format!("The database has {kept} copies, not {asked}, {reason}."));
        }
        remarks.extend(self.margin.map(|margin| margin.remark(eval)));
        remarks
    }

    /// “each may lose 1”. `None` if nothing may fail.
    pub fn tolerance(&self) -> Option<String> {
        let lost = self.servers_per_shard - self.survivors_per_shard;
        (lost > 0).then(|| format!("each may lose {}", number(lost)))
    }
}

impl Demand {
    fn of(eval: &Eval, value: &dyn Fn(usize) -> f64) -> Result<Demand, String> {
        Ok(Demand {
            size: need(eval, SIZE, value)?,
            reads: need(eval, READS, value)?,
            writes: need(eval, WRITES, value)?,
        })
    }

    /// How many shards the reads and writes fill completely, if each shard has this many servers.
    fn work(self, servers_per_shard: u64) -> f64 {
        self.writes + self.reads / servers_per_shard as f64
    }
}

/// How many servers a demand fills. 0 if the sheet does not have it.
fn need(
    eval: &Eval,
    [demand_name, limit_name]: [&str; 2],
    value: &dyn Fn(usize) -> f64,
) -> Result<f64, String> {
    let Some(demand) = eval.sheet.find(demand_name) else { return Ok(0.0) };
    let Some(limit) = eval.sheet.find(limit_name) else {
        return Err(format!(
            "Add a line {limit_name}: how much of {demand_name} one server can take."
        ));
    };

    let dims = eval
        .sheet
        .outcome(demand)
        .zip(eval.sheet.outcome(limit))
        .map(|(all, one)| all.dim.over(&one.dim));
    if !dims.is_some_and(|dim| matches!(dim.parts(), [(base, 1)] if Quantity::is_machine(base))) {
        return Err(format!(
            "Write {limit_name} in the unit of {demand_name}, followed by “/server”."
        ));
    }
    checked_need(eval, demand, value(demand) / value(limit))
}
