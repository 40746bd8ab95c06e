//! Marks on the lanes, where a clock was set, a machine changed, or a ticket server crashed.

use super::Picture;
use super::lanes::Slot;
use crate::world::ledger::Change;
use draw::scene::Token;
use sketch::sizes::THICK;
use sketch::{Area, Place, Style, Text};

const MOST_MARKS: usize = 12;

fn words(change: Change) -> String {
    match change {
        Change::Clock { step_ms: step_ms @ 1.. } => format!("clock {step_ms} ms ahead"),
        Change::Clock { step_ms } => format!("clock {} ms back", -step_ms),
        Change::Number(number) => format!("now machine {number}"),
        Change::Restart => "restart".into(),
        Change::Server { is_running: true } => "repair".into(),
        Change::Server { is_running: false } => "crash".into(),
    }
}

impl Picture<'_> {
    /// Draws a labelled vertical line after the last answer before each incident, while that answer
    /// is shown. Incidents on one machine between the same two answers share a line.
    pub(super) fn draw_incidents(&mut self, plot: Area, slots: &[Slot]) {
        let Picture { sketch, world, .. } = self;
        let groups = world
            .ledger
            .incidents
            .chunk_by(|a, b| (a.answers_before, a.machine) == (b.answers_before, b.machine));
        for group in groups.rev().take(MOST_MARKS) {
            let Some(slot) = slots.iter().find(|slot| slot.index + 1 == group[0].answers_before)
            else {
                continue;
            };
            let lane =
                group[0].machine.map_or(plot, |machine| plot.row(machine, world.machines.len()));
            let before = slot.made_column(lane);
            let last_change = group.last().map(|incident| incident.change);
            let is_repair = matches!(last_change, Some(Change::Server { is_running: true }));
            let colour = if is_repair { Token::Ink } else { Token::Red };
            sketch.line(before.top_right(), before.bottom_right(), Style::line(colour, THICK));

            let changes: Vec<_> =
                group.iter().take(2).map(|incident| words(incident.change)).collect();
            let label = changes.join(", ");
            let label = if group.len() > 2 { label + ", …" } else { label };
            let text = Text::name(&label).small().ink(colour).on_patch();

            // The label keeps clear of the dots. If it is about all lanes, it goes between the
            // first two.
            let rise = match (group[0].machine, world.machines.len()) {
                (None, lanes @ 2..) => plot.h / 2.0 - plot.h / lanes as f32,
                _ => (lane.h / 2.0 - sketch.em).max(sketch.em),
            };
            let middle = Area::around(before.right_middle(), sketch.width_of(&text), 0.0)
                .moved_into(plot)
                .middle();
            sketch.label(text, Place::at(middle.up(rise)).or(Place::at(middle.down(rise))));
        }
    }
}
