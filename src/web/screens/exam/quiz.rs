//! Saves an exam's variants for Moodle or Canvas.

use super::job::{Computed, Job};
use super::save;
use crate::exam::quiz::{Group, Item, MOST_VARIANTS, Picture, Quiz, moodle, most_variants, qti};
use crate::exam::seeds::{Deck, Medium};
use crate::exam::still::Still;
use crate::exam::{Exam, Runnable};
use crate::export::png;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::tools::export::hidden_canvas::HiddenCanvas;
use draw::sheet::{Placed, Sheet};
use draw::theme::Theme;
use explainer::words::{bytes, count};
use leptos::prelude::*;
use teaching::snapshots::Screen;

/// Pixels of a picture's file for each CSS pixel.
const SCALE: f32 = 1.5;

#[derive(Clone, Copy, PartialEq)]
enum Format {
    Moodle,
    /// The “Question and Test Interoperability” format, which Canvas imports.
    Qti,
}

struct QuizFile {
    format: Format,
    title: String,
    questions: usize,
    content: Vec<u8>,
}

/// The choice of how many variants each exercise gets, and a button for each format. A press
/// computes the file, and then offers it for saving.
#[component]
pub fn QuizExport(exam: State<Exam>) -> impl IntoView {
    let requested_format = State::new(None);
    let chosen_variants = State::new(MOST_VARIANTS);
    let most = move || most_variants(&exam.get());
    let variants = Memo::new(move |_| chosen_variants.get().min(most()));
    // A file that waits to be saved is dropped when the exam changes.
    effect(move || {
        exam.get();
        requested_format.set(None);
    });

    let choose = move |event| {
        chosen_variants.set(event_target_value(&event).parse().unwrap_or(MOST_VARIANTS));
    };
    let is_invalid = move || exam.get().check().is_err();
    let request = move |format| move |_| _ = requested_format.set(Some(format));

    let order = Memo::new(move |_| Some((requested_format.get()?, variants.get())));
    let download = move |(format, variants): (Format, usize)| {
        let exam = exam.get_untracked();
        let total = variants * exam.exercises.len();
        view! {
            <Computed exam total work=move |job| export(job, format, variants) let:file>
                <Download file />
            </Computed>
        }
    };
    view! {
        <label class="exam-row">
            "Variants of each exercise"
            <span>
                <select name="variants" on:change=choose>
                    <For each=move || 1..=most() key=|number| *number let:number>
                        <option value=number prop:selected=move || variants.get() == number>
                            {number}
                        </option>
                    </For>
                </select>
            </span>
        </label>
        <div class="exam-row">
            <button type="button" disabled=is_invalid on:click=request(Format::Moodle)>
                "Moodle XML"
            </button>
            <button type="button" disabled=is_invalid on:click=request(Format::Qti)>
                "QTI for Canvas"
            </button>
        </div>
        <div class="contents">
            <Remount on=order let:order>{order.map(download)}</Remount>
        </div>
    }
}

#[component]
fn Download(file: QuizFile) -> impl IntoView {
    let (platform, ending, kind) = match file.format {
        Format::Moodle => ("Moodle", "-moodle.xml", "application/xml"),
        Format::Qti => ("Canvas", "-qti.zip", "application/zip"),
    };
    let label = format!("Save for {platform} ({})", bytes(file.content.len() as u64));
    let questions = count(file.questions, "question");
    let status =
        State::new(format!("{questions}. If that is too large to upload, choose fewer variants."));
    let save_file = move |_| _ = status.set(save(&file.title, ending, kind, &file.content));
    view! {
        <div class="exam-row">
            <button type="button" class="primary" on:click=save_file>{label}</button>
        </div>
        <p role="status" prop:textContent=move || status.get() />
    }
}

async fn export(job: Job, format: Format, variants: usize) -> Result<QuizFile, String> {
    let mut quiz = Quiz {
        title: job.exam.heading().into(),
        code: job.exam.code_of_variants(),
        groups: Vec::new(),
    };
    for runnable in &job.runnables {
        quiz.groups.push(group(&job, runnable, variants).await?);
    }
    let content = match format {
        Format::Moodle => moodle::write(&quiz).into_bytes(),
        Format::Qti => qti::write(&quiz)?,
    };
    let questions = quiz.groups.iter().map(|group| group.items.len()).sum();
    Ok(QuizFile { format, title: quiz.title, questions, content })
}

/// Up to `variants` different variants of one exercise.
async fn group(job: &Job, runnable: &Runnable, variants: usize) -> Result<Group, String> {
    let mut deck = Deck::new(&job.exam, Medium::Quiz, &runnable.exercise);
    let mut items = Vec::new();
    for _ in 0..variants {
        job.step().await;
        let Some(seed) = deck.deal_new() else { continue };
        let variant = runnable.variant(seed)?;
        let picture = match Still::of(runnable, &variant, Screen::POST)? {
            Some(still) => Some(painted(still).ok_or("the browser could not paint a picture")?),
            None => None,
        };
        items.push(Item { variant, picture });
    }
    Ok(Group { title: runnable.exercise.title.clone(), items })
}

/// Paints a question's picture as a PNG image.
fn painted(Still { scene, run }: Still) -> Option<Picture> {
    let description = teaching::description::of_scene(&scene, &*run);
    let [width, height] = [scene.width, scene.height].map(|length| (length * SCALE).ceil() as u32);
    let canvas = HiddenCanvas::new(width, height)?;
    let shown_width = scene.width as u32;
    let parts = vec![Placed { x: 0.0, y: 0.0, scene }];
    canvas.draw(&Sheet { width, height, scale: SCALE, parts }, Theme::Light);
    let png = png::write(&canvas.pixels()?, width, height, Theme::Light);
    Some(Picture { png, width: shown_width, description })
}
