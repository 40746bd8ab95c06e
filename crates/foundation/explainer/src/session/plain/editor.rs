//! Lets the page change the text of a session's calculator. That starts the run over, without its
//! actions.

use crate::page::Worksheet;
use crate::player::{Editor, Timeline};
use crate::session::{Session, is_user_supplied};
use crate::{Explainer, Note, OwnData, Page, PlainPlayer};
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

    fn refine(&mut self) -> bool {
        E::CALCULATOR.is_some_and(|calculator| calculator.refine(&self.world, &mut self.view_cache))
            || self.extras_mut().is_some_and(|run| run.work_on_form())
    }

    fn data_missing_from_link(&self) -> Option<String> {
        let (_, too_large) = self.data.to_link();
        too_large
    }

    fn has_own_data(&self) -> bool {
        is_user_supplied(&self.data)
    }
}
