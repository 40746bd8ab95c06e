//! Finds the mistakes in a step's table of alternatives, for the lesson's author.

use super::Attempt;
use super::alternatives::{Alternatives, CellName, outlook_of_column};
use super::draft::DraftStep;
use crate::ending::Outlook;
use explainer::Entry;
use link::{Complaint, shorten};

/// The first mistake in the table, or in a placeholder that quotes one of its cells.
pub(super) fn check_table(entry: &Entry, step: &DraftStep) -> Result<(), String> {
    let table = Alternatives::read(&step.metadata.table)?;
    for (key, name) in CellName::all_in(&[&step.lead, &step.text]) {
        if !table.as_ref().is_some_and(|table| has_cell(table, name)) {
            return Err(format!("there is no cell “{}”", shorten(key)));
        }
    }
    let mut other_texts = vec![&*step.metadata.slide, &step.metadata.notes];
    other_texts.push(&step.metadata.guess_reply);
    other_texts.extend(step.question.iter().map(|question| &*question.text));
    other_texts.extend(step.task.iter().map(|task| &*task.text));
    if let Some((key, _)) = CellName::all_in(&other_texts).first() {
        return Err(format!("only the step’s text can quote the cell “{}”", shorten(key)));
    }

    let Some(table) = table else { return Ok(()) };
    let original = step.link();
    if table.row_of(&original).is_none() {
        return Err("the step’s run must have the parameters of one row".into());
    }
    if table.fault.as_ref().is_some_and(|fault| fault.is_in(&original)) {
        return Err("the step’s run has the fault already".into());
    }

    let mut attempt = Attempt::new(original.clone(), step.until);
    check_columns(entry, &table, &attempt)?;
    check_rows(entry, &table, &attempt)?;
    if table.fault.is_some() {
        table.switch_fault(true, &mut attempt.link, &original);
        check_rows(entry, &table, &attempt).map_err(|why| format!("with the fault, {why}"))?;
    }
    Ok(())
}

fn has_cell(table: &Alternatives, name: CellName) -> bool {
    name.row < table.rows.len()
        && table.columns.iter().any(|(key, _)| key == name.column)
        && (table.fault.is_some() || !name.has_fault)
}

/// A table shows finished results. The picture has the same numbers only if it rests that late.
fn check_columns(entry: &Entry, table: &Alternatives, attempt: &Attempt) -> Result<(), String> {
    let mut run = attempt.open_at_end(entry);
    for (key, _) in table.columns {
        if run.readouts().iter().all(|readout| readout.key != key) {
            return Err(format!("this step’s run has no readout “{}”", shorten(key)));
        }
        if run.is_playable() && outlook_of_column(&mut *run, key) != Outlook::Finished {
            return Err(format!("“{key}” still changes after the step; choose a later Until"));
        }
    }
    Ok(())
}

fn check_rows(entry: &Entry, table: &Alternatives, attempt: &Attempt) -> Result<(), String> {
    for (index, row) in table.rows.iter().enumerate() {
        let link = table.link_of_row(index, attempt);
        let label = shorten(row.label);
        if let Some((_, action)) = link.actions.iter().find(|(at, _)| *at > attempt.until) {
            return Err(format!("“{label}” ends before its action {}", shorten(action)));
        }
        let (_, complaints) = (entry.open)(&link);
        if let Some(Complaint { part, why }) = complaints.first() {
            return Err(format!("“{label}” has {part}: {why}"));
        }
    }
    Ok(())
}
