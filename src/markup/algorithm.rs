//! An algorithm's rules and source code as HTML, and the buttons that step through its events.
//!
//! The markup shows one event without a program. `web::widgets::algorithm` then keeps it up to
//! date, with the functions at the end of this file.

use super::{Html, div, handle, tag};
use draw::scene::Subject;
use explainer::Step;
use explainer::algorithm::{LineStatus, Rule, Rules, Section, Walkthrough};

/// The [`handle::LINE_STATUS`] of a line that ran, and of the one that decided the outcome.
pub const RAN: &str = "ran";
pub const DECIDED: &str = "decided";

/// The event that the rules show.
#[derive(Clone, Copy)]
pub struct Cursor<'a> {
    pub walkthrough: &'a Walkthrough,
    /// `None` before the first event.
    pub step: Option<usize>,
    /// The participant to whose events the reader has limited the walkthrough.
    pub only: Option<Subject>,
}

/// The name of the file in the site's folder `lessons/` with the Rust that a topic's lessons include.
pub fn listings_file(slug: &str) -> String {
    format!("{slug}--rust.txt")
}

/// The name under which that file has the source for these rules.
pub fn listing_name(rules: &Rules) -> String {
    rules.includes.join(" ")
}

/// The attribute `data-length`, by which `assets/algorithm.css` chooses the largest type that fits.
pub fn length(rules: &Rules) -> &'static str {
    match (rules.height(), rules.width()) {
        (..=16, ..=50) => "short",
        (..=21, _) => "medium",
        (..=33, _) => "long",
        _ => "longest",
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
        .data(handle::LINE_STATUS, cursor.status(label))
        .children(value)
}

/// The choice of a participant, the event's number, and the buttons.
pub fn stepper(cursor: Cursor) -> Html {
    let actors = cursor.actor_options();
    handle::STEPPER.div().children([
        handle::ACTORS
            .html()
            .label("Whose events")
            .flag("hidden", !cursor.has_sides())
            .child(actors),
        tag("span").is(handle::EVENT_NUMBER).text(&cursor.position()),
        handle::EARLIER.button().label("Back to the previous event").text("‹ Back"),
        handle::LATER.button().text(cursor.forward_label()),
        handle::NARRATION.div().attr("role", "status"),
    ])
}

impl Cursor<'_> {
    /// The [`handle::LINE_STATUS`] of a line with these labels, which spaces separate. A line of
    /// Rust may have several.
    pub fn status(self, labels: &str) -> &'static str {
        let statuses = labels.split(' ').map(|label| self.walkthrough.status(self.step, label));
        match statuses.max() {
            Some(LineStatus::Decided) => DECIDED,
            Some(LineStatus::Ran) => RAN,
            Some(LineStatus::Variable) => "variable",
            Some(LineStatus::NotRun) | None => "not-run",
        }
    }

    pub fn value(self, labels: &str) -> String {
        let values =
            labels.split(' ').map(|label| self.walkthrough.value(self.step, self.only, label));
        values.filter(|value| !value.is_empty()).collect::<Vec<_>>().join("; ")
    }

    pub fn has_sides(self) -> bool {
        self.walkthrough.actors.len() > 1
    }

    /// The options of the list of participants.
    pub fn actor_options(self) -> Html {
        let option = |value: &str, name: &str| tag("option").attr("value", value).text(name);
        let actors = self.walkthrough.actors.iter();
        super::fragment().child(option("", "Everyone")).children(
            actors.map(|actor| option(&actor.subject.word(), &format!("Only {}", actor.name))),
        )
    }

    /// Such as “Event 4 of 31, at B”.
    pub fn position(self) -> String {
        let steps = self.walkthrough.steps(self.only);
        let more = if self.walkthrough.is_truncated { " (later ones are not shown)" } else { "" };
        let Some((step, number)) =
            steps.iter().zip(1..).find(|(step, _)| Some(**step) == self.step)
        else {
            return "No event yet".into();
        };
        let place = match self.walkthrough.actor_of(*step) {
            Some(actor) if self.has_sides() => format!(", at {}", actor.name),
            _ => String::new(),
        };
        format!("Event {number} of {}{more}{place}", steps.len())
    }

    pub fn previous(self) -> Option<usize> {
        self.walkthrough.steps(self.only).into_iter().rfind(|step| Some(*step) < self.step)
    }

    /// After the last event comes the first.
    pub fn next(self) -> Option<usize> {
        let steps = self.walkthrough.steps(self.only);
        steps.iter().find(|step| Some(**step) > self.step).or(steps.first()).copied()
    }

    pub fn forward_label(self) -> &'static str {
        if self.next() > self.step { "Next event ›" } else { "First event ›" }
    }
}
