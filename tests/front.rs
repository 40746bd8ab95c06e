//! The front page's data: its figures and thumbnails can be drawn, and every link opens.

use explainer::map::COMPONENTS;
use explainer::{Parts, SettingsSchema, Simulation, View};
use moving_parts::explainers::{REGISTRY, TOPICS, find};
use moving_parts::front::component_links;
use moving_parts::front::figures::{GROWTH, HEADLINES};
use moving_parts::thumbnails;
use testkit::runs::{broken, run};

#[test]
fn every_stage_of_the_growing_system_opens_as_a_sheet() {
    let world = |users| {
        scale_out::World::new(&scale_out::Settings { users, ..SettingsSchema::new() }, 0, &())
    };
    for users in scale_out::stages::STAGES.iter().filter_map(|stage| world(1).users_for(stage)) {
        let fragment = world(users).sheet_link();
        let link = fragment.trim_start_matches("#/");
        assert!(!broken(&capacity::REGISTRATION, link).contains(&"dimensions"), "{users}");
        assert!(
            run(&capacity::REGISTRATION, link).data_missing_from_link().is_none(),
            "the sheet is too long for a link"
        );
    }
}

#[test]
fn every_part_of_the_growing_system_leads_to_a_topic() {
    for component in COMPONENTS {
        assert!(find(component_links::main_topic(component)).is_some(), "{component:?}");
    }
}

#[test]
fn every_thumbnail_has_a_run_that_opens_and_shapes_but_no_words() {
    for topic in TOPICS {
        let (sheet, complaints) = thumbnails::of_topic(topic.entry, topic.listing.thumbnail);
        let slug = topic.entry.meta.slug;
        assert!(complaints.is_empty(), "{slug}: {complaints:?}");
        assert!(sheet.parts[0].scene.shapes().count() >= 5, "{slug} looks empty");
        assert!(!draw::svg::sheet_in_both_themes(&sheet).contains("<text"), "{slug}");
    }
}

#[test]
fn every_figure_fits_the_frame_that_the_style_sheet_gives_it() {
    for figure in HEADLINES.iter().map(|headline| &headline.figure).chain([&GROWTH]) {
        let (mut run, complaints) = (find(figure.topic).expect("a topic").open)(&figure.link());
        assert!(complaints.is_empty(), "{}: {complaints:?}", figure.topic);
        for form in [figure.desk, figure.phone] {
            let scene =
                run.scene(&View { parts: Parts::named(run.parts(), form.parts), ..form.view() });
            assert_eq!((scene.width, scene.height), (form.width, form.height), "{}", figure.topic);
            let rule = format!("aspect-ratio: {} / {};", form.width, form.height);
            assert!(include_str!("../assets/front.css").contains(&rule), "{rule}");
        }
    }
}

#[test]
fn every_link_from_a_lesson_s_run_to_another_explainer_opens() {
    let mut links = std::collections::BTreeSet::new();
    for entry in REGISTRY {
        for step in testkit::tier::sample(
            teaching::lessons_of(entry).iter().flat_map(|lesson| lesson.steps),
        ) {
            // What a run links to follows from its settings, so its start is enough.
            let start = link::Link {
                parts: step.link().parts,
                seed: step.link().seed,
                ..Default::default()
            };
            let (player, _) = (entry.open)(&start);
            links.extend(player.form().iter().flat_map(|form| form.links()).map(String::from));
            for neighbour in player.related() {
                if let explainer::RelatedLink::Link(_, address) = neighbour {
                    links.insert(address);
                }
            }
        }
    }

    for address in links {
        let (link, mut complaints) = link::parse(&address);
        let entry = REGISTRY.iter().find(|entry| entry.meta.slug == link.slug).expect(&address);
        complaints.extend((entry.open)(&link).1);
        assert!(complaints.is_empty(), "{address}: {complaints:?}");
    }
}

#[test]
fn every_count_of_comparisons_names_its_unit() {
    for line in REGISTRY.iter().flat_map(|entry| entry.meta.agreements()) {
        let unit = line
            .split_once(": ")
            .and_then(|(count, _)| count.split_once(' '))
            .map_or("", |(_, unit)| unit);
        assert!(
            unit.starts_with(char::is_lowercase) && unit.chars().count() <= 60 && unit != "cases",
            "{line}"
        );
    }
}
