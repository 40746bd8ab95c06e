//! Chooses the *note*: the one sentence above or below the diagram, with a line to the mark that it
//! is about.

use super::Picture;
use super::layout::Side;
use crate::examples::message_label;
use crate::model::{Discard, Event, Id, Kind, Ms, Overtaking, Scheme, machine_name};
use crate::words;
use sketch::{Area, Place, Sketch, Text};

/// Draws something on a label, once the label's area is known.
pub type Decorate = Box<dyn FnOnce(&mut Sketch, Area)>;

pub struct Note {
    /// The mark that it points at.
    about: Id,
    text: Text,
    band: Area,
}

impl Picture<'_> {
    /// The note is about the event that the reader has chosen, or else the latest fault, the shaded
    /// event or the latest happening.
    pub(super) fn choose_note(&mut self, chosen: Option<&Event>) {
        if let Some(words) = self.invitation().filter(|_| self.sketch.has_buttons) {
            return self.sketch.label(Text::note(words), Place::inside(self.layout.note));
        }
        let about = |event: &Event| match self.spotlight {
            Some(_) => (event.id, words::cones(self.run, event, self.now)),
            None => (event.id, words::derivation(self.run, event, self.now)),
        };
        let note = chosen
            .map(about)
            .or_else(|| self.latest_fault())
            .or_else(|| self.spotlight.map(about))
            .or_else(|| self.misleading_order())
            .or_else(|| self.latest_happening());
        let Some((id, words)) = note else { return };

        let is_lowest = self
            .world
            .plan
            .mark(id)
            .is_ok_and(|mark| self.layout.outer_side(mark.machine) == Side::Below);
        let text = Text::note(&words);
        let band = if is_lowest && !self.layout.note_below.is_empty() {
            self.layout.note_below
        } else if is_lowest && self.world.plan.machines() == 2 {
            // Between two machines, the arrows and their tags leave no room for the note's line.
            return self.sketch.label(text, Place::inside(self.layout.note));
        } else {
            self.layout.note
        };
        self.note = Some(Note { about: id, text, band });
    }

    /// Asks for the label of a mark, which may be empty. If the note is about the mark, its line
    /// ends at the mark's `body`, or at the label if the label stands between them. `decorate` gets
    /// the label's area.
    pub(super) fn label_mark(
        &mut self,
        id: Id,
        body: Area,
        text: Text,
        place: Place,
        decorate: Option<Decorate>,
    ) {
        let note = self.note.take_if(|note| note.about == id);
        self.sketch.label_then(text, place, move |sketch, label| {
            if let Some((decorate, label)) = decorate.zip(label) {
                decorate(sketch, label);
            }
            if let Some(Note { text, band, .. }) = note {
                let extent =
                    body.in_row(body.union(label.unwrap_or(body))).grown(sketch.space.tiny);
                sketch.note(
                    band,
                    text,
                    if band.y > body.y { extent.bottom_middle() } else { extent.top_middle() },
                );
            }
        });
    }

    /// What to do next with a diagram that has next to nothing in it.
    fn invitation(&self) -> Option<&'static str> {
        match self.world.plan.marks() {
            [] => Some("Click a line to add an event."),
            [only] if only.kind.is_event() && self.world.plan.machines() > 1 => {
                Some("Drag the event to another line to send a message.")
            }
            _ => None,
        }
    }

    /// At the end of a run with Lamport timestamps, the first event that has a lower timestamp than
    /// one that took place before it.
    fn misleading_order(&self) -> Option<(Id, String)> {
        let run = self.run;
        if self.layout.sorted.is_empty()
            || run.rules.scheme != Scheme::Lamport
            || self.now <= run.end
        {
            return None;
        }

        run.events.iter().find_map(|later| {
            let earlier = run
                .events_until(later.at - 1)
                .find(|other| other.lamport.counter > later.lamport.counter)?;
            let [name, other] = [later, earlier].map(Event::name);
            Some((
                later.id,
                format!("{name} took place after {other}, but has the lower timestamp."),
            ))
        })
    }

    fn latest_fault(&self) -> Option<(Id, String)> {
        let Picture { run, now, .. } = *self;
        if let Some(lost) = run.lost_writes(now).pop() {
            return Some((lost.loser, words::lost_write(run, lost)));
        }
        if let Some(overtaking) = run.overtakings(now).pop() {
            return Some((overtaking.early.id, self.about_overtaking(overtaking)));
        }

        // Once a write has replaced another, that matters more than an earlier timestamp that is
        // out of order.
        let replaced =
            run.discards.iter().rfind(|discard| discard.at <= now).map_or(0, |discard| discard.at);
        let inversion = run.inversions(now).pop().filter(|inversion| {
            inversion.effect.at > replaced && !self.layout.is_dot(inversion.effect)
        })?;
        Some((inversion.effect.id, words::inversion(run, inversion)))
    }

    fn about_overtaking(&self, overtaking: Overtaking) -> String {
        match [overtaking.early, overtaking.late]
            .map(|event| message_label(self.world.settings.example, event.id))
        {
            [Some(early), Some(late)] => {
                format!(
                    "{} shows the {early} before the {late}.",
                    machine_name(overtaking.early.machine)
                )
            }
            _ => words::overtaking(self.run, overtaking),
        }
    }

    fn latest_happening(&self) -> Option<(Id, String)> {
        let Picture { run, now, .. } = *self;
        if let Some(held) = run.events.iter().rfind(|event| event.was_held_by(now)) {
            return Some((held.id, words::held_back(held, now)));
        }

        // The latest event, NTP exchange and jump, each with its time, its mark and its sentence.
        let is_stamped =
            |event: &&Event| run.rules.scheme != Scheme::CommitWait || event.value.is_some();
        let event = run
            .events_until(now)
            .rfind(is_stamped)
            .map(|event| (event.at, event.id, self.about_event(event)));
        let exchange = run.exchanges.iter().rfind(|exchange| exchange.answered <= now);
        let exchange =
            exchange.map(|exchange| (exchange.answered, exchange.ids[2], words::offset(exchange)));
        let jump = run.jumps.iter().rfind(|jump| jump.at <= now).map(|jump| {
            let shows = run.read_clock(jump.machine, jump.at);
            let [from, to] = [shows - jump.by, shows].map(words::number);
            (
                jump.at,
                jump.id,
                format!("{}’s clock jumps from {from} to {to}.", machine_name(jump.machine)),
            )
        });

        let happenings: [Option<(Ms, Id, String)>; 3] = [exchange, jump, event];
        happenings
            .into_iter()
            .flatten()
            .max_by_key(|(at, ..)| *at)
            .map(|(_, id, words)| (id, words))
    }

    fn about_event(&self, event: &Event) -> String {
        let kept = self.run.kept(event.machine, event.at);
        let is_here =
            |discard: &&Discard| discard.machine == event.machine && discard.at == event.at;
        match (self.run.discards.iter().find(is_here), event.kind) {
            (_, Kind::Receive(_)) if kept.len() > 1 => {
                let values = words::values(self.run, kept, " and x=");
                let all = if kept.len() == 2 { "both" } else { "them all" };
                format!(
                    "x={values} are concurrent, so {} keeps {all}.",
                    machine_name(event.machine)
                )
            }
            (Some(&discard), _) => words::replaced_write(self.run, discard),
            _ => words::derivation(self.run, event, self.now),
        }
    }
}
