//! Text boxes, tables and pictures in PresentationML.

use super::package::{Part, RELATIONSHIPS};
use super::text::{Font, Writer, fill, number_field};
use crate::export::deck::page::{
    Alignment, Area, CELL_PADDING, FRAME_RADIUS, FRAME_WIDTH, Layout, NUMBER, PADDING, Role, Row,
    Table, TextBox,
};
use crate::export::deck::text::Paragraph;
use crate::markup::{Html, tag};
use draw::scene::{Anchor, Face, Token};

pub const DRAWING: &str = "http://schemas.openxmlformats.org/drawingml/2006/main";
const PRESENTATION: &str = "http://schemas.openxmlformats.org/presentationml/2006/main";
const TABLE: &str = "http://schemas.openxmlformats.org/drawingml/2006/table";

pub const NOTES_FONT: Font =
    Font { size: 16.0, face: Face::Sans, ink: Token::Ink, anchor: Anchor::Start };

/// A length in English Metric Units.
pub fn emu(pixels: f32) -> String {
    const PER_PIXEL: f32 = 9_525.0;
    ((pixels * PER_PIXEL).round() as i64).to_string()
}

pub fn root(name: &'static str) -> Html {
    tag(name).attr("xmlns:a", DRAWING).attr("xmlns:r", RELATIONSHIPS).attr("xmlns:p", PRESENTATION)
}

pub fn shape_tree(shapes: impl IntoIterator<Item = Html>) -> Html {
    let identity = tag("p:cNvPr").attr("id", "1").attr("name", "");
    tag("p:spTree")
        .child(tag("p:nvGrpSpPr").children([identity, tag("p:cNvGrpSpPr"), tag("p:nvPr")]))
        .child(tag("p:grpSpPr"))
        .children(shapes)
}

fn transform(name: &'static str, area: Area) -> Html {
    tag(name)
        .child(tag("a:off").attr("x", &emu(area.x)).attr("y", &emu(area.y)))
        .child(tag("a:ext").attr("cx", &emu(area.width)).attr("cy", &emu(area.height)))
}

pub fn rectangle(area: Area) -> Html {
    tag("p:spPr")
        .child(transform("a:xfrm", area))
        .child(tag("a:prstGeom").attr("prst", "rect").child(tag("a:avLst")))
}

fn line(name: &'static str, width: f32, colour: Token) -> Html {
    tag(name).attr("w", &emu(width)).child(fill(colour))
}

fn frame(area: Area, colour: Token) -> Html {
    // In thousandths of a percent of the shorter side.
    let radius = (FRAME_RADIUS / area.width.min(area.height) * 100_000.0) as u32;
    let corners = tag("a:avLst")
        .child(tag("a:gd").attr("name", "adj").attr("fmla", &format!("val {radius}")));
    tag("p:spPr")
        .child(transform("a:xfrm", area))
        .child(tag("a:prstGeom").attr("prst", "roundRect").child(corners))
        .child(tag("a:noFill"))
        .child(line("a:ln", FRAME_WIDTH, colour))
}

/// The kinds of shapes that inherit their place and font from a layout or a master.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Placeholder {
    Title,
    LargeTitle,
    Subtitle,
    Body,
    Number,
    SlideImage,
}

impl Placeholder {
    pub fn of(role: Role, layout: Layout) -> Option<Placeholder> {
        match (role, layout) {
            (Role::Title, Layout::Title) => Some(Placeholder::LargeTitle),
            (Role::Title, _) => Some(Placeholder::Title),
            (Role::Body, Layout::Title) => Some(Placeholder::Subtitle),
            (Role::Body, _) => Some(Placeholder::Body),
            (Role::Number, _) => Some(Placeholder::Number),
            _ => None,
        }
    }

    /// A shape without its text. `properties` is a `p:spPr`.
    pub fn shape(self, writer: &mut Writer, properties: Html) -> Html {
        let (name, kind, index) = match self {
            Placeholder::Title => ("Title", "title", "0"),
            Placeholder::LargeTitle => ("Title", "ctrTitle", "0"),
            Placeholder::Subtitle => ("Subtitle", "subTitle", "1"),
            Placeholder::Body => ("Text", "body", "1"),
            Placeholder::SlideImage => ("Slide image", "sldImg", "2"),
            Placeholder::Number => ("Slide number", "sldNum", "12"),
        };
        let description = [
            writer.identity(name),
            tag("p:cNvSpPr").child(tag("a:spLocks").attr("noGrp", "1")),
            tag("p:nvPr").child(tag("p:ph").attr("type", kind).attr("idx", index)),
        ];
        tag("p:sp").child(tag("p:nvSpPr").children(description)).child(properties)
    }
}

pub fn font(role: Role, size: f32) -> Font {
    Font { size, face: role.face(), ink: role.ink(), anchor: role.anchor() }
}

/// How text lies in its shape. It shrinks if a teacher adds more than fits.
pub fn body_properties(alignment: Alignment, padding: f32) -> Html {
    let anchor = match alignment {
        Alignment::Top => "t",
        Alignment::Middle => "ctr",
        Alignment::Bottom => "b",
    };
    let insets = [("lIns", padding), ("tIns", 0.0), ("rIns", padding), ("bIns", 0.0)];
    let properties =
        insets.into_iter().fold(tag("a:bodyPr"), |all, (name, inset)| all.attr(name, &emu(inset)));
    properties.attr("wrap", "square").attr("anchor", anchor).child(tag("a:normAutofit"))
}

pub fn text_box(writer: &mut Writer, text: &TextBox, layout: Layout) -> Html {
    let Some(placeholder) = Placeholder::of(text.role, layout) else {
        return free_text(writer, text, layout);
    };
    let slot = match text.role {
        Role::Title => Some(layout.title()),
        Role::Number => Some(NUMBER),
        _ => layout.body(),
    };
    // A shape without a position of its own follows its placeholder.
    let is_in_place = slot.is_some_and(|slot| slot.area == text.area);
    let shape =
        placeholder.shape(writer, if is_in_place { tag("p:spPr") } else { rectangle(text.area) });
    let paragraphs = if placeholder == Placeholder::Number {
        text.paragraphs
            .iter()
            .flat_map(|paragraph| &paragraph.spans)
            .map(|number| number_field(&number.text))
            .collect()
    } else {
        writer.paragraphs(
            &text.paragraphs,
            font(text.role, text.size),
            slot.map(|slot| font(text.role, slot.size)),
        )
    };
    shape.child(tag("p:txBody").child(tag("a:bodyPr")).children(paragraphs))
}

fn free_text(writer: &mut Writer, text: &TextBox, layout: Layout) -> Html {
    let name = match text.role {
        Role::Option(_) => "Option",
        Role::LiveLink => "Link to the live slide",
        _ => "Text",
    };
    let description = [writer.identity(name), tag("p:cNvSpPr").attr("txBox", "1"), tag("p:nvPr")];
    let (properties, padding) = match text.role.frame() {
        Some(colour) => (frame(text.area, colour), PADDING / 2.0),
        None => (rectangle(text.area), 0.0),
    };
    let body = tag("p:txBody")
        .child(body_properties(text.role.alignment(layout), padding))
        .children(writer.paragraphs(&text.paragraphs, font(text.role, text.size), None));
    tag("p:sp").child(tag("p:nvSpPr").children(description)).child(properties).child(body)
}

pub fn picture(writer: &mut Writer, image: Part, area: Area, description: &str) -> Html {
    let identity = writer.identity("Picture").attr("descr", description);
    let lock = tag("p:cNvPicPr").child(tag("a:picLocks").attr("noChangeAspect", "1"));
    let content = tag("p:blipFill")
        .child(tag("a:blip").attr("r:embed", &writer.related.add(image)))
        .child(tag("a:stretch").child(tag("a:fillRect")));
    tag("p:pic")
        .child(tag("p:nvPicPr").children([identity, lock, tag("p:nvPr")]))
        .child(content)
        .child(rectangle(area))
}

pub fn table(writer: &mut Writer, table: &Table) -> Html {
    let description = [writer.identity("Table"), tag("p:cNvGraphicFramePr"), tag("p:nvPr")];
    let columns = table.column_widths.iter().map(|width| tag("a:gridCol").attr("w", &emu(*width)));
    let row = |Row { height, cells }: &Row| {
        tag("a:tr")
            .attr("h", &emu(*height))
            .children(cells.iter().map(|text| cell(writer, text, table.size)))
    };
    let content = tag("a:tbl")
        .child(tag("a:tblPr").attr("firstRow", "1"))
        .child(tag("a:tblGrid").children(columns))
        .children(table.rows.iter().map(row));
    tag("p:graphicFrame")
        .child(tag("p:nvGraphicFramePr").children(description))
        .child(transform("p:xfrm", table.area))
        .child(tag("a:graphic").child(tag("a:graphicData").attr("uri", TABLE).child(content)))
}

fn cell(writer: &mut Writer, text: &Paragraph, size: f32) -> Html {
    let paragraphs =
        writer.paragraphs(std::slice::from_ref(text), font(Role::MoreText, size), None);
    let margins = [
        ("marL", 0.0),
        ("marR", PADDING),
        ("marT", CELL_PADDING * size),
        ("marB", CELL_PADDING * size),
    ];
    let properties = margins
        .into_iter()
        .fold(tag("a:tcPr").attr("anchor", "ctr"), |all, (name, margin)| {
            all.attr(name, &emu(margin))
        })
        .children(["a:lnL", "a:lnR"].map(|side| tag(side).child(tag("a:noFill"))))
        .children(["a:lnT", "a:lnB"].map(|side| line(side, 1.0, Token::Line)));
    tag("a:tc").child(tag("a:txBody").child(tag("a:bodyPr")).children(paragraphs)).child(properties)
}

/// The shapes of a page of notes.
pub fn notes(writer: &mut Writer, notes: &[Paragraph]) -> [Html; 2] {
    let image = Placeholder::SlideImage.shape(writer, tag("p:spPr"));
    let body = tag("p:txBody").child(tag("a:bodyPr")).children(writer.paragraphs(
        notes,
        NOTES_FONT,
        Some(NOTES_FONT),
    ));
    [image, Placeholder::Body.shape(writer, tag("p:spPr")).child(body)]
}
