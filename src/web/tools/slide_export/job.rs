//! Exports a lesson's slides in one format, in time slices so that the page stays usable.
//!
//! A `Deck` divides the lesson into parts, which the user sees counted as slides. Each part gives
//! one or more pages. For a PDF these are printed by the browser; for PowerPoint their pictures are
//! painted and packed into a file.

use super::{Format, PRINTED_SLIDES, Progress, Source, painting, remove_printed_slides, students};
use crate::export::deck::animation::Visual;
use crate::export::deck::page::Page;
use crate::export::deck::{Deck, pptx, print};
use crate::markup::div;
use crate::slides::Part;
use crate::web::dom::time_slice::TimeSlice;
use crate::web::dom::{browser, download, hosting, markup, site};
use crate::web::loading::own_lesson::{self, Failure};
use crate::web::loading::topics;
use explainer::Entry;
use explainer::words::count;
use leptos::prelude::document;
use teaching::Lesson;

/// Why an export has ended early.
pub enum Stop {
    Cancelled,
    /// With the message for the user.
    Failed(String),
}

impl From<String> for Stop {
    fn from(why: String) -> Stop {
        Stop::Failed(why)
    }
}

pub struct Job {
    progress: Progress,
    /// The job is cancelled once `progress.current` differs from this.
    number: u32,
    slice: TimeSlice,
    /// The index of the slide that is being drawn.
    slide: usize,
    slides: usize,
}

impl Job {
    fn is_cancelled(&self) -> bool {
        self.progress.current.get_untracked() != self.number
    }

    /// Lets the browser work, and shows that this fraction of the current slide is done.
    pub async fn pause(&self, fraction: f64) -> Result<(), Stop> {
        self.slice.yield_if_over().await;
        if self.is_cancelled() {
            return Err(Stop::Cancelled);
        }
        self.progress.done.set(Some((self.slide as f64 + fraction) / self.slides as f64));
        self.progress.message.set(format!("Drawing slide {} of {}…", self.slide + 1, self.slides));
        Ok(())
    }
}

pub(super) async fn run(source: Source, format: Format, progress: Progress) {
    let number = progress.current.get_untracked();
    let mut job = Job { progress, number, slice: TimeSlice::new(), slide: 0, slides: 1 };
    if let Ok(message) | Err(Stop::Failed(message)) = export(&mut job, source, format).await
        && !job.is_cancelled()
    {
        progress.end(&message);
    }
}

async fn export(job: &mut Job, source: Source, format: Format) -> Result<String, Stop> {
    let (lesson, entries) = load(source).await?;
    let site = site::whole_site("").filter(|address| address.starts_with("http"));
    let deck = Deck { lesson, entries: &entries, site: site.as_deref() };
    job.slides = deck.parts().len();
    match format {
        Format::ForStudents => Ok(students::save(lesson).await),
        Format::Pdf => print_pdf(job, &deck).await,
        Format::PowerPoint => save_powerpoint(job, &deck).await,
    }
}

/// The lesson, and the topics whose simulations its steps run.
async fn load(source: Source) -> Result<(&'static Lesson, Vec<&'static Entry>), Stop> {
    let loaded = match source {
        Source::Lesson(lesson) => entries_of(lesson).await.map(|entries| (lesson, entries)),
        Source::Markdown(text) => {
            own_lesson::load(&text, "").await.map(|own| (own.lesson, own.entries))
        }
    };
    match loaded {
        Ok(loaded) => Ok(loaded),
        Err(Failure::Mistake((line, why))) => {
            Err(format!("The lesson has a mistake in line {line}: {why}.").into())
        }
        Err(Failure::Missing) => Err(Stop::Failed(hosting::recover().await.into())),
    }
}

async fn entries_of(lesson: &Lesson) -> Result<Vec<&'static Entry>, Failure> {
    let mut entries = Vec::new();
    let is_used = |slug| lesson.steps.iter().any(|step| step.topic == slug);
    for card in topics::CARDS.iter().filter(|card| is_used(card.slug)) {
        entries.push(card.load_whole().await.map_err(|_| Failure::Missing)?);
    }
    Ok(entries)
}

/// The pages of one part, once its charts are computed. `earlier` is the number of pages before it.
async fn pages_of(
    job: &Job,
    deck: &Deck<'_>,
    part: Part,
    earlier: usize,
) -> Result<Vec<Page<Visual<'static>>>, Stop> {
    job.pause(0.0).await?;
    let mut charts = Vec::new();
    if let Some(mut plots) = deck.plots(part) {
        while plots.work() {
            job.pause(0.0).await?;
        }
        charts = plots.charts();
    }
    Ok(deck.pages(part, &charts, earlier))
}

/// Adds the pages to the document, where only printing shows them.
async fn print_pdf(job: &mut Job, deck: &Deck<'_>) -> Result<String, Stop> {
    let mut html = div(PRINTED_SLIDES);
    let mut pages = 0;
    for (index, part) in deck.parts().into_iter().enumerate() {
        job.slide = index;
        for page in pages_of(job, deck, part, pages).await? {
            html = html.child(print::page(&page));
            pages += 1;
        }
    }
    job.pause(1.0).await?;
    let holder = markup::parse(&html.written());
    holder.set_attr("lang", Some(deck.lesson.language).filter(|language| !language.is_empty()));
    remove_printed_slides();
    if let Some((body, holder)) = document().body().zip(holder.element()) {
        let _ = body.append_child(holder);
    }
    // The browser names the file after the document.
    let title = document().title();
    browser::set_title(deck.lesson.title);
    browser::print();
    browser::set_title(&title);
    Ok(format!("{}. In the print dialog, choose “Save as PDF”.", count(pages, "page")))
}

async fn save_powerpoint(job: &mut Job, deck: &Deck<'_>) -> Result<String, Stop> {
    let mut pages = Vec::new();
    for (index, part) in deck.parts().into_iter().enumerate() {
        job.slide = index;
        for mut page in pages_of(job, deck, part, pages.len()).await? {
            let image = match &mut page.picture {
                Some(picture) => Some(painting::paint(picture, job).await?),
                None => None,
            };
            pages.push(page.with_content(image));
        }
    }
    job.pause(1.0).await?;
    let file = pptx::write(deck.properties(), pages)?;
    Ok(download::save(deck.lesson.title, ".pptx", pptx::MEDIA_TYPE, &file))
}
