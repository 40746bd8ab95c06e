//! A lesson's slides as files: a PDF through the browser's printing, and a PowerPoint file.
//!
//! This module turns each slide into laid-out `Page`s, which `print` and `pptx` then write. A file
//! cannot reveal an answer on a key press, so a question becomes two pages: before and after.

pub mod animation;
mod layout;
pub mod page;
pub mod pptx;
pub mod print;
#[cfg(test)]
mod tests;
mod text;

pub use layout::is_readable;

use crate::slides::{self, Film, Kind, Part, Slide};
use animation::Visual;
use draw::chart::{self, Chart};
use explainer::{Check, Entry, Player, Verdict, revision};
use layout::{QuestionStrip, Reveal};
use link::Link;
use page::{LIVE_LINK, Layout, NUMBER, Page, Picture, QUESTION, Role, SUBTITLE, Table, TextBox};
use teaching::fact::{Evidence, evidence};
use teaching::handout::{self, Plots};
use teaching::lesson::draft::{Draft, DraftStep};
use teaching::lesson::{self, own};
use teaching::prose::blocks::blocks;
use teaching::{Lesson, Step, description, prose};
use text::{Paragraph, Span};

/// A chart is drawn at this size and then enlarged, so that its labels are as large as a picture's
/// labels.
const CHART_SIZE: (f32, f32) = (730.0, 320.0);

pub struct Deck<'a> {
    pub lesson: &'a Lesson,
    /// The topics of its steps.
    pub entries: &'a [&'a Entry],
    /// The address of the site, for the links to the live slides.
    pub site: Option<&'a str>,
}

impl Deck<'_> {
    pub fn parts(&self) -> Vec<Part> {
        slides::deck(self.lesson)
    }

    pub fn properties(&self) -> pptx::Properties<'static> {
        let Lesson { title, language, own, .. } = *self.lesson;
        pptx::Properties { title, language, author: own.map_or("", |own| own.author) }
    }

    fn step_of(&self, part: Part) -> Option<(&Entry, &'static Step)> {
        let Part::Step(name) = part else { return None };
        let step = self.lesson.step(name).filter(|step| step.has_run())?;
        Some((self.entries.iter().find(|entry| entry.meta.slug == step.topic)?, step))
    }

    /// The computation of a slide's charts, which can take seconds.
    pub fn plots(&self, part: Part) -> Option<Plots> {
        self.step_of(part).map(|(entry, step)| Plots::of(entry, step))
    }

    /// One page, or two for a question or a task, or as many as a long text needs. More follow for
    /// an algorithm's rules, a table and each chart. `earlier` is the number of pages before them.
    pub fn pages(
        &self,
        part: Part,
        charts: &[Chart],
        earlier: usize,
    ) -> Vec<Page<Visual<'static>>> {
        let run = self.step_of(part);
        let Some(slide) = Slide::of(self.lesson, part, run.map(|(entry, _)| entry)) else {
            return Vec::new();
        };
        let author = if earlier == 0 { self.properties().author } else { "" };
        let texts = slide.pages().into_iter();
        let mut pages = match (slide.kind, run) {
            (_, Some((entry, step))) => picture_pages(slide.clone(), entry, step),
            (Kind::Title, _) => texts.map(|text| title_page(&slide, &text, author)).collect(),
            _ => texts.map(|text| text_page(&slide, &text)).collect(),
        };
        if let Some(rules) = run.and_then(|(_, step)| step.rules()) {
            pages.extend(layout::rules(&rules).into_iter().map(|text| rules_page(&slide, text)));
        }
        pages.extend(run.and_then(|(entry, step)| {
            Some(table_page(&slide, &step.alternatives()?.markdown(entry, &step.attempt())))
        }));
        pages.extend(charts.iter().map(|chart| chart_page(&slide, chart)));
        let live_link = self.live_link(part);
        for (page, number) in pages.iter_mut().zip(earlier + 1..) {
            page.texts.extend(live_link.clone());
            if page.layout != Layout::Title {
                page.texts.push(layout::fitted_text_box(
                    Role::Number,
                    NUMBER,
                    vec![Paragraph::plain(&number.to_string())],
                ));
            }
        }
        pages
    }

    /// A link to the live slide or, if that URL would be too long for Office, to its simulation.
    fn live_link(&self, part: Part) -> Option<TextBox> {
        let site = self.site?;
        let (entry, step) = self.step_of(part)?;
        let slide = if self.lesson.own.is_some() {
            self.link_to_step_alone(step)
        } else {
            self.lesson.link(step.name)
        };
        let run = revision::stamped(step.link(), entry.meta.corrections.len());
        let candidates = [
            Span::link("Open the live slide", &format!("{site}?present{}", link::write(&slide))),
            Span::link("Open the simulation", &format!("{site}{}", link::write(&run))),
        ];
        let span = candidates.into_iter().find(|span| span.link.is_some())?;
        Some(layout::fitted_text_box(Role::LiveLink, LIVE_LINK, vec![Paragraph::of([span])]))
    }

    /// A whole lecture is too long for a link in a file. Students get the PDF, so the link has no
    /// speaker notes.
    fn link_to_step_alone(&self, step: &Step) -> Link {
        let mut alone = DraftStep::from(step);
        alone.metadata.notes.clear();
        let pptx::Properties { title, author, language } = self.properties();
        let draft = Draft {
            title: title.into(),
            author: author.into(),
            language: language.into(),
            steps: vec![alone],
            ..Draft::default()
        };
        Link {
            slug: step.topic.into(),
            ..own::link(&link::packed::pack(&lesson::write(&draft)), 0)
        }
    }
}

fn page_with_title<Content>(slide: &Slide, layout: Layout) -> Page<Content> {
    let title =
        layout::fitted_text_box(Role::Title, layout.title(), vec![Paragraph::plain(slide.title)]);
    let notes = slide.notes.lines().filter(|line| !line.is_empty()).map(Paragraph::plain).collect();
    Page { layout, texts: vec![title], tables: Vec::new(), picture: None, notes }
}

/// The author's name is shown under the title, unless the slide has words of its own.
fn title_page<Content>(slide: &Slide, markdown: &str, author: &str) -> Page<Content> {
    let mut subtitle: Vec<Paragraph> =
        blocks(markdown).iter().flat_map(text::paragraphs_of).collect();
    if subtitle.is_empty() && !author.is_empty() {
        subtitle.push(Paragraph::plain(author));
    }
    let mut page = page_with_title(slide, Layout::Title);
    if !subtitle.is_empty() {
        page.texts.push(layout::fitted_text_box(Role::Body, SUBTITLE, subtitle));
    }
    page
}

fn text_page<Content>(slide: &Slide, markdown: &str) -> Page<Content> {
    body_page(slide, layout::body(Vec::new(), markdown))
}

/// A comparison's rows, under the question that they answer.
fn table_page<Content>(slide: &Slide, table: &str) -> Page<Content> {
    let question = Paragraph::plain_lines(&prose::keep_formulas(&slide.prompt));
    body_page(
        slide,
        layout::body(if slide.prompt.is_empty() { Vec::new() } else { question }, table),
    )
}

fn body_page<Content>(slide: &Slide, (texts, tables): (Vec<TextBox>, Vec<Table>)) -> Page<Content> {
    let mut page = page_with_title(slide, Layout::Text);
    page.texts.extend(texts);
    Page { tables, ..page }
}

fn rules_page<Content>(slide: &Slide, rules: TextBox) -> Page<Content> {
    let mut page = page_with_title(slide, Layout::Text);
    page.texts.push(rules);
    page
}

/// Both pages of a question have the same layout, so that nothing jumps when the answer appears.
fn picture_pages(
    mut slide: Slide,
    entry: &Entry,
    step: &'static Step,
) -> Vec<Page<Visual<'static>>> {
    let explained = handout::explained(entry, step);
    // An open question about a table stands on that table's page.
    if slide.prompt.is_empty() || (!slide.asks && step.alternatives().is_some()) {
        slide.prompt = result_line(&*explained, step).unwrap_or_default();
    }
    slide.prompt = prose::keep_formulas(&slide.prompt);
    let mut shown = Visual::of(Film::of(entry, step));
    let asked = if slide.asks { Some(slides::asked_scene(entry, step)) } else { None };
    shown.still.height = shown.still.height.max(asked.as_ref().map_or(0.0, |scene| scene.height));
    let strip = QuestionStrip::of(&slide);
    let area = layout::picture_area(&shown.still, strip.top());
    let page = |reveal, description, content| {
        let mut page = page_with_title(
            &slide,
            if slide.prompt.is_empty() { Layout::Picture } else { Layout::Question },
        );
        page.texts.extend(strip.texts(reveal));
        Page { picture: Some(Picture { area, description, content }), ..page }
    };
    let mut pages = Vec::new();
    if let Some(mut still) = asked {
        still.height = shown.still.height;
        let run = if step.task.is_some() {
            handout::run(entry, step)
        } else {
            handout::opened(entry, step)
        };
        pages.push(page(
            Reveal::Before,
            description::of_scene(&still, &*run),
            Visual { still, film: None },
        ));
    }
    let description = description::of_scene(&shown.still, &*explained);
    pages.push(page(Reveal::After, description, shown));
    pages
}

/// The readout or the check that a step is about.
fn result_line(run: &dyn Player, step: &Step) -> Option<String> {
    Some(match evidence(run, step, &[]).filter(slides::has_value)? {
        Evidence::Readout(readout) => format!("{} {}", prose::with_unit(&readout), readout.label),
        Evidence::Check(Check { claim, verdict: Verdict::Holds, .. }) => format!("✓ {claim}"),
        Evidence::Check(Check { breach, .. }) => format!("✕ {breach}"),
    })
}

fn chart_page(slide: &Slide, chart: &Chart) -> Page<Visual<'static>> {
    let still = chart::draw(chart, CHART_SIZE.0, CHART_SIZE.1, None);
    let area = layout::picture_area(&still, QUESTION.area.y);
    let picture = Picture {
        area,
        description: chart::describe(chart),
        content: Visual { still, film: None },
    };
    let mut page = page_with_title(slide, Layout::Question);
    page.texts.push(layout::fitted_text_box(
        Role::Body,
        QUESTION,
        vec![Paragraph::plain(&chart.title)],
    ));
    page.notes.push(Paragraph::plain(&chart.note));
    Page { picture: Some(picture), ..page }
}
