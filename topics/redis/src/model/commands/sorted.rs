//! The commands for sorted sets.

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
        ("zmscore", [_, ..]) => {
            on_set(&|set| Reply::List(rest.iter().map(|it| score_reply(set.score(it))).collect()))
        }
        ("zrem", [_, ..]) => {
            on_set(&|set| Reply::count(rest.iter().filter(|it| set.remove(it)).count()))
        }
        ("zcard", []) => on_set(&|set| Reply::count(set.list.count())),
        ("zrank" | "zrevrank", [member] | [member, _]) => {
            refuse_if(rest.get(1).is_some_and(|option| lower(option) != "withscore"), SYNTAX)?;
            on_set(&|set| {
                let Some(place) = set.search(member).last().map(|probe| probe.to) else {
                    return Reply::Nil;
                };
                let rank = Reply::count(if name == "zrank" {
                    place - 1
                } else {
                    set.list.count() - place
                });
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
            let selection = Selection::read(true, from, to)?;
            on_set(&|set| Reply::count(selection.of(set, false).len()))
        }
        ("zremrangebyrank" | "zremrangebyscore", [from, to]) => {
            let selection = Selection::read(name.ends_with("score"), from, to)?;
            on_set(&|set| {
                Reply::count(
                    selection.of(set, false).iter().filter(|it| set.remove(&it.member)).count(),
                )
            })
        }
        ("zpopmin" | "zpopmax", _) => {
            refuse_if(rest.len() > 1, SYNTAX)?;
            let count = rest.first().map_or(Ok(1), |it| amount(it))?;
            on_set(&|set| {
                let mut nodes = Selection::Ranks(0, -1).of(set, name == "zpopmax");
                nodes.truncate(count);
                nodes.retain(|node| set.remove(&node.member));
                members_reply(&nodes, true)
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
        items.extend(has_scores.then(|| score_reply(Some(node.score()))));
    }
    Reply::List(items)
}

fn add(server: &mut Server, name: &str, key: &[u8], words: &[Bytes]) -> Outcome {
    const OPTIONS: [&str; 6] = ["nx", "xx", "gt", "lt", "ch", "incr"];
    let (options, pairs) =
        words.split_at(words.iter().take_while(|it| OPTIONS.contains(&&*lower(it))).count());
    let [nx, xx, gt, lt, counts_changes, incr] =
        OPTIONS.map(|option| options.iter().any(|it| lower(it) == option));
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
            let new = old.filter(|_| increments).map_or(score, |old| old + score);
            if old.map_or(xx, |old| nx || (gt && new <= old) || (lt && new >= old)) {
                continue;
            }
            refuse_if(new.is_nan(), "resulting score is not a number (NaN)")?;
            last = Some(new);
            if old != last {
                set.put(member, new, most_packed, &mut chance);
                counted += i64::from(old.is_none() || counts_changes);
            }
        }
        Ok(if increments { score_reply(last) } else { Reply::Integer(counted) })
    });
    server.chance = chance;
    outcome
}

enum Selection {
    Ranks(i64, i64),
    Scores(Bound<f64>, Bound<f64>),
}

impl Selection {
    fn read(is_by_score: bool, from: &[u8], to: &[u8]) -> Outcome<Selection> {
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
        Ok(if is_by_score {
            Selection::Scores(bound(from)?, bound(to)?)
        } else {
            Selection::Ranks(integer(from)?, integer(to)?)
        })
    }

    fn of(&self, set: &SortedSet, is_reversed: bool) -> Vec<Node> {
        let mut nodes: Vec<_> = set.list.iter().collect();
        if is_reversed {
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
                (offset, limit, options) = (integer(skipped)?, integer(most)?, rest)
            }
            ("rev", _) if name == "zrange" && !is_reversed => is_reversed = true,
            ("byscore", _) if name == "zrange" && !is_by_score => is_by_score = true,
            ("bylex", _) if name == "zrange" && !is_by_score => {
                return Err(Failure::Lacking("the option BYLEX".into()));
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
    let selection = Selection::read(is_by_score, ends[0], ends[1])?;
    edit(server, key, &mut |set| {
        let mut nodes = selection.of(set, is_reversed);
        if is_by_score {
            nodes.drain(..usize::try_from(offset).unwrap_or(usize::MAX).min(nodes.len()));
            nodes.truncate(usize::try_from(limit).unwrap_or(usize::MAX));
        }
        Ok(members_reply(&nodes, has_scores))
    })
}
