//! Pages as HTML, for the browser's printing. `assets/printed-slides.css` styles them.

use super::animation::Visual;
use super::page::{
    Alignment, Area, FRAME_RADIUS, FRAME_WIDTH, HEIGHT, Layout, Page, Picture, Role, Row, Table,
    TextBox, WIDTH,
};
use super::text::{Kind, Paragraph, Span};
use crate::markup::{Html, div, drawing, fragment, link, tag};
use draw::scene::{Anchor, Face};
use draw::theme::Theme;
use sim::decimal::fixed;

/// An SVG, because the Content Security Policy forbids positions in `style` attributes. The speaker
/// notes are left out.
pub fn page(page: &Page<Visual>) -> Html {
    let (titles, others): (Vec<_>, Vec<_>) =
        page.texts.iter().partition(|text| text.role == Role::Title);
    positioned_element("svg", Area { x: 0.0, y: 0.0, width: WIDTH, height: HEIGHT })
        .class("printed-slide")
        .children(titles.into_iter().map(|text| text_box(text, page.layout)))
        .children(page.picture.iter().map(picture))
        .children(page.tables.iter().map(table))
        .children(others.into_iter().map(|text| text_box(text, page.layout)))
}

fn number(length: f32) -> String {
    fixed(f64::from(length), 1)
}

fn positioned_element(name: &'static str, area: Area) -> Html {
    let lengths = [("x", area.x), ("y", area.y), ("width", area.width), ("height", area.height)];
    lengths
        .into_iter()
        .fold(tag(name), |element, (name, length)| element.attr(name, &number(length)))
}

fn picture(Picture { area, description, content }: &Picture<Visual>) -> Html {
    let still = &content.still;
    let view_box = format!("0 0 {} {}", number(still.width), number(still.height));
    positioned_element("svg", *area).attr("viewBox", &view_box).child(drawing(still, description))
}

fn text_box(text: &TextBox, layout: Layout) -> Html {
    let frame = text.role.frame().map(|colour| {
        positioned_element("rect", text.area)
            .attr("rx", &number(FRAME_RADIUS))
            .attr("fill", "none")
            .attr("stroke", &Theme::Light.css(colour.into()))
            .attr("stroke-width", &number(FRAME_WIDTH))
    });
    let face = if text.role.face() == Face::Serif { "serif-words" } else { "" };
    let anchor = match text.role.anchor() {
        Anchor::Start => "",
        Anchor::Middle => "in-frame",
        Anchor::End => "at-end",
    };
    let alignment = match text.role.alignment(layout) {
        Alignment::Top => "",
        Alignment::Middle => "at-middle",
        Alignment::Bottom => "at-bottom",
    };
    let element = if text.role == Role::Title { "h2" } else { "p" };
    let paragraphs = text.paragraphs.iter().map(|words| paragraph(element, words));
    let words = positioned_element("foreignObject", text.area)
        .attr("font-size", &number(text.size))
        .attr("color", &Theme::Light.css(text.role.ink().into()))
        .child(div(&[face, anchor, alignment].join(" ")).children(paragraphs));
    fragment().children(frame).child(words)
}

fn table(table: &Table) -> Html {
    let column = |width: &f32| tag("col").attr("width", &number(*width));
    let row = |Row { height, cells }: &Row| {
        tag("tr")
            .attr("height", &number(*height))
            .children(cells.iter().map(|cell| paragraph("td", cell)))
    };
    let content = tag("table")
        .children(table.column_widths.iter().map(column))
        .children(table.rows.iter().map(row));
    positioned_element("foreignObject", table.area)
        .attr("font-size", &number(table.size))
        .child(content)
}

fn paragraph(element: &'static str, paragraph: &Paragraph) -> Html {
    let element = tag(element).attr("dir", "auto");
    let element = match paragraph.kind {
        Kind::Prose => element,
        Kind::Bullet => element.attr("data-marker", "•"),
        Kind::Numbered(number) => element.attr("data-marker", &format!("{number}.")),
        Kind::NextLine => element.class("next-line"),
    };
    let element = match paragraph.indents {
        0 => element,
        indents => element.attr("data-indents", &indents.to_string()),
    };
    element.children(paragraph.spans.iter().map(span))
}

fn span(Span { text, style, link: address }: &Span) -> Html {
    let mut html = fragment().text(text);
    for (name, is_set) in [("code", style.is_code), ("i", style.is_italic), ("b", style.is_bold)] {
        if is_set {
            html = tag(name).child(html);
        }
    }
    match address {
        Some(address) => link(address).child(html),
        None => html,
    }
}
