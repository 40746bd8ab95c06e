//! The parts of the archive, their types, and how they refer to each other (Open Packaging
//! Conventions).

use crate::export::xml::document;
use crate::export::zip;
use crate::markup::{Html, tag};

const PACKAGE: &str = "http://schemas.openxmlformats.org/package/2006";
pub const RELATIONSHIPS: &str =
    "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/// Numbers count from 1.
#[derive(Clone, Copy)]
pub enum Part {
    CoreProperties,
    Presentation,
    PresentationProperties,
    Theme(usize),
    SlideMaster,
    SlideLayout(usize),
    NotesMaster,
    Slide(usize),
    Notes(usize),
    /// A slide's number, and the file's extension.
    Image(usize, &'static str),
}

impl Part {
    fn path(self) -> String {
        match self {
            Part::CoreProperties => "docProps/core.xml".into(),
            Part::Presentation => "ppt/presentation.xml".into(),
            Part::PresentationProperties => "ppt/presProps.xml".into(),
            Part::Theme(number) => format!("ppt/theme/theme{number}.xml"),
            Part::SlideMaster => "ppt/slideMasters/slideMaster1.xml".into(),
            Part::SlideLayout(number) => format!("ppt/slideLayouts/slideLayout{number}.xml"),
            Part::NotesMaster => "ppt/notesMasters/notesMaster1.xml".into(),
            Part::Slide(number) => format!("ppt/slides/slide{number}.xml"),
            Part::Notes(number) => format!("ppt/notesSlides/notesSlide{number}.xml"),
            Part::Image(number, extension) => format!("ppt/media/image{number}.{extension}"),
        }
    }

    /// The last word of the type of a relationship to this part.
    fn name(self) -> &'static str {
        match self {
            Part::CoreProperties => "core-properties",
            Part::Presentation => "officeDocument",
            Part::PresentationProperties => "presProps",
            Part::Theme(_) => "theme",
            Part::SlideMaster => "slideMaster",
            Part::SlideLayout(_) => "slideLayout",
            Part::NotesMaster => "notesMaster",
            Part::Slide(_) => "slide",
            Part::Notes(_) => "notesSlide",
            Part::Image(..) => "image",
        }
    }

    fn relationship_type(self) -> String {
        match self {
            Part::CoreProperties => format!("{PACKAGE}/relationships/metadata/{}", self.name()),
            _ => format!("{RELATIONSHIPS}/{}", self.name()),
        }
    }

    fn content_type(self) -> String {
        const VENDOR: &str = "application/vnd.openxmlformats";
        match self {
            Part::CoreProperties => format!("{VENDOR}-package.core-properties+xml"),
            Part::Presentation => format!("{}.main+xml", super::MEDIA_TYPE),
            Part::Theme(_) => format!("{VENDOR}-officedocument.theme+xml"),
            Part::Image(_, extension) => format!("image/{extension}"),
            _ => format!("{VENDOR}-officedocument.presentationml.{}+xml", self.name()),
        }
    }
}

enum Target {
    Part(Part),
    Link(String),
}

/// What one part refers to.
#[derive(Default)]
pub struct Relationships(Vec<Target>);

fn relationship_id(number: usize) -> String {
    format!("rId{number}")
}

impl Relationships {
    /// Returns the identifier by which the part's XML names the target.
    pub fn add(&mut self, target: Part) -> String {
        self.0.push(Target::Part(target));
        relationship_id(self.0.len())
    }

    pub fn add_link(&mut self, address: &str) -> String {
        self.0.push(Target::Link(address.into()));
        relationship_id(self.0.len())
    }

    /// `folder` holds the part that has these relationships.
    fn written(self, folder: &str) -> Vec<u8> {
        let relationship = |(target, number)| {
            let element = tag("Relationship").attr("Id", &relationship_id(number));
            match target {
                Target::Part(part) => element
                    .attr("Type", &part.relationship_type())
                    .attr("Target", &relative(folder, &part.path())),
                Target::Link(address) => element
                    .attr("Type", &format!("{RELATIONSHIPS}/hyperlink"))
                    .attr("Target", &address)
                    .attr("TargetMode", "External"),
            }
        };
        let list = tag("Relationships").attr("xmlns", &format!("{PACKAGE}/relationships"));
        document(list.children(self.0.into_iter().zip(1..).map(relationship))).into()
    }
}

/// `path` relative to `folder`. A folder's name ends with a slash, and the root has none.
fn relative(folder: &str, path: &str) -> String {
    match path.strip_prefix(folder) {
        Some(rest) => rest.into(),
        None => format!("../{}", relative(folder_of(folder.trim_end_matches('/')), path)),
    }
}

fn folder_of(path: &str) -> &str {
    path.trim_end_matches(|letter| letter != '/')
}

#[derive(Default)]
pub struct Package {
    files: Vec<zip::File>,
    parts: Vec<Part>,
}

impl Package {
    pub fn add_root(&mut self, related: Relationships) {
        self.files.push(("_rels/.rels".into(), related.written("")));
    }

    pub fn add(&mut self, part: Part, content: Html, related: Relationships) {
        let path = part.path();
        if !related.0.is_empty() {
            let (folder, name) = path.split_at(folder_of(&path).len());
            self.files.push((format!("{folder}_rels/{name}.rels"), related.written(folder)));
        }
        self.files.push((path, document(content).into()));
        self.parts.push(part);
    }

    pub fn add_image(&mut self, part: Part, bytes: Vec<u8>) {
        self.files.push((part.path(), bytes));
        self.parts.push(part);
    }

    pub fn finish(mut self) -> Result<Vec<u8>, String> {
        let defaults = [
            ("rels", "application/vnd.openxmlformats-package.relationships+xml"),
            ("xml", "application/xml"),
        ];
        let default = |(extension, kind)| {
            tag("Default").attr("Extension", extension).attr("ContentType", kind)
        };
        let of_part = |part: &Part| {
            tag("Override")
                .attr("PartName", &format!("/{}", part.path()))
                .attr("ContentType", &part.content_type())
        };
        let types = tag("Types")
            .attr("xmlns", &format!("{PACKAGE}/content-types"))
            .children(defaults.map(default))
            .children(self.parts.iter().map(of_part));
        // Programs that guess a file's type look at the first entry.
        self.files.insert(0, ("[Content_Types].xml".into(), document(types).into()));
        zip::write(&self.files)
    }
}
