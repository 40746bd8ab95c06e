//! Exports a small lecture, and reads the PowerPoint file and the printed pages back. Its five
//! pages are a title, a text with a table, a question before and after its answer, and a picture.

use super::page::{Area, HEIGHT, Mark, WIDTH};
use super::pptx::Image;
use super::*;
use crate::explainers::{REGISTRY, find};
use roxmltree::{Document, Node};
use std::collections::{BTreeMap, BTreeSet};

const SITE: &str = "https://example.org/parts/";
const HOSTILE: &str = "</a:t> & <b> \"ok\" ]]>";

const LECTURE: &str = "# Lecture 7

- Format: 2
- Author: A teacher

## Distributed data

- Run: none
- Notes: Welcome them.

## Today

- Run: none

- **Rings** and `hashes`
- [Quorums](https://example.org/a|b?x=ü)

| Level | Waits for |
|---|---|
| ONE | one replica |
| ALL |

That is all.

## A key has its partition

- Run: `#/kafka?consumers=1&rate=12&keys=6&process=40&t=0.3`
- Until: 12s
- Notes: Roll the dice.

> How many of the six partitions get records?

1. all six `6`
2. fewer `5`

Answer: `used`

Only {used} do.

## A ring

- Run: `#/hash-ring?servers=4`

Four servers.
";

fn lecture(text: &str) -> Lesson {
    let slugs: Vec<_> = REGISTRY.iter().map(|entry| entry.meta.slug).collect();
    own::publish(own::read(text, "", &slugs).unwrap(), text, &|_| None)
}

fn pages_of(lesson: &Lesson, site: Option<&str>) -> Vec<Page<Visual<'static>>> {
    let entries: Vec<_> = lesson.steps.iter().filter_map(|step| find(step.topic)).collect();
    let deck = Deck { lesson, entries: &entries, site };
    let mut pages = Vec::new();
    for part in deck.parts() {
        pages.extend(deck.pages(part, &[], pages.len()));
    }
    pages
}

/// The text of each file in the lecture's PowerPoint file. The pictures are empty.
fn unzipped(text: &str) -> BTreeMap<String, String> {
    let lesson = lecture(text);
    let pages = pages_of(&lesson, Some(SITE))
        .into_iter()
        .map(|page| page.with_content(Some(Image::Gif(Vec::new()))));
    let properties = Deck { lesson: &lesson, entries: &[], site: None }.properties();
    crate::export::zip::read_texts(&pptx::write(properties, pages.collect()).unwrap())
}

fn words_in(node: Node) -> String {
    node.descendants()
        .filter(|node| node.has_tag_name("t"))
        .filter_map(|node| node.text())
        .collect()
}

fn placeholder_text(xml: &str, kind: &str) -> Option<String> {
    let document = Document::parse(xml).unwrap();
    let placeholder = document
        .descendants()
        .find(|node| node.has_tag_name("ph") && node.attribute("type") == Some(kind))?;
    placeholder.ancestors().find(|node| node.has_tag_name("sp")).map(words_in)
}

fn links_of<Content>(page: &Page<Content>) -> Vec<String> {
    let spans =
        page.texts.iter().flat_map(|text| &text.paragraphs).flat_map(|paragraph| &paragraph.spans);
    spans.filter_map(|span| span.link.clone()).collect()
}

#[test]
fn titles_are_placeholders_and_notes_are_notes() {
    let files = unzipped(LECTURE);
    let slide = |number: usize| &files[&format!("ppt/slides/slide{number}.xml")];
    assert_eq!(placeholder_text(slide(1), "ctrTitle").unwrap(), "Distributed data");
    assert_eq!(placeholder_text(slide(1), "subTitle").unwrap(), "A teacher");
    let titles = [2, 3, 4, 5].map(|number| placeholder_text(slide(number), "title").unwrap());
    assert_eq!(titles, ["Today", "A key has its partition", "A key has its partition", "A ring"]);
    assert_eq!(placeholder_text(slide(2), "body").unwrap(), "Rings and hashesQuorums");
    assert_eq!(slide(2).matches("<a:tc>").count(), 6, "a short row is filled up");
    let notes = placeholder_text(&files["ppt/notesSlides/notesSlide3.xml"], "body").unwrap();
    assert!(notes.starts_with("Roll the dice.") && notes.ends_with("Only 5 do."), "{notes}");
    assert!(!files.contains_key("ppt/slides/slide6.xml"));
}

#[test]
fn every_part_has_a_type_and_every_reference_a_target() {
    let files = unzipped(LECTURE);
    let types = Document::parse(&files["[Content_Types].xml"]).unwrap();
    let typed: BTreeSet<_> = types
        .descendants()
        .filter_map(|node| node.attribute("PartName")?.strip_prefix('/'))
        .collect();
    let parts = files
        .keys()
        .map(String::as_str)
        .filter(|path| !path.ends_with(".rels") && !path.starts_with('['));
    assert_eq!(typed, parts.into_iter().collect::<BTreeSet<_>>());
    // Follow the relationships of each part: all parts must be reached, and all ids must exist.
    let mut reached = BTreeSet::new();
    for (path, xml) in files.iter().filter(|(path, _)| path.ends_with(".rels")) {
        let (folder, name) = path.split_once("_rels/").unwrap();
        let list = Document::parse(xml).unwrap();
        let internal = list.descendants().filter(|node| !node.has_attribute("TargetMode"));
        for target in internal.filter_map(|node| node.attribute("Target")) {
            reached.insert(
                target
                    .strip_prefix("../")
                    .map_or([folder, target].concat(), |rest| format!("ppt/{rest}")),
            );
        }
        let source = files
            .get(&[folder, name.trim_end_matches(".rels")].concat())
            .map_or("", String::as_str);
        for id in source.split('"').filter(|value| value.starts_with("rId")) {
            assert!(
                list.descendants().any(|node| node.attribute("Id") == Some(id)),
                "{path} lacks {id}"
            );
        }
    }
    assert_eq!(typed, reached.iter().map(String::as_str).collect::<BTreeSet<_>>());
    assert!(
        files["ppt/slides/_rels/slide2.xml.rels"].contains("https://example.org/a%7Cb?x=%C3%BC")
    );
}

#[test]
fn a_teachers_text_stays_text() {
    let typed = format!("{HOSTILE}\u{1}\u{ffff}");
    let text = ["Today", "Lecture 7", "Welcome them.", "all six"]
        .iter()
        .fold(LECTURE.to_string(), |text, words| text.replace(words, &typed));
    let files = unzipped(&text);
    for (path, xml) in files.iter().filter(|(path, _)| !path.ends_with(".gif")) {
        assert!(Document::parse(xml).is_ok(), "{path}");
    }
    assert_eq!(placeholder_text(&files["ppt/slides/slide2.xml"], "title").unwrap(), HOSTILE);
    assert_eq!(
        placeholder_text(&files["ppt/notesSlides/notesSlide1.xml"], "body").unwrap(),
        HOSTILE
    );
    let printed = print::page(&pages_of(&lecture(&text), None)[2]).written();
    assert!(
        printed.contains("&lt;/a:t&gt; &amp; &lt;b&gt;") && !printed.contains("</a:t>"),
        "{printed}"
    );
}

fn options_on(page: &Page<Visual>) -> (Vec<Mark>, Vec<Area>) {
    let as_option = |text: &TextBox| match text.role {
        Role::Option(mark) => Some((mark, text.area)),
        _ => None,
    };
    page.texts.iter().filter_map(as_option).unzip()
}

#[test]
fn a_questions_first_page_gives_nothing_away() {
    let lesson = lecture(LECTURE);
    let pages = pages_of(&lesson, None);
    let (open_marks, open_areas) = options_on(&pages[2]);
    let (revealed_marks, revealed_areas) = options_on(&pages[3]);
    assert_eq!(open_marks, [Mark::Open, Mark::Open]);
    assert_eq!(revealed_marks, [Mark::Wrong, Mark::Right]);
    assert_eq!(open_areas, revealed_areas);

    let [before, after] = [2, 3].map(|index| pages[index].picture.as_ref().unwrap());
    assert_eq!(
        before.content.still.live,
        slides::asked_scene(find("kafka").unwrap(), &lesson.steps[2]).live
    );
    assert_ne!(before.content.still.live, after.content.still.live);
    assert!(before.content.film.is_none() && after.content.film.is_some());
    assert_eq!(before.area, after.area);
    assert!(!print::page(&pages[2]).written().contains("Roll the dice"), "students get the PDF");
}

#[test]
fn an_animation_begins_with_its_still_and_keeps_its_speed() {
    let frames = animation::frames(4.0);
    assert_eq!(
        [frames[0].second, frames[1].second, frames.last().unwrap().second],
        [4.0, 0.0, 4.0]
    );
    assert!(frames[0].hold < 5);
    let moving: u16 = frames[2..frames.len() - 1].iter().map(|frame| frame.hold).sum();
    assert_eq!(moving, 390);
}

#[test]
fn a_link_opens_the_slide_without_its_notes() {
    assert!(pages_of(&lecture(LECTURE), None)[2..].iter().all(|page| links_of(page).is_empty()));
    let address = links_of(&pages_of(&lecture(LECTURE), Some(SITE))[2]).remove(0);
    let mut link =
        link::parse(address.strip_prefix(SITE).unwrap().strip_prefix("?present").unwrap()).0;
    let alone = lecture(&link::packed::unpack(&own::take_text(&mut link).unwrap()).unwrap());
    let [step] = alone.steps else { panic!("one step") };
    assert_eq!(
        (step.title, step.topic, &*step.metadata.notes),
        ("A key has its partition", "kafka", "")
    );

    // A text that compresses badly makes the link too long, so it leads to the simulation instead.
    let long: String = (0..2_000_u64).map(|number| format!("{} ", number.pow(3) % 9_973)).collect();
    let pages = pages_of(&lecture(&LECTURE.replace("Four servers.", &long)), Some(SITE));
    let run = links_of(&pages[4]).remove(0);
    assert!(
        run.starts_with(&format!("{SITE}#/hash-ring?"))
            && run.contains("servers=4")
            && !run.contains("lesson")
    );
}

/// Everything is on the page, nothing overlaps, and each text fits its box.
fn assert_tidy(page: &Page<Visual>) {
    let name = &page.texts[0].paragraphs[0].spans[0].text;
    let mut areas: Vec<_> = page.texts.iter().map(|text| text.area).collect();
    areas.extend(
        page.tables
            .iter()
            .map(|table| table.area)
            .chain(page.picture.iter().map(|picture| picture.area)),
    );
    let overlap = |a: &Area, b: &Area| {
        a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.bottom() && b.y < a.bottom()
    };
    for (index, area) in areas.iter().enumerate() {
        assert!(
            area.x >= 0.0
                && area.y >= 0.0
                && area.x + area.width <= WIDTH
                && area.bottom() <= HEIGHT,
            "{name}"
        );
        assert!(!areas[..index].iter().any(|other| overlap(area, other)), "{name}: {area:?}");
    }
    for text in &page.texts {
        let needed = text::height(&text.paragraphs, text.area.width, text.size, text.role.face());
        assert!(needed <= text.area.height + 0.1, "{name}: {:?}", text.role);
    }
}

#[test]
fn long_texts_shrink_and_stay_apart() {
    for words in [1, 12, 300] {
        let long = vec!["consistency"; words].join(" ");
        let replaced = ["Today", "That is all.", "one replica", "all six", "How many"];
        let text =
            replaced.iter().fold(LECTURE.to_string(), |text, words| text.replace(words, &long));
        pages_of(&lecture(&text), Some(SITE)).iter().for_each(assert_tidy);
    }
}

#[test]
fn a_built_in_lesson_has_large_text_and_links_to_its_steps() {
    let lesson = &teaching::lessons_of(find("quorum").unwrap())[1];
    let pages = pages_of(lesson, Some(SITE));
    let questions = lesson.steps.iter().filter(|step| !step.prompt().is_empty()).count();
    assert_eq!(pages.len(), slides::deck(lesson).len() + questions);
    for page in &pages {
        assert_tidy(page);
        for text in &page.texts {
            assert!(text.size >= 22.0 || matches!(text.role, Role::LiveLink | Role::Number));
        }
        if page.picture.is_some() {
            let link = links_of(page).remove(0);
            assert!(
                link.starts_with(&format!("{SITE}?present#/quorum?v=1&lesson={}.", lesson.slug)),
                "{link}"
            );
        }
    }
}

#[test]
fn a_comparisons_question_is_on_the_page_of_its_rows() {
    let mut comparisons = 0;
    for slug in ["hash-ring", "quorum", "kafka", "cache", "latency", "capacity"] {
        let entry = find(slug).unwrap();
        for lesson in teaching::lessons_of(entry).iter() {
            for step in lesson.steps.iter().filter(|step| step.alternatives().is_some()) {
                let deck = Deck { lesson, entries: &[entry], site: None };
                let pages = deck.pages(Part::Step(step.name), &[], 1);
                let page = pages.iter().find(|page| !page.tables.is_empty()).unwrap();
                assert_tidy(page);
                let prompt = Slide::of(lesson, Part::Step(step.name), Some(entry)).unwrap().prompt;
                let has_question = page.texts.iter().any(|text| text.role == Role::Body);
                assert_eq!(has_question, !prompt.is_empty(), "{slug}: {}", step.title);
                comparisons += usize::from(has_question);
            }
        }
    }
    assert!(comparisons >= 6);
}

#[test]
fn line_breaks_nested_bullets_and_a_subtitle_stay() {
    use text::Kind::{Bullet, NextLine, Prose};
    let text = "# A\n\n- Format: 2\n\n## A\n\n- Run: none\n- Layout: title\n\nRoom 101\n\n\
                ## B\n\n- Run: none\n\n\
                One\nTwo\n- Run\\: it\n  - Twice";
    let pages = pages_of(&lecture(text), None);
    let body = |page: &Page<Visual>| {
        let body = page.texts.iter().find(|text| text.role == Role::Body).unwrap();
        let words =
            |it: &Paragraph| it.spans.iter().map(|span| span.text.as_str()).collect::<String>();
        body.paragraphs.iter().map(|it| (it.kind, it.indents, words(it))).collect::<Vec<_>>()
    };
    assert!(pages[0].layout == Layout::Title);
    assert_eq!(body(&pages[0]), [(Prose, 0, "Room 101".into())]);
    let lines =
        [(Prose, 0, "One"), (NextLine, 0, "Two"), (Bullet, 1, "Run: it"), (Bullet, 2, "Twice")];
    assert_eq!(
        body(&pages[1]),
        lines.map(|(kind, indents, words)| (kind, indents, words.to_string()))
    );
}

#[test]
fn only_the_brackets_of_an_ipv6_host_stay_in_a_link() {
    let link = Span::link("here", "http://[::1]:8000/a[0]#[b]").link;
    assert_eq!(link.as_deref(), Some("http://[::1]:8000/a%5B0%5D#%5Bb%5D"));
}

#[test]
fn long_rules_go_on_over_more_pages_in_readable_type() {
    let handler =
        |lines| format!("# On a message\n{}", format!("{} @ a\n", "x".repeat(60)).repeat(lines));
    let rules: String = [10, 10, 30, 2].map(handler).concat();
    let head = "# A\n\n- Format: 2\n\n## Long\n\n- Run: `#/quorum?t=0`";
    let lesson = lecture(&format!("{head}\n\n```rule\n{rules}```"));
    let pages = pages_of(&lesson, None);
    pages.iter().for_each(assert_tidy);

    // The picture comes first.
    let texts = pages[1..].iter().flat_map(|page| &page.texts);
    let bodies: Vec<_> = texts.filter(|text| text.role == Role::Body).collect();
    assert!(bodies.iter().all(|body| body.size >= slides::LEAST_TEXT_PX));
    assert_eq!(bodies[0].paragraphs.len(), 11, "a handler was split");
    let lines = bodies.iter().flat_map(|body| &body.paragraphs).map(|line| &line.spans[0].text);
    assert!(lines.eq(&lesson.steps[0].rules().unwrap().plain_lines()));
}

#[test]
fn a_long_text_goes_on_over_more_pages_in_readable_type() {
    let points: String = (1..=20).map(|number| format!("- Point {number}\n")).collect();
    for layout in ["text", "title"] {
        let head = "# A\n\n- Format: 2\n\n## Long\n\n- Run: none";
        let pages = pages_of(&lecture(&format!("{head}\n- Layout: {layout}\n\n{points}")), None);
        pages.iter().for_each(assert_tidy);
        let texts = pages.iter().flat_map(|page| &page.texts);
        let bodies: Vec<_> = texts.filter(|text| text.role == Role::Body).collect();
        assert!(bodies.iter().all(|body| body.size >= slides::LEAST_TEXT_PX));
        assert_eq!(bodies.iter().map(|body| body.paragraphs.len()).sum::<usize>(), 20);
    }
}
