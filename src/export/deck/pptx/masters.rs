//! What all slides share: the theme, the masters and the layouts.

use super::package::{Package, Part, Relationships};
use super::shapes::{
    DRAWING, NOTES_FONT, Placeholder, body_properties, emu, font, rectangle, root, shape_tree,
};
use super::text::{COLOURS, SANS, SERIF, Writer, number_field, scheme_fill};
use super::{MASTER_ID, layout_part};
use crate::export::deck::page::{Alignment, Area, BODY, Layout, NUMBER, Role, Slot, TITLE};
use crate::markup::{Html, tag};
use draw::scene::Token;
use draw::theme::Theme;

/// Each master needs a theme of its own.
pub const SLIDE_THEME: usize = 1;
const NOTES_THEME: usize = 2;
const NAME: &str = "Moving Parts";

const SLIDE_ON_NOTES: Area = Area { x: 72.0, y: 60.0, width: 576.0, height: 324.0 };
const TEXT_ON_NOTES: Area = Area { x: 72.0, y: 408.0, width: 576.0, height: 492.0 };

pub fn add_all(package: &mut Package) {
    add_slide_master(package);
    for layout in Layout::ALL {
        add_layout(package, layout);
    }
    add_notes_master(package);
    for number in [SLIDE_THEME, NOTES_THEME] {
        package.add(Part::Theme(number), theme(), Relationships::default());
    }
}

fn add_slide_master(package: &mut Package) {
    let mut writer = Writer::new("");
    let shapes = placeholders(&mut writer, Layout::Text);
    // Masters and layouts share one range of identifiers.
    let layouts = Layout::ALL.into_iter().zip(MASTER_ID + 1..).map(|(layout, id)| {
        tag("p:sldLayoutId")
            .attr("id", &id.to_string())
            .attr("r:id", &writer.related.add(layout_part(layout)))
    });
    let styles = tag("p:txStyles")
        .child(tag("p:titleStyle").child(font(Role::Title, TITLE.size).style()))
        .child(tag("p:bodyStyle").child(font(Role::Body, BODY.size).style()))
        .child(tag("p:otherStyle"));
    let master = root("p:sldMaster")
        .child(tag("p:cSld").child(background()).child(shape_tree(shapes)))
        .child(colour_map())
        .child(tag("p:sldLayoutIdLst").children(layouts))
        .child(styles);
    writer.related.add(Part::Theme(SLIDE_THEME));
    package.add(Part::SlideMaster, master, writer.related);
}

fn add_layout(package: &mut Package, layout: Layout) {
    let (name, kind) = match layout {
        Layout::Title => ("Title Slide", "title"),
        Layout::Text => ("Title and Text", "tx"),
        Layout::Picture => ("Title Only", "titleOnly"),
        Layout::Question => ("Question", "cust"),
    };
    let mut writer = Writer::new("");
    writer.related.add(Part::SlideMaster);
    let content =
        tag("p:cSld").attr("name", name).child(shape_tree(placeholders(&mut writer, layout)));
    let element = root("p:sldLayout")
        .attr("type", kind)
        .attr("preserve", "1")
        .child(content)
        .child(same_colours());
    package.add(layout_part(layout), element, writer.related);
}

fn placeholders(writer: &mut Writer, layout: Layout) -> Vec<Html> {
    let slots = [
        (Role::Title, Some(layout.title()), prompt("Title")),
        (Role::Body, layout.body(), prompt("Text")),
        (Role::Number, Some(NUMBER), number_field("‹#›")),
    ];
    let shape = |(role, slot, paragraph): (Role, Option<Slot>, Html)| {
        let Slot { area, size } = slot?;
        let body = tag("p:txBody")
            .child(body_properties(role.alignment(layout), 0.0))
            .child(tag("a:lstStyle").child(font(role, size).style()))
            .child(paragraph);
        Some(Placeholder::of(role, layout)?.shape(writer, rectangle(area)).child(body))
    };
    slots.into_iter().filter_map(shape).collect()
}

fn prompt(text: &str) -> Html {
    tag("a:p").child(tag("a:r").child(tag("a:t").text(text)))
}

fn add_notes_master(package: &mut Package) {
    let mut writer = Writer::new("");
    writer.related.add(Part::Theme(NOTES_THEME));
    let body = tag("p:txBody").child(body_properties(Alignment::Top, 0.0)).child(prompt("Notes"));
    let shapes = [
        Placeholder::SlideImage.shape(&mut writer, rectangle(SLIDE_ON_NOTES)),
        Placeholder::Body.shape(&mut writer, rectangle(TEXT_ON_NOTES)).child(body),
    ];
    let master = root("p:notesMaster")
        .child(tag("p:cSld").child(background()).child(shape_tree(shapes)))
        .child(colour_map())
        .child(tag("p:notesStyle").child(NOTES_FONT.style()));
    package.add(Part::NotesMaster, master, writer.related);
}

fn background() -> Html {
    tag("p:bg").child(tag("p:bgPr").child(scheme_fill("bg1")).child(tag("a:effectLst")))
}

fn colour_map() -> Html {
    let renamed = [("bg1", "lt1"), ("tx1", "dk1"), ("bg2", "lt2"), ("tx2", "dk2")];
    let others =
        ["accent1", "accent2", "accent3", "accent4", "accent5", "accent6", "hlink", "folHlink"];
    let pairs = renamed.into_iter().chain(others.map(|name| (name, name)));
    pairs.fold(tag("p:clrMap"), |map, (name, colour)| map.attr(name, colour))
}

/// Says that a part has the colours of its master.
pub fn same_colours() -> Html {
    tag("p:clrMapOvr").child(tag("a:masterClrMapping"))
}

fn theme() -> Html {
    let colour = |(name, token): (&'static str, Token)| {
        let [red, green, blue] = Theme::Light.rgb(token);
        tag(name).child(tag("a:srgbClr").attr("val", &format!("{red:02X}{green:02X}{blue:02X}")))
    };
    let font = |(name, typeface)| {
        let scripts = [("a:latin", typeface), ("a:ea", ""), ("a:cs", "")];
        tag(name).children(scripts.map(|(script, typeface)| tag(script).attr("typeface", typeface)))
    };
    // The schema asks for three styles of each kind.
    let styles = |name, style: Html| tag(name).children(std::iter::repeat_n(style, 3));
    let formats = tag("a:fmtScheme").attr("name", NAME).children([
        styles("a:fillStyleLst", scheme_fill("phClr")),
        styles("a:lnStyleLst", tag("a:ln").attr("w", &emu(1.0)).child(scheme_fill("phClr"))),
        styles("a:effectStyleLst", tag("a:effectStyle").child(tag("a:effectLst"))),
        styles("a:bgFillStyleLst", scheme_fill("phClr")),
    ]);
    let elements = tag("a:themeElements")
        .child(tag("a:clrScheme").attr("name", NAME).children(COLOURS.map(colour)))
        .child(
            tag("a:fontScheme")
                .attr("name", NAME)
                .children([("a:majorFont", SERIF), ("a:minorFont", SANS)].map(font)),
        )
        .child(formats);
    tag("a:theme").attr("xmlns:a", DRAWING).attr("name", NAME).child(elements)
}
