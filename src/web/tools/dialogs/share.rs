//! The panel with the code that an author copies to embed an explainer in a web page.

use super::figure_file;
use crate::export::destinations::{DESTINATIONS, Form};
use crate::learning::speaker_notes::link_for_students;
use crate::web::dom::ui::{El, button, div, effect, el, p, select, value_of};
use crate::web::dom::{browser, hosting};
use crate::web::state::PageState;
use crate::web::tools::export;
use draw::theme::Theme;
use leptos::prelude::*;
use leptos::task::spawn_local;
use link::frame::{CONTROLS, Frame, Kind, Show};
use link::snippet::Figure;
use web_sys::HtmlTextAreaElement;

/// The size of an embedded figure. `None` means full width or automatic height.
struct Size {
    name: &'static str,
    width: Option<u32>,
    height: Option<u32>,
    /// Nobody scrolls a slide, so a figure on one has no long texts.
    is_slide: bool,
}

const SIZES: [Size; 6] = [
    Size { name: "full width", width: None, height: None, is_slide: false },
    Size { name: "720 × 480", width: Some(720), height: Some(480), is_slide: false },
    Size { name: "960 × 600", width: Some(960), height: Some(600), is_slide: false },
    // Both leave room for a heading. By default, a slide is 960 × 700 in reveal.js, and 980 × 552 in Slidev.
    Size { name: "on a slide of reveal.js", width: None, height: Some(560), is_slide: true },
    Size { name: "on a slide of Slidev", width: None, height: Some(420), is_slide: true },
    Size { name: "360 × 640 (a phone)", width: Some(360), height: Some(640), is_slide: false },
];

const FROM_A_FILE: &str = "This code has the whole lesson in it. To keep the lesson in a file on your site, write \
    lesson-src=\"my-lesson.md\" in place of params. Anybody can read that file, so use one without speaker’s notes.";

/// Puts a text into an element when it is there.
fn say_later(place: &El, text: impl Future<Output = String> + 'static) {
    let place = place.node().cloned();
    spawn_local(async move {
        let text = text.await;
        place.inspect(|place| place.set_text_content(Some(&text)));
    });
}

pub fn panel(page: PageState) -> El {
    let status = el("span").class("soft").attr("role", "status");
    let lesson = page.step_here().is_some();
    let usual = Show::USUAL.with(Show::LESSON, lesson).with(Show::TEXT, page.has_sliders());
    let usual = usual.with(Show::CAPTION, !page.has_note());
    let (destination_index, size_index) = (RwSignal::new(0usize), RwSignal::new(0usize));
    let destination = move || DESTINATIONS.get(destination_index.get()).unwrap_or(&DESTINATIONS[0]);
    let size = move || SIZES.get(size_index.get()).unwrap_or(&SIZES[0]);
    let form = move || destination().form;
    let hidden_unless = move |is_shown: fn(Form) -> bool| move || (!is_shown(form())).then(String::new);
    // Whether the Markdown snippet uses the explainer's preview image instead of a snapshot of the run.
    let card = RwSignal::new(false);
    let (theme, show) = (RwSignal::new(String::from("auto")), RwSignal::new(usual.bits()));
    // The chosen steps of the lesson, counted from 1.
    let place = page.lesson.place.get_untracked();
    let most = place.map_or(0, |place| place.lesson.steps.len());
    let own = place.map(|place| place.lesson).filter(|lesson| lesson.own.is_some());
    let (first, last) = (RwSignal::new(1), RwSignal::new(most));
    let link = link_for_students(page.shared_link());
    let title = page.with_untracked(0, |player| player.meta().question).unwrap_or_default();
    let title = own.map_or(title, |lesson| lesson.title);
    let slug = own.and_then(|lesson| lesson.steps.first()).map_or(page.slug(), |step| step.topic);
    let name = page.file_name("", "png");
    let saved = name.clone();
    let frame = move || {
        let chosen = Show::of_bits(show.get());
        Frame {
            kind: Kind::Embed,
            // Omit the list of parts from the embed code if the reader kept the defaults.
            show: if chosen == usual { Show::USUAL } else { chosen },
            theme: match theme.get().as_str() {
                "light" => Some(Theme::Light),
                "dark" => Some(Theme::Dark),
                _ => None,
            },
            steps: Some((first.get(), last.get())).filter(|steps| lesson && *steps != (1, most)),
            fit: size().height.is_some(),
            ..Frame::default()
        }
    };
    let (file, fragment) = (page.file_name("", "html"), link::write(&link));
    let save_figure = {
        let (file, fragment, status) = (file.clone(), fragment.clone(), status.clone());
        button("Save the figure as a file", move || {
            destination_index.set(DESTINATIONS.iter().position(|it| it.form == Form::File).unwrap_or(0));
            let (file, fragment, frame) = (file.clone(), fragment.clone(), untrack(frame));
            say_later(&status, async { "Saving…".into() });
            say_later(&status, async move { figure_file::save(page, &file, title, &frame, &fragment).await });
        })
    };
    let can_save = hosting::can_save_figures();
    let code = move || {
        let (chosen, frame) = (Show::of_bits(show.get()), frame());
        let Size { width, height, .. } = *size();
        let address = browser::public_address();
        let figure =
            Figure { page: &address, slug, fragment: &fragment, title, frame: &frame, height, parts: chosen, width };
        match form() {
            Form::Element => figure.element(),
            Form::Iframe => figure.iframe(),
            // The file has its run and its options inside.
            Form::File => Figure { page: &file, fragment: "", frame: &Frame::default(), ..figure }.iframe(),
            Form::Address => figure.source(),
            Form::Markdown => figure.markdown(Some(name.as_str()).filter(|_| !card.get())),
            Form::PictureAndLink => figure.address(),
        }
    };
    let area = el("textarea").class("mono").label("Code").attr("readonly", "").attr("rows", "4");
    let area = area.attr("spellcheck", "false");
    let field = area.cast::<HtmlTextAreaElement>();
    {
        let (field, code) = (field.clone(), code.clone());
        effect(move || {
            if let Some(field) = &field {
                field.set_value(&code());
            }
        });
    }
    let names = DESTINATIONS.iter().enumerate().filter(|(_, it)| can_save || it.form != Form::File);
    let names = names.map(|(i, it)| (i.to_string(), it.name.to_string())).collect();
    let destinations = select(names, move || destination_index.get().to_string())
        .label("Where does it go?")
        .on("change", move |event| destination_index.set(value_of(&event).parse().unwrap_or(0)));
    let destinations = div("row").child(el("span").text("Where does it go?")).child(destinations);
    let about = p("").class("soft").text(move || destination().advice.to_string());
    let weight = p("").class("soft weight").attr("hidden", hidden_unless(|form| form.is_live() && form != Form::File));
    say_later(&weight, async move { figure_file::weight(page).await.unwrap_or_default() });
    let choose_size = move |event| {
        let was_slide = untrack(size).is_slide;
        size_index.set(value_of(&event).parse().unwrap_or(0));
        let is_slide = untrack(size).is_slide;
        if is_slide != was_slide {
            let texts = [Show::LESSON, Show::TEXT, Show::TITLE].into_iter().filter(|_| is_slide);
            show.set(texts.fold(usual, |parts, text| parts.with(text, false)).bits());
        }
    };
    let sizes = SIZES.iter().enumerate().map(|(i, size)| (i.to_string(), size.name.to_string())).collect();
    let sizes =
        select(sizes, move || size_index.get().to_string()).label("Size of the figure").on("change", choose_size);
    let themes = [("auto", "the reader’s theme"), ("light", "light"), ("dark", "dark")];
    let themes = themes.map(|(value, name)| (value.to_string(), name.to_string())).to_vec();
    let themes = select(themes, move || theme.get())
        .label("Theme of the figure")
        .on("change", move |event| theme.set(value_of(&event)));
    let has = move |part: Show| match part {
        Show::TEXT => page.with_untracked(0, |player| !player.page_label().is_empty()).unwrap_or(false),
        Show::LESSON => lesson,
        part if Show::TRANSPORT.any(part) => !page.still(),
        _ => true,
    };
    let choice = move |(_, part, name): &(&str, Show, &str)| {
        let part = *part;
        let toggle =
            move || show.update(|bits| *bits = Show::of_bits(*bits).with(part, !Show::of_bits(*bits).any(part)).bits());
        button(name, toggle).pressed(move || Show::of_bits(show.get()).any(part))
    };
    let step = move |label: &str, of: RwSignal<usize>, other: RwSignal<usize>, least: bool| {
        let all = (1..=most).map(|i| (i.to_string(), i.to_string())).collect();
        let set = move |event| {
            let to = value_of(&event).parse().unwrap_or(1);
            of.set(to);
            other.update(|other| *other = if least { to.max(*other) } else { to.min(*other) });
        };
        select(all, move || of.get().to_string()).label(label).on("change", set)
    };
    let steps = lesson.then(|| {
        let (from, to) = (step("First step", first, last, true), step("Last step", last, first, false));
        div("row").child(el("span").text("Steps")).child(from).child(el("span").text("to")).child(to)
    });
    let choices = div("row").child(CONTROLS.iter().filter(|(_, part, _)| has(*part)).map(choice));
    let choices = el("details").child(el("summary").text("Parts besides the picture")).child(choices);
    let copy_status = status.clone();
    let copy = button("", move || {
        let text = field.as_ref().map(|field| field.value()).unwrap_or_default();
        say_later(&copy_status, async move {
            match browser::copy(text).await {
                true => "Copied.".into(),
                false => "The browser did not allow copying. Select the code and copy it by hand.".into(),
            }
        });
    });
    let is_code = move || !matches!(form(), Form::Address | Form::PictureAndLink);
    let copy = copy.text(move || if is_code() { "Copy the code" } else { "Copy the address" }.to_string());
    let pictures = [("moment", "this moment, saved as a file"), ("card", "the explainer’s card, from this site")];
    let pictures = pictures.map(|(value, name)| (value.to_string(), name.to_string())).to_vec();
    let pictures = select(pictures, move || if card.get() { "card".into() } else { "moment".into() })
        .label("Picture")
        .on("change", move |event| card.set(value_of(&event) == "card"));
    let saving = status.clone();
    let save = button("Save the picture", move || say_later(&saving, export::save_moment(page, saved.clone())));
    let save = save.attr("hidden", move || (card.get() && form() == Form::Markdown).then(String::new));
    let choice = div("contents").child(el("span").text("The picture is")).child(pictures);
    let pictures = div("row").child(choice.attr("hidden", hidden_unless(|form| form == Form::Markdown))).child(save);
    let pictures = pictures.attr("hidden", hidden_unless(|form| !form.is_live()));
    // A still picture has no steps and no parts to choose.
    let chosen = div("contents").child(steps).child(choices).attr("hidden", hidden_unless(Form::is_live));
    let looks = div("row").child(sizes).child(themes).attr("hidden", hidden_unless(Form::is_live));
    el("details")
        .class("embed-panel")
        .child(el("summary").text("Embed in a web page"))
        .child(destinations)
        .child(about)
        .child(weight)
        .child(looks)
        .child(chosen)
        .child(pictures)
        .child(area)
        .child(own.map(|_| p(FROM_A_FILE).class("soft").attr("hidden", hidden_unless(|form| form == Form::Element))))
        .child(
            div("row")
                .child(can_save.then(|| save_figure.attr("hidden", hidden_unless(Form::is_live))))
                .child(status)
                .child(copy.class("primary")),
        )
}
