//! Articles, the glossary, and the checks of controls and tasks.

use explainer::{Parts, View};
use moving_parts::article::{self, Pictures, Stills};
use moving_parts::explainers::{TOPICS, find};
use moving_parts::markup::{Words, address, escaped};
use teaching::StepName;
use teaching::lesson::{Outline, StepRun, control, glossary, parse, write};
use teaching::snapshots::Screen;

#[test]
fn every_term_has_a_definition_and_a_step_that_teaches_it() {
    let terms = glossary::read(&glossary::file().unwrap()).unwrap();
    assert!(terms.len() > 20);
    for term in terms {
        let link = link::parse(&term.taught.1).0;
        let (slug, number) = link.lesson.expect(&term.name);
        let lessons = teaching::lessons_of(find(&link.slug).expect(&term.name));
        let step = lessons
            .iter()
            .find(|lesson| lesson.slug == slug)
            .and_then(|lesson| lesson.live_step(StepName(number)))
            .expect(&term.name);
        assert!(
            step.is_in_article() || number > 1,
            "{} leads to the head of a chapter that skips its step",
            term.name
        );
        assert!(
            (20..=320).contains(&term.definition.len()),
            "the definition of {} does not fit its card",
            term.name
        );
    }
}

#[test]
fn every_step_has_its_figure_or_a_forwarding_link_on_the_main_page() {
    for topic in TOPICS.iter().filter(|topic| ["paxos", "latency"].contains(&topic.entry.meta.slug))
    {
        let slug = topic.entry.meta.slug;
        let mut pictures = Pictures { stills: Stills::Drawn, files: Vec::new() };
        let pages = article::write(topic, &mut pictures);
        for lesson in Outline::of(teaching::lessons_of(topic.entry)).chapters() {
            let page =
                pages.iter().find(|page| page.name == address::page_of(slug, lesson)).unwrap();
            for step in lesson.steps {
                let id = format!("/{slug}/{}.{}", lesson.slug, step.name);
                for html in [&pages[0].html, &page.html] {
                    assert_eq!(html.matches(&format!(" id=\"{id}\"")).count(), 1, "{id}");
                }
                // The first page is the main one.
                let leads_to = |to: String| {
                    pages[0].html.contains(&format!("\"{to}\" id=\"{id}\" class=\"forward\""))
                };
                if !step.is_in_article() {
                    assert!(
                        step.name == StepName::DEFAULT
                            || leads_to(escaped(&link::write(&lesson.link(step.name)))),
                        "{id}"
                    );
                    continue;
                }
                assert!(page.name == slug || leads_to(format!("{}.html#{id}", page.name)), "{id}");
                // Each still is valid SVG with a dark theme.
                for file in [format!("stills{id}.svg"), format!("stills{id}-phone.svg")] {
                    let (_, still) =
                        pictures.files.iter().find(|(name, _)| *name == file).expect(&file);
                    assert!(
                        page.html.contains(&file) && still.contains("dark){:root{--b:#1a1d22;"),
                        "{file}"
                    );
                    roxmltree::Document::parse(still).expect(&file);
                }
            }
        }
    }
}

#[test]
fn every_topic_has_its_answer_in_short() {
    for topic in TOPICS {
        assert!(
            Outline::of(teaching::lessons_of(topic.entry)).in_short.is_some(),
            "{}",
            topic.entry.meta.slug
        );
    }
}

/// A step with every property for articles. The last two lines look like properties, but are text.
const WITH_GUESS: &str = "# A

- Format: 2

## B

- Run: `#/quorum?w=1&r=1&do=1ms:write(1,x)`
- Until: 60ms
- Control: `n=2|3` Two | Three
- Article: no question
- Guess: `n=2` How many
  copies?
- Guess from: `copies` none `0` | 2 | 3
- Guess reply: Now {copies}.
- Not yet: `copies > 2` Too many.
- Not yet: Try again.

Read:

- Article: the paper
- Guess: what it says";

#[test]
fn the_lines_for_an_article_are_written_back_and_are_text_elsewhere() {
    let read = parse(WITH_GUESS, "").unwrap();
    assert!(read.steps[0].text.ends_with("- Article: the paper\n- Guess: what it says"));
    assert_eq!(read.steps[0].metadata.guess, "`n=2` How many copies?");
    assert_eq!(parse(&write(&read), "").unwrap(), read);
}

#[test]
fn a_guess_or_a_toggle_that_cannot_work_is_named() {
    let faults = |text: &str| {
        let step = parse(text, "").unwrap().steps.remove(0);
        StepRun::new(&quorum::ENTRY, &step).faults(&step).concat()
    };
    assert_eq!(faults(WITH_GUESS), "");
    for (right, wrong, says) in [
        ("`n=2` How", "`m=2` How", "in the guess, m"),
        ("`n=2` How", "How", "write the change and the question"),
        ("`copies` none", "`copys` none", "no readout “copys”"),
        ("none `0`", "none", "two to four answers"),
        ("Two | Three", "Two", "a label for each value"),
        ("n=2|3", "n=2|4", "the run’s own value, 3"),
    ] {
        let said = faults(&WITH_GUESS.replacen(right, wrong, 1));
        assert!(said.contains(says), "{wrong}: {said}");
    }
}

#[test]
fn an_author_s_text_stays_text() {
    let text = "<i> *<i>* `<i>` [<i>](\"><i>) [a](term:\"><i>) \
                [a](https://a/\"><i>) [a](javascript:b)\n\n\
                - <i>\n\n\
                | <i> |\n\
                ```rule\n\
                <i> @ \"><i>\n\
                ```";
    let html = Words::default().blocks(text).written();
    assert_eq!(html.matches("&lt;i&gt;").count(), text.matches("<i>").count());
    assert_eq!((html.matches("&quot;").count(), html.matches("href=").count()), (4, 1));
}

#[test]
fn the_values_of_a_choice_can_have_labels() {
    const LESSON: &str = "# Rules\n\n- Format: 2\n\n## Promises\n\n- Run: `#/paxos?t=1`\n\
                          - Control: `without=none:On, promise: Off: unsafe,adopt,raise:` \
                          Keep promises\n\nTry it.";
    let lesson = parse(&write(&parse(LESSON, "").unwrap()), "").unwrap();
    let step = &lesson.steps[0];
    let run = StepRun::new(&paxos::ENTRY, step);
    let input = step.controls[0].input(run.player.schema()).unwrap();
    assert!(input.can_set("without", "promise") && !input.can_set("without", "On"));
    let control::Input::Choice { options, .. } = input else { panic!("{input:?}") };
    let labels: Vec<_> = options.iter().map(|(_, label)| label).collect();
    assert_eq!(labels, ["On", "Off: unsafe", "Adopt a reported value", "A vote is also a promise"]);

    let topic = TOPICS.iter().find(|topic| topic.entry.meta.slug == "paxos").unwrap();
    let pages = article::write(topic, &mut Pictures { stills: Stills::Drawn, files: Vec::new() });
    assert!(pages.iter().any(|page| page.html.contains("value=\"promise\">Off</button>")));
}

#[test]
fn a_listed_handle_names_its_thing() {
    let (mut player, _) =
        (paxos::ENTRY.open)(&link::parse("#/paxos?network=hand&do=0:propose(2)&t=1").0);
    let parts = Parts::named(player.parts(), &["handles"]);
    let scene = player.scene(&View { parts, ..Screen::ARTICLE.view() });
    assert!(
        control::handles(&*player, &scene)
            .iter()
            .any(|offer| offer.label == "Deliver “prepare 2” to C")
    );
}

#[test]
fn a_control_or_a_task_that_cannot_work_is_named() {
    const LESSON: &str = include_str!("samples/lesson-format-2.md");
    let faults = |text: &str| {
        let steps = parse(text, "").unwrap().steps;
        steps
            .iter()
            .flat_map(|step| StepRun::new(&rate_limiting::ENTRY, step).faults(step))
            .collect::<String>()
    };
    assert_eq!(faults(LESSON), "");
    for (right, wrong, says) in [
        ("refused = 3", "refused >= 3", "solved before the reader does anything"),
        ("`burst=9`", "`burst=8`", "does not meet the task’s goal"),
        ("burst=1..15", "burst=1..8", "no control of this step does that"),
        ("`burst=9`", "`forget`", "no control of this step does that"),
        ("refused = 3", "refusd = 3", "no readout “refusd”"),
        ("limit holds", "limit", "is no condition"),
        ("@ refused > 0", "@ lost > 0", "no readout “lost”"),
        ("rate=1..8", "rate=8..1", "write a range within 1..10000"),
        ("rate=1..8", "rate=4..8", "the run’s own value, 3"),
        ("rate=1..8", "speed=1..8", "no setting called “speed”"),
        ("`burst(8)` Send", "`bust(8)` Send", "it is no setting, and as an action"),
        ("term:token-bucket", "term:pail", "no term “pail”"),
    ] {
        let said = faults(&LESSON.replacen(right, wrong, 1));
        assert!(said.contains(says), "{wrong}: {said}");
    }
}

#[test]
fn a_step_that_ends_before_its_solution_works_gets_a_later_end_suggested() {
    const LESSON: &str = include_str!("samples/lesson-ends-early.md");
    let faults = |text: &str| {
        let step = parse(text, "").unwrap().steps.remove(0);
        StepRun::new(&quorum::ENTRY, &step).faults(&step).concat()
    };
    let said = faults(LESSON);
    assert!(said.contains("before the solution meets the task’s goal"), "{said}");
    let without_earlier_read = faults(&LESSON.replace("50ms:read(2,x);", ""));
    assert!(without_earlier_read.contains("set Until to"), "{without_earlier_read}");
    // Following the suggestion mends the step.
    let (_, later) = said.split_once("set Until to ").expect(&said);
    let followed =
        LESSON.replace("136ms", later).replace("`overlap`", "`overlap`, `strong`, `linearizable`");
    assert_eq!(faults(&followed), "");
    assert!(
        faults(&LESSON.replace("got = 2", "got = 7"))
            .contains("does not meet the task’s goal “got = 7”")
    );
}

#[test]
fn a_label_that_has_the_answer_is_not_shown_beside_the_question() {
    use teaching::fact::{Evidence, evidence};
    let entry = find("quorum").unwrap();
    let step = teaching::lesson::archive::step_named(entry, "repair", 2).unwrap();
    let figure = evidence(&*teaching::handout::run(entry, step), step, &[]).unwrap();
    assert_eq!(figure.clone().hidden(step, "3"), None);
    let Some(Evidence::Readout(shown)) = figure.hidden(step, "2") else {
        panic!("a harmless label is left out")
    };
    assert_eq!((&*shown.text, &*shown.label), ("?", "of 3 replicas have $9"));
}

/// The page would say of such a step that its words are not by Moving Parts.
#[test]
fn no_built_in_step_has_an_authors_own_names() {
    let lessons = TOPICS.iter().flat_map(|topic| teaching::lessons_of(topic.entry));
    for step in lessons.flat_map(|lesson| lesson.steps) {
        let has_own_names = step.link().parts.iter().any(|(key, _)| key.starts_with("names."));
        assert!(!has_own_names, "{}: {}", step.topic, step.title);
    }
}

#[test]
fn deeper_lessons_come_after_the_main_way() {
    for topic in TOPICS {
        let slug = topic.entry.meta.slug;
        let Outline { main, deeper, .. } = Outline::of(teaching::lessons_of(topic.entry));
        assert!(
            !main.is_empty()
                && deeper.iter().all(|lesson| lesson.depth == teaching::lesson::Depth::Deeper),
            "{slug}"
        );
    }
}

#[test]
fn a_slider_over_an_action_begins_at_the_run_s_value_and_adds_one_action() {
    let step = |values: &str| {
        let text = format!(
            "# A\n\n\
             - Format: 2\n\n\
             ## B\n\n\
             - Run: `#/capacity?t=0`\n\
             - Control: `set(copies,_)={values}` Copies\n\n\
             C."
        );
        parse(&text, "").unwrap().steps.remove(0)
    };
    let faults =
        |values| StepRun::new(&capacity::ENTRY, &step(values)).faults(&step(values)).concat();
    // The star marks the value that the run has without the slider.
    assert_eq!(faults("1,*2:two,3"), "");
    assert!(faults("1,2,*3").contains("changes the run") && faults("1,2,3").contains("with *"));

    let stops = teaching::lesson::Stops::read("set(copies,_)=1,*2:two,3").unwrap().unwrap();
    let mut attempt = control::Attempt::new(step("").link(), 0);
    assert_eq!(stops.label(stops.position_in(&attempt)), "two");
    stops.choose(0, &mut attempt);
    stops.choose(2, &mut attempt);
    assert_eq!(
        (stops.position_in(&attempt), attempt.link.actions),
        (2, vec![(0, "set(copies,3)".into())])
    );
}

#[test]
fn a_field_makes_one_argument_of_whatever_is_typed() {
    let faults = |control: &str| {
        let text = format!(
            "# A\n\n- Format: 2\n\n## B\n\n- Run: `#/search?t=0`\n- Control: {control}\n\nC."
        );
        let step = parse(&text, "").unwrap().steps.remove(0);
        StepRun::new(&search::ENTRY, &step).faults(&step).concat()
    };
    assert_eq!(faults("`search(_)` Search for"), "");
    assert!(faults("`search(_)`").contains("label") && faults("`seek(_)` Seek").contains("seek"));
    assert_eq!(control::with_typed("add(", " a,b);cut "), "add(a%2Cb%29%3Bcut)");
}

#[test]
fn every_article_has_an_opening_controls_tasks_and_a_recap() {
    for topic in TOPICS {
        let slug = topic.entry.meta.slug;
        let lessons = teaching::lessons_of(topic.entry);
        let steps = || lessons.iter().flat_map(|lesson| lesson.steps);
        assert!(
            Outline::of(lessons).chapters().all(|lesson| !lesson.opening.is_empty()),
            "{slug}: a lesson has no opening"
        );
        assert!(
            Outline::of(lessons).main.iter().any(|lesson| !lesson.recap.is_empty()),
            "{slug} has no recap"
        );
        assert!(
            steps().filter(|step| step.task.is_some()).count() >= 2,
            "{slug} has too few tasks"
        );
        let with_controls = steps().filter(|step| !step.controls.is_empty()).count();
        assert!(
            2 * with_controls > steps().count(),
            "{slug}: only {with_controls} steps have controls"
        );
    }
}

/// An article has no place to name a limit of the simulator, so no figure may reach one.
#[test]
fn no_control_of_a_built_in_step_reaches_a_limit_of_the_simulator() {
    use teaching::lesson::Input;
    let mut reached = Vec::new();
    for entry in ["hash-ring", "quorum", "kafka", "cache"]
        .map(|slug| moving_parts::explainers::find(slug).unwrap())
    {
        for lesson in teaching::lessons_of(entry) {
            for step in lesson.steps.iter().filter(|step| step.has_run()) {
                let start = step.attempt();
                let schema = (entry.open)(&start.link_at(0)).0.schema();
                let mut attempts = vec![start.clone()];
                for control in step.controls.iter() {
                    let (spec, values) = match control.input(schema).unwrap() {
                        Input::Slider { spec, .. } => {
                            (spec, <[i64; 2]>::from(spec.range()).to_vec())
                        }
                        Input::Choice { spec, options, .. }
                        | Input::Toggle { spec, options, .. } => {
                            (spec, options.iter().map(|(value, _)| *value).collect())
                        }
                        _ => continue,
                    };
                    for value in values {
                        let mut attempt = start.clone();
                        attempt.set(spec.key, &spec.write(value));
                        attempts.push(attempt);
                    }
                }
                for attempt in attempts {
                    let link = link::Link { actions: Vec::new(), ..attempt.link_at(0) };
                    let limits = (entry.open)(&link).0.simulator_limits();
                    reached.extend(
                        limits.first().map(|limit| format!("{}: {limit}", link::write(&link))),
                    );
                }
            }
        }
    }
    assert_eq!(reached, [""; 0]);
}
