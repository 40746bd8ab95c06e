//! Names and sentences that captions and the picture share.

use crate::model::{MachineId, ShardId};
use crate::router::{Cut, TABLES};
use crate::settings::ShardKey;
use crate::world::{Query, Request, World};
use explainer::words::{capitalised, count, milliseconds};

pub fn machine_letter(machine: MachineId) -> String {
    char::from(b'A' + (machine % 26) as u8).into()
}

pub fn machine_name(machine: MachineId) -> String {
    format!("Machine {}", machine_letter(machine))
}

pub fn shard_name(world: &World, shard: ShardId) -> String {
    match (&world.router.cut, TABLES.get(shard as usize)) {
        (Cut::Function, Some(_)) if shard == 0 && !world.table().is_shop() => "Your table".into(),
        (Cut::Function, Some(table)) => capitalised(table),
        _ => format!("Shard {}", shard + 1),
    }
}

/// The name that the picture gives a shard. An uncut table has its own name, and parts on one
/// machine are partitions.
pub fn cell_name(world: &World, shard: ShardId) -> String {
    if matches!(world.router.cut, Cut::Function) {
        shard_name(world, shard)
    } else if world.router.shards() == 1 {
        "Table".into()
    } else if world.machines() == 1 {
        format!("Partition {}", shard + 1)
    } else {
        shard_name(world, shard)
    }
}

/// How the table is split, such as “ranges of user”.
pub fn method(world: &World) -> String {
    let key = &world.table().key_name;
    match world.router.cut {
        Cut::Borders(_) => format!("ranges of {key}"),
        Cut::Hash if world.router.salt > 1 => format!("a salted hash of {key}"),
        Cut::Hash => format!("a hash of {key}"),
        Cut::Directory(_) => format!("a directory of {key}"),
        Cut::Function => "function".into(),
    }
}

/// The first caption.
pub fn opening(world: &World) -> (String, String) {
    let text = match world.router.cut {
        Cut::Borders(_) => "Each shard has the keys between two boundaries.",
        Cut::Hash if world.router.salt > 1 => "The hot key gets a suffix before it is hashed.",
        Cut::Hash => "The remainder of a key’s hash is its shard.",
        Cut::Directory(_) => "A list says which shard has each key.",
        Cut::Function => "Each table is a database of its own.",
    };
    (format!("Split by {}", method(world)), text.into())
}

pub fn request(world: &World, request: Request) -> String {
    let table = world.table();
    match request {
        Request::User(user) => format!("Orders of user {user}"),
        Request::Latest => "The latest orders".into(),
        Request::Product(product) => format!("Orders of product {product}"),
        Request::Join(user) => format!("User {user}’s orders with products"),
        Request::Write(_) => format!("A new {}", table.noun()),
        Request::Rename(product) => format!("Rename product {product}"),
        Request::Columns(first, last) => {
            let low = table.ranks_in(first).start;
            let high = table.ranks_in(last).end.saturating_sub(1);
            let rows = format!("{}s with {}", capitalised(table.noun()), table.key_name);
            if low == high {
                format!("{rows} {}", table.label(low))
            } else if table.is_shop() && table.is_keyed_by(ShardKey::User) {
                format!("Orders of users {} to {}", table.label(low), table.label(high))
            } else {
                format!("{rows} {} to {}", table.label(low), table.label(high))
            }
        }
    }
}

pub fn outcome(world: &World, query: &Query) -> String {
    let result = match query.request {
        Request::Write(_) if query.index_visit().is_some() => {
            format!("wrote {} with an index entry", count(query.rows_written(), "row"))
        }
        Request::Write(_) | Request::Rename(_) => {
            format!("wrote {}", count(query.rows_written(), "row"))
        }
        _ => format!("found {}", count(query.plan.rows.len(), world.table().noun())),
    };
    let shards = count(query.shards(), "shard");
    let rounds = count(query.plan.rounds.len(), "round");
    format!(
        "The router asked {shards} in {rounds}, {result} and took {}.",
        milliseconds(query.ends - query.begins)
    )
}
