//! Tests the parser and the writer of lessons. Most tests take a valid sample lesson, replace a
//! piece of its text, and check what is read or which mistake is reported.

use super::draft::Draft;
use super::*;
use explainer::Readout;
use proptest::prelude::*;

/// A lesson in format 1. The tests of error messages count its lines.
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

/// Reads a text as a built-in lesson of the topic Raft, as `LESSON` is.
fn read_raft_lesson(text: &str) -> Result<Lesson, FileError> {
    read("01-elect.md", &with_names(text), "raft", None)
}

/// Names the steps 1, 2, 3. Each name replaces the empty line under a title, so no line moves.
fn with_names(text: &str) -> String {
    let mut lines: Vec<String> = text.split('\n').map(String::from).collect();
    let mut names = 1..;
    for index in 2..lines.len() {
        if lines[index - 2].starts_with("## ") && lines[index].contains(" Run:") {
            lines[index - 1] = format!("- Name: {}", names.next().unwrap());
        }
    }
    lines.join("\n")
}

#[test]
fn a_lesson_is_read_however_an_editor_saves_it() {
    // A byte order mark, trailing spaces, Windows line ends, and stars for bullets.
    let from_windows = format!("\u{feff}{}", LESSON.replace('\n', " \r\n").replace("- ", "* "));
    for text in [LESSON, &from_windows] {
        let lesson = read_raft_lesson(text).unwrap();
        assert_eq!(lesson.slug, "elect");
        assert_eq!(lesson.title, "Electing a leader");
        assert_eq!(lesson.terms, "vote, term");
        let [first, second] = lesson.steps else { panic!("{} steps", lesson.steps.len()) };

        assert_eq!(first.line, 6);
        assert_eq!(first.title, "Enough votes");
        assert_eq!(first.state, "servers=5&t=165ms");
        assert_eq!(first.until, 220 * sim::MS);
        assert_eq!(first.fact, Fact::Named("votes", "votes made B the leader"));
        assert_eq!(first.breaks, ["one", "two"]);
        assert_eq!(first.text, "B leads with {votes} votes.");

        let ask = first.ask.as_ref().unwrap();
        assert_eq!(ask.question, "There are five servers. How many votes does B need?");
        assert_eq!(ask.options, [("2", 2.0), ("more than half", 3.0)]);
        assert_eq!(ask.readout, "votes");

        assert_eq!(second.state, "seed=2");
        assert_eq!(second.picture, Picture::Diagram);
        assert_eq!(second.text, "Look: nothing moves.");
        assert!(second.ask.is_none());
    }
}

#[test]
fn a_mistake_names_its_file_and_line() {
    // Each case replaces a right piece of the lesson by a wrong one.
    for (right, wrong, line, message) in [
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
        let damaged = LESSON.replacen(right, wrong, 1);
        let mistake = read_raft_lesson(&damaged).err().expect(wrong).to_string();
        assert!(mistake.starts_with(&format!("01-elect.md:{line}: ")), "{wrong}: {mistake}");
        assert!(mistake.contains(message), "{wrong}: {mistake}");
    }
}

#[test]
fn a_file_name_without_a_number_is_refused() {
    let mistake = read("My lesson.md", LESSON, "raft", None).err().unwrap();
    assert!(mistake.why.contains("name the file like"));
}

#[test]
fn suggested_answers_are_distinct_and_one_is_close_to_the_readout() {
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
        let text = value.to_string();
        let readout = Readout { key: "", value: Some(value), text, unit, label: String::new() };
        for seed in 0..3 {
            let choices = authoring::choices_around(&readout, seed);
            let values: Vec<f64> = choices.iter().map(|choice| choice.value).collect();

            let is_rising = values[0] < values[1] && values[1] < values[2];
            assert!(values[0] >= 0.0 && is_rising, "{value}: {values:?}");
            if unit == "%" {
                assert!(values[2] <= 100.0);
            }
            let right = values[nearest(values.iter().copied(), value).unwrap()];
            assert!((right - value).abs() <= 0.05 * value, "{value}: {values:?}");
        }
    }
}

#[test]
fn suggested_answers_are_ones_that_the_readout_could_have() {
    for (value, label, most) in [
        (5.0, "keys have moved", f64::INFINITY),
        (3.0, "of 3 replicas hold the price", 3.0),
        (1.0, "of 1 replicas hold the price", 1.0),
        (700.0, "of 1,200 partitions", 1_200.0),
    ] {
        let (text, label) = (value.to_string(), label.into());
        let readout = Readout { key: "", value: Some(value), text, unit: "", label };
        for seed in 0..3 {
            let choices = authoring::choices_around(&readout, seed);
            let values: Vec<f64> = choices.iter().map(|choice| choice.value).collect();
            assert!(values.len() >= 2 && values.contains(&value), "{values:?}");
            assert!(values.iter().all(|it| it.fract() == 0.0 && *it <= most), "{values:?}");
        }
    }
}

/// A lesson about rate limiting with three steps: one with controls and pseudocode, one with a
/// question, and one with a task. Only the last has the line ``- Control: `burst=1..15` ``.
const FORMAT_2: &str = include_str!("../../../../../tests/samples/lesson-format-2.md");

/// Reads a text as a built-in lesson about rate limiting, as `FORMAT_2` is.
fn read_limiter_lesson(text: &str) -> Result<Lesson, FileError> {
    read("01-old.md", &with_names(text), "rate-limiting", None)
}

/// `FORMAT_2` with further properties in its last step.
fn with_last_step_properties(lines: &str) -> String {
    FORMAT_2.replace("- Control: `burst=", &format!("{lines}\n- Control: `burst="))
}

/// The text that the editor would save for a lesson.
fn saved_by_editor(text: &str) -> String {
    write(&parse(text, "").unwrap())
}

/// A draft after it has been saved and opened again.
fn reopened(draft: &Draft) -> Draft {
    parse(&write(draft), "").unwrap()
}

#[test]
fn format_2_is_read_and_written_whole() {
    let draft = parse(&FORMAT_2.replace('\n', "\r\n"), "").unwrap();
    assert_eq!(write(&draft), FORMAT_2);
    assert!(draft.opening.starts_with("A café"));
    assert!(draft.recap.starts_with("- The **capacity**"));

    let [with_controls, with_question, with_task] = &draft.steps[..] else {
        panic!("{} steps", draft.steps.len())
    };
    assert_eq!(with_controls.controls.len(), 2);
    assert_eq!(with_controls.after_action, Some(300 * sim::MS));
    assert!(with_controls.lead.starts_with("Each request"));
    // That line is inside a block of code.
    assert!(with_controls.text.contains("\n## not a step\n"));

    let question = with_question.question.as_ref().unwrap();
    assert_eq!(question.choices[0].remark, "That is the refill of one second.");
    assert_eq!(with_task.task.as_ref().unwrap().goal, ["refused = 3", "limit holds"]);
}

#[test]
fn a_mistake_in_format_2_is_named() {
    for (right, wrong, message) in [
        ("- Format: 2", "- Format: 1", "in format 2, an opening"),
        ("`rate=1..8`", "rate", "between ` signs"),
        ("`refused = 3`,", "refused = 3,", "between ` signs"),
        ("`refused = 3`,", "`refused = 3` or", "between ` signs"),
        ("\n```\n", "\n", "has no end"),
        ("- Solution: `burst=9`", "", "no solution"),
        ("- Control: `burst=1..15`", "", "needs a control"),
        ("## In real systems", "## What to remember", "already has this section"),
        ("\n---\n", "\n- Parts: `level`\n", "out of place"),
    ] {
        let damaged = FORMAT_2.replacen(right, wrong, 1);
        let mistake = read_limiter_lesson(&damaged).err().expect(right);
        assert!(mistake.why.contains(message), "{right}: {mistake}");
    }
}

#[test]
fn format_2_markup_is_literal_text_in_format_1_even_after_conversion() {
    for text in ["*a* **b** `c` C:\\*", "| a | b |", "```rule", "---", "Goal: x", "Hint: a\\. b"] {
        let original = parse(&LESSON.replace("Look: nothing moves.", text), "raft").unwrap();
        let converted = reopened(&original);
        for draft in [converted, original] {
            assert_eq!(crate::prose::blocks::plain(&draft.steps[1].text, &[]), text);
        }
    }
}

/// A built-in lesson whose steps have these lines `Name:`, or none for an empty one.
fn lesson_with_names(file: &'static str, names: &[&str]) -> Result<Lesson, FileError> {
    let mut text = String::from("# A\n\n- Format: 2\n");
    for name in names {
        let line = if name.is_empty() { String::new() } else { format!("- Name: {name}\n") };
        text += &format!("\n## Step {name}\n\n{line}- Run: `seed=1`\n\nWords.\n");
    }
    read(file, &text, "raft", None)
}

#[test]
fn steps_are_read_in_the_order_of_the_file_and_found_by_name() {
    let lesson = lesson_with_names("01-a.md", &["3", "1", "2"]).unwrap();
    assert_eq!(lesson.order_around(StepName(1)), [3, 1, 2].map(StepName));
    assert_eq!(lesson.step(StepName(1)).unwrap().title, "Step 1");
    assert_eq!(lesson.link(lesson.first_step()).lesson, Some(("a".into(), 3)));
    assert!(lesson.ends_with(StepName(2)) && lesson.step(StepName(4)).is_none());
}

#[test]
fn an_introduction_is_not_the_default_lesson() {
    let lessons = ["00-new.md", "01-old.md"].map(|file| lesson_with_names(file, &["1"]).unwrap());
    assert_eq!(default_of(&lessons).unwrap().slug, "old");
}

#[test]
fn a_missing_or_duplicate_name_is_refused() {
    for (name, message) in
        [("", "has no name"), ("1", "an earlier step has"), ("0", "1 to 99"), ("b", "1 to 99")]
    {
        let mistake = lesson_with_names("01-a.md", &["1", name]).err().expect(name);
        assert!(mistake.why.contains(message), "{mistake}");
    }
}

#[test]
fn an_archived_or_skipped_name_is_refused() {
    let archived = lesson_with_names("01-a.md", &["2"]).unwrap().steps;
    let said = |live: &[&str]| {
        let faults = names::faults(&lesson_with_names("01-a.md", live).unwrap(), archived);
        faults.into_iter().map(|(_, why)| why).collect::<String>()
    };
    assert_eq!(said(&["3", "1"]), "");
    assert_eq!(said(&["1", "2"]), "an archived step has the name 2; name this one 3");
    assert!(said(&["1", "4"]).starts_with("no step has the name 3"));
}

#[test]
fn a_teachers_steps_are_named_by_position() {
    let text = with_last_step_properties("- Name: 1");
    let lesson = own::publish(parse(&text, "").unwrap(), &text, &|_| None);
    assert_eq!(lesson.order_around(StepName(1)), [1, 2, 3].map(StepName));
}

#[test]
fn a_stored_copy_of_a_lesson_of_1_4_keeps_its_order_and_all_its_steps() {
    let titles = |text: &str| -> Vec<String> {
        parse(text, "").unwrap().steps.into_iter().map(|step| step.title).collect()
    };
    let [first, second, third] = &titles(FORMAT_2)[..] else { panic!("three steps") };
    let moved = with_last_step_properties("- Follows: 1");
    assert!(titles(&moved).iter().eq([first, third, second]));
    let hidden = moved.replacen("- Run:", "- Retired: yes\n- Run:", 1);
    assert!(titles(&saved_by_editor(&hidden)).iter().eq([third, second, first]));
}

/// Removes what may change when a draft is saved and opened again: line numbers, and the
/// backslashes and fences that the writer adds, which a reader does not see.
fn normalised(mut draft: Draft) -> Draft {
    for step in &mut draft.steps {
        step.line = 0;
        step.text = step.text.replace(['\\', '`', '\n'], "");
        if let Some(question) = &mut step.question {
            for choice in &mut question.choices {
                choice.line = 0;
            }
        }
    }
    draft
}

/// A pattern for up to five short lines, which may begin like the structure of a lesson.
const LINES_LIKE_STRUCTURE: &str =
    "((## |- |- Run: |Hint: |> |1\\. |```|---|Format: )?[a 3]{0,3}\n){0,5}";
/// A pattern for one line with many characters that are markup.
const LINE_LIKE_MARKUP: &str = "(Answer|1|Run)?[-#>`*:.\\\\a-cé <|]{0,9}";

proptest! {
    #[test]
    fn no_text_changes_the_structure_of_its_lesson(text in LINES_LIKE_STRUCTURE) {
        let mut draft = parse(FORMAT_2, "").unwrap();
        draft.opening = text.clone();
        draft.recap = text.clone();
        for step in &mut draft.steps {
            step.lead = text.clone();
            step.text = text.clone();
            step.metadata.notes = text.clone();
        }

        let again = reopened(&draft);
        prop_assert_eq!(again.steps.len(), 3);
        prop_assert_eq!(write(&again), write(&draft));
    }

    #[test]
    fn whatever_an_author_types_is_written_and_read_again(
        title in LINE_LIKE_MARKUP,
        author in LINE_LIKE_MARKUP,
        heading in LINE_LIKE_MARKUP,
        prompt in LINE_LIKE_MARKUP,
        label in LINE_LIKE_MARKUP,
        text in LINE_LIKE_MARKUP,
        value in -1e6..1e6f64,
    ) {
        let mut draft = parse(LESSON, "raft").unwrap();
        draft.title = title.trim().into();
        draft.author = author.trim().into();
        let step = &mut draft.steps[0];
        step.title = heading.trim().into();
        step.text = text.trim().into();
        let question = step.question.as_mut().unwrap();
        question.text = prompt.trim().into();
        question.choices[1].label = label.trim().into();
        question.choices[1].value = (value * 100.0).round() / 100.0;

        prop_assert_eq!(normalised(reopened(&draft)), normalised(draft));
    }

    #[test]
    fn a_damaged_lesson_is_read_or_refused_at_one_of_its_lines(
        start in 0..LESSON.len(),
        length in 0..40usize,
        replacement in "[#>`*:.0-9a-zé \n-]{0,8}",
    ) {
        let end = (start + length).min(LESSON.len());
        let mut text = LESSON.to_string();
        text.replace_range(start..end, &replacement);

        if let Err(mistake) = read_raft_lesson(&text) {
            let line_count = text.split('\n').count();
            prop_assert!((1..=line_count).contains(&mistake.line));
        }
    }
}

const IN_GERMAN: &str = include_str!("../../../../../tests/samples/lesson-in-german.md");

#[test]
fn a_lesson_keeps_its_language_and_the_heading_of_its_recap() {
    let draft = parse(IN_GERMAN, "").unwrap();
    assert_eq!(draft.language, "de");
    assert_eq!(draft.recap_title, "Zum Merken");
    assert_eq!(draft.steps.len(), 1);
    assert_eq!(write(&draft), IN_GERMAN);
}

#[test]
fn a_recap_under_a_custom_heading_needs_the_line_section() {
    for wrong in ["", "- Section: Fazit"] {
        let (_, why) = parse(&IN_GERMAN.replace("- Section: recap", wrong), "").unwrap_err();
        assert!(why.contains("Section: recap"), "{why}");
    }
}

#[test]
fn the_lines_language_and_section_are_text_where_they_are_not_valid() {
    // “Go” is no language tag, and the two added lines are inside the recap's text.
    let text =
        IN_GERMAN.replace("Language: de", "Language: Go") + "- Language: go\n- Section: recap";
    let draft = parse(&text, "").unwrap();

    assert_eq!(draft.language, "");
    assert_eq!(draft.opening, "- Language: Go");
    assert!(draft.recap.ends_with("- Language: go\n- Section: recap"));
}

/// A teacher's lesson: a title slide, a reference to a built-in step, and a text slide.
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

    let [title_slide, built_in, text_slide] = &draft.steps[..] else {
        panic!("{} steps", draft.steps.len())
    };
    // The slides borrow the topic of the only step with a run.
    for step in &draft.steps {
        assert_eq!(step.topic, "quorum");
    }
    assert!(!title_slide.has_run());
    assert_eq!(title_slide.text, "");
    assert!(!text_slide.has_run());
    assert_eq!(text_slide.text, "- Copies\n- Quorums");

    assert!(built_in.has_run());
    assert_eq!(built_in.reference, Some(("overlap".into(), StepName(2))));
    assert_eq!(built_in.metadata.slide, "Who answers?");
    assert_eq!(built_in.metadata.notes, "Ask.\n\nThen wait.");
    assert_eq!(built_in.kind, StepKind::Run, "only resolving marks a step as built-in");
}

#[test]
fn a_mistake_in_a_slide_is_named() {
    for (right, wrong, message) in [
        ("- Slide: Who answers?", "- Until: 2s", "takes only"),
        ("Then wait.", "Then wait.\n\nWords of my own.", "takes only"),
        ("?lesson=overlap.2", "?w=2", "paste the link"),
        ("- Notes: Collect examples.", "- Until: 2s", "only “Notes:”"),
        ("- Copies", "- [Copies](server-1)", "needs a run"),
        ("- Format: 2", "- Format: 1", "format 1 has no step without a run"),
    ] {
        let (_, why) =
            own::read(&LECTURE.replacen(right, wrong, 1), "", &["quorum"]).expect_err(wrong);
        assert!(why.contains(message), "{wrong}: {why}");
    }
}

#[test]
fn braces_on_a_text_slide_are_plain_text() {
    let lecture = LECTURE.replacen("- Copies", "- user:{id}", 1);
    assert!(lecture != LECTURE && own::read(&lecture, "", &["quorum"]).is_ok());
    assert_eq!(crate::prose::plain("user:{id}", &[]), "user:{id}");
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

    let again = reopened(&draft);
    assert_eq!(again.steps[2].text, typed);
    assert_eq!(again.steps[2].metadata.notes, "Collect examples.");
    assert_eq!(again.steps[1].metadata.slide, "Who answers?\nAnd when?");
}

#[test]
fn a_slide_that_version_1_3_0_escaped_is_read_as_it_was_typed() {
    // That version wrote its backslash before the bullet, not before the colon.
    let stored = parse(&LECTURE.replace("- Copies", "\\- Run: the tests"), "").unwrap();
    assert_eq!(stored.steps[2].text, "- Run: the tests\n- Quorums");
}

#[test]
fn a_slide_keeps_its_layout_whatever_its_text() {
    let kinds = |draft: &Draft| [draft.steps[0].kind, draft.steps[2].kind];
    let mut draft = parse(LECTURE, "").unwrap();
    assert_eq!(kinds(&draft), [StepKind::Title, StepKind::Text]);

    // Without a line `Layout`, these texts would swap the two layouts.
    draft.steps[0].text = "A name".into();
    draft.steps[2].text.clear();
    assert_eq!(kinds(&reopened(&draft)), [StepKind::Title, StepKind::Text]);
}

#[test]
fn only_a_slide_without_a_run_has_a_layout() {
    let (_, why) =
        parse(&LECTURE.replace("- Slide: Who answers?", "- Layout: title"), "").unwrap_err();
    assert!(why.contains("Run: none"), "{why}");
}
