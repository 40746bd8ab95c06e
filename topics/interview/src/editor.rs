//! The text that the reader edits: the sheet of estimates until it is handed in, and then the
//! design.

use crate::import::{Data, MAX_SHEET_BYTES, within_limit};
use crate::run;
use crate::settings::Settings;
use crate::world::World;
use designer::{model, workbench};
use estimate::Sheet;

use explainer::{Calculator, Note, Page, ParseError, Table};

/// The sheet of estimates, with the result or the error of each line.
fn sheet_page(text: &str) -> Page {
    let mut notes = vec![Note::default(); text.split('\n').count()];
    if let (Err(why), Some(first)) =
        (within_limit(text, MAX_SHEET_BYTES, "a sheet"), notes.first_mut())
    {
        first.error = Some(ParseError { from: 0, to: 0, why });
    } else {
        let sheet = Sheet::read(text);
        for (index, (line, note)) in sheet.lines.iter().zip(&mut notes).enumerate() {
            note.result =
                estimate::shown(&sheet, index).map(|shown| shown.text()).unwrap_or_default();
            if let Some(Err(fault)) = &line.outcome {
                note.error =
                    Some(ParseError { from: fault.from, to: fault.to, why: fault.why.clone() });
            }
        }
    }
    let hint = "Your sheet of estimates. Write lines such as “users = 3 million”. Those named \
                writes, reads, storage and bandwidth are judged. Once they are handed in, this \
                tab has your design.";
    Page { text: text.into(), notes, hint, ..Page::default() }
}

/// The design's page, with a warning on each line that the problem overrules.
fn design_page(run: &workbench::Run) -> Page {
    let mut page = workbench::page(run);
    let typed = model::read(run.text()).design;
    let is_overruled = |number: usize, line: &str| {
        let first_word = line.split_whitespace().next().unwrap_or_default();
        if first_word.eq_ignore_ascii_case("goal") || first_word.eq_ignore_ascii_case("fault") {
            return true;
        }
        // `run.written()` has the same parts as the text, with the problem's options imposed on
        // them.
        let mut parts = typed.parts.iter().zip(&run.written().parts);
        parts.any(|(part, imposed)| {
            part.line == number
                && part.options.iter().any(|(key, value)| imposed.get(*key) != *value)
        })
    };
    for (number, (line, note)) in run.text().split('\n').zip(&mut page.notes).enumerate() {
        if is_overruled(number, line) {
            note.doubt = Some(
                "The problem fixes load, hardware, goals and faults. What this line says about \
                 them is not used."
                    .into(),
            );
        }
    }
    page.hint =
        "Your design. One part on each line, such as “app: service machines=2 -> cache, db”.";
    page
}

pub struct TextEditor;

impl Calculator<World> for TextEditor {
    fn label(&self) -> &'static str {
        "Text"
    }

    fn link_key(&self) -> &'static str {
        "sheet"
    }

    fn page(&self, world: &World, _view_cache: &()) -> Page {
        match (&world.run, &world.facts) {
            (Some(run), _) if world.record.shown_pick().is_none() => design_page(&run.live),
            (_, Some(facts)) if world.record.has_handed_in() => {
                design_page(&run::start(&world.record, facts, None))
            }
            _ => sheet_page(&world.record.sheet),
        }
    }

    fn write(&self, _settings: &Settings, data: &mut Data, text: &str) {
        if data.record.has_handed_in() {
            data.record.set_design(text);
        } else {
            data.record.sheet = text.into();
        }
    }

    fn refine(&self, _world: &World, _view_cache: &mut ()) -> bool {
        false
    }

    fn table(&self, _world: &World, _view_cache: &()) -> Option<Table> {
        None
    }
}
