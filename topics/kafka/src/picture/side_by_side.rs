//! Three runs above each other, on one time axis. Where the protocols differ, each log continues as
//! its lane.

use super::notes::{note_text, overload_text};
use super::timeline::PRODUCERS_STOPPED;
use super::{Extra, Picture};
use crate::compared_runs::Variant;
use crate::names::colour_of;
use crate::settings::{Action, Settings, SideBySide};
use crate::wording::length;
use crate::world::World;
use explainer::{Parts, View};
use sim::Micros;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Place, Point, Size, Sketch, Text, Track};

const CONSUMERS_WIDTH: Em = Em(5.2);
const MARKS_HEIGHT: Em = Em(0.7);
/// Where the lanes of a deploy would be lower, only its results and its advice are drawn.
const LOWEST_LANES: Em = Em(1.6);

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, view: &View) {
    let follows_newcomer = view.parts.has(Extra::NewcomerNote);
    let winner = winner_note(world, at).filter(|_| view.parts.has(Extra::WinnerNote));
    let view = View { parts: Parts::NONE, ..view.clone() };
    let runs = world.side_by_side();
    let line = LINE_HEIGHT * sketch.em;
    let shows_deploys = world.settings().side_by_side == SideBySide::Deploys;
    let own = Picture::new(world, at, &view);
    // Deploys are drawn without consumers, so only the note can show what has happened to one.
    let news = own
        .note_on_new_action()
        .filter(|_| shows_deploys && world.observer.latest_action != Some(Action::Deploy));
    let note = news.map(|it| it.text).or(winner).or_else(|| note(&own, shows_deploys));
    let note_row = sketch.note_row(2).only_if(note.is_some());
    let title_height = line + sketch.space.small;
    let advice_height = if shows_deploys { line + sketch.space.small } else { 0.0 };
    let gap = if shows_deploys { sketch.space.medium } else { sketch.space.large };

    let [panels, axis, note_area] =
        sketch.stage().rows(0.0, [Track::rest(), sketch.lines(1), note_row]);
    let panels = panels.grid(1, runs.len(), gap);
    let lanes_height = panels.cell(0).h - title_height - advice_height - MARKS_HEIGHT * sketch.em;
    if shows_deploys && lanes_height < LOWEST_LANES * sketch.em {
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
        let seats_width =
            picture.seats_width(sketch, body.w / 6.0, body.h).max(CONSUMERS_WIDTH * sketch.em);
        let [consumers, partitions, plot] = body.columns(
            sketch.space.large,
            [
                Track::fixed(seats_width).only_if(has_logs),
                Track::share(0.7).only_if(has_logs),
                Track::rest(),
            ],
        );
        if has_logs {
            let seats = picture.seats(sketch, consumers);
            let logs = picture.logs(sketch, partitions);
            picture.draw_partitions(sketch, partitions, &logs, &seats);
            picture.draw_consumers(sketch, &seats);
        }
        let (_, plot) = plot.split_top(MARKS_HEIGHT * sketch.em);
        let scale = picture.time_scale(plot);
        picture.draw_lanes(sketch, scale, None);
        picture.draw_rebalances(sketch, scale, 0);
        picture.draw_now(sketch, scale);
        let stop = picture.mark_producers_stop(sketch, scale, picture.rows.len());
        if index + 1 == runs.len() {
            if let Some(mark) = stop {
                let words = Text::new(PRODUCERS_STOPPED).small();
                let on_axis = Point::new(mark.middle().x, axis.middle().y);
                let room = sketch.inside(Area::around(on_axis, sketch.width_of(&words), line));
                sketch.label(words, Place::at(room.middle()));
            }
            sketch.time_axis(scale);
        }
    }
}

/// The form for a low picture. The results stay; the note goes first, and then the advice.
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
    if let Some(note) = note.filter(|_| !note_area.is_empty()) {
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
    /// The run's name and its costs. Between them stands how far a deploy has come, or else what
    /// the name means.
    fn draw_title(&self, sketch: &mut Sketch, variant: &Variant, title: Area) {
        let is_phone = sketch.size == Size::Phone;
        let name = Text::heading(variant.name).bold();
        let (_, mut rest) = title.split_left(sketch.width_of(&name) + sketch.space.large);
        sketch.label(name.important(), Place::left_in(title));
        let progress = self.world.deploy.progress();
        if let Some(done) = &progress {
            let words = if sketch.size == Size::Desk {
                format!("unfinished: {done} done")
            } else {
                format!("{done} done")
            };
            let words = Text::name(&words).small();
            let (room, after) = rest.split_left(sketch.width_of(&words) + sketch.space.small);
            sketch.label(words.important(), Place::left_in(room));
            rest = after;
        }
        let [longest, total, rebalances] = self.costs();
        let mut words = match self.world.measured_longest_pause().map(length) {
            Some(real) if is_phone => longest.then(Text::new(&format!("(real: {real})")).small()),
            Some(real) => longest.then(Text::new(&format!("(real Kafka: {real})")).small()),
            None => longest,
        };
        for more in [total, rebalances] {
            let longer = words.clone().then(Text::soft("·").optional()).then(more);
            if is_phone || sketch.width_of(&longer) > rest.w {
                break;
            }
            words = longer;
        }
        sketch.label(words.important(), Place::right_in(rest));
        if progress.is_none() && !variant.meaning.is_empty() {
            sketch.label(Text::soft(variant.meaning).optional(), Place::left_in(rest));
        }
    }

    /// How long the consumer that joined last has waited for its first partition.
    fn draw_newcomers_wait(&self, sketch: &mut Sketch, title: Area) {
        let Some((who, rebalance)) =
            self.world.consumers().last().zip(self.world.observer.rebalances.last())
        else {
            return;
        };
        let holds = self.rows.iter().flat_map(|(_, partition)| partition.history.holds.iter());
        let first_read =
            holds.filter(|it| it.holder.reader() == Some(who.id)).map(|it| it.from).min();
        let name = self.consumer_name(who.id);
        let words = match first_read {
            Some(from) => {
                format!("{name} reads after {}", length(from.saturating_sub(rebalance.began)))
            }
            None => format!("{name} waits"),
        };
        sketch.label(Text::name(&words).ink(colour_of(who.id)), Place::right_in(title));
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
}

/// A warning about the traffic, or else what the protocol does to deploys.
fn note(picture: &Picture, shows_deploys: bool) -> Option<Text> {
    if let Some(warning) = picture.on_stopped_producers() {
        return Some(warning.text);
    }
    if let Some(overload) = picture.world.overload() {
        return Some(overload_text("The lag grows, even without a pause.", overload));
    }
    shows_deploys.then(|| protocol_note(picture.world.settings()))
}

/// Names the run whose pauses add up to the least, once its deploy is done. The other sums can only
/// grow.
fn winner_note(world: &World, at: Micros) -> Option<Text> {
    let (variant, run) =
        world.side_by_side().into_iter().min_by_key(|(_, run)| run.pauses(0, at).total)?;
    run.deploy.ended?;
    let detail = format!("Its pauses add up to {}.", length(run.pauses(0, at).total));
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
