//! The file for students: one HTML page that presents a lesson without a network, and without the
//! speaker's notes.

use crate::learning::speaker_notes::link_for_students;
use crate::web::dom::{browser, download, hosting, site};
use teaching::Lesson;

const IN_DEVELOPMENT: &str = "A development build cannot make this file. Use moving-parts.html, \
                              or a site from “cargo xtask build”.";

/// Saves the file, and says how that went.
pub async fn save(lesson: &Lesson) -> String {
    if !hosting::can_save_files() {
        return IN_DEVELOPMENT.into();
    }
    let mut topics: Vec<&str> = lesson.steps.iter().map(|step| step.topic).collect();
    topics.sort_unstable();
    topics.dedup();
    let link = link_for_students(lesson.link(lesson.first_step()));
    let site = if site::is_public() { browser::public_address() } else { String::new() };
    let lecture = browser::object(&[
        ("title", lesson.title.into()),
        ("topics", topics.join(" ").into()),
        ("link", link::write(&link).into()),
        ("site", site.into()),
    ]);
    match hosting::lecture_file(&lecture).await {
        Some(file) => download::save(lesson.title, ".html", "text/html", file.as_bytes()),
        None => hosting::recover().await.into(),
    }
}
