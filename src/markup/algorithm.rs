//! An algorithm's rules and source code as HTML, and the buttons that step through its events.
//!
//! The markup shows one event without a program. `web::widgets::algorithm` then keeps it up to
//! date.

use super::{Html, div, handle, tag};
use teaching::Step;
use teaching::algorithm::{Cursor, LineStatus, Rule, Rules, Section};

/// The [`handle::LINE_STATUS`] of a line that ran, and of the one that decided the outcome.
pub const RAN: &str = "ran";
pub const DECIDED: &str = "decided";

/// The name of the file in the site's folder `lessons/` with the Rust that a topic's lessons include.
pub fn listings_file(slug: &str) -> String {
    format!("{slug}--rust.txt")
}

/// The attribute `data-length`, by which `assets/algorithm.css` chooses the largest type that fits.
pub fn length(rules: &Rules) -> &'static str {
    match (rules.height(), rules.width()) {
        (..=16, ..=50) => "short",
        (..=21, _) => "medium",
        _ => "long",
    }
}

/// The rules, and a second tab with `listing` if they include any source. The tabs are radio
/// buttons, and so work without scripts.
pub fn panel(step: &Step, rules: &Rules, cursor: Cursor, listing: Html) -> Html {
    let tab = |value, label| {
        let group = format!("algorithm-{}-{}", step.topic, step.line);
        let radio = tag("input").attr("type", "radio").attr("name", &group).attr("value", value);
        tag("label").child(radio.flag("checked", value == "rules")).text(label)
    };
    // A pane may scroll, so the keyboard must be able to reach it.
    let pane = |class: handle::Class, name: &str| {
        let label = format!("{}: {name}", step.title);
        class.div().attr("role", "group").attr("tabindex", "0").label(&label)
    };

    let mut tabs = div("algorithm-tabs").attr("role", "radiogroup").label("Show");
    tabs = tabs.child(tab("rules", "Rules"));
    let show_all = tag("input").attr("type", "checkbox");
    let mut panes = div("algorithm-panes").child(
        pane(handle::RULES, "rules")
            .children(rules.sections.iter().map(|each| section(each, cursor)))
            .child(tag("label").class("all-rules").child(show_all).text("Show all rules")),
    );
    if !rules.includes.is_empty() {
        tabs = tabs.child(tab("rust", "The Rust that runs here"));
        panes = panes
            .child(pane(handle::LISTING, "source code").attr("translate", "no").child(listing));
    }
    handle::ALGORITHM.div().attr("data-length", length(rules)).children([tabs, panes])
}

fn section(section: &Section, cursor: Cursor) -> Html {
    let mut lines = tag("ol").class("bare").attr("translate", "no");
    for (index, rule) in section.lines.iter().enumerate() {
        // Lines that share a label show its value once.
        let next_label = section.lines.get(index + 1).and_then(|next| next.label);
        lines = lines.child(line(rule, cursor, rule.label != next_label));
    }
    let title = (!section.title.is_empty()).then(|| tag("p").class("kicker").text(section.title));
    div("rule-section").children(title).child(lines)
}

fn line(rule: &Rule, cursor: Cursor, shows_value: bool) -> Html {
    let item = tag("li").child(tag("code").text(rule.text));
    let Some(label) = rule.label else { return item };
    let value = shows_value.then(|| handle::LINE_VALUE.html().text(&cursor.value(label)));
    item.data(handle::LINE_LABELS, label)
        .data(handle::LINE_STATUS, status(cursor, label))
        .children(value)
}

/// The choice of a participant, the event's number, and the buttons.
pub fn stepper(cursor: Cursor) -> Html {
    let actors = actor_options(cursor);
    handle::STEPPER.div().children([
        handle::ACTORS
            .html()
            .label("Whose events")
            .flag("hidden", !cursor.has_several_actors())
            .child(actors),
        tag("span").is(handle::EVENT_NUMBER).text(&cursor.position()),
        handle::UNDO_PRESS.button().flag("hidden", true).text("Undo"),
        handle::EARLIER.button().label("Back to the previous event").text("‹ Back"),
        handle::LATER.button().text(forward_label(cursor)),
        handle::NARRATION.div().attr("role", "status"),
    ])
}

/// The [`handle::LINE_STATUS`] of a line with these labels, which spaces separate. A line of Rust
/// may have several.
pub fn status(cursor: Cursor, labels: &str) -> &'static str {
    match labels.split(' ').map(|label| cursor.status(label)).max() {
        Some(LineStatus::Decided) => DECIDED,
        Some(LineStatus::Ran) => RAN,
        Some(LineStatus::Variable) => "variable",
        Some(LineStatus::NotRun) | None => "not-run",
    }
}

/// The text beside such a line.
pub fn value(cursor: Cursor, labels: &str) -> String {
    let values = labels.split(' ').map(|label| cursor.value(label));
    values.filter(|value| !value.is_empty()).collect::<Vec<_>>().join("; ")
}

/// The options of the list of participants.
pub fn actor_options(cursor: Cursor) -> Html {
    let option = |value: &str, name: &str| tag("option").attr("value", value).text(name);
    let actors = cursor.walkthrough.actors.iter();
    super::fragment().child(option("", "Everyone")).children(
        actors.map(|actor| option(&actor.subject.word(), &format!("Only {}", actor.name))),
    )
}

/// After the last event comes the first.
pub fn forward_label(cursor: Cursor) -> &'static str {
    let has_ended = cursor.progress.step.is_some() && cursor.next().is_none();
    if has_ended { "First event ›" } else { "Next event ›" }
}
