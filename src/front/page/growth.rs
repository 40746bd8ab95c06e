//! The system that grows: the picture of `scale-out`, and a slider that stops wherever a new part
//! is needed.

use super::{frame, play_button, section, stills, title_of};
use crate::article::Pictures;
use crate::explainers::TOPICS;
use crate::front::component_links;
use crate::front::figures::GROWTH;
use crate::markup::{Html, address, div, handle, link, tag};
use explainer::words::abbreviated;
use explainer::{SettingsSchema, Simulation};
use scale_out::stages::STAGES;
use scale_out::{MOST_USERS, Settings, World};
use std::collections::BTreeSet;

pub fn write(pictures: &mut Pictures) -> Html {
    let (scenes, description) = stills(&GROWTH);
    let overlays = scenes.iter().map(|scene| component_links::over(scene, title_of));
    let links = handle::TOPIC_LINKS.div().child(div("by-window").children(overlays));
    let picture =
        frame(pictures.add(&format!("front/{}", GROWTH.topic), scenes, &description)).child(links);

    // The slider's stops are numbers of users. It begins at the number in the figure's link.
    let first = GROWTH.link().parts.first().and_then(|(_, users)| users.parse().ok()).unwrap_or(1);
    let world = world_of(first);
    let limits = STAGES.iter().filter_map(|stage| world.users_for(stage));
    let stops: BTreeSet<_> = limits.chain([1, first, MOST_USERS]).collect();
    let reasons = stops.iter().map(|users| reason(*users).flag("hidden", *users != first));
    let reasons = div("reasons").attr("aria-live", "polite").children(reasons);

    let about = "Drag from one user to a hundred million. Each part opens its topic.";
    let bar = div("growth-bar").children([slider(&stops, first), reasons, play_button()]);
    section("growth", "What does a system need as it grows?", about)
        .child(handle::GROWTH.div().class("card").children([picture, bar]))
}

fn slider(stops: &BTreeSet<u32>, first: u32) -> Html {
    let input = handle::CONTROL_INPUT
        .html()
        .attr("type", "range")
        .attr("id", "users")
        .attr("autocomplete", "off");
    div("control needs-program").children([
        tag("label").attr("for", "users").text("Daily users"),
        tag("b").is(handle::CONTROL_VALUE).text(&abbreviated(first)),
        input
            .attr("max", &(stops.len() - 1).to_string())
            .attr("value", &stops.range(..first).count().to_string()),
    ])
}

/// Why the newest part is needed, and the topics to which it leads.
fn reason(users: u32) -> Html {
    let world = world_of(users);
    let topics_of_newest = TOPICS.iter().filter_map(|topic| {
        let (component, label) = topic.listing.map_link?;
        if world.newest != Some(component) {
            return None;
        }
        Some(link(&address::article(topic.entry.meta.slug)).class("to-read").text(label))
    });
    let explore = link(&format!("#/{}?users={users}", GROWTH.topic)).class("to-read needs-program");
    let words = world
        .events
        .last()
        .map(|event| tag("p").child(tag("b").text(&event.head)).text(" ").text(&event.text));
    div("reason")
        .data(handle::USERS, &users.to_string())
        .children(words)
        .children(topics_of_newest)
        .child(explore.text("Change the assumptions"))
}

/// Nothing in the system is random, so any seed will do.
fn world_of(users: u32) -> World {
    World::new(&Settings { users, ..Settings::new() }, 0, &())
}
