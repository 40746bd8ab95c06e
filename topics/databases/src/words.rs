//! Operations, answers and costs in words.

use crate::model::{Cost, Field, Layout, Operation, Trace, Value};
use crate::stores::{Activity, Stores};
use explainer::settings::Choice;
use explainer::words::{count, listed, number};

pub fn user(user: u32) -> String {
    Field::User.of(user).label()
}

pub fn title(operation: Operation) -> String {
    match operation {
        Operation::Post(id) => format!("Show post #{}", id + 1),
        Operation::Profile(id) => format!("Show {}’s profile", user(id)),
        Operation::Total => "Add up all likes".into(),
        Operation::Word(word) => format!("Search for “{}”", Field::Word.of(word).label()),
        Operation::Friends(id) => format!("Find {}’s friends of friends", user(id)),
        Operation::Publish { post, .. } => {
            format!("{} writes “{}”", user(post.author), Value::text(post.words).label())
        }
        Operation::Like(id) => format!("Like post #{}", id + 1),
        Operation::Move { user: id, city } => {
            format!("{} moves to {}", user(id), Field::City.of(city).label())
        }
    }
}

pub fn purpose(operation: Operation) -> &'static str {
    match operation {
        Operation::Post(_) => "The page needs the post, and the city of its author.",
        Operation::Profile(_) => "The page needs the user’s city, and all their posts.",
        Operation::Total => "The report needs the likes of every post, and nothing else.",
        Operation::Word(_) => "The query needs the ids of the posts that contain the word.",
        Operation::Friends(_) => "The query needs the users who are two follows away.",
        Operation::Publish { .. } => "The post is stored, and added to each index.",
        Operation::Like(_) => "The post is found, and its likes go up by one.",
        Operation::Move { .. } => "The user’s city changes.",
    }
}

pub fn arrangement(layout: Layout) -> &'static str {
    match layout {
        Layout::Tables => "The user has a row in one table, and the post in another.",
        Layout::Documents => "The user’s document holds all of their posts.",
        Layout::Keys => "The user and the post are two values, each with a key.",
        Layout::Wide => "The user’s partition holds a row for each of their posts.",
        Layout::Columns => "Each field of the post lies in another column.",
        Layout::Graph => "The user and the post are nodes, and an edge joins them.",
        Layout::Search => "Each word has a list of the posts that contain it.",
    }
}

/// The answer of a query. A write has none.
pub fn answer(operation: Operation, cells: &[Value]) -> Option<String> {
    let list = |field: Field| {
        let labels: Vec<_> =
            field.all(cells).into_iter().map(|number| field.of(number).label()).collect();
        if labels.is_empty() { "none".into() } else { labels.join(" ") }
    };
    let likes = || count(Field::Likes.first(cells).unwrap_or(0) as usize, "like");
    Some(match operation {
        Operation::Post(_) => {
            format!("“{}” by {} in {}", list(Field::Text), list(Field::User), list(Field::City))
        }
        Operation::Profile(_) => format!("{}, posts {}", list(Field::City), list(Field::Post)),
        Operation::Total => likes(),
        Operation::Word(_) => list(Field::Post),
        Operation::Friends(_) => list(Field::User),
        Operation::Publish { .. } | Operation::Like(_) | Operation::Move { .. } => return None,
    })
}

/// “Tables, Columns and Graph”.
pub fn layouts(layouts: &[Layout]) -> String {
    listed(&layouts.iter().map(|layout| layout.label()).collect::<Vec<_>>())
}

/// Says what the stores that are wrong have answered, if any is.
pub fn disagreement(operation: Operation, right: &[Value], traces: &[Trace]) -> Option<String> {
    let wrong_trace = traces.iter().find(|trace| trace.answer != right)?;
    let wrong = answer(operation, &wrong_trace.answer)?;
    let right = answer(operation, right)?;
    Some(format!("A stale copy gives {wrong}. The right answer is {right}."))
}

pub fn cost(cost: Cost) -> String {
    let written = if cost.written > 0 {
        format!(" ({} written)", number(cost.written as usize))
    } else {
        String::new()
    };
    format!(
        "{}{written}, {}",
        count(cost.cells as usize, "cell"),
        count(cost.jumps as usize, "seek")
    )
}

/// The caption at the end of an operation or a mix.
pub fn result(stores: &Stores) -> (String, String) {
    let head = match &stores.activity {
        Activity::One { .. } if stores.is_query() => "The query is answered",
        Activity::One { .. } => "The write is done",
        _ => "The mix is done",
    };
    let shown = stores.settings.shown();
    let cheapest = stores.cheapest();
    let text = match cheapest.first() {
        Some(best) if shown.len() > 2 => {
            let total = stores.cost(*best, 1.0).total(stores.settings.jump);
            format!("The lowest cost is {}, in {}.", number(total as usize), layouts(&cheapest))
        }
        _ => costs(stores, 1.0),
    };
    (head.into(), text)
}

/// A sentence for each layout in the picture.
pub fn costs(stores: &Stores, progress: f32) -> String {
    let sentence =
        |layout: Layout| format!("{}: {}.", layout.label(), cost(stores.cost(layout, progress)));
    let sentences: Vec<String> = stores.settings.shown().into_iter().map(sentence).collect();
    sentences.join(" ")
}
