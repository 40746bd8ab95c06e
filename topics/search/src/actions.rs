//! The reader's actions and their buttons.

use crate::engine::{Engine, Focus};
use crate::settings::{Action, Refresh, Setting, Settings};
use crate::subjects::document_subject;
use crate::{World, documents, shop};
use explainer::words::shortened;
use explainer::{ActionButton, Actions, Assignment, TextAction};
use sim::Micros;
use steps::Story;

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[
        TextAction {
            label: "Search for",
            hint: "a query, such as cat OR \"hot dog\" NOT riv*",
            act: "search",
            is_main: true,
        },
        TextAction {
            label: "New document",
            hint: "a few words, such as The cats are running",
            act: "add",
            is_main: false,
        },
        TextAction {
            label: "Find a product",
            hint: "a word, such as couch, cup or carpet",
            act: "find",
            is_main: true,
        },
    ];

    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, Engine::perform)
    }

    fn present_values(&self) -> Vec<Assignment> {
        let engine = self.shown();
        vec![Setting::Documents.to(engine.texts.len() - engine.deleted.len())]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let engine = self.latest();
        if let Focus::Shop(lookup) = &engine.focus {
            return shop::action_buttons(engine.settings.show, lookup.as_ref());
        }

        let (first_word, second_word) = engine.example_words();
        let search = |operator| Action::Search(format!("{first_word} {operator} {second_word}"));
        let mut buttons = vec![
            ActionButton::new("Search with OR", search("OR"), 'o'),
            ActionButton::new("Search with AND", search("AND"), 'n'),
            ActionButton::new(
                "Add a document",
                Action::Add("Two cats swim in the river".into()),
                'a',
            ),
        ];
        if engine.settings.refresh == Refresh::Manual {
            buttons.push(ActionButton::new("Refresh", Action::Refresh, 'e'));
        }

        buttons.push(ActionButton::new("Merge segments", Action::Merge, 'm'));
        let (label, act) = if engine.is_cut {
            ("Heal the link", Action::Heal)
        } else {
            ("Cut the link", Action::Cut)
        };
        buttons.push(ActionButton::new(label, act, 'c'));
        buttons.push(ActionButton::new("Scan without the index", Action::Scan(first_word), 'w'));
        for document in
            engine.documents_to_follow().filter(|document| !engine.deleted.contains(document))
        {
            buttons.push(
                ActionButton::new("Delete it", Action::Delete(document), 'd')
                    .about(document_subject(document)),
            );
        }
        buttons
    }
}

impl Engine {
    fn perform(&mut self, action: &Action, story: &mut Story<Self>) -> Result<(), String> {
        if self.is_shop() {
            return self.search_shop(action, story);
        }
        match action {
            Action::Find(_) | Action::Like(_) | Action::Near(..) => {
                return Err("this picture has no products; choose “Products, by meaning”".into());
            }
            Action::Search(query) => self.search(query, story)?,
            Action::Add(text) => self.add(text, story)?,
            Action::Delete(document) => self.delete(*document, story)?,
            Action::Scan(word) => self.scan(word, story)?,
            Action::Refresh => self.refresh(story),
            Action::Merge => self.merge(story),
            Action::Cut => self.set_cut(true, story)?,
            Action::Heal => self.set_cut(false, story)?,
        }
        Ok(())
    }

    /// The two words that the buttons search for. For the reader's own documents, they are the
    /// first and the last word of document 1, in quotation marks.
    fn example_words(&self) -> (String, String) {
        let first_document = self.text(1);
        let is_sample = first_document == documents::SAMPLES.first().copied();
        let tokens = self.tokens_of(1);
        let quoted = |word: &str| format!("\"{}\"", shortened(word, 90));
        match (tokens.first(), tokens.last()) {
            (Some(first), Some(last)) if !is_sample => (quoted(&first.word), quoted(&last.word)),
            _ => ("cat".into(), "river".into()),
        }
    }
}
