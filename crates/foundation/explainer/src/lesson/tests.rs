use super::*;
use proptest::prelude::*;

const LESSON: &str = "# Electing a leader

Search terms: vote,
term

## Enough votes

- Run: `servers=5&t=165ms`
- Until: 220ms
- Figure: `votes` votes made B the leader
- Breaks: `one`, `two`

> There are five servers.
> How many votes does B need?

1. 2
2. more than half `3`

Answer: `votes`

B leads with {votes}
votes.

## A link

- Run: https://example.org/figures/#/raft?seed=2
- Picture: diagram

Look: nothing moves.
";

fn read_text(text: &str) -> Result<Lesson, FileError> {
    read("01-elect.md", text, "raft", None)
}

#[test]
fn a_lesson_is_read_however_an_editor_saves_it() {
    let from_windows = format!("\u{feff}{}", LESSON.replace('\n', " \r\n").replace("- ", "* "));
    for text in [LESSON, &from_windows] {
        let lesson = read_text(text).unwrap();
        assert_eq!(
            (lesson.slug, lesson.title, lesson.terms),
            ("elect", "Electing a leader", "vote, term")
        );
        let [first, second] = lesson.steps else { panic!("{} steps", lesson.steps.len()) };
        assert_eq!(
            (first.line, first.title, first.state, first.until),
            (6, "Enough votes", "servers=5&t=165ms", 220_000)
        );
        assert_eq!(
            (first.fact, first.breaks),
            (Fact::Named("votes", "votes made B the leader"), &["one", "two"][..])
        );
        assert_eq!(first.text, "B leads with {votes} votes.");
        let ask = first.ask.as_ref().unwrap();
        assert_eq!(ask.question, "There are five servers. How many votes does B need?");
        assert_eq!(
            (ask.options, ask.readout),
            (&[("2", 2.0), ("more than half", 3.0)][..], "votes")
        );
        assert_eq!(
            (second.state, second.picture, second.text),
            ("seed=2", Picture::Diagram, "Look: nothing moves.")
        );
        assert!(second.ask.is_none());
    }
}

#[test]
fn a_mistake_names_its_file_and_line() {
    for (right, wrong, line, says) in [
        ("# Electing", "Electing", 1, "begins with its title"),
        ("Search terms:", "Keywords:", 3, "only “Search terms:”"),
        ("## Enough", "### Enough", 6, "write a step’s title"),
        ("- Run: `servers=5&t=165ms`", "", 6, "has no run"),
        ("220ms", "220", 9, "with its unit"),
        ("- Until", "- Untill", 9, "no line “untill”"),
        ("- Until: 220ms", "- Run: `seed=1`", 9, "already has"),
        ("`votes` votes made", "votes made", 10, "between ` signs"),
        ("- Breaks: `one`, `two`", "- Check: `one`", 11, "not both"),
        ("> How many", "How many", 14, "must follow the question"),
        ("half `3`", "half", 17, "the number that it stands for"),
        ("half `3`", "half `2`", 17, "the same number"),
        ("Answer: `votes`", "", 21, "must follow the question"),
        ("{votes}\nvotes.", "{votes}\n\nvotes.", 23, "one paragraph"),
        ("{votes}\nvotes.", "{votes}\n- Parts: `table`", 22, "out of place"),
        ("#/raft", "#/kafka", 24, "run is of “kafka”"),
        ("Search terms: vote,", "Format: 3", 3, "a newer version"),
        ("Look: nothing moves.", "", 24, "no explanation"),
        ("Look: nothing moves.", "1. yes `1`", 29, "need a question"),
    ] {
        let mistake = read_text(&LESSON.replacen(right, wrong, 1)).err().expect(wrong).to_string();
        assert!(
            mistake.starts_with(&format!("01-elect.md:{line}: ")) && mistake.contains(says),
            "{wrong}: {mistake}"
        );
    }
    assert!(
        read("My lesson.md", LESSON, "raft", None)
            .err()
            .unwrap()
            .why
            .contains("name the file like")
    );
}

#[test]
fn answers_around_a_figure_are_distinct_and_one_is_clearly_nearest() {
    for (value, unit) in [
        (0.0, ""),
        (1.0, ""),
        (3.0, ""),
        (17.0, ""),
        (287.4, "ms"),
        (0.034, "s"),
        (92.0, "%"),
        (1.5e9, ""),
    ] {
        for seed in 0..3 {
            let readout = crate::Readout {
                key: "",
                value: Some(value),
                text: value.to_string(),
                unit,
                label: String::new(),
            };
            let values: Vec<_> = authoring::choices_around(&readout, seed)
                .iter()
                .map(|choice| choice.value)
                .collect();
            assert!(
                values[0] >= 0.0 && values[0] < values[1] && values[1] < values[2],
                "{value}: {values:?}"
            );
            assert!(unit != "%" || values[2] <= 100.0);
            let right = values[nearest(values.iter().copied(), value).unwrap()];
            assert!((right - value).abs() <= 0.05 * value, "{value}: {values:?}");
        }
    }
}

const FORMAT_2: &str = include_str!("../../../../../tests/samples/lesson-format-2.md");

#[test]
fn format_2_is_read_and_written_whole() {
    let draft = parse(&FORMAT_2.replace('\n', "\r\n"), "").unwrap();
    assert_eq!(write(&draft), FORMAT_2);
    assert!(draft.opening.starts_with("A café") && draft.recap.starts_with("- The **capacity**"));
    let [watch, guess, solve] = &draft.steps[..] else { panic!("{} steps", draft.steps.len()) };
    assert_eq!((watch.controls.len(), watch.after_action), (2, Some(300_000)));
    assert!(watch.lead.starts_with("Each request") && watch.text.contains("\n## not a step\n"));
    assert_eq!(
        guess.question.as_ref().unwrap().choices[0].remark,
        "That is the refill of one second."
    );
    assert_eq!(solve.task.as_ref().unwrap().goal, ["refused = 3", "limit holds"]);
}

#[test]
fn a_mistake_in_format_2_is_named() {
    for (right, wrong, says) in [
        ("- Format: 2", "- Format: 1", "in format 2, an opening"),
        ("`rate=1..8`", "rate", "between ` signs"),
        ("`refused = 3`,", "refused = 3,", "between ` signs"),
        ("`refused = 3`,", "`refused = 3` or", "between ` signs"),
        ("\n```\n", "\n", "has no end"),
        ("- Solution: `burst=9`", "", "no solution"),
        ("- Control: `burst=1..15`", "", "needs a control"),
        ("## In real systems", "## What to remember", "already has this section"),
        ("- Replay: Send them again", "- Follows: 2", "an earlier step"),
        ("\n---\n", "\n- Parts: `level`\n", "out of place"),
    ] {
        let mistake = read("01-a.md", &FORMAT_2.replacen(right, wrong, 1), "rate-limiting", None)
            .err()
            .expect(right);
        assert!(mistake.why.contains(says), "{right}: {mistake}");
    }
}

#[test]
fn a_text_of_format_1_keeps_the_signs_that_have_become_markup() {
    for text in ["*a* **b** `c` C:\\*", "| a | b |", "```rule", "---", "Goal: x", "Hint: a\\. b"] {
        let first = parse(&LESSON.replace("Look: nothing moves.", text), "raft").unwrap();
        for draft in [parse(&write(&first), "").unwrap(), first] {
            assert_eq!(crate::prose::blocks::plain(&draft.steps[1].text, &[]), text);
        }
    }
}

#[test]
fn a_new_step_or_lesson_comes_early_without_renumbering_the_others() {
    let text = FORMAT_2.replace("- Control: `burst=", "- Follows: 1\n- Control: `burst=");
    let lessons =
        ["00-new.md", "01-old.md"].map(|file| read(file, &text, "rate-limiting", None).unwrap());
    assert_eq!(
        lessons[0].reading_order().iter().map(|(index, _)| *index).collect::<Vec<_>>(),
        [0, 2, 1]
    );
    assert_eq!(default_of(&lessons).unwrap().slug, "old");
}

fn ours(text: &str) -> Result<Lesson, FileError> {
    read("01-old.md", text, "rate-limiting", None)
}

#[test]
fn a_retired_step_is_met_only_by_its_address() {
    let text = FORMAT_2
        .replace("- Control: `burst=", "- Retired: yes\n- Scenario: Old\n- Control: `burst=");
    let lesson = ours(&write(&parse(&text, "").unwrap())).unwrap();
    assert_eq!((lesson.order_around(0), lesson.order_around(2)), (vec![0, 1], vec![0, 1, 2]));
    assert_eq!([0, 1, 2].map(|step| lesson.ends_with(step)), [false, true, true]);
    assert_eq!((lesson.reading_order().len(), lesson.steps[2].is_told()), (2, false));
}

#[test]
fn a_retired_chapter_has_a_page_but_is_not_offered() {
    let text = FORMAT_2
        .replace("- Format: 2", "- Format: 2\n- Depth: deeper\n- Retired: `#/a?lesson=b.2`, `#/c`");
    let lessons = vec![ours(&write(&parse(&text, "").unwrap())).unwrap()].leak();
    assert_eq!(lessons[0].successors, ["#/a?lesson=b.2", "#/c"]);
    let outline = Outline::of(lessons);
    assert_eq!((outline.deeper.len(), outline.offered().count()), (1, 0));
}

#[test]
fn a_wrong_way_to_retire_is_refused() {
    for (line, added, says) in [
        ("- Format", "- Retired: `#/raft`", "Depth: deeper"),
        ("- Run", "- Retired: no", "Retired: yes"),
        ("- Run", "- Retired: yes", "every step"),
    ] {
        let mistake =
            ours(&FORMAT_2.replace(line, &format!("{added}\n{line}"))).err().expect(added);
        assert!(mistake.why.contains(says), "{mistake}");
    }
    let text =
        FORMAT_2.replace("- Format: 2", "- Format: 2\n- Depth: deeper\n- Retired: two servers");
    assert!(ours(&text).is_err());
    assert!(
        parse(&text, "").unwrap().opening.contains("two servers"),
        "a teacher may have stored this as text"
    );
}

proptest! {
    #[test]
    fn no_text_changes_the_structure_of_its_lesson(text in "((## |- |- Run: |Hint: |> |1\\. |```|---|Format: )?[a 3]{0,3}\n){0,5}") {
        let mut draft = parse(FORMAT_2, "").unwrap();
        (draft.opening, draft.recap) = (text.clone(), text.clone());
        for step in &mut draft.steps {
            (step.lead, step.text, step.metadata.notes) = (text.clone(), text.clone(), text.clone());
        }
        let again = parse(&write(&draft), "").unwrap();
        prop_assert_eq!(again.steps.len(), 3);
        prop_assert_eq!(write(&again), write(&draft));
    }

    #[test]
    fn whatever_an_author_types_is_written_and_read_again(
        words in proptest::collection::vec("(Answer|1|Run)?[-#>`*:.\\\\a-cé <|]{0,9}", 6),
        value in -1e6..1e6f64,
    ) {
        let [title, author, heading, question, label, text] = &Vec::from_iter(words.iter().map(|it| it.trim()))[..] else {
            panic!("six words were drawn")
        };
        let mut draft = parse(LESSON, "raft").unwrap();
        (draft.title, draft.author) = (title.to_string(), author.to_string());
        let step = &mut draft.steps[0];
        (step.title, step.text) = (heading.to_string(), text.to_string());
        let asked = step.question.as_mut().unwrap();
        asked.text = question.to_string();
        (asked.choices[1].label, asked.choices[1].value) = (label.to_string(), (value * 100.0).round() / 100.0);
        let without_lines = |mut draft: draft::Draft| {
            for step in &mut draft.steps {
                step.line = 0;
// The writer may add a backslash, which the reader does not see.
step.text = step.text.replace(['\\', '`', '\n'], "");
                step.question.iter_mut().flat_map(|it| &mut it.choices).for_each(|choice| choice.line = 0);
            }
            draft
        };
        prop_assert_eq!(parse(&write(&draft), "").map(without_lines), Ok(without_lines(draft)));
    }

    #[test]
    fn a_damaged_lesson_is_read_or_refused(at in 0..LESSON.len(), length in 0..40usize, new in "[#>`*:.0-9a-zé \n-]{0,8}") {
        let text = [&LESSON[..at], &new, &LESSON[(at + length).min(LESSON.len())..]].concat();
        if let Err(mistake) = read_text(&text) {
            prop_assert!((1..=text.split('\n').count()).contains(&mistake.line));
        }
    }
}

const IN_GERMAN: &str = include_str!("../../../../../tests/samples/lesson-in-german.md");

#[test]
fn a_lesson_keeps_its_language_and_the_heading_of_its_recap() {
    let draft = parse(IN_GERMAN, "").unwrap();
    assert_eq!((&*draft.language, &*draft.recap_title, draft.steps.len()), ("de", "Zum Merken", 1));
    assert_eq!(write(&draft), IN_GERMAN);
    for wrong in ["", "- Section: Fazit"] {
        let (_, why) = parse(&IN_GERMAN.replace("- Section: recap", wrong), "").unwrap_err();
        assert!(why.contains("Section: recap"), "{why}");
    }
}

#[test]
fn a_stored_text_about_a_language_stays_text() {
    let text =
        IN_GERMAN.replace("Language: de", "Language: Go") + "- Language: go\n- Section: recap";
    let draft = parse(&text, "").unwrap();
    assert_eq!((&*draft.language, &*draft.opening), ("", "- Language: Go"));
    assert!(draft.recap.ends_with("- Language: go\n- Section: recap"));
}

const LECTURE: &str = "# Lecture 7

- Format: 2

## Distributed data

- Run: none

## Ours

- Built-in step: `#/quorum?lesson=overlap.2`
- Slide: Who answers?
- Notes: Ask.
- Notes: Then wait.

## What to remember

- Run: none
- Notes: Collect examples.

- Copies
- Quorums
";

#[test]
fn slides_without_a_run_and_built_in_steps_are_read_and_written() {
    let draft = own::read(LECTURE, "", &["cache", "quorum"]).unwrap();
    assert_eq!(write(&draft), LECTURE);
    let [title, ours, text] = &draft.steps[..] else { panic!("{} steps", draft.steps.len()) };
    assert_eq!(
        [title, ours, text].map(|step| (step.has_run(), &*step.topic)),
        [false, true, false].map(|it| (it, "quorum"))
    );
    assert_eq!((&*title.text, &*text.text), ("", "- Copies\n- Quorums"));
    assert_eq!(ours.reference, Some(("overlap".into(), 2)));
    assert_eq!(
        (&*ours.metadata.slide, &*ours.metadata.notes),
        ("Who answers?", "Ask.\n\nThen wait.")
    );
    assert_eq!(ours.kind, StepKind::Run, "only resolving makes a step ours");
}

#[test]
fn a_mistake_in_a_slide_is_named() {
    for (right, wrong, says) in [
        ("- Slide: Who answers?", "- Until: 2s", "takes only"),
        ("Then wait.", "Then wait.\n\nWords of my own.", "takes only"),
        ("?lesson=overlap.2", "?w=2", "paste the link"),
        ("- Notes: Collect examples.", "- Until: 2s", "only “Notes:”"),
        ("- Copies", "- {copies} copies", "needs a run"),
        ("- Format: 2", "- Format: 1", "format 1 has no step without a run"),
    ] {
        let (_, why) =
            own::read(&LECTURE.replacen(right, wrong, 1), "", &["quorum"]).expect_err(wrong);
        assert!(why.contains(says), "{wrong}: {why}");
    }
}

#[test]
fn the_text_of_a_slide_is_read_as_it_was_typed() {
    let typed = "One line\n\
                 Another\n\n\
                 - Run: the tests\n  - Notes: on paper\n\
                 - Answer: 42\n\
                 # 1\n\
                 > Quoted\n\n\
                 C:\\temp \\*";
    let mut draft = parse(LECTURE, "").unwrap();
    draft.steps[2].text = typed.into();
    draft.steps[1].metadata.slide = "Who answers?\nAnd when?".into();
    let again = parse(&write(&draft), "").unwrap();
    assert_eq!(
        (&*again.steps[2].text, &*again.steps[2].metadata.notes),
        (typed, "Collect examples.")
    );
    assert_eq!(again.steps[1].metadata.slide, "Who answers?\nAnd when?");

    // Version 1.3.0 wrote its backslash before the bullet.
    let stored = parse(&LECTURE.replace("- Copies", "\\- Run: the tests"), "").unwrap();
    assert_eq!(stored.steps[2].text, "- Run: the tests\n- Quorums");
}

#[test]
fn a_slide_keeps_its_layout_whatever_its_text() {
    let kinds = |draft: &draft::Draft| [draft.steps[0].kind, draft.steps[2].kind];
    let mut draft = parse(LECTURE, "").unwrap();
    assert_eq!(kinds(&draft), [StepKind::Title, StepKind::Text]);
    draft.steps[0].text = "A name".into();
    draft.steps[2].text.clear();
    assert_eq!(kinds(&parse(&write(&draft), "").unwrap()), [StepKind::Title, StepKind::Text]);
    let (_, why) =
        parse(&LECTURE.replace("- Slide: Who answers?", "- Layout: title"), "").unwrap_err();
    assert!(why.contains("Run: none"), "{why}");
}
