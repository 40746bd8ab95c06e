//! The objects in the picture that the reader can follow, and its description for screen readers.

use crate::engine::{Change, Engine, Focus, Holdup};
use crate::model::best;
use crate::shop::{self, catalogue};
use crate::{Settings, World};
use draw::scene::Subject;
use explainer::words::{count, shortened};
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Document = "document",
        Product = "product",
    }
}

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let engine = self.shown();
        if engine.is_shop() {
            return catalogue::products().map(product_subject).collect();
        }
        engine.documents_to_follow().map(document_subject).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let engine = self.shown();
        match (SubjectKind::of(subject), engine.is_shop()) {
            (Some(SubjectKind::Product), true) => return product_info(subject.id.checked_sub(1)?),
            (Some(SubjectKind::Document), false) => {}
            _ => return None,
        }

        let document = subject.id;
        let is_deleted = engine.deleted.contains(&document);
        let change = if is_deleted { Change::Delete(document) } else { Change::Add(document) };
        let delay = match engine.holdup_of(change) {
            None => "",
            Some(Holdup::Buffer) => "; the change is in the buffer",
            Some(Holdup::Outbox) => "; the change is in the outbox",
            Some(Holdup::Lost) => "; the index has missed the change",
        };

        let text = shortened(engine.text(document)?, 100);
        let deleted = if is_deleted { ", deleted" } else { "" };
        let state = format!("“{text}”{deleted}{delay}");
        Some(SubjectInfo { name: format!("Document {document}"), state })
    }

    fn describe(&self, _at: Micros) -> String {
        let engine = self.shown();
        let doing = match &engine.focus {
            Focus::Shop(lookup) => return shop::describe(engine.settings.show, lookup.as_ref()),
            Focus::Scan(scan) => format!("A scan for {}: {}", scan.word, scan.progress()),
            Focus::Index => "Each row is a term, with the documents that hold it.".into(),
            Focus::Document(document, _) => format!("Document {document} is split into terms."),
            Focus::Search { search, reads, .. } => {
                let best = best(search.hits(*reads), engine.settings.top as usize);
                let best: Vec<String> = best.iter().map(|hit| hit.document.to_string()).collect();
                let best = if best.is_empty() { "none".into() } else { best.join(", ") };
                format!(
                    "A search for {} has read {}. Best documents: {best}.",
                    search.text,
                    count(*reads, "posting")
                )
            }
        };
        format!("{} {doing}", engine.summary())
    }
}

impl Engine {
    pub fn summary(&self) -> String {
        let documents = count(self.texts.len().saturating_sub(self.deleted.len()), "document");
        format!(
            "The database has {documents}, and the index has {}.",
            count(self.segments.len(), "segment")
        )
    }

    /// The first documents and the newest.
    pub fn documents_to_follow(&self) -> impl Iterator<Item = u32> {
        let last = self.last_document();
        (1..=last).filter(move |document| *document <= 12 || last - document < 4)
    }
}

fn product_info(product: u32) -> Option<SubjectInfo> {
    let (name, [softness, size]) = catalogue::PRODUCTS.get(product as usize)?;
    let sale = if catalogue::is_on_sale(product) { ", on sale" } else { "" };
    Some(SubjectInfo {
        name: format!("The {name}"),
        state: format!("softness {softness}, size {size}{sale}"),
    })
}

pub fn product_subject(product: u32) -> Subject {
    SubjectKind::Product.subject(product + 1)
}

pub fn document_subject(document: u32) -> Subject {
    SubjectKind::Document.subject(document)
}
