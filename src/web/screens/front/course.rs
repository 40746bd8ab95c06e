//! The page of one course: a button to start or continue it, and its sections with their lessons
//! and the reader's progress in each.

use super::heading::Heading;
use super::progress::{OVERVIEW, Reminder};
use crate::learning::LessonRef;
use crate::learning::course::{self, Course, Item, Section, duration};
use crate::learning::progress::Progress;
use crate::web::loading::topics;
use crate::web::state::progress::read_progress;
use crate::web::tools::authoring::dropping::save_markdown;
use crate::web::widgets::courses::{CourseLesson, LessonLink, LessonThumbnail};
use leptos::prelude::*;

/// A course, and how far the reader is in it.
#[derive(Clone, Copy)]
struct OpenCourse<'a> {
    course: &'a Course,
    fragment: &'a str,
    progress: &'a Progress,
}

impl OpenCourse<'_> {
    fn lesson(self, item: &Item) -> CourseLesson {
        CourseLesson::new(item, self.course, self.fragment)
    }
}

/// `markdown` is the course's source, for downloading. `fragment` is the link to this page.
#[component]
pub fn CourseOutline<'a>(
    course: &'a Course,
    markdown: String,
    fragment: String,
    #[prop(optional)] byline: Option<String>,
) -> impl IntoView + use<> {
    let progress = read_progress();
    let open = OpenCourse { course, fragment: &fragment, progress: &progress };
    let about = course.about.clone();
    let title = course.title.clone();
    let download = move |_| _ = save_markdown(&title, &markdown);
    let section = |(section, number)| view! { <CourseSection open section number /> };
    view! {
        <Heading title=&course.title>
            <p class="claim">{about}</p>
            {byline.map(|byline| view! { <p class="soft">{byline}</p> })}
        </Heading>
        <div class="course-start">
            <NextLesson open />
            <span class="soft">{course.summary(progress.finished_in(course))}</span>
        </div>
        <keep-offline topics=topics_of(course).join(" ") />
        <Reminder />
        {course.sections.iter().zip(1..).map(section).collect_view()}
        <div class="row course-more">
            <button type="button" on:click=download>"Download as Markdown"</button>
            <a href=OVERVIEW>"All courses, and your progress"</a>
        </div>
    }
}

#[component]
fn NextLesson<'a>(open: OpenCourse<'a>) -> impl IntoView + use<> {
    let Some(item) = open.progress.next_in(open.course) else {
        return view! { <b>"✓ You have finished this course."</b> }.into_any();
    };
    let verb = if open.progress.has_begun(open.course) { "Continue" } else { "Start" };
    let label = format!("{verb}: {}", item.title);
    view! { <LessonLink to=open.lesson(item) class="go-on">{label}</LessonLink> }.into_any()
}

#[component]
fn CourseSection<'a>(
    open: OpenCourse<'a>,
    section: &'a Section,
    number: usize,
) -> impl IntoView + use<> {
    let Section { title, about, items } = section;
    let heading =
        || view! { <h2>{title.clone()} " " <small>{duration(section.minutes())}</small></h2> };
    let href = course::revision_up_to(open.fragment, number);
    let revision = || view! { <RevisionLink href practice_minutes=section.practice_minutes() /> };
    view! {
        <section>
            {(!title.is_empty()).then(heading)}
            {(!about.is_empty()).then(|| view! { <p class="soft">{about.clone()}</p> })}
            <ol class="bare course-lessons">
                {items.iter().map(|item| view! { <LessonRow open item /> }).collect_view()}
            </ol>
            {(!items.is_empty()).then(revision)}
        </section>
    }
}

#[component]
fn LessonRow<'a>(open: OpenCourse<'a>, item: &'a Item) -> impl IntoView + use<> {
    let status = if open.progress.has_finished_item(item) {
        Some("finished")
    } else {
        open.progress.has_begun_item(item).then_some("begun")
    };
    let about = match status {
        Some(status) => format!("{status} · {}", duration(item.minutes)),
        None => duration(item.minutes),
    };
    let topic = match &item.lesson {
        LessonRef::Ours { topic, .. } => {
            topics::find(topic).map(|card| view! { <small>{card.label().title}</small> })
        }
        LessonRef::Own(_) => None,
    };
    let lesson = item.lesson.clone();
    let title = item.title.clone();
    view! {
        <li class=status.unwrap_or_default()>
            <LessonLink to=open.lesson(item)>
                <LessonThumbnail lesson />
                <span>{title} {topic}</span>
                <small>{about}</small>
            </LessonLink>
        </li>
    }
}

#[component]
fn RevisionLink(href: String, practice_minutes: u32) -> impl IntoView {
    let label = match practice_minutes {
        0 => "Revise up to here ›".into(),
        minutes => format!("Practise and revise ({}) ›", duration(minutes)),
    };
    view! {
        <div class="onward">
            <a href=href>{label}</a>
        </div>
    }
}

/// The topics that a course needs. For a teacher's own lesson, these are all that its text names.
fn topics_of(course: &Course) -> Vec<&'static str> {
    let needs = |item: &Item, slug: &str| match &item.lesson {
        LessonRef::Ours { topic, .. } => topic == slug,
        LessonRef::Own(text) => text.contains(slug),
    };
    topics::slugs()
        .into_iter()
        .filter(|slug| course.items().any(|item| needs(item, slug)))
        .collect()
}
