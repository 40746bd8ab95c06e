//! A design as a flowchart of Mermaid.

use super::design::{Design, Wire, WireMode};
use super::kinds::Kind;
use super::topology;

/// Nodes are numbered, because a name such as `end` is a word of Mermaid. Names have no signs that
/// need escaping.
pub fn mermaid(design: &Design) -> String {
    let mut text = "flowchart LR\n".to_string();
    for (index, part) in design.parts.iter().enumerate() {
        let (open, close) = match part.kind {
            Kind::Clients | Kind::Outside => ("([", "])"),
            Kind::Database | Kind::Store | Kind::Cache => ("[(", ")]"),
            Kind::Queue => ("[[", "]]"),
            _ => ("[", "]"),
        };
        let machines =
            if part.machines() > 1 { format!(" × {}", part.machines()) } else { String::new() };
        text += &format!(
            "    p{index}{open}\"{}<br>{}{machines}\"{close}\n",
            part.name,
            part.kind.label()
        );
    }
    for wire in &design.wires {
        let label = label(design, wire).map(|label| format!("|\"{label}\"|")).unwrap_or_default();
        text += &format!("    p{} -->{label} p{}\n", wire.from, wire.to);
    }
    text
}

fn label(design: &Design, wire: &Wire) -> Option<String> {
    let named = || {
        topology::members(wire.named)
            .map(|clients| design.parts[clients].name.as_str())
            .collect::<Vec<_>>()
    };
    match (wire.mode, wire.reads, wire.writes) {
        (WireMode::Named, ..) => Some(named().join(", ")),
        (_, true, false) => Some("reads".into()),
        (_, false, true) => Some("writes".into()),
        _ => None,
    }
}
