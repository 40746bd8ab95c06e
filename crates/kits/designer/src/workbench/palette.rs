//! The palette of the drawing board: a tool for each kind of part, and one for a sticky note.

use super::commands::key;
use super::run::Run;
use crate::model::Kind;
use explainer::form::Tool;

/// A one-word label, and an icon as SVG path data in a 24 × 24 box.
fn face(kind: Kind) -> (&'static str, &'static str) {
    match kind {
        Kind::Clients => ("Clients", "M8 8a4 4 0 1 0 8 0a4 4 0 1 0-8 0M4 21c0-8 16-8 16 0z"),
        Kind::Cdn => {
            ("CDN", "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0h18M12 3c-5 5-5 13 0 18c5-5 5-13 0-18")
        }
        Kind::Balancer => (
            "Balancer",
            "M2 12a3 3 0 1 0 6 0a3 3 0 1 0-6 0M8 12h14M22 4c-9 0-6 8-14 8c8 0 5 8 14 8",
        ),
        Kind::Limiter => ("Limiter", "M3 4h18l-7 9v7h-4v-7z"),
        Kind::Service => {
            ("Service", "M3 4h18v7H3zM3 14h18v7H3zM6 7.5h1M12 7.5h6M6 17.5h1M12 17.5h6")
        }
        Kind::Cache => ("Cache", "M3 3h18v18H3zM9 3v18M15 3v18M3 9h18M3 15h18"),
        Kind::Database => ("Database", "M4 6a8 3 0 1 0 16 0a8 3 0 1 0-16 0v12a8 3 0 0 0 16 0V6"),
        Kind::Queue => ("Queue", "M2 7h20v10H2M18 7v10M14 7v10M10 7v10"),
        Kind::Workers => (
            "Workers",
            "M5 12a7 7 0 1 0 14 0a7 7 0 1 0-14 0H2M19 12h3M12 2v3M12 19v3M5 5l2 2M17 17l2 2M5 \
             19l2-2M17 7l2-2M10 12a2 2 0 1 0 4 0a2 2 0 1 0-4 0",
        ),
        Kind::Store => ("Files", "M3 6a9 3 0 1 0 18 0a9 3 0 1 0-18 0l3 13a6 2 0 0 0 12 0l3-13"),
        Kind::Outside => ("Partner", "M6 19a4 4 0 0 1 0-8a6 6 0 0 1 12 0a4 4 0 0 1 0 8z"),
    }
}

pub fn palette(run: &Run) -> Vec<Tool> {
    let kinds =
        Kind::ALL.into_iter().filter(|kind| !(run.brief().is_some() && *kind == Kind::Clients));
    let tool = |kind: Kind| {
        let (label, icon) = face(kind);
        Tool { key: key(&["add", kind.word()]), label, help: kind.help(), icon }
    };
    let note = Tool {
        key: key(&["board", "new-note"]),
        label: "Note",
        help: "A few words of your own.",
        icon: "M4 4h16v10l-6 6H4zM20 14h-6v6M8 9h8",
    };
    kinds.map(tool).chain([note]).collect()
}
