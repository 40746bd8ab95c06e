//! The page on how the models are checked. Its counts are those that the topics' tests have
//! written.

use super::{categories, footer, header};
use crate::explainers::REGISTRY;
use crate::markup::address::{self, CHECKED};
use crate::markup::{Html, div, handle, link, main_of, tag, thumbnail, written_page};
use explainer::Meta;

pub const TITLE: &str = "How the models are checked · Moving Parts";
const HEADING: &str = "How the models are checked";
pub const CLAIM: &str = "A picture can be convincing and wrong. So we put the same questions to \
                         our models and to the real systems.";

const METHOD: [(&str, &str); 3] = [
    (
        "Record",
        "A script starts the real program, sends it inputs made from a random seed, and stores \
         its answers.",
    ),
    (
        "Replay",
        "A test gives the same inputs to the model that draws the pictures, and fails if an \
         answer differs.",
    ),
    (
        "Count",
        "The test writes down how many answers it has compared. This page shows those counts.",
    ),
];

const LIMITS: &str = "Where no program can be run, a model is compared with published results or \
                      with theory, and where chance plays a part, within a tolerance. The counts \
                      have different units, so they cannot be added up. They cover only what each \
                      line names: every article ends with the ways in which its model is simpler.";

pub fn write(repository: &str) -> String {
    let step = |(title, text)| {
        tag("li").class("card").child(tag("b").text(title)).child(tag("p").text(text))
    };
    let compared = REGISTRY.iter().filter(|entry| !entry.meta.agreements().is_empty()).count();
    let extent = format!("{compared} of the {} topics have such comparisons. ", REGISTRY.len());
    let again = tag("p")
        .text("With the source code, you can try inputs that nobody has seen: ")
        .child(tag("code").text("cargo xtask truth queues --seed 4711"));
    let main = main_of(CHECKED).children([
        tag("h1").attr("tabindex", "-1").text(HEADING),
        tag("p").class("section-about").text(CLAIM),
        tag("ol").class("bare method").children(METHOD.map(step)),
        tag("p").text(&extent).text(LIMITS),
        again,
    ]);
    let categories = categories().into_iter().map(|(category, topics)| {
        tag("section")
            .child(tag("h2").text(category.title()))
            .children(topics.into_iter().map(comparisons))
    });
    written_page(
        CHECKED,
        div("home checked").data(handle::TITLE, TITLE).children([
            header(CHECKED),
            main.children(categories),
            footer(repository),
        ]),
    )
}

fn comparisons(meta: &Meta) -> Html {
    let agreements = meta.agreements();
    let lines = if agreements.is_empty() {
        tag("p").text("Not compared with a real system.")
    } else {
        tag("ul").children(agreements.iter().map(|line| tag("li").text(line)))
    };
    let title = tag("h3").child(link(&address::article(meta.slug)).text(meta.title));
    div("comparisons").children([thumbnail(&address::topic_thumbnail(meta.slug)), title, lines])
}
