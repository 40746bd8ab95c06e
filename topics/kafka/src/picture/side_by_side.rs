//! Compares three runs that differ in their rebalance protocol, or in how they deploy.
//!
//! Each run has a panel, one above the other, on a shared time axis. A panel has a title with the
//! run's costs, and a timeline with a lane for each partition that shows who reads it. Where there
//! is room, the consumers and the logs are drawn on the left of the lanes.

use super::notes::{note_text, overload_text};
use super::timeline::PRODUCERS_STOPPED;
use super::{Extra, Picture};
use crate::compared_runs::Variant;
use crate::names::colour_of;
use crate::settings::{Action, Settings, SideBySide};
use crate::wording::{length, partition_seconds};
use crate::world::World;
use explainer::{Parts, View};
use sim::Micros;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Place, Point, Size, Sketch, Text, TimeScale, Track};

const CONSUMERS_WIDTH: Em = Em(5.2);
/// The room above the lanes for the marks of rebalances.
const MARKS_HEIGHT: Em = Em(0.7);
/// Where the lanes of a deploy would be lower, only its results and its advice are drawn.
const MIN_LANES_HEIGHT: Em = Em(1.6);

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, view: &View) {
    let follows_newcomer = view.parts.has(Extra::NewcomerNote);
    let names_winner = view.parts.has(Extra::WinnerNote);
    let shows_deploys = world.settings().side_by_side == SideBySide::Deploys;
    // The panels have no room for any optional layer.
    let view = View { parts: Parts::NONE, ..view.clone() };
    let note = Picture::new(world, at, &view).comparison_note(shows_deploys, names_winner);

    let runs = world.side_by_side();
    let line = LINE_HEIGHT * sketch.em;
    let note_row = sketch.note_row(2).only_if(note.is_some());
    let title_height = line + sketch.space.small;
    let advice_height = if shows_deploys { line + sketch.space.small } else { 0.0 };
    let gap = if shows_deploys { sketch.space.medium } else { sketch.space.large };
    let [panels, axis, note_area] =
        sketch.stage().rows(0.0, [Track::rest(), sketch.lines(1), note_row]);
    let panels = panels.grid(1, runs.len(), gap);

    let lanes_height = panels.cell(0).h - title_height - advice_height - MARKS_HEIGHT * sketch.em;
    if shows_deploys && lanes_height < MIN_LANES_HEIGHT * sketch.em {
        return draw_without_lanes(sketch, world, at, &view, note);
    }
    if let Some(note) = note {
        sketch.label(note, Place::inside(note_area));
    }

    let has_logs = sketch.size != Size::Phone && !shows_deploys && !follows_newcomer;
    for (index, (variant, run)) in runs.iter().enumerate() {
        let picture = Picture::new(run, at, &view);
        let (title, body) = panels.cell(index).split_top(title_height);
        let (advice, body) = body.split_top(advice_height);
        if follows_newcomer {
            sketch.label(Text::heading(variant.name).bold(), Place::left_in(title));
            picture.draw_newcomers_wait(sketch, title);
        } else {
            picture.draw_title(sketch, variant, title);
        }
        if shows_deploys {
            picture.draw_advice(sketch, advice.top_part(line));
        }

        let scale = picture.draw_logs_and_lanes(sketch, body, has_logs);
        let stop_mark = picture.mark_producers_stop(sketch, scale, picture.rows.len());
        let is_lowest = index + 1 == runs.len();
        if is_lowest {
            draw_axis(sketch, axis, scale, stop_mark);
        }
    }
}

/// The time axis. It also names the mark where the producers have stopped, if there is one.
fn draw_axis(sketch: &mut Sketch, axis: Area, scale: TimeScale, stop_mark: Option<Area>) {
    if let Some(mark) = stop_mark {
        let label = Text::new(PRODUCERS_STOPPED).small();
        let on_axis = Point::new(mark.middle().x, axis.middle().y);
        let room = Area::around(on_axis, sketch.width_of(&label), LINE_HEIGHT * sketch.em);
        sketch.label(label, Place::at(sketch.inside(room).middle()));
    }
    sketch.time_axis(scale);
}

/// The layout for a low picture. The titles always stay. As room runs out, the note is dropped
/// first, and then the advice.
fn draw_without_lanes(
    sketch: &mut Sketch,
    world: &World,
    at: Micros,
    view: &View,
    note: Option<Text>,
) {
    let runs = world.side_by_side();
    let line = LINE_HEIGHT * sketch.em;
    let with_advice = 2.0 * line * runs.len() as f32;
    let tracks = [
        Track::rest().at_least(with_advice),
        sketch.note_row(2).optional().only_if(note.is_some()),
    ];
    let [panels, note_area] = sketch.stage().rows(sketch.space.small, tracks);
    if !note_area.is_empty()
        && let Some(note) = note
    {
        sketch.label(note, Place::inside(note_area));
    }

    for (index, (variant, run)) in runs.iter().enumerate() {
        let picture = Picture::new(run, at, view);
        let [title, advice] =
            panels.row(index, runs.len()).rows(0.0, [sketch.lines(1), sketch.lines(1).optional()]);
        picture.draw_title(sketch, variant, title);
        if !advice.is_empty() {
            picture.draw_advice(sketch, advice);
        }
    }
}

impl Picture<'_> {
    /// Draws the body of a run's panel. Returns the time scale of its lanes.
    fn draw_logs_and_lanes(&self, sketch: &mut Sketch, body: Area, has_logs: bool) -> TimeScale {
        let seats_width =
            self.seats_width(sketch, body.w / 6.0, body.h).max(CONSUMERS_WIDTH * sketch.em);
        let tracks = [
            Track::fixed(seats_width).only_if(has_logs),
            Track::share(0.7).only_if(has_logs),
            Track::rest(),
        ];
        let [consumers, partitions, plot] = body.columns(sketch.space.large, tracks);
        if has_logs {
            let seats = self.seats(sketch, consumers);
            let logs = self.logs(sketch, partitions);
            self.draw_partitions(sketch, partitions, &logs, &seats);
            self.draw_consumers(sketch, &seats);
        }

        let (_, plot) = plot.split_top(MARKS_HEIGHT * sketch.em);
        let scale = self.time_scale(plot);
        self.draw_lanes(sketch, scale, None);
        self.draw_rebalances(sketch, scale, 0);
        self.draw_now(sketch, scale);
        scale
    }

    /// The run's name on the left, and its costs on the right. Between them is how far a deploy has
    /// come, or else what the name means.
    fn draw_title(&self, sketch: &mut Sketch, variant: &Variant, title: Area) {
        let is_phone = sketch.size == Size::Phone;
        let name = Text::heading(variant.name).bold();
        let (_, mut rest) = title.split_left(sketch.width_of(&name) + sketch.space.large);
        sketch.label(name.important(), Place::left_in(title));

        let progress = self.world.deploy.progress();
        if let Some(done) = &progress {
            let label = if sketch.size == Size::Desk {
                format!("unfinished: {done} done")
            } else {
                format!("{done} done")
            };
            let label = Text::name(&label).small();
            let (room, after) = rest.split_left(sketch.width_of(&label) + sketch.space.small);
            sketch.label(label.important(), Place::left_in(room));
            rest = after;
        }

        // As many of the costs as fit, the most important first.
        let [longest, total, rebalances] = self.costs();
        let mut summary = match self.world.measured_longest_pause().map(length) {
            Some(real) if is_phone => longest.then(Text::new(&format!("(real: {real})")).small()),
            Some(real) => longest.then(Text::new(&format!("(real Kafka: {real})")).small()),
            None => longest,
        };
        for more in [total, rebalances] {
            let longer = summary.clone().then(Text::soft("·").optional()).then(more);
            if is_phone || sketch.width_of(&longer) > rest.w {
                break;
            }
            summary = longer;
        }
        sketch.label(summary.important(), Place::right_in(rest));
        if progress.is_none() && !variant.meaning.is_empty() {
            sketch.label(Text::soft(variant.meaning).optional(), Place::left_in(rest));
        }
    }

    /// How long the consumer that joined last has waited for its first partition.
    fn draw_newcomers_wait(&self, sketch: &mut Sketch, title: Area) {
        let Some(who) = self.world.consumers().last() else { return };
        let Some(rebalance) = self.world.observer.rebalances.last() else { return };
        let holds = self.rows.iter().flat_map(|(_, partition)| partition.history.holds.iter());
        let own_holds = holds.filter(|hold| hold.holder.reader() == Some(who.id));
        let first_read = own_holds.map(|hold| hold.from).min();

        let name = self.consumer_name(who.id);
        let label = match first_read {
            Some(from) => {
                format!("{name} reads after {}", length(from.saturating_sub(rebalance.began)))
            }
            None => format!("{name} waits"),
        };
        sketch.label(Text::name(&label).ink(colour_of(who.id)), Place::right_in(title));
    }

    /// What the longest pause consists of, and what shortens it.
    fn draw_advice(&self, sketch: &mut Sketch, area: Area) {
        let Some(waits) = self.world.longest_pause_waits(0, self.at) else { return };
        let [long, middle, short] = waits.advice(self.world.settings());
        sketch.label(
            Text::new(&long).or(&middle).or(&short).small().optional(),
            Place::right_in(area),
        );
    }

    /// The sentence under the panels. `self` is the run with the user's own settings.
    fn comparison_note(&self, shows_deploys: bool, names_winner: bool) -> Option<Text> {
        let world = self.world;
        // Deploys are drawn without consumers, so only the note can show what has happened to one.
        if shows_deploys
            && world.observer.latest_action != Some(Action::Deploy)
            && let Some(news) = self.note_on_new_action()
        {
            return Some(news.text);
        }
        if names_winner && let Some(winner) = winner_note(world, self.at) {
            return Some(winner);
        }
        if let Some(warning) = self.note_on_stopped_producers() {
            return Some(warning.text);
        }
        if let Some(overload) = world.overload() {
            return Some(overload_text("The lag grows, even without a pause.", overload));
        }
        if shows_deploys { Some(protocol_note(world.settings())) } else { None }
    }
}

/// Names the run whose pauses add up to the least, once its deploy is done. The other sums can only
/// grow.
fn winner_note(world: &World, at: Micros) -> Option<Text> {
    let (variant, run) =
        world.side_by_side().into_iter().min_by_key(|(_, run)| run.pauses(0, at).total)?;
    // There is no winner before that.
    run.deploy.ended?;
    let detail = format!("Its pauses add up to {}.", partition_seconds(run.pauses(0, at).total));
    Some(note_text(&format!("{} pauses least here.", variant.name), &detail))
}

fn protocol_note(settings: &Settings) -> Text {
    if settings.is_eager() {
        note_text(
            "An eager rebalance stops all partitions.",
            "That is brief only while all members are quick.",
        )
    } else {
        note_text("Only partitions that move have to stop.", "That pays off when members are slow.")
    }
}
