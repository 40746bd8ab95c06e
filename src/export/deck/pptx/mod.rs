//! A PowerPoint file: a zip archive of XML parts, as ECMA-376 defines them. Its schemas fix the
//! order of all elements.

mod masters;
mod package;
mod shapes;
mod text;

use super::page::{HEIGHT, Layout, Page, WIDTH};
use crate::markup::{Html, tag};
use package::{Package, Part, Relationships};
use shapes::{emu, root, shape_tree};
use text::Writer;

pub const MEDIA_TYPE: &str =
    "application/vnd.openxmlformats-officedocument.presentationml.presentation";

/// The size of a page of notes.
const NOTES_WIDTH: f32 = 720.0;
const NOTES_HEIGHT: f32 = 960.0;
/// The schema's lowest identifiers.
const FIRST_SLIDE_ID: usize = 256;
const MASTER_ID: u32 = 1 << 31;

pub enum Image {
    Png(Vec<u8>),
    Gif(Vec<u8>),
}

/// Each text may be empty.
#[derive(Clone, Copy, Default)]
pub struct Properties<'a> {
    pub title: &'a str,
    pub author: &'a str,
    /// A language tag.
    pub language: &'a str,
}

pub fn write(properties: Properties, pages: Vec<Page<Image>>) -> Result<Vec<u8>, String> {
    let mut package = Package::default();
    let mut contents = Relationships::default();
    contents.add(Part::Presentation);
    contents.add(Part::CoreProperties);
    package.add_root(contents);
    package.add(Part::CoreProperties, core_properties(properties), Relationships::default());
    add_presentation(&mut package, pages.len());
    masters::add_all(&mut package);
    let language = if properties.language.is_empty() { "en-GB" } else { properties.language };
    for (page, number) in pages.into_iter().zip(1..) {
        add_notes(&mut package, &page, number, language);
        add_slide(&mut package, page, number, language);
    }
    package.finish()
}

fn core_properties(properties: Properties) -> Html {
    tag("cp:coreProperties")
        .attr("xmlns:cp", "http://schemas.openxmlformats.org/package/2006/metadata/core-properties")
        .attr("xmlns:dc", "http://purl.org/dc/elements/1.1/")
        .child(tag("dc:title").text(properties.title))
        .child(tag("dc:creator").text(properties.author))
        .child(tag("dc:description").text("Made with Moving Parts."))
}

fn add_presentation(package: &mut Package, slides: usize) {
    let mut related = Relationships::default();
    let master = tag("p:sldMasterId")
        .attr("id", &MASTER_ID.to_string())
        .attr("r:id", &related.add(Part::SlideMaster));
    let mut list = tag("p:sldIdLst");
    for index in 0..slides {
        let id = (FIRST_SLIDE_ID + index).to_string();
        list = list.child(
            tag("p:sldId").attr("id", &id).attr("r:id", &related.add(Part::Slide(index + 1))),
        );
    }
    let notes_master = tag("p:notesMasterId").attr("r:id", &related.add(Part::NotesMaster));
    related.add(Part::Theme(masters::SLIDE_THEME));
    related.add(Part::PresentationProperties);
    let presentation = root("p:presentation")
        .child(tag("p:sldMasterIdLst").child(master))
        .child(tag("p:notesMasterIdLst").child(notes_master))
        .child(list)
        .child(tag("p:sldSz").attr("cx", &emu(WIDTH)).attr("cy", &emu(HEIGHT)))
        .child(tag("p:notesSz").attr("cx", &emu(NOTES_WIDTH)).attr("cy", &emu(NOTES_HEIGHT)));
    package.add(Part::Presentation, presentation, related);
    package.add(Part::PresentationProperties, root("p:presentationPr"), Relationships::default());
}

fn add_slide(package: &mut Package, page: Page<Image>, number: usize, language: &str) {
    let mut writer = Writer::new(language);
    writer.related.add(layout_part(page.layout));
    let mut all: Vec<_> =
        page.texts.iter().map(|text| shapes::text_box(&mut writer, text, page.layout)).collect();
    let mut below_title: Vec<_> =
        page.tables.iter().map(|table| shapes::table(&mut writer, table)).collect();
    if let Some(picture) = page.picture {
        let (part, bytes) = match picture.content {
            Image::Png(bytes) => (Part::Image(number, "png"), bytes),
            Image::Gif(bytes) => (Part::Image(number, "gif"), bytes),
        };
        below_title.push(shapes::picture(&mut writer, part, picture.area, &picture.description));
        package.add_image(part, bytes);
    }
    // A screen reader follows this order.
    let after_title = all.len().min(1);
    all.splice(after_title..after_title, below_title);
    writer.related.add(Part::Notes(number));
    let slide =
        root("p:sld").child(tag("p:cSld").child(shape_tree(all))).child(masters::same_colours());
    package.add(Part::Slide(number), slide, writer.related);
}

fn add_notes(package: &mut Package, page: &Page<Image>, number: usize, language: &str) {
    let mut writer = Writer::new(language);
    writer.related.add(Part::NotesMaster);
    writer.related.add(Part::Slide(number));
    let tree = shape_tree(shapes::notes(&mut writer, &page.notes));
    let notes = root("p:notes").child(tag("p:cSld").child(tree)).child(masters::same_colours());
    package.add(Part::Notes(number), notes, writer.related);
}

fn layout_part(layout: Layout) -> Part {
    Part::SlideLayout(layout as usize + 1)
}
