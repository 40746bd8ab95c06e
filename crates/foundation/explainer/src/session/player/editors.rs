//! Lets the page change the user's own input to a session: the text of a calculator, and imported
//! data. Either change starts the run over, without its actions.

use crate::extras::query;
use crate::page::{KnownName, KnownNumber, Worksheet};
use crate::player::{DataAccess, Editor, Timeline};
use crate::session::{Session, is_user_supplied};
use crate::{
    Explainer, Imported, Measured, Note, OwnData, Page, Probe, SettingsSchema, Slider, Table,
    pasted,
};
use link::Complaint;
use sim::history::History;
use std::rc::Rc;

impl<E: Explainer> Editor for Session<E> {
    fn text_label(&self) -> &'static str {
        E::CALCULATOR.map_or("", |calculator| calculator.label())
    }

    fn text_link_key(&self) -> &'static str {
        E::CALCULATOR.map_or("", |calculator| calculator.link_key())
    }

    fn annotated_text(&self) -> Page {
        E::CALCULATOR
            .map(|calculator| calculator.page(&self.world, &self.view_cache))
            .unwrap_or_default()
    }

    fn line_details(&self, line: usize) -> Option<Note> {
        E::CALCULATOR?.line_details(&self.world, &self.view_cache, line)
    }

    fn set_text(&mut self, text: &str) {
        let Some(calculator) = E::CALCULATOR else { return };
        calculator.write(&self.settings, &mut self.data, text);
        self.data_identity = Rc::default();
        self.replace_history(History::default());
        self.replay_from_start();

        if calculator.jumps_to_end() {
            self.seek(self.end());
        }
        // Show the results that are still valid after the edit straight away.
        self.refine();
        self.follow = self.follow.filter(|subject| self.world.name(*subject).is_some());
    }

    fn is_text_collapsed(&self) -> bool {
        E::CALCULATOR.is_some_and(|calculator| calculator.is_collapsed())
    }

    fn worksheet(&self) -> Option<Worksheet> {
        E::CALCULATOR?.worksheet(&self.world)
    }

    fn known_numbers(&self) -> Vec<KnownNumber> {
        query::<E, _>(|extras| (extras.known_numbers)(&self.world))
    }

    fn known_names(&self, line: usize) -> Vec<KnownName> {
        query::<E, _>(|extras| (extras.known_names)(&self.world, line))
    }

    fn sliders(&self) -> Option<Vec<Slider>> {
        query::<E, _>(|extras| Some(extras.sliders?.sliders(&self.world)))
    }

    fn slider_values(&self, nth: usize) -> Vec<String> {
        query::<E, _>(|extras| extras.sliders)
            .map(|sliders| sliders.stops(&self.world, nth))
            .unwrap_or_default()
    }

    fn text_with_slider_at(&self, nth: usize, value: &str) -> Result<String, String> {
        let sliders = query::<E, _>(|extras| extras.sliders).ok_or("there is no slider")?;
        sliders.text_with(&self.world, nth, value)
    }

    fn refine(&mut self) -> bool {
        if let Some(calculator) = E::CALCULATOR
            && calculator.refine(&self.world, &mut self.view_cache)
        {
            return true;
        }
        Self::workbench().is_some_and(|workbench| workbench.work(&self.world, &mut self.view_cache))
    }

    fn table(&self) -> Option<Table> {
        query::<E, _>(|extras| (extras.table)(&self.world, &self.view_cache))
    }

    fn probes(&self) -> &'static [Probe] {
        query::<E, _>(|extras| (extras.probes)())
    }

    fn store_measurement(&mut self, key: &str, found: Measured) {
        if let Some(probes) = E::PROBES {
            probes.measured(&mut self.view_cache, key, found);
        }
    }
}

impl<E: Explainer> DataAccess for Session<E> {
    fn takes_data(&self) -> bool {
        const { !E::Data::IMPORTS.is_empty() }
    }

    fn use_imported_data(&mut self, imported: Imported) -> Vec<Complaint> {
        if let Some(data) = imported.data {
            self.data.adopt(data);
            self.data_identity = Rc::default();
        }
        let pasted = imported.set.iter().find(|(key, _)| *key == pasted::KEY);
        self.pasted = pasted.map(|(_, value)| value.clone());
        for (key, text) in imported.set {
            if let Some(index) = E::Settings::SCHEMA.iter().position(|spec| spec.key == key)
                && let Some(value) = E::Settings::SCHEMA[index].read_clamped(&text)
            {
                self.settings.set(index, value);
            }
        }

        // The old actions and selection belong to another system.
        self.replace_history(History::default());
        self.follow = None;
        self.now = 0;
        self.replay_from_start()
    }

    fn data_missing_from_link(&self) -> Option<String> {
        let (_, too_large) = self.data.to_link();
        too_large
    }

    fn has_own_data(&self) -> bool {
        is_user_supplied(&self.data)
    }

    fn data_plays_at_once(&self) -> bool {
        E::Data::PLAYS_AT_ONCE
    }
}
