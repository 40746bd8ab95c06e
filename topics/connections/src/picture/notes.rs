//! The sentence under the picture of a page load or a call. It points at the first "hole" (a
//! segment that is missing in the phone), or else says how far the transfer has got.

use super::{Lower, Picture};
use crate::settings::{Connection, Handshake};
use crate::transfer::{Fate, SOUND_PER_PACKET};
use crate::world::State;
use explainer::words::{count, duration, milliseconds, number};
use sim::Micros;
use sketch::{Place, Sketch, Text};

impl Picture<'_> {
    pub(super) fn draw_note(&self, sketch: &mut Sketch) {
        let world = self.world;
        let is_hole = |state| matches!(state, State::Missing | State::Missed);
        let hole = (1..)
            .zip(&world.transfer.segments)
            .find(|(_, segment)| is_hole(world.state_of(segment)));
        if self.lower == Lower::Segments
            && let Some((number, segment)) = hole
        {
            let cell = self.cell(sketch, segment);
            // With several rows, the line must pass beside the numbers of the cells below.
            let has_rows = world.settings.file_count() > 1;
            let target = if has_rows { cell.point(0.1, 1.0) } else { cell.bottom_middle() };
            sketch.note(self.note, Text::note(&self.about_hole(number)), target);
            return;
        }

        let text = Text::note(&self.about_progress());
        let points_at_result =
            world.is_done() && self.lower != Lower::Windows && world.settings.file_count() == 1;
        if !points_at_result {
            sketch.label(text, Place::inside(self.note));
        } else if self.lower == Lower::Trips {
            let last_trip = self.trip_bar(self.finished_trips().saturating_sub(1));
            sketch.note(self.note, text, last_trip.point(0.95, 1.0));
        } else {
            sketch.note(self.note, text, self.strip.point(0.81, 1.0));
        }
    }

    fn about_hole(&self, number: u32) -> String {
        let world = self.world;
        let transport = if world.settings.is_udp() { "UDP" } else { "TCP" };
        let unit = world.settings.unit();
        match (world.count(State::Missed), world.count(State::Waiting)) {
            (0, 0) => format!("The network has lost {unit} {number}."),
            (0, _) if world.settings.is_quic() => {
                format!("With QUIC, lost segment {number} holds up only its own file.")
            }
            (0, _) => format!("Lost {unit} {number} holds up all behind it."),
            (missed, _) => {
                format!(
                    "Over {transport}, the listener misses {} of sound.",
                    milliseconds(missed as Micros * SOUND_PER_PACKET)
                )
            }
        }
    }

    fn about_progress(&self) -> String {
        let world = self.world;
        let settings = &self.world.settings;
        if settings.is_call() {
            return format!(
                "A packet is played {} after it should arrive.",
                milliseconds(settings.delay.micros())
            );
        }

        if world.is_done() {
            return self.result();
        }
        if let Some(number) = self.awaited_loss() {
            return format!("The page loads again, and will lose segment {number}.");
        }

        let is_asking = world.transfer.packets.first().is_some_and(|first| self.now < first.leaves);
        match settings.handshakes().get((self.now / settings.rtt.micros()) as usize) {
            Some(Handshake::Connect) => "The phone opens a new connection.".into(),
            Some(Handshake::Keys) => "Both ends agree on keys.".into(),
            Some(Handshake::Both) => "QUIC connects and agrees on keys at once.".into(),
            None if is_asking && self.has_paused() => {
                format!("The phone asks after a pause of {}.", duration(settings.idle.micros()))
            }
            None if is_asking => "The phone asks for the page.".into(),
            None => "The server answers.".into(),
        }
    }

    /// The segment that the user has last chosen to lose, until the phone misses it.
    fn awaited_loss(&self) -> Option<u32> {
        let world = self.world;
        let has_user_acted = world.began > 0;
        if !has_user_acted {
            return None;
        }
        let number = *world.lost.last()?;
        let segment = world.transfer.segments.get(number as usize - 1)?;
        (world.state_of(segment) == State::Coming).then_some(number)
    }

    fn has_paused(&self) -> bool {
        self.world.settings.connection == Connection::Kept && self.world.settings.idle.micros() > 0
    }

    /// How long the page took, with the main reason.
    fn result(&self) -> String {
        let world = self.world;
        let settings = &self.world.settings;
        let packets = &world.transfer.packets;
        let dropped = packets.iter().filter(|packet| packet.fate == Fate::Dropped).count();
        let trips = count(world.round_trips(), "round trip");
        let is_explained_by_trips = self.now / settings.rtt.micros()
            == world.round_trips() as Micros
            && settings.work.micros() == 0;
        let why = if dropped > 0 {
            format!(". The router dropped {}", count(dropped, "segment"))
        } else if packets.iter().any(|packet| packet.silence_since.is_some()) {
            format!(": {trips} and a timer")
        } else if self.lower == Lower::Windows || !is_explained_by_trips {
            String::new()
        } else if self.has_paused() {
            format!(": {trips}, after a pause of {}", duration(settings.idle.micros()))
        } else if settings.connection == Connection::Kept {
            format!(": {trips}, with no handshake")
        } else if world.transfer.segments.len() == 1 {
            ": only this round trip carried the page".into()
        } else if self.lower == Lower::Segments
            && world.lost.is_empty()
            && packets.last().is_some_and(|last| last.flight > 1)
        {
            format!(": {trips}, while the window doubled")
        } else {
            format!(", in {trips}")
        };

        let size = if self.lower == Lower::Windows {
            count(world.transfer.segments.len(), "segment")
        } else {
            format!("{} kB", number(settings.kilobytes))
        };
        format!("{size} took {}{why}.", milliseconds(self.now))
    }
}
