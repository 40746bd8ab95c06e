//! Draws how events ("views" of a video) are counted in windows of time.
//!
//! Each view is a mark in a plot, with its arrival time to the right and the time at which it
//! happened upwards. The watermark, the job's guess of how far event time has got, is a rising
//! staircase ("stairs"). Each window is a horizontal band, which ends where the stairs reach its
//! top: there the window closes, and a tag shows its count. Late views have a ring.
//!
//! When the job counts by arrival time, there is no watermark, and windows are vertical strips.

use super::plot::Plot;
use super::{Extra, add_subject, dragging, draw_batch_count, draw_mark, hollow, window_note};
use crate::model::Ms;
use crate::model::windows::{Assigner, Fate, Pane, Window};
use crate::settings::{Shape, ms};
use crate::subjects::SubjectKind;
use crate::subjects::{WATERMARK, nth};
use crate::workload::{END_MS, SPAN_MS};
use crate::world::World;
use crate::world::windowing::{Stairs, Windowing, span};
use draw::scene::{Ink, Token};
use explainer::View;
use sim::{MS, Micros};
use sketch::sizes::{HAIRLINE, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, faded, hue, tint};

const MARK_RADIUS: Em = Em(0.46);
const BESIDE_DIAGONAL: Em = Em(2.0);
const SMALL_MARK_RADIUS: Em = Em(0.35);
const KNOB_RADIUS: Em = Em(0.42);
const COUNT_ARROW: Em = Em(0.9);
/// The longer arrow to a count, which reaches past late views that are in the way.
const LONG_COUNT_ARROW: Em = Em(4.5);
const BRACKET_WIDTH: Em = Em(0.45);
const NAME_GAP: Em = Em(0.85);
/// More views than this are drawn smaller.
const FEW_VIEWS: usize = 40;
/// With more windows than this, a count may be left out.
const FEW_WINDOWS: usize = 5;
/// The radius of a late view's ring, in radii of its mark.
const RING: f32 = 1.75;
const BAND_ALPHA: u8 = 26;
/// The ink of the watermark, so that a view on it leaves the line crisp.
const VIEW_IN_CROWD: Ink = Ink::with_alpha(Token::Ink, 70);
const PARTITION_COLOURS: [Token; 2] = [Token::Sky, Token::Gold];

struct Picture<'a> {
    sketch: &'a mut Sketch,
    run: &'a Windowing,
    plot: &'a Plot,
    now: Ms,
    /// Every closed or open window, with its latest count.
    panes: Vec<Pane>,
    /// The radius of a view's mark.
    radius: f32,
    hides_counts: bool,
}

pub fn draw(sketch: &mut Sketch, world: &World, run: &Windowing, at: Micros, view: &View) {
    let plot = &Plot::new(sketch, view, run.now);
    let dragged = view.drag.and_then(|drag| dragging::preview(run, plot, drag));
    let run = dragged.as_ref().unwrap_or(run);

    let full_size = if sketch.size == Size::Phone { SMALL_MARK_RADIUS } else { MARK_RADIUS };
    let radius = full_size * sketch.em;
    let radius = if run.views.len() > FEW_VIEWS { radius / 2.0 } else { radius };
    plot.draw_axes(sketch, world.second_ms);
    let hides_counts = view.parts.has(Extra::HideCounts);
    let mut picture = Picture {
        sketch,
        run,
        plot,
        now: ((at / MS) as Ms).min(END_MS),
        panes: run.panes(),
        radius,
        hides_counts,
    };
    if run.settings.has_watermark() {
        picture.draw_bands();
        picture.draw_counts();
        picture.draw_watermarks();
    } else {
        picture.draw_arrival_windows();
    }

    picture.draw_guides();
    picture.draw_views();
    if run.settings.has_watermark() {
        picture.name_watermarks();
    }
    if !plot.batch.is_empty() {
        picture.draw_batch();
    }
    let rim = if run.settings.has_watermark() { RING * radius } else { radius };
    window_note::draw(sketch, run, plot, rim + THICK);
}

impl Picture<'_> {
    /// The number of the latest window that begins at or before a time, for its colour and shape.
    fn identity(&self, time: Ms) -> usize {
        const COLOURS_AND_SHAPES: Ms = 12;
        match self.run.settings.assigner() {
            Assigner::Sliding { slide, .. } => {
                time.div_euclid(slide).rem_euclid(COLOURS_AND_SHAPES) as usize
            }
            Assigner::Sessions { .. } => {
                self.panes.iter().filter(|pane| pane.window.end <= time).count()
            }
        }
    }

    fn colour(&self, window: Window) -> Token {
        hue(self.identity(window.start))
    }

    fn is_phone(&self) -> bool {
        self.sketch.size == Size::Phone
    }

    fn has_many_views(&self) -> bool {
        self.run.views.len() > FEW_VIEWS
    }

    fn draw_bands(&mut self) {
        let run = self.run;
        for Pane { window, .. } in self.panes.clone() {
            let colour = self.colour(window);
            let closed = run.reached(window.end).unwrap_or(self.now);
            let band = self.plot.band(window, 0, closed).padded(0.0, 1.0);
            let alpha =
                if run.settings.shape == Shape::Sliding { BAND_ALPHA / 2 } else { BAND_ALPHA };
            self.sketch.rect(band, 0.0, Style::filled(Ink::with_alpha(colour, alpha)));

            // A paler band goes on while the closed window is kept for late views.
            let forgotten = run.reached(window.end + ms(run.settings.lateness)).unwrap_or(self.now);
            if forgotten > closed {
                let kept = self.plot.band(window, closed, forgotten).padded(0.0, 1.0);
                self.sketch.rect(kept, 0.0, Style::filled(Ink::with_alpha(colour, BAND_ALPHA / 2)));
            }

            let is_latest = self.panes.iter().all(|pane| pane.window.end <= window.end);
            if let Assigner::Sliding { size, slide } = run.settings.assigner()
                && slide < size
            {
                // Overlapping windows get brackets side by side, in place of names.
                let lanes = (size + slide - 1) / slide;
                let lane = (window.start / slide).rem_euclid(lanes);
                self.draw_bracket(band, lane, colour);
            } else if is_latest || !self.is_phone() {
                self.name_band(window, band);
            }
        }
    }

    /// An upright bar at the left of a band. `lane` counts the bars from the axis.
    fn draw_bracket(&mut self, band: Area, lane: i64, colour: Token) {
        let em = self.sketch.em;
        let bracket = band.left_part(BRACKET_WIDTH * em);
        let offset = (lane as f32 + 0.5) * (bracket.w + self.sketch.space.tiny);
        self.sketch.rect(bracket.moved(offset, 0.0), em, Style::filled(colour));
    }

    fn name_band(&mut self, window: Window, band: Area) {
        let noun = if self.run.settings.shape == Shape::Session { "session " } else { "window " };
        let name = Text::name(&format!("{noun}{}", span(window)))
            .or(&span(window))
            .small()
            .ink(self.colour(window));
        // No view of this window lies to the left of the diagonal, unless its clock is wrong.
        let diagonal = self.plot.times_at(band.top_left().down(self.sketch.em)).happened;
        let free = band.left_part(band.w.min(self.plot.at(diagonal, 0).x - band.x));
        self.sketch.label(
            name.optional(),
            Place::aligned_in(free.padded(self.sketch.space.small, 1.0), 0.0, 0.05),
        );
    }

    fn draw_arrival_windows(&mut self) {
        for Pane { window, count } in self.panes.clone() {
            let whole = Window { start: 0, end: SPAN_MS };
            let strip =
                self.plot.band(whole, window.start, window.end.min(self.now)).padded(1.0, 0.0);
            let colour = self.colour(window);
            self.sketch.rect(strip, 0.0, Style::filled(Ink::with_alpha(colour, BAND_ALPHA)));
            let is_closed = window.end <= self.run.now || self.run.is_done();
            let text = self.count_tag(
                count,
                if is_closed { Look::Solid(colour) } else { Look::Ghost(colour) },
            );
            let room = self
                .plot
                .band(whole, window.start, window.end)
                .padded(0.0, self.sketch.space.small);
            // Views gather near the diagonal, so early strips are free at the top (0.0), and late
            // ones at the bottom (1.0).
            let end_without_views =
                if window.start + window.end < SPAN_MS * 3 / 2 { 0.0 } else { 1.0 };
            self.sketch.label(text, Place::aligned_in(room, 0.5, end_without_views));
        }
    }

    /// The tag with a window's count. `look` is `Ghost` for an open window, `Solid` for the latest
    /// count of a closed one, and `Tinted` for a count that has been replaced.
    fn count_tag(&self, count: u32, look: Look) -> Text {
        let number = count.to_string();
        let has_watermark = self.run.settings.has_watermark();
        let lacks_room =
            self.is_phone() && (self.run.count_of(Fate::Dropped) > 1 || !has_watermark);
        let words = match look {
            Look::Tinted(_) => number.clone(),
            Look::Solid(_) if lacks_room => number.clone(),
            Look::Ghost(_) if self.is_phone() && has_watermark => "open".into(),
            Look::Ghost(_) => format!("{count} so far"),
            _ => format!("count {count}"),
        };

        let is_crowded = self.panes.len() > FEW_WINDOWS || self.run.views.len() > FEW_VIEWS;
        Text::tag(&words, look)
            .or(if matches!(look, Look::Ghost(_)) { "open" } else { "" })
            .or(&number)
            .optional_if(is_crowded || self.run.settings.window_shape() == Shape::Sliding)
    }

    /// Draws the counts from the newest to the oldest, because earlier labels get the best places.
    fn draw_counts(&mut self) {
        let run = self.run;
        let note_needs_room = run.is_silent() && self.plot.limits.arrived < END_MS;
        if !note_needs_room {
            for pane in run.counter.open() {
                self.draw_count(pane, self.now, Look::Ghost(self.colour(pane.window)));
            }
        }

        for sent in run.sent.iter().rev() {
            let colour = self.colour(sent.pane.window);
            let edge = self.plot.band(sent.pane.window, sent.at, sent.at).padded(0.0, 1.0);
            self.sketch.line(edge.top_left(), edge.bottom_left(), Style::line(colour, THICK));
            let look = if self.panes.contains(&sent.pane) {
                Look::Solid(colour)
            } else {
                Look::Tinted(colour)
            };
            self.draw_count(sent.pane, sent.at, look);
        }
    }

    /// Puts a count to the right of its band at the moment `at`, with an arrow if it has been sent.
    fn draw_count(&mut self, pane: Pane, at: Ms, look: Look) {
        if self.hides_counts {
            return;
        }
        let em = self.sketch.em;
        let edge = self.plot.band(pane.window, at, at);

        // A place `arrow` away from the edge, and `share` of the way down from the band's top.
        let beside = |share: f32, arrow: Em| {
            let start = edge.point(0.0, share).right(arrow * em);
            let width = (self.plot.room.right() - start.x).max(0.0);
            let row = Area::around(start.right(width / 2.0), width, PILL_HEIGHT * em + 2.0);
            Place::left_in(row.moved_into(self.plot.room))
        };
        let is_open = matches!(look, Look::Ghost(_));

        // The name of the stairs and the note need the rest of the band.
        let height = if (is_open && self.plot.limits.arrived == END_MS) || self.run.is_silent() {
            0.17
        } else {
            0.7
        };
        let column = |arrow| beside(height, arrow).or(beside(0.85, arrow)).or(beside(0.25, arrow));
        let place =
            column(COUNT_ARROW).or(beside(0.1, LONG_COUNT_ARROW)).or(column(LONG_COUNT_ARROW));
        let text = self.count_tag(pane.count, look);
        let text = if self.panes.contains(&pane) { text } else { text.optional() };
        self.sketch.label_then(text, place, move |sketch, pill| {
            if !is_open && let Some(pill) = pill {
                let tip = pill.left_middle();
                let neck = tip.left(COUNT_ARROW * em);
                let style = Style::line(look.colour(), THIN);
                if neck.x > edge.x + THICK {
                    sketch.line_behind_labels(Point { x: edge.x, ..tip }, neck, style);
                }
                sketch.arrow(neck, tip, style);
            }
        });
    }

    fn stairs(&self, stairs: &Stairs) -> Path {
        Path::through(self.plot.corners(stairs, self.now))
    }

    fn draw_watermarks(&mut self) {
        let run = self.run;
        if run.settings.partitions > 1 {
            for (stairs, colour) in run.partition_stairs.iter().zip(PARTITION_COLOURS) {
                self.sketch.path(&self.stairs(stairs), partition_style(colour));
            }
        }
        let knob = self.plot.at(self.now, run.watermarks.combined);
        let radius = KNOB_RADIUS * self.sketch.em;
        add_subject(self.sketch, Area::of_disc(knob, radius), WATERMARK);
        let width = if self.sketch.is_lit(WATERMARK) { 2.0 * THICK } else { THICK };
        self.sketch.path(&self.stairs(&run.stairs), Style::line(Token::Ink, width));
        self.sketch.circle(knob, radius, Style::filled(Token::Ink).outlined(Token::Card, THIN));
    }

    /// The dashed diagonal, on which a view without any delay would lie.
    fn draw_guides(&mut self) {
        let plot = self.plot;
        let top = self.plot.limits.happened.min(self.now);
        self.sketch.line_behind_labels(
            plot.at(0, 0),
            plot.at(top, top),
            Style::line(faded(Token::Soft), HAIRLINE).dashed(),
        );
        if self.sketch.size != Size::Phone && top > SPAN_MS / 2 {
            let on_diagonal = plot.at(top * 7 / 8, top * 7 / 8);
            self.sketch.label(
                Text::soft("no delay").optional(),
                Place::ending_at(on_diagonal.left(BESIDE_DIAGONAL * self.sketch.em)),
            );
        }
    }

    fn draw_views(&mut self) {
        for (index, view) in self.run.views.iter().enumerate() {
            let Some(at) = self.plot.of_view(*view, self.now) else { continue };
            let identity = self.identity(view.happened);
            let fate = self.run.fate(index);
            let subject = nth(SubjectKind::View, index);
            let colour = hue(identity);
            let area = Area::of_disc(at, self.radius);
            add_subject(self.sketch, area, subject);
            let is_unusual = fate.is_some_and(|fate| fate != Fate::OnTime);
            self.sketch.keep_clear(if is_unusual { area.scaled(RING) } else { area });
            if self.has_many_views() && fate == Some(Fate::Dropped) {
                self.sketch.circle(at, self.radius, Style::filled(Token::Red));
                continue;
            }

            // A line from the diagonal to the mark shows the view's delay.
            let is_under_way = fate.is_none();
            if is_under_way || self.sketch.is_lit(subject) || !self.run.settings.has_watermark() {
                self.sketch.line(
                    self.plot.at(view.happened, view.happened),
                    at,
                    Style::line(faded(colour), THIN),
                );
            }

            if let Some(fate) = fate.filter(|fate| matches!(fate, Fate::Corrects | Fate::Dropped)) {
                let ring = ring(if fate == Fate::Dropped { Token::Red } else { colour });
                self.sketch.circle(at, RING * self.radius, Style::filled(Token::Card));
                self.sketch.circle(at, RING * self.radius, ring);
            }

            let fill = if self.has_many_views() { VIEW_IN_CROWD } else { colour.into() };
            let style = if is_under_way { hollow(colour) } else { Style::filled(fill) };
            draw_mark(self.sketch, at, self.radius, identity, style);
        }
    }

    fn name_watermarks(&mut self) {
        let run = self.run;
        if !run.is_silent() {
            self.name_stairs(&run.stairs, "watermark", Token::Ink);
        }

        if run.settings.partitions > 1 {
            let named = if run.is_silent() { 1 } else { 2 };
            let names = ["partition 1", "partition 2"].into_iter().take(named);
            for ((stairs, colour), name) in
                run.partition_stairs.iter().zip(PARTITION_COLOURS).zip(names)
            {
                self.name_stairs(stairs, name, colour);
            }
        }
    }

    /// Labels a watermark at the first free place: beside its end, below its end, at the foot of a
    /// step (the highest first), or above its end.
    fn name_stairs(&mut self, stairs: &Stairs, name: &str, colour: Token) {
        let corners = self.plot.corners(stairs, self.now);
        let Some(&end) = corners.last() else { return };
        let gap = NAME_GAP * self.sketch.em;
        let text = Text::name(name).small().ink(colour).optional();

        let mut places = Vec::new();
        if end.x + gap + self.sketch.width_of(&text) < self.plot.room.right() {
            places.push(Place::starting_at(end.right(gap)));
        }
        if !self.run.is_silent() && !self.run.is_done() {
            places.push(Place::starting_at(end.right(THIN).down(gap + THICK)));
        }
        if !self.has_many_views() {
            let floor = self.plot.field.bottom() - 2.0 * gap;
            // After the origin, the corners alternate between the foot and the top of a step.
            let feet = corners.iter().skip(1).step_by(2);
            let skipped = if self.run.is_silent() { corners.len() / 5 } else { 1 };
            for foot in feet.rev().skip(skipped).filter(|foot| foot.y < floor) {
                places.push(Place::starting_at(foot.right(gap / 2.0).down(gap / 2.0)));
            }
        }
        places.push(Place::at(end.up(gap + THICK)));

        if let Some(place) = places.into_iter().reduce(Place::or) {
            self.sketch.label(text, place);
        }
    }

    /// The column at the right, which compares each window with a batch job's count.
    fn draw_batch(&mut self) {
        let column = self.plot.batch;
        self.sketch
            .label(Text::name("Batch").small(), Place::inside(column.in_row(self.plot.heading)));

        for pane in self.run.batch() {
            let is_open = self.run.counter.open().any(|open| open.window.end == pane.window.end);
            let agrees = if is_open { None } else { Some(self.panes.contains(&pane)) };
            let cell = column.in_row(self.plot.band(pane.window, 0, 0)).padded(0.0, 1.0);
            let ground = Style::filled(Ink::with_alpha(self.colour(pane.window), BAND_ALPHA));
            self.sketch.rect(cell, self.sketch.space.small, ground);
            draw_batch_count(self.sketch, cell, pane.count, agrees);
        }
    }
}

fn ring(colour: Token) -> Style {
    Style::filled(tint(colour)).outlined(colour, MEDIUM)
}

/// Wider than the job's watermark, which always lies on one of them.
fn partition_style(colour: Token) -> Style {
    Style::line(Ink::with_alpha(colour, 150), 2.5 * THICK)
}
