//! Runs a planned request in simulated time: each round ends when its slowest shard has answered.
//! It also has the background *workload*, which gets a *turn* to ask a query every few seconds.

use super::plan::Plan;
use super::{Invariant, Request, Work, World};
use crate::model::{Phase, ShardId};
use crate::settings::{MOST_SHARDS, Queries};
use crate::table::{PRODUCTS, USERS};
use crate::words;

use explainer::Tone;
use sim::random::{Stream, stream};
use sim::{MS, Micros, SECOND};

/// A shard's usual answer takes from this long to a third longer. Times are stretched, so that they
/// can be watched.
const QUICKEST_ANSWER_MS: u32 = 300;
const SLOW_FACTOR: Micros = 5;
const TURN: Micros = 3 * SECOND;
pub const WORKLOAD_ENDS: Micros = 30 * SECOND;
/// For this long after its answer, the workload leaves the user's own query in the picture.
const READING_TIME: Micros = 4 * SECOND;

/// One shard's part in a request.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Visit {
    pub shard: ShardId,
    pub work: Work,
    pub begins: Micros,
    pub ends: Micros,
    pub is_slow: bool,
}

#[derive(Clone, Debug, Hash)]
pub struct Query {
    pub request: Request,
    pub plan: Plan,
    pub visits: Vec<Visit>,
    pub begins: Micros,
    pub ends: Micros,
    pub is_answered: bool,
    /// `Minor` for a query of the workload.
    tone: Tone,
}

/// Draws whether a shard's answer is slow by chance.
pub fn is_hiccup(random: &mut Stream, share: f64) -> bool {
    random.unit() < share
}

impl Query {
    pub fn asks(&self, shard: ShardId) -> bool {
        self.visits.iter().any(|visit| visit.shard == shard)
    }

    /// How many different shards are asked.
    pub fn shards(&self) -> usize {
        (0..MOST_SHARDS).filter(|shard| self.asks(*shard)).count()
    }

    pub fn index_visit(&self) -> Option<&Visit> {
        self.visits.iter().find(|visit| visit.work.uses_index())
    }

    pub fn rows_written(&self) -> usize {
        let written = |visit: &Visit| match visit.work {
            Work::WritesRows(rows) | Work::WritesView(rows) => rows as usize,
            Work::WritesProduct => 1,
            _ => 0,
        };
        self.visits.iter().map(written).sum()
    }
}

impl World {
    pub fn ask(&mut self, at: Micros, request: Request, tone: Tone) {
        // A finished move leaves the picture, unless it has left rows behind.
        self.store
            .last_move
            .take_if(|last| last.phase == Phase::Done && last.left_behind.is_empty());
        let mut plan = self.plan(request);
        plan.rounds.retain(|round| !round.is_empty());

        let mut visits = Vec::new();
        let mut ends = at;
        for round in &plan.rounds {
            let begins = ends;
            for &(shard, work) in round {
                let jitter_ms = self.answer_times.below(QUICKEST_ANSWER_MS / 3);
                let usual = Micros::from(QUICKEST_ANSWER_MS + jitter_ms) * MS;
                let is_slow = is_hiccup(&mut self.answer_times, self.settings.hiccups.fraction())
                    || self.is_machine_slow(self.store.machine_of(shard));
                let answered = begins + if is_slow { SLOW_FACTOR * usual } else { usual };
                visits.push(Visit { shard, work, begins, ends: answered, is_slow });
                ends = ends.max(answered);
            }
        }

        let query = Query { request, plan, visits, begins: at, ends, is_answered: false, tone };
        self.report(at, tone, words::request(self, request), "The router looks at its map.".into());
        self.totals.queries += 1;
        self.totals.shards_asked += query.shards() as u32;
        self.totals.waited += ends - at;
        self.announced = None;
        self.query = Some(query);
    }

    pub(super) fn answer(&mut self, at: Micros) {
        let Some(query) = &mut self.query else { return };
        query.is_answered = true;
        let query = query.clone();
        let head = words::request(self, query.request);
        let text = words::outcome(self, &query);
        if matches!(query.request, Request::User(_)) && query.shards() > 1 {
            self.violations.add_with(Invariant::Targeted, at, || {
                format!("{head}: {} shards were asked.", query.shards())
            });
        }
        self.report(at, query.tone, head, text);
    }

    /// When the workload's next turn is, if it has one left.
    pub(super) fn turn_time(&self) -> Option<Micros> {
        Some(SECOND + Micros::from(self.turns) * TURN).filter(|at| *at < WORKLOAD_ENDS)
    }

    /// Asks the workload's next query, unless the picture is busy with something else.
    pub(super) fn take_turn(&mut self, at: Micros) {
        self.turns += 1;
        let is_in_view = |query: &Query| {
            at < query.ends + if query.tone == Tone::Minor { 0 } else { READING_TIME }
        };
        let is_fresh = self.moved.is_some()
            && self.events.last().is_some_and(|event| at < event.at + READING_TIME);
        if self.store.moving().is_some() || is_fresh || self.query.as_ref().is_some_and(is_in_view)
        {
            return;
        }

        let mut random = stream(self.seed.wrapping_add(self.turns.into()), "queries");
        let user = random.below(USERS) + 1;
        let product = random.below(PRODUCTS) + 1;
        let column = random.below(self.table().columns());
        if !self.table().is_shop() {
            return self.ask(at, Request::Columns(column, column), Tone::Minor);
        }

        let rotation = [Queries::Join, Queries::User, Queries::Latest, Queries::Product];
        let kind = match self.settings.queries {
            Queries::Mixed => rotation[self.turns as usize % rotation.len()],
            kind => kind,
        };
        let request = match kind {
            Queries::Latest => Request::Latest,
            Queries::Product => Request::Product(product),
            Queries::Join => Request::Join(user),
            Queries::User | Queries::Mixed | Queries::None => Request::User(user),
        };
        self.ask(at, request, Tone::Minor);
    }
}
