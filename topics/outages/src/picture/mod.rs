//! The picture. Each incident has a module that draws its mechanism, with the helpers in `replay`.
//! Below that, `history` charts the requests of each second.

mod dynamodb;
mod ebs;
mod github;
mod history;
mod netflix;
mod replay;
mod slack;
mod twilio;

use crate::settings::Incident;
use crate::world::World;
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use replay::{Note, Replay};
use sim::Micros;
use sketch::{Em, Size, Sketch, Track};

const HISTORY_HEIGHT: Em = Em(4.4);

explainer::parts! {
    pub enum Extra {
        CloseUp = Part::button("close-up", "Note").shown_first(),
        History = Part::button("history", "Over time").shown_first(),
        Task = Part::for_steps("task"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let has = |part| view.parts.has(part);
        let shows_history = has(Extra::History) && sketch.size != Size::Phone;
        let history_row = Track::fixed(HISTORY_HEIGHT * sketch.em).only_if(shows_history);
        let [area, history_area] =
            sketch.stage().rows(sketch.space.medium, [Track::rest(), history_row]);

        let draw_incident = match self.incident {
            Incident::Twilio => twilio::draw,
            Incident::Ebs => ebs::draw,
            Incident::DynamoDb => dynamodb::draw,
            Incident::Slack => slack::draw,
            Incident::GitHub => github::draw,
            Incident::Netflix => netflix::draw,
        };
        let note = if !has(Extra::CloseUp) {
            None
        } else if has(Extra::Task) {
            Some(Note::Task)
        } else {
            Some(Note::Result)
        };
        draw_incident(&mut sketch, &Replay { world: self, at, area, note });

        if !history_area.is_empty() {
            history::draw(&mut sketch, history_area, self);
        }
        sketch.finish()
    }
}
