//! Saves an exam's variants for Moodle or Canvas.

use super::job::{Job, Show, computed};
use super::save;
use crate::exam::quiz::{Group, Item, Picture, Quiz, moodle, qti, variants};
use crate::exam::seeds::Deck;
use crate::exam::still::Still;
use crate::exam::{Exam, Runnable};
use crate::web::dom::signal::State;
use crate::web::dom::ui::{El, button, div, el, p};
use crate::web::tools::export::hidden_canvas::HiddenCanvas;
use draw::sheet::{Placed, Sheet};
use draw::theme::Theme;
use explainer::snapshots::Screen;
use explainer::words::count;

/// Pixels of a picture's file for each CSS pixel.
const SCALE: f32 = 1.5;

#[derive(Clone, Copy, PartialEq)]
enum Format {
    Moodle,
    Qti,
}

pub fn buttons(exam: State<Exam>) -> Vec<El> {
    let (presses, wanted) = (State::new(0), State::new(None));
    let offer = |(label, format)| {
        let ask = move || {
            wanted.set(Some(format));
            presses.set(presses.get_untracked() + 1);
        };
        button(label, ask).flag("disabled", move || exam.get().check().is_err())
    };
    let start = move |format| {
        let exam = exam.get_untracked();
        let total = variants(&exam) * exam.exercises.len();
        computed(exam, total, move |job| Box::pin(export(job, format)))
    };
    let about = move || format!("Up to {} of each exercise, with pictures.", count(variants(&exam.get()), "variant"));
    vec![
        div("exam-row").child([("Moodle XML", Format::Moodle), ("QTI for Canvas", Format::Qti)].map(offer)),
        div("contents").live(move || presses.get(), move || Vec::from_iter(wanted.get_untracked().map(start))),
        el("small").text(about),
    ]
}

async fn export(job: Job, format: Format) -> Result<Show, String> {
    let mut quiz = Quiz { title: job.exam.heading().into(), code: job.exam.code(), groups: Vec::new() };
    for runnable in &job.runnables {
        quiz.groups.push(group(&job, runnable).await?);
    }
    let status = match format {
        Format::Moodle => save(&quiz.title, "-moodle.xml", "application/xml", moodle::write(&quiz).as_bytes()),
        Format::Qti => save(&quiz.title, "-qti.zip", "application/zip", &qti::write(&quiz)?),
    };
    Ok(Box::new(move || vec![p(&status).attr("role", "status")]))
}

async fn group(job: &Job, runnable: &Runnable) -> Result<Group, String> {
    let (mut deck, mut items) = (Deck::new(job.exam.seed, &runnable.exercise), Vec::new());
    for _ in 0..variants(&job.exam) {
        job.step().await?;
        let Some(seed) = deck.deal_new() else { continue };
        let variant = runnable.variant(seed)?;
        let picture = match Still::of(runnable, &variant, Screen::POST)? {
            Some(still) => Some(painted(still).await.ok_or("the browser could not paint a picture")?),
            None => None,
        };
        items.push(Item { variant, picture });
    }
    Ok(Group { title: runnable.exercise.title.clone(), items })
}

async fn painted(Still { scene, run }: Still) -> Option<Picture> {
    let [width, height] = [scene.width, scene.height].map(|length| (length * SCALE).ceil() as u32);
    let (canvas, shown_width) = (HiddenCanvas::new(width, height)?, scene.width as u32);
    canvas.draw(&Sheet { width, height, scale: SCALE, parts: vec![Placed { x: 0.0, y: 0.0, scene }] }, Theme::Light);
    let png = gloo_file::futures::read_as_bytes(&canvas.png().await?.into()).await.ok()?;
    Some(Picture { png, width: shown_width, description: run.describe() })
}
