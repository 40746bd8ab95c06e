//! The design as a text that the reader edits.

use crate::form::FormState;
use crate::import::{self, Data};
use crate::settings::Settings;
use crate::world::World;
use designer::workbench;
use explainer::{Calculator, Page, Table};

pub struct TextEditor;

impl Calculator<World> for TextEditor {
    fn label(&self) -> &'static str {
        "Text"
    }

    fn link_key(&self) -> &'static str {
        import::TEXT
    }

    fn jumps_to_end(&self) -> bool {
        true
    }

    fn page(&self, world: &World, _state: &FormState) -> Page {
        workbench::page(&world.run)
    }

    fn write(&self, _settings: &Settings, data: &mut Data, text: &str) {
        data.write(text);
    }

    fn refine(&self, _world: &World, _state: &mut FormState) -> bool {
        false
    }

    fn table(&self, _world: &World, _state: &FormState) -> Option<Table> {
        None
    }
}
