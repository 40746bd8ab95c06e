//! The commands for sorted sets, whose members are ordered by a score. A member's *rank* is its
//! position in that order, counted from 0.

use super::{Failure, Outcome, SYNTAX, amount, c_string, indices, integer, lower, refuse_if};
use crate::model::Bytes;
use crate::model::numbers::{float, score_text};
use crate::model::protocol::{NOT_A_FLOAT, Reply};
use crate::model::server::Server;
use crate::model::skip_list::Node;
use crate::model::sorted_set::SortedSet;
use crate::model::value::Value;
use std::ops::{Bound, RangeBounds};

pub const NAMES: &str = "zadd zincrby zscore zmscore zrem zcard zrank zrevrank zrange zrevrange \
                         zrangebyscore zrevrangebyscore zcount zpopmin zpopmax zremrangebyrank \
                         zremrangebyscore";

pub fn run(server: &mut Server, name: &str, arguments: &[Bytes]) -> Outcome {
    let (key, rest) = arguments.split_first().ok_or(Failure::Arity)?;
    let mut on_set =
        |work: &dyn Fn(&mut SortedSet) -> Reply| edit(server, key, &mut |set| Ok(work(set)));
    match (name, rest) {
        ("zadd", [_, _, ..]) | ("zincrby", [_, _]) => add(server, name, key, rest),
        ("zscore", [member]) => on_set(&|set| score_reply(set.score(member))),
        ("zmscore", [_, ..]) => on_set(&|set| {
            Reply::List(rest.iter().map(|member| score_reply(set.score(member))).collect())
        }),
        ("zrem", [_, ..]) => {
            on_set(&|set| Reply::count(rest.iter().filter(|member| set.remove(member)).count()))
        }
        ("zcard", []) => on_set(&|set| Reply::count(set.list.count())),
        ("zrank" | "zrevrank", [member] | [member, _]) => {
            refuse_if(rest.get(1).is_some_and(|option| lower(option) != "withscore"), SYNTAX)?;
            on_set(&|set| {
                let Some(place) = set.search(member).last().map(|probe| probe.to) else {
                    return Reply::Nil;
                };
                // A place counts from 1.
                let rank = if name == "zrank" { place - 1 } else { set.list.count() - place };
                let rank = Reply::count(rank);
                if rest.len() == 1 {
                    rank
                } else {
                    Reply::List(vec![rank, score_reply(set.score(member))])
                }
            })
        }
        (
            "zrange" | "zrevrange" | "zrangebyscore" | "zrevrangebyscore",
            [from, to, options @ ..],
        ) => range(server, name, key, [from, to], options),
        ("zcount", [from, to]) => {
            let selection = Selection::by_score(from, to)?;
            on_set(&|set| Reply::count(selection.of(set, Order::Ascending).len()))
        }
        ("zremrangebyrank" | "zremrangebyscore", [from, to]) => {
            let selection = if name == "zremrangebyscore" {
                Selection::by_score(from, to)?
            } else {
                Selection::by_rank(from, to)?
            };
            on_set(&|set| {
                let nodes = selection.of(set, Order::Ascending);
                Reply::count(nodes.iter().filter(|node| set.remove(&node.member)).count())
            })
        }
        ("zpopmin" | "zpopmax", _) => {
            refuse_if(rest.len() > 1, SYNTAX)?;
            let count = rest.first().map_or(Ok(1), |word| amount(word))?;
            on_set(&|set| {
                let order = if name == "zpopmax" { Order::Descending } else { Order::Ascending };
                let mut nodes = Selection::ALL.of(set, order);
                nodes.truncate(count);
                nodes.retain(|node| set.remove(&node.member));
                let has_scores = true;
                members_reply(&nodes, has_scores)
            })
        }
        _ => Err(Failure::Arity),
    }
}

fn edit(
    server: &mut Server,
    key: &[u8],
    work: &mut dyn FnMut(&mut SortedSet) -> Outcome,
) -> Outcome {
    server.edit(key, Value::Sorted(SortedSet::default()), &mut |value| match value {
        Value::Sorted(set) => work(set),
        _ => Err(Failure::WrongType),
    })
}

fn score_reply(score: Option<f64>) -> Reply {
    score.map_or(Reply::Nil, |score| Reply::Bulk(score_text(score).into()))
}

fn members_reply(nodes: &[Node], has_scores: bool) -> Reply {
    let mut items = Vec::new();
    for node in nodes {
        items.push(Reply::Bulk(node.member.clone()));
        if has_scores {
            items.push(score_reply(Some(node.score())));
        }
    }
    Reply::List(items)
}

/// Runs `ZADD` or `ZINCRBY`. The options only add members (NX), only update them (XX), only raise
/// (GT) or lower (LT) a score, count changed members too (CH), or add to the old score (INCR).
fn add(server: &mut Server, name: &str, key: &[u8], words: &[Bytes]) -> Outcome {
    const OPTIONS: [&str; 6] = ["nx", "xx", "gt", "lt", "ch", "incr"];
    let option_count = words.iter().take_while(|word| OPTIONS.contains(&&*lower(word))).count();
    let (options, pairs) = words.split_at(option_count);
    let [nx, xx, gt, lt, counts_changes, incr] =
        OPTIONS.map(|option| options.iter().any(|word| lower(word) == option));
    let increments = incr || name == "zincrby";
    refuse_if(pairs.is_empty() || pairs.len() % 2 == 1, SYNTAX)?;
    refuse_if(nx && xx, "XX and NX options at the same time are not compatible")?;
    refuse_if(
        (nx && (gt || lt)) || (gt && lt),
        "GT, LT, and/or NX options at the same time are not compatible",
    )?;
    refuse_if(
        increments && pairs.len() > 2,
        "INCR option supports a single increment-element pair",
    )?;

    let mut scored = Vec::new();
    for pair in pairs.chunks(2) {
        let Some((score, true)) = float(&pair[0]) else { return Err(NOT_A_FLOAT.into()) };
        scored.push((score, &pair[1]));
    }

    // `edit` borrows the whole server, so the random stream is copied, and put back afterwards.
    let most_packed = server.most_packed;
    let mut chance = server.chance.clone();
    let outcome = edit(server, key, &mut |set| {
        if scored.len() > most_packed {
            set.unpack(&mut chance);
        }
        let mut counted = 0;
        let mut last = None;
        for &(score, member) in &scored {
            let old = set.score(member);
            let new = match old {
                Some(old) if increments => old + score,
                _ => score,
            };
            let is_ruled_out = match old {
                None => xx,
                Some(old) => nx || (gt && new <= old) || (lt && new >= old),
            };
            if is_ruled_out {
                continue;
            }
            refuse_if(new.is_nan(), "resulting score is not a number (NaN)")?;
            last = Some(new);
            if old != last {
                set.put(member, new, most_packed, &mut chance);
                if old.is_none() || counts_changes {
                    counted += 1;
                }
            }
        }
        Ok(if increments { score_reply(last) } else { Reply::Integer(counted) })
    });
    server.chance = chance;
    outcome
}

#[derive(Clone, Copy, PartialEq)]
enum Order {
    Ascending,
    Descending,
}

/// A range of members. Negative ranks count from the end.
enum Selection {
    Ranks(i64, i64),
    Scores(Bound<f64>, Bound<f64>),
}

impl Selection {
    const ALL: Selection = Selection::Ranks(0, -1);

    fn by_rank(from: &[u8], to: &[u8]) -> Outcome<Selection> {
        Ok(Selection::Ranks(integer(from)?, integer(to)?))
    }

    /// A bound that begins with `(` excludes its score.
    fn by_score(from: &[u8], to: &[u8]) -> Outcome<Selection> {
        let score = |word: &[u8]| match c_string(word, usize::MAX) {
            [] => Ok(0.0),
            word => float(word.trim_ascii_start())
                .map(|(score, _)| score)
                .ok_or("min or max is not a float"),
        };
        let bound = |word: &[u8]| match word {
            [b'(', rest @ ..] => score(rest).map(Bound::Excluded),
            _ => score(word).map(Bound::Included),
        };
        Ok(Selection::Scores(bound(from)?, bound(to)?))
    }

    /// Copies of the selected nodes.
    fn of(&self, set: &SortedSet, order: Order) -> Vec<Node> {
        let mut nodes: Vec<_> = set.list.iter().collect();
        if order == Order::Descending {
            nodes.reverse();
        }
        match *self {
            Selection::Ranks(first, last) => {
                nodes = nodes[indices(first, last, nodes.len())].to_vec()
            }
            Selection::Scores(least, most) => {
                nodes.retain(|node| (least, most).contains(&node.score()))
            }
        }
        nodes.into_iter().cloned().collect()
    }
}

/// Runs `ZRANGE` and its older variants, whose names imply the options REV and BYSCORE.
fn range(
    server: &mut Server,
    name: &str,
    key: &[u8],
    mut ends: [&Bytes; 2],
    mut options: &[Bytes],
) -> Outcome {
    let mut is_reversed = name.starts_with("zrev");
    let mut is_by_score = name.ends_with("score");
    let mut has_scores = false;
    let mut offset = 0;
    let mut limit = -1;
    while let [option, rest @ ..] = options {
        options = rest;
        match (&*lower(option), rest) {
            ("withscores", _) => has_scores = true,
            ("limit", [skipped, most, rest @ ..]) => {
                offset = integer(skipped)?;
                limit = integer(most)?;
                options = rest;
            }
            ("rev", _) if name == "zrange" && !is_reversed => is_reversed = true,
            ("byscore", _) if name == "zrange" && !is_by_score => is_by_score = true,
            ("bylex", _) if name == "zrange" && !is_by_score => {
                return Err(Failure::NotModelled("the option BYLEX".into()));
            }
            _ => return Err(SYNTAX.into()),
        }
    }
    let misplaced =
        "syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX";
    refuse_if(limit != -1 && !is_by_score, misplaced)?;
    if is_reversed && is_by_score {
        ends.reverse();
    }
    let [from, to] = ends;
    let selection =
        if is_by_score { Selection::by_score(from, to)? } else { Selection::by_rank(from, to)? };
    let order = if is_reversed { Order::Descending } else { Order::Ascending };

    edit(server, key, &mut |set| {
        let mut nodes = selection.of(set, order);
        if is_by_score {
            // A negative offset skips everything, and a negative limit means no limit.
            let skipped = usize::try_from(offset).unwrap_or(usize::MAX).min(nodes.len());
            nodes.drain(..skipped);
            nodes.truncate(usize::try_from(limit).unwrap_or(usize::MAX));
        }
        Ok(members_reply(&nodes, has_scores))
    })
}
