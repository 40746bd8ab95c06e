//! What the speaker reads, as plain text.

use super::Slide;
use explainer::Readout;
use teaching::prose::blocks::{Block, blocks};
use teaching::{Step, prose};

const BETWEEN_PARAGRAPHS: &str = "\n\n";

/// The teacher's notes, and then all that the step says to a reader.
pub fn of_step(step: &Step, slide: &Slide, readouts: &[Readout]) -> String {
    let before = plain(&[&step.metadata.notes, step.lead, step.prompt()], readouts);
    let mut all = vec![before, slide.verdict(), plain(&[step.text], readouts)];
    all.retain(|text| !text.is_empty());
    all.join(BETWEEN_PARAGRAPHS)
}

/// Texts without their markup. An item of a list, a row of a table and a line of code each keep a
/// line of their own.
pub fn plain(texts: &[&str], readouts: &[Readout]) -> String {
    let words = |text: &str| prose::plain(text, readouts);
    let lines = |block: Block| match block {
        Block::Paragraph(text) => vec![words(&text)],
        Block::List(list) => {
            list.items.iter().map(|item| format!("• {}", words(&item.text))).collect()
        }
        Block::Table(rows) => rows.iter().map(|cells| words(&cells.join(" | "))).collect(),
        Block::Code(lines) => lines.iter().map(|line| line.text.into()).collect(),
        Block::Rules(rules) => rules.plain_lines(),
    };
    let paragraphs =
        texts.iter().flat_map(|text| blocks(text)).map(|block| lines(block).join("\n"));
    paragraphs.into_iter().collect::<Vec<_>>().join(BETWEEN_PARAGRAPHS)
}
