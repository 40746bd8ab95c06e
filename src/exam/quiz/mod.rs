//! An exam's variants as files for a learning platform.

pub mod moodle;
pub mod qti;

use super::Exam;
use super::paper::slider_values;
use crate::markup::{Words, tag};
use practice::{QuestionKind, Variant};

pub const MOST_VARIANTS: usize = 20;
/// Each has a picture, and platforms limit the size of an upload.
const MOST_QUESTIONS: usize = 300;
/// Moodle puts its field in place of five or more underscores, and makes it about as wide as they
/// are.
const FIELD: &str = "__________";

/// How many variants of each exercise a file can have.
pub fn most_variants(exam: &Exam) -> usize {
    exam.students.min(MOST_VARIANTS).min(MOST_QUESTIONS / exam.exercises.len().max(1))
}

pub struct Quiz {
    pub title: String,
    /// See `Exam::code_of_variants`. It keeps the identifiers of two quizzes apart.
    pub code: String,
    pub groups: Vec<Group>,
}

/// The variants of one exercise, of which a student gets one.
pub struct Group {
    pub title: String,
    pub items: Vec<Item>,
}

pub struct Item {
    pub variant: Variant,
    pub picture: Option<Picture>,
}

pub struct Picture {
    pub png: Vec<u8>,
    /// In CSS pixels.
    pub width: u32,
    pub description: String,
}

impl Item {
    /// The question as HTML. `source` is where the platform finds the picture.
    fn question(&self, source: &str) -> String {
        let Variant { question, label, unit, question_kind, .. } = &self.variant;
        let mut html = Words::default().blocks(question);
        if let Some(picture) = &self.picture {
            let image = tag("img")
                .attr("src", source)
                .attr("alt", &picture.description)
                .attr("width", &picture.width.to_string());
            html = html.child(tag("p").child(image));
        }
        if *question_kind != QuestionKind::Choice {
            let field = format!("{label} {FIELD} {unit} (type only the number)");
            html = html.child(tag("p").text(field.trim()));
        }
        if let Some(values) = slider_values(&self.variant) {
            html = html.child(tag("p").text(&values));
        }
        html.written()
    }
}

fn html(text: &str) -> String {
    Words::default().blocks(text).written()
}

fn option_html(text: &str) -> String {
    Words::default().line(text).written()
}
