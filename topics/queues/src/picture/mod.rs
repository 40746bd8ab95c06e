//! Draws the picture. A producer at the right sends messages into a pipe, the queue. Workers
//! (consumers), drawn as gears, take them out and charge customers in a ledger. The queue keeps a
//! *ghost*, a dashed copy, of each message that has no ack yet.
//!
//! Optional panels show the past and what theory expects, and a note says what matters now.

mod backlog;
mod bars;
mod close_up;
mod deliveries;
mod envelopes;
mod layout;
mod ledger;
mod notes;
pub mod pipe;
mod producer;
mod timeline;
mod waits;
mod workers;

use crate::broker::Broker;
use crate::{Settings, World};
use draw::motion::between;
use draw::scene::Scene;
use explainer::{Drawing, Part, Parts, View};
use flow::System;
use layout::{Layout, Panel};
use sim::{MS, Micros};
use sketch::{Sketch, Text};

/// The moment of the run that is drawn.
#[derive(Clone, Copy)]
pub struct Moment<'a> {
    broker: &'a Broker,
    settings: &'a Settings,
    system: &'a System,
    now: Micros,
    /// Theory knows the rate of arrivals only if the settings give it.
    has_theory: bool,
    parts: Parts,
}

impl Moment<'_> {
    fn shows(&self, part: Extra) -> bool {
        self.parts.has(part)
    }

    /// A close-up has room for one queue and one panel.
    fn is_close_up(&self) -> bool {
        self.shows(Extra::CloseUp) && self.broker.queues.len() == 1 && !self.shows(Extra::Timeline)
    }

    /// Whether a panel is asked for. The time to drain is part of the panel of the rates.
    fn shows_panel(&self, panel: Panel) -> bool {
        self.shows(panel.part()) || (panel == Panel::Rates && self.shows(Extra::Drain))
    }

    /// Whether jobs are long enough for the eye to follow single messages and acks.
    fn is_easy_to_follow(&self) -> bool {
        self.settings.service_time.micros() >= 300 * MS
    }

    /// How far a movement has come that began at `at` and lasts this long, from 0 to 1.
    fn progress(&self, at: Micros, lasts: Micros) -> f32 {
        between(self.now, at, at + lasts)
    }
}

explainer::parts! {
    pub enum Extra {
        Acks = Part::button("acks", "Acks").shown_first(),
        Drain = Part::button("drain", "Time to drain"),
        Knee = Part::button("knee", "Wait by load"),
        Wait = Part::button("wait", "Mean wait"),
        Ledger = Part::button("ledger", "Ledger").shown_first(),
        Backlog = Part::button("backlog", "Backlog over time"),
        Rates = Part::button("rates", "Capacity"),
        Timeline = Part::button("timeline", "Consumers over time"),
        CloseUp = Part::for_steps("close-up"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let flow::Lane { topic: broker, system, .. } = self.first();
        let has_theory = !self.has_imported_arrivals();
        let moment = Moment {
            broker,
            settings: &broker.settings,
            system,
            now: system.now,
            has_theory,
            parts: view.parts,
        };
        let mut sketch = Sketch::new(view);
        let layout = Layout::new(&sketch, moment);

        for queue in &layout.queues {
            pipe::draw(&mut sketch, moment, queue);
        }
        if !layout.producer.is_empty() {
            producer::draw(&mut sketch, moment, &layout);
        }
        for queue in &layout.queues {
            workers::draw(&mut sketch, moment, queue);
            deliveries::draw(&mut sketch, moment, queue);
        }

        let mut panel_notes = Vec::new();
        let mut ledger_line = None;
        for &(panel, area) in &layout.panels {
            match panel {
                Panel::Knee => panel_notes.extend(waits::draw_knee(&mut sketch, moment, area)),
                Panel::Wait => panel_notes.extend(waits::draw_bars(&mut sketch, moment, area)),
                Panel::Ledger if moment.is_close_up() => {
                    ledger_line = ledger::draw_banknotes(&mut sketch, moment, &layout, area)
                }
                Panel::Ledger => ledger_line = ledger::draw(&mut sketch, moment, &layout, area),
                Panel::Backlog => backlog::draw_chart(&mut sketch, moment, area),
                Panel::Rates => backlog::draw_rates(&mut sketch, moment, area),
                Panel::Timeline => timeline::draw(&mut sketch, moment, area),
            }
        }

        // The note's line reaches only the first panel without crossing another.
        if !matches!(layout.panels.first(), Some((Panel::Ledger, _))) {
            ledger_line = None;
        }
        let about_panel = panel_notes.into_iter().next();
        let recent = self.recent_action();
        if let Some((text, target)) =
            recent.and_then(|recent| notes::about_action(&sketch, moment, &layout, &recent))
        {
            sketch.note(layout.note, text, target);
        } else if let Some(note) = notes::choose(&sketch, moment, &layout, ledger_line, about_panel)
        {
            sketch.note(layout.note, Text::note(&note.words), note.target);
        }
        sketch.finish()
    }
}
