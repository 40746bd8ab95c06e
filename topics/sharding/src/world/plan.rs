//! Plans a request: which shards it needs, round by round, and what each of them does.
//!
//! A *rank* is the index of a value among the sorted values of the shard key.

use super::World;
use crate::model::{RowId, ShardId};
use crate::settings::{Index, Method, Products, ShardKey};
use std::ops::Range;

/// How many rows count as the latest. The shop has one order a minute.
pub const LATEST_ROWS: u32 = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    User(u32),
    Latest,
    Product(u32),
    Join(u32),
    /// The first and the last column of the key space.
    Columns(u32, u32),
    Write(RowId),
    Rename(u32),
}

/// What a shard does for a request, with the number of rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Work {
    FindsRows(u32),
    FindsProducts(u32),
    ReadsIndex,
    WritesRows(u32),
    WritesIndex,
    WritesProduct,
    /// The materialised view has a row for each order, in the order's shard.
    ReadsView(u32),
    WritesView(u32),
}

impl Work {
    pub fn uses_index(self) -> bool {
        matches!(self, Work::ReadsIndex | Work::WritesIndex)
    }
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Plan {
    /// The shards of one round are asked at once. A round needs the answers of the one before it.
    pub rounds: Vec<Vec<(ShardId, Work)>>,
    /// The values of the shard key that the request names.
    pub ranks: Option<Range<u32>>,
    /// The rows and the products that are read or written.
    pub rows: Vec<RowId>,
    pub products: Vec<u32>,
}

impl Plan {
    /// Replaces each `Work::FindsRows` by other work on as many rows.
    fn instead_of_finding(&mut self, other: fn(u32) -> Work) {
        for (_, work) in self.rounds.iter_mut().flatten() {
            if let Work::FindsRows(rows) = *work {
                *work = other(rows);
            }
        }
    }
}

impl World {
    pub(super) fn plan(&self, request: Request) -> Plan {
        let table = self.table();
        let is_key = |key| {
            table.is_shop() && self.settings.key == key && self.settings.method != Method::Function
        };
        match request {
            Request::User(user) => {
                let ranks = is_key(ShardKey::User).then(|| user - 1..user);
                self.find(ranks, &|row| table.order(row).is_some_and(|order| order.user == user))
            }
            Request::Latest => {
                let latest = self.written.saturating_sub(LATEST_ROWS)..self.written;
                // If time is the shard key, each row's rank is its number.
                let ranks = is_key(ShardKey::Time).then(|| latest.clone());
                self.find(ranks, &|row| latest.contains(&row))
            }
            Request::Columns(first, last) => {
                let ranks = table.ranks_in(first).start..table.ranks_in(last).end;
                self.find(Some(ranks.clone()), &|row| ranks.contains(&table.rank(row)))
            }
            Request::Product(product) => self.find_product(product),
            Request::Join(user) => self.join(self.plan(Request::User(user))),
            Request::Write(row) => self.insert(row),
            Request::Rename(product) => self.rename(product),
        }
    }

    /// One round that finds the matching rows, in the shards that can hold these ranks. Without
    /// ranks, every shard is asked.
    fn find(&self, ranks: Option<Range<u32>>, matches: &dyn Fn(RowId) -> bool) -> Plan {
        let mut rows = Vec::new();
        let mut round = Vec::new();
        for shard in self.router.shards_for(ranks.clone()) {
            let before = rows.len();
            rows.extend(self.store.rows(shard).iter().filter(|row| matches(**row)));
            round.push((shard, Work::FindsRows((rows.len() - before) as u32)));
        }
        Plan { rounds: vec![round], ranks, rows, products: Vec::new() }
    }

    fn find_product(&self, product: u32) -> Plan {
        let mut plan = self.find(None, &|row| {
            self.table().order(row).is_some_and(|order| order.product == product)
        });
        if self.settings.index == Index::Global {
            // The index names the shards that have such rows.
            for round in &mut plan.rounds {
                round.retain(|(_, work)| *work != Work::FindsRows(0));
            }
            plan.rounds.insert(0, vec![(self.router.product_shard(product), Work::ReadsIndex)]);
        }
        plan
    }

    /// Extends a plan that finds orders, so that it also gets the names of their products.
    fn join(&self, mut plan: Plan) -> Plan {
        if self.settings.products == Products::View {
            plan.instead_of_finding(Work::ReadsView);
            return plan;
        }
        if self.settings.products == Products::InOrders {
            return plan;
        }

        for order in plan.rows.iter().filter_map(|row| self.table().order(*row)) {
            if !plan.products.contains(&order.product) {
                plan.products.push(order.product);
            }
        }
        if self.settings.products == Products::Sharded {
            let lookup = |shard| {
                let found = plan
                    .products
                    .iter()
                    .filter(|product| self.router.product_shard(**product) == shard)
                    .count() as u32;
                (found > 0).then_some((shard, Work::FindsProducts(found)))
            };
            let round = (0..self.router.shards()).filter_map(lookup).collect();
            plan.rounds.push(round);
        }
        plan
    }

    /// Writes an order. A copy of its product's name, a view or a global index each add rounds.
    fn insert(&self, row: RowId) -> Plan {
        let rank = self.table().rank(row);
        let rounds = vec![vec![(self.router.home(row), Work::WritesRows(1))]];
        let mut plan =
            Plan { rounds, ranks: Some(rank..rank + 1), rows: vec![row], products: Vec::new() };
        let Some(order) = self.table().order(row) else { return plan };
        let product_shard = self.router.product_shard(order.product);
        if self.settings.products == Products::InOrders {
            plan.rounds.insert(0, vec![(product_shard, Work::FindsProducts(1))]);
            plan.products.push(order.product);
        }
        if self.settings.products == Products::View {
            plan.rounds.push(vec![(product_shard, Work::FindsProducts(1))]);
            plan.rounds.push(vec![(self.router.home(row), Work::WritesView(1))]);
            plan.products.push(order.product);
        }
        if self.settings.index == Index::Global {
            plan.rounds.push(vec![(product_shard, Work::WritesIndex)]);
        }
        plan
    }

    /// Changes a product's own row, and then every order or row of the view that copies its name.
    fn rename(&self, product: u32) -> Plan {
        let mut plan = match self.settings.products {
            Products::InOrders | Products::View => self.find_product(product),
            Products::Sharded | Products::Everywhere => Plan::default(),
        };
        plan.instead_of_finding(if self.settings.products == Products::View {
            Work::WritesView
        } else {
            Work::WritesRows
        });
        let holders = (0..self.router.shards()).filter(|shard| self.has_product(*shard, product));
        plan.rounds.insert(0, holders.map(|shard| (shard, Work::WritesProduct)).collect());
        plan.products.push(product);
        plan
    }

    pub fn has_product(&self, shard: ShardId, product: u32) -> bool {
        self.settings.products == Products::Everywhere
            || self.router.product_shard(product) == shard
    }
}
