//! Whether each kind of store meets a site's needs, judged by one well-known product of that kind.
//! The topic's README names the manuals.

use super::needs::{Needs, Question, Size};
use crate::model::Layout;

/// A reason in two lengths. The short one fits into a row on a phone.
#[derive(Clone, Debug, PartialEq)]
pub struct Reason {
    pub long: String,
    pub short: String,
}

impl Reason {
    pub fn new(long: &str, short: &str) -> Reason {
        Reason { long: long.into(), short: short.into() }
    }
}

/// Whether a product meets a need.
#[derive(Clone, Debug, PartialEq)]
pub enum Fit {
    Yes,
    /// Only for those who follow this advice.
    WithCare(&'static str),
    No(Reason),
}

pub fn product(layout: Layout) -> &'static str {
    match layout {
        Layout::Tables => "PostgreSQL",
        Layout::Documents => "MongoDB",
        Layout::Keys => "Redis",
        Layout::Wide => "Cassandra",
        Layout::Columns => "ClickHouse",
        Layout::Graph => "Neo4j",
        Layout::Search => "Elasticsearch",
    }
}

pub fn fit(layout: Layout, question: Question, needs: Needs) -> Fit {
    if !needs.includes(question) {
        return Fit::Yes;
    }
    match question {
        Question::Size => for_size(layout, needs.size),
        Question::Transactions => for_transactions(layout, needs.size),
        Question::Consistency => for_fresh_reads(layout, needs.size),
    }
}

fn no(long: &str, short: &str) -> Fit {
    Fit::No(Reason::new(long, short))
}

fn for_size(layout: Layout, size: Size) -> Fit {
    match (layout, size) {
        (Layout::Wide, Size::Small | Size::Full) => {
            no("made for many machines", "for many machines")
        }
        (Layout::Keys, Size::Full | Size::Many) => {
            Fit::WithCare("Buy enough memory for all the data.")
        }
        (Layout::Tables, Size::Many) => {
            Fit::WithCare("Shard them with an extension such as Citus.")
        }
        (Layout::Graph, Size::Many) => no("all links must fit on one machine", "hard to shard"),
        _ => Fit::Yes,
    }
}

fn for_transactions(layout: Layout, size: Size) -> Fit {
    match (layout, size) {
        (Layout::Tables | Layout::Documents, Size::Many) => {
            Fit::WithCare("Transactions across machines are slower.")
        }
        (Layout::Tables | Layout::Documents | Layout::Graph, _) => Fit::Yes,
        (Layout::Keys, Size::Many) => no("no transactions across machines", "limited transactions"),
        (Layout::Keys, _) => Fit::WithCare("Check first: a transaction is never rolled back."),
        (Layout::Wide, _) => no("no transactions across partitions", "limited transactions"),
        (Layout::Columns, _) => no("transactions are experimental", "limited transactions"),
        (Layout::Search, _) => no("has no transactions", "no transactions"),
    }
}

fn for_fresh_reads(layout: Layout, size: Size) -> Fit {
    match (layout, size) {
        (Layout::Search, _) => no("searches lag by up to a second", "searches lag"),
        (Layout::Wide, _) => Fit::WithCare("Read and write a majority of the replicas."),
        (_, Size::Many) => Fit::WithCare("Read from the machine that took the write."),
        _ => Fit::Yes,
    }
}
