//! Own lessons, drafts, courses and progress. Users have stored such files, so those in `samples/`
//! never change: a new version of a format adds one.

use moving_parts::explainers::{REGISTRY, find};
use moving_parts::front::{courses, recaps};
use moving_parts::learning::files::{self, Opened};
use moving_parts::learning::progress::{DAY, Progress};
use moving_parts::learning::revision::{Library, standing};
use moving_parts::learning::writing::Writing;
use moving_parts::learning::{LessonRef, course, round};
use proptest::prelude::*;
use teaching::StepName;
use teaching::lesson::{self, StepRun, authoring, own};

const LESSON: &str = include_str!("samples/lesson-format-1.md");
const DRAFT: &str = include_str!("samples/draft-format-1.txt");
const COURSE: &str = include_str!("samples/course-format-1.md");
const PROGRESS: &str = include_str!("samples/progress-format-1.txt");

fn slugs() -> Vec<&'static str> {
    REGISTRY.iter().map(|entry| entry.meta.slug).collect()
}

fn ours(topic: &str, slug: &str) -> LessonRef {
    LessonRef::Ours { topic: topic.into(), slug: slug.into() }
}

#[test]
fn a_stored_lesson_opens_whole_and_its_answer_is_computed() {
    let draft = own::read(LESSON, "", &slugs()).unwrap();
    assert_eq!(lesson::write(&draft), LESSON.replace("Format: 1", "Format: 2"));
    for step in &draft.steps {
        assert_eq!(StepRun::new(find(&step.topic).unwrap(), step).faults(step), [""; 0]);
    }
    let lesson = own::publish(draft, LESSON, &|_| None);
    assert_eq!(lesson.byline().unwrap(), "Words by The teacher, not by Moving Parts.");
    assert_eq!(
        teaching::prose::blocks::plain(lesson.steps[1].text, &[]),
        "1. A write goes to all three replicas."
    );
    let step = &lesson.steps[0];
    let readouts = teaching::handout::run(find(step.topic).unwrap(), step).readouts();
    assert_eq!(step.ask.as_ref().unwrap().correct_answer(&readouts).unwrap().right, Some(0));
    // The lesson's whole text travels in its links, also within a course.
    let (mut link, _) = link::parse(&link::write(&lesson.link(StepName(2))));
    assert_eq!(
        (link::packed::unpack(&own::take_text(&mut link).unwrap()).as_deref(), &*link.slug),
        (Ok(LESSON), "quorum")
    );
    let in_course = format!(
        "# A course\n\n- [Mine](https://example.org/{}) 5 min\n",
        link::write(&lesson.link(StepName(1)))
    );
    assert_eq!(
        course::read(&in_course, &[]).unwrap().sections[0].items[0].lesson,
        LessonRef::Own(LESSON.into())
    );
}

#[test]
fn a_lesson_past_a_limit_is_refused() {
    let step = "## A\n- Run: `#/raft`\n\nWords.\n";
    let with_steps = |count| format!("# A\n{}", step.repeat(count));
    assert!(own::read(&with_steps(own::MOST_STEPS), "", &slugs()).is_ok());
    // The refusal names the first line of the extra step, and each step has four.
    let (line, _) = own::read(&with_steps(own::MOST_STEPS + 1), "", &slugs()).unwrap_err();
    assert_eq!(line, 2 + 4 * own::MOST_STEPS);

    for (text, says) in [
        (format!("# A\n{step}{}", "a".repeat(own::MOST_BYTES)), "160,000 bytes"),
        (LESSON.replace("#/quorum", "#/quorom"), "no topic “quorom”"),
        (LESSON.replace("#/quorum?", ""), "names no topic"),
        (LESSON.replace("Format: 1", "Format: 3"), "newer version"),
    ] {
        let (_, why) = own::read(&text, "", &slugs()).unwrap_err();
        assert!(why.contains(says), "{why}");
    }
}

#[test]
fn each_of_our_lessons_can_be_the_start_of_an_own_one() {
    for entry in REGISTRY {
        for ours in teaching::lessons_of(entry) {
            let text = lesson::write(&authoring::draft_of(ours));
            let draft = own::resolve(own::read(&text, "", &slugs()).expect(&text), &[entry]);
            assert!(draft.steps.iter().all(|step| step.kind == lesson::StepKind::BuiltIn));
            // An edited step is written as a copy, which must lose nothing.
            let text = lesson::write(&draft);
            let copy = own::publish(own::read(&text, "", &slugs()).expect(&text), &text, &|_| None);
            assert_eq!(copy.steps.len(), ours.steps.len());
            for (copy, step) in copy.steps.iter().zip(ours.steps) {
                assert_same_step(entry, copy, step);
            }
        }
    }
}

fn assert_same_step(entry: &explainer::Entry, copy: &teaching::Step, ours: &teaching::Step) {
    let shown = |step: &teaching::Step| {
        let ask = step.ask.as_ref().map(|ask| (ask.question, ask.options, ask.readout));
        let lists = [step.parts, step.charts, step.breaks];
        (step.title, step.text, step.until, ask, step.fact, step.picture, lists)
    };
    assert_eq!(shown(copy), shown(ours));
    assert_eq!((copy.lead, &copy.controls, &copy.task), (ours.lead, &ours.controls, &ours.task));

    // The copy's link opens without a note about an earlier model. It leaves out `t=0`.
    let (link, earlier_model) = explainer::revision::opened(entry.meta, &copy.link());
    let expected = link::Link { at: ours.link().at.filter(|at| *at > 0), ..ours.link() };
    assert_eq!((link, earlier_model), (expected, None));
}

#[test]
fn a_moment_of_any_explainer_makes_a_step_that_ends_on_that_picture() {
    for entry in REGISTRY {
        let (mut player, _) =
            (entry.open)(&link::parse(&format!("#/{}?{}", entry.meta.slug, entry.meta.opening)).0);
        player.seek(player.now());
        let step = authoring::step_of_run(&*player, player.first_parts());
        let run = StepRun::new(entry, &step);
        assert_eq!(run.faults(&step), [""; 0], "{}", step.state);
        assert_eq!(run.player.describe(), player.describe(), "{}", step.state);
    }
}

#[test]
fn a_stored_draft_opens_unfinished_and_can_be_edited_and_undone() {
    let (_header, text) = DRAFT.split_once('\n').unwrap();
    let mut writing = Writing::new(text.into());
    let lines: Vec<_> = writing.faults(&slugs()).into_iter().map(|(line, _)| line).collect();
    assert_eq!(lines, [5, 5, 12]);

    for title in ["A", "A sixth"] {
        writing.edit_step(Some("title"), |step| step.title = title.into());
    }
    writing.add_steps(vec![lesson::parse(LESSON, "").unwrap().steps.remove(1)]).unwrap();
    writing.move_step(0);
    let titles = |writing: &Writing| {
        writing.draft().unwrap().steps.iter().map(|step| step.title.clone()).collect::<Vec<_>>()
    };
    assert_eq!(titles(&writing), ["Three replicas", "A sixth"]);
    writing.remove_step();
    assert_eq!(titles(&writing), ["A sixth"]);
    // Typing the title was one edit, followed by adding, moving and removing.
    (0..4).for_each(|_| writing.undo());
    assert_eq!((writing.text(), writing.can_undo()), (text, false));
    writing.redo();
    assert_eq!(titles(&writing), ["A sixth"]);
}

#[test]
fn a_text_with_a_mistake_is_left_as_it_is() {
    let text = LESSON.replace("4s", "4");
    let mut writing = Writing::new(text.clone());
    writing.edit(None, |draft| draft.title.clear());
    assert!(writing.add_text_slide().unwrap_err().contains("line 9"));
    assert_eq!(writing.text(), text);
}

#[test]
fn our_courses_take_the_time_that_their_titles_say() {
    let file = courses::write().unwrap();
    let all = courses::read(&file).unwrap();
    let named = |name| &all.ours.iter().find(|course| course.name == name).expect(name).course;
    assert!(
        (55..=65).contains(&named("first-hour").minutes()),
        "{}",
        named("first-hour").minutes()
    );
    assert_eq!((named("interview").sections.len(), named("term").sections.len()), (10, 14));
    for item in all.ours.iter().flat_map(|ours| ours.course.items()) {
        let LessonRef::Ours { topic, slug } = &item.lesson else { panic!("{}", item.title) };
        let lesson = teaching::lessons_of(find(topic).unwrap())
            .iter()
            .find(|lesson| lesson.slug == slug)
            .unwrap();
        assert_eq!(item.title, lesson.title, "a course has an old title of {topic} {slug}");
    }
}

#[test]
fn each_lesson_of_the_first_hour_asks_for_a_prediction() {
    let file = courses::write().unwrap();
    let all = courses::read(&file).unwrap();
    for item in all.ours.iter().find(|ours| ours.name == "first-hour").unwrap().course.items() {
        let LessonRef::Ours { topic, slug } = &item.lesson else { panic!("{}", item.title) };
        let lesson = lesson::archive::lesson_named(find(topic).unwrap(), slug).unwrap();
        let asks = lesson.article_steps().iter().any(|step| !step.metadata.guess.is_empty());
        assert!(asks, "{topic} {slug} needs a line “Guess:”");
    }
}

#[test]
fn a_reader_keeps_their_place_in_a_course_whose_lessons_were_rewritten() {
    let file = courses::write().unwrap();
    let all = courses::read(&file).unwrap();
    let course = &all.ours.iter().find(|ours| ours.name == "first-hour").unwrap().course;
    // The first eight lessons of this course in release 1.4.0.
    let mut progress = Progress::default();
    for (topic, slug) in [
        ("scale-out", "servers"),
        ("latency", "wait"),
        ("load-balancing", "share"),
        ("cache", "shelf"),
        ("hash-ring", "shop"),
        ("hash-ring", "mod-n"),
        ("quorum", "one-copy"),
        ("quorum", "majority"),
    ] {
        progress.visit(ours(topic, slug), "", StepName(1), 0).set_finished(true);
    }
    let (progress, damage) = Progress::read(&progress.write());
    assert_eq!((progress.finished_in(course), damage), (8, None));
    assert_eq!(progress.next_in(course).unwrap().lesson, ours("raft", "order"));
}

#[test]
fn a_day_of_the_week_takes_at_most_an_hour_with_its_practice() {
    let file = courses::write().unwrap();
    let recaps = recaps::write();
    let all = courses::read(&file).unwrap();
    let topics = recaps::read(&recaps).unwrap();
    let exercises: Vec<_> =
        slugs().into_iter().flat_map(|slug| practice::library::of(slug).unwrap()).collect();
    let library = Library { topics: &topics, exercises: &exercises };
    let days = &all.ours.iter().find(|ours| ours.name == "week").unwrap().course.sections;
    assert_eq!(days.len(), 7);
    for (index, day) in days.iter().enumerate() {
        // The longest round that can be due, and all new questions.
        let mut asked = library.of_sections(&days[..index]).exercises();
        asked.sort_by_key(|exercise| std::cmp::Reverse(exercise.seconds));
        asked.truncate(round::QUESTIONS);
        asked.extend(library.of_sections(&days[index..=index]).exercises());
        let minutes =
            day.items.iter().map(|item| item.minutes).sum::<u32>() + standing::minutes(&asked);
        assert!(!asked.is_empty() && minutes <= 60, "{}: {minutes} min", day.title);
    }
}

#[test]
fn a_stored_course_opens_with_the_files_of_its_lessons() {
    let file = courses::write().unwrap();
    let listed = courses::read(&file).unwrap().lessons;
    let files =
        vec![("lesson-format-1.md".into(), LESSON.into()), ("course.md".into(), COURSE.into())];
    let Ok(Opened::Course(text)) = files::recognise(files) else { panic!("no course") };
    let course = course::read(&text, &listed).unwrap();
    // A word processor may have turned its spaces into no-break spaces.
    let copied = course::read(&text.replace(' ', "\u{a0}"), &listed).unwrap();
    assert_eq!((&copied.title, copied.items().count()), (&course.title, course.items().count()));
    assert_eq!(
        (&*course.author, &*course.about),
        ("The teacher", "Take these before the exercise.")
    );
    assert_eq!(course.sections[1].about, "Bring your results.");
    let ring = listed.iter().find(|lesson| lesson.slug == "ring").unwrap().minutes;
    let items: Vec<_> = course.items().map(|item| (item.lesson.clone(), item.minutes)).collect();
    assert_eq!(
        items,
        [
            (ours("hash-ring", "ring"), ring),
            (ours("cache", "why"), 12),
            (LessonRef::Own(LESSON.into()), 10)
        ]
    );

    for (text, line, says) in [
        (COURSE.into(), 17, "open it together"),
        (text.replace("lesson=ring", "lesson=rung"), 10, "no lesson “rung”"),
        (text.replace(" (10 minutes)", ""), 17, "the minutes"),
        (text.replace("12 min", "12 h"), 11, "the minutes"),
        (text.replace("#/hash-ring?lesson=ring", "javascript:alert(1)"), 10, "opens no lesson"),
        (text.replace("1. [", "["), 10, "in a list"),
        (text.replacen("Format: 1", "Format: 2", 1), 3, "newer version"),
    ] {
        let fault = course::read(&text, &listed).unwrap_err();
        assert!(fault.0 == line && fault.1.contains(says), "{says}: {fault:?}");
    }
}

#[test]
fn stored_progress_opens_whole() {
    let (progress, damage) = Progress::read(PROGRESS);
    assert_eq!((progress.write(), damage), (PROGRESS.replace("format 1", "format 2"), None));
    assert!(progress.has_finished(&ours("hash-ring", "join-leave")));
    assert_eq!(
        progress.unfinished().map(|visit| visit.lesson.fragment(visit.step)).unwrap(),
        "#/raft?v=1&lesson=elect.3"
    );
    assert_eq!(progress.missed().map(|(_, missed)| missed.step).collect::<Vec<_>>(), [StepName(2)]);
    let (_, refusal) = Progress::read(&PROGRESS.replace("format 1", "format 3"));
    let (_, why) = refusal.unwrap();
    assert!(why.contains("newer version"));

    // Only the damaged second line is lost.
    let (rest, damage) = Progress::read(&PROGRESS.replace("#/courses", "javascript:x"));
    assert_eq!((rest.course, rest.lessons.len(), damage.unwrap().0), (None, 3, 2));
}

#[test]
fn a_missed_prediction_is_settled_only_by_a_right_answer_some_days_later() {
    let mut progress = Progress::default();
    // Answers on a day, and returns the days on which questions are then due.
    let mut answer = |is_right, day: u32| {
        progress.visit(ours("raft", "elect"), "", StepName(2), day * DAY).answered(
            "How long?",
            is_right,
            day * DAY,
        );
        progress.missed().map(|(_, missed)| missed.due / DAY).collect::<Vec<_>>()
    };
    assert_eq!(
        [answer(false, 10), answer(true, 11), answer(false, 14), answer(true, 17)],
        [vec![13], vec![13], vec![17], vec![]]
    );
}

#[test]
fn opening_saved_progress_loses_nothing_of_either() {
    let mut here = Progress::default();
    here.visit(ours("hash-ring", "join-leave"), "Join", StepName(4), 30_000_000)
        .answered("Another?", false, 30_000_000);
    here.merge(Progress::read(PROGRESS).0);
    assert_eq!((here.lessons.len(), here.missed().count()), (3, 2));
    assert!(
        here.lessons[2].is_finished && here.lessons[2].step == StepName(4) && here.course.is_some()
    );
}

#[test]
fn a_file_is_recognised_by_its_content() {
    let one = |name: &str, text: &str| files::recognise(vec![(name.into(), text.into())]);
    assert_eq!(one("a.txt", LESSON), Ok(Opened::Lesson(LESSON.into())));
    assert!(matches!(one("a.txt", PROGRESS), Ok(Opened::Work(items)) if items.len() == 1));
    assert!(one("access.log", "203.0.113.7 GET /").unwrap_err().contains("no lesson"));
}

proptest! {
    #[test]
    fn no_damaged_file_panics(
        which in 0..4usize,
        at in 0..900usize,
        length in 0..30usize,
        new in "[-#>`*:.0-9a-zé \n\t()\\[\\]%]{0,8}",
    ) {
        let text = [LESSON, COURSE, PROGRESS, include_str!("samples/progress-format-2.txt")][which];
        let at = at % text.len();
        let text = [&text[..at], &new, &text[(at + length).min(text.len())..]].concat();

        let lines = 1..=text.split('\n').count();
        let as_lesson = own::read(&text, "", &slugs()).err();
        let as_course = course::read(&text, &[]).err();
        let (_, as_progress) = Progress::read(&text);
        for fault in [as_lesson, as_course, as_progress] {
            prop_assert!(fault.is_none_or(|(line, _)| lines.contains(&line)));
        }
    }
}
