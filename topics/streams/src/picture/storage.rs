//! The log of raw views, the counts that jobs make of it, and the page that adds them up. Each
//! window is a column.
//!
//! From top to bottom: a note, the log with a mark for each view of the video, the stream job's
//! counts, the counts of the batch job or replay, and the video's web page with the total. The
//! names of the rows are at the left.

use super::{add_handle, add_subject, draw_mark, draw_note};
use crate::actions::{deploy_button, replay_button};
use crate::model::storage::{
    Keep, Origin, Replay, STEPS, Storage, WINDOW_STEPS, WINDOWS, steps_of,
};
use crate::subjects::{JOB, LOG, PAGE};

use draw::scene::{Ink, Token};
use explainer::words::count;
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM};
use sketch::{
    Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, faded, hue, tint,
};

const NAMES_WIDTH: Em = Em(6.8);
const PHONE_NAMES_WIDTH: Em = Em(4.2);
const TABLE_HEIGHT: Em = Em(3.4);
const PAGE_HEIGHT: Em = Em(3.8);
const PAGE_WIDTH: Em = Em(24.0);
const GEAR_RADIUS: Em = Em(1.0);
/// The width of a count, as a share of its column.
const COUNT_WIDTH: f32 = 0.56;
/// The radius of a view's mark, as a share of its place in the log.
const MARK_SHARE: f32 = 0.36;
const PLAY_SIGN: [(f32, f32); 3] = [(0.4, 0.28), (0.66, 0.5), (0.4, 0.72)];

struct Picture<'a> {
    sketch: &'a mut Sketch,
    storage: &'a Storage,
    names: Area,
    log: Area,
    stream: Area,
    recount: Area,
    /// The room in which the page's reads come together.
    reads: Area,
    page: Area,
}

/// The two sentences above the picture, and the point that they refer to.
struct Note {
    head: &'static str,
    text: &'static str,
    target: Point,
}

pub fn draw(sketch: &mut Sketch, storage: &Storage) {
    let em = sketch.em;
    let [note, body] = sketch.stage().rows(em, [sketch.note_row(1), Track::rest()]);
    let names = if sketch.size == Size::Phone { PHONE_NAMES_WIDTH } else { NAMES_WIDTH };
    let (names, body) = body.split_left(names * em);
    let table = |is_there| Track::rest().at_most(TABLE_HEIGHT * em).only_if(is_there);
    let tracks = [
        Track::share(3.0),
        Track::share(0.5),
        table(storage.keep != Keep::Raw),
        table(matches!(storage.keep, Keep::Lambda | Keep::Kappa)),
        Track::share(0.6),
        Track::fixed((PAGE_HEIGHT * em).min(body.h / 6.0)),
    ];

    let [log, _, stream, recount, reads, page] = body.rows(sketch.space.medium, tracks);
    let page = page.narrowed_to(PAGE_WIDTH * em);
    let mut picture = Picture { sketch, storage, names, log, stream, recount, reads, page };
    picture.draw_reads();
    picture.draw_log();
    picture.draw_jobs();
    picture.draw_page();
    let Note { head, text, target } = picture.note();
    draw_note(sketch, note, head, text, Some(target));
}

impl Picture<'_> {
    fn row(&self, origin: Origin) -> Area {
        match origin {
            Origin::Log => self.log,
            Origin::Stream => self.stream,
            Origin::Recount => self.recount,
        }
    }

    fn cell(&self, origin: Origin, window: usize) -> Area {
        let cell = self.row(origin).column(window, WINDOWS).padded(self.sketch.space.tiny, 0.0);
        if origin == Origin::Log { cell } else { cell.narrowed_to(COUNT_WIDTH * cell.w) }
    }

    /// A band from the lower edge of one area to the upper edge of another.
    fn draw_funnel(&mut self, from: Area, to: Area, ink: Ink) {
        let left = Path::at(from.bottom_left()).sweep_upright_to(to.top_left());
        self.sketch.path(
            &left.line_to(to.top_right()).sweep_upright_to(from.bottom_right()).close(),
            Style::filled(ink),
        );
    }

    /// Draws what the page reads of each window: a wide band from the log for raw events, or a thin
    /// line from a stored count.
    fn draw_reads(&mut self) {
        for window in 0..WINDOWS {
            let Some((origin, views)) = self.storage.served(window) else { continue };
            let inner =
                |origin| self.cell(origin, window).padded(CARD_CORNER * self.sketch.em, 0.0);
            let log = inner(Origin::Log);
            let first = inner(Origin::Stream);
            let served = inner(origin);
            let colour = hue(window);
            let to = self.page.padded(self.sketch.em, 0.0).column(window, WINDOWS);
            if origin == Origin::Log {
                let share = views as f32 / self.most_views() as f32;
                self.draw_funnel(
                    log.narrowed_to(share * log.w),
                    to.narrowed_to(share * to.w),
                    faded(colour),
                );
                continue;
            }

            self.draw_funnel(log, first, tint(colour));
            self.sketch.rect(first.union(served), 0.0, Style::filled(tint(colour)));
            let line = Path::at(served.middle()).line_to(served.in_row(self.reads).top_middle());
            self.sketch.path(&line.sweep_upright_to(to.top_middle()), Style::line(colour, MEDIUM));
        }
    }

    /// The views of the fullest window of the whole run.
    fn most_views(&self) -> usize {
        self.storage
            .views
            .chunks(WINDOW_STEPS as usize)
            .map(|window| window.iter().sum::<u32>() as usize)
            .fold(1, usize::max)
    }

    fn draw_log(&mut self) {
        add_subject(self.sketch, self.log, LOG);
        let name = match self.storage.keep {
            Keep::Counts => Text::name("Views").over(Text::soft("not kept")),
            _ => Text::name("Log").over(Text::soft("raw events").or("events")),
        };
        self.sketch.label(name, Place::left_in(self.names.in_row(self.log)));
        for window in 0..WINDOWS {
            self.draw_window_in_log(window);
        }
    }

    /// A box with the window's span of time and its views, faded if the log does not keep them.
    fn draw_window_in_log(&mut self, window: usize) {
        let storage = self.storage;
        let em = self.sketch.em;
        let cell = self.cell(Origin::Log, window);
        let colour = hue(window);
        let is_kept = storage.is_in_log(window);
        let background = if is_kept {
            Style::filled(tint(colour))
        } else {
            Style::line(faded(Token::Soft), HAIRLINE).dashed()
        };
        self.sketch.rect(cell, CARD_CORNER * em, background);

        let (title, stacks) = cell.inset(self.sketch.space.small).split_top(LINE_HEIGHT * em);
        let std::ops::Range { start, end } = steps_of(window);
        let is_deleted = !is_kept && storage.keep != Keep::Counts;
        let span = if is_deleted {
            Text::soft(&format!("{start}–{end} deleted")).or("deleted")
        } else {
            Text::soft(&format!("{start} to {end} s")).or(&format!("{start}–{end}"))
        };
        self.sketch.label(span, Place::inside(title));

        let places = stacks.packed(self.most_views(), 1.0, 0.0);
        let style = if is_kept { Style::filled(colour) } else { Style::filled(faded(colour)) };
        for place in places.cells().take(storage.true_count(window) as usize) {
            let radius = MARK_SHARE * place.shorter_side();
            draw_mark(self.sketch, place.middle(), radius, window, style);
        }
    }

    fn draw_jobs(&mut self) {
        let storage = self.storage;
        if storage.keep == Keep::Raw {
            return;
        }

        let [stream, recount] = [self.stream, self.recount].map(|row| self.names.in_row(row));
        add_subject(self.sketch, stream.union(self.stream), JOB);
        add_handle(self.sketch, stream, deploy_button(storage));
        add_handle(self.sketch, recount, replay_button(storage));
        match storage.replay {
            Replay::CaughtUp => self.draw_job(Origin::Stream, "Old", None),
            _ => self.draw_job(Origin::Stream, "Stream", Some(storage.head())),
        }

        match (storage.keep, storage.replay) {
            (Keep::Lambda, _) => self.draw_job(Origin::Recount, "Batch", None),
            (Keep::Kappa, Replay::NotStarted) => self.draw_job(Origin::Recount, "New", None),
            (Keep::Kappa, Replay::At(step)) => self.draw_job(Origin::Recount, "New", Some(step)),
            (Keep::Kappa, Replay::CaughtUp) => {
                self.draw_job(Origin::Recount, "New", Some(storage.head()))
            }
            (Keep::Raw | Keep::Counts, _) => {}
        }
    }

    /// The point on the log's upper edge that corresponds to a step.
    fn in_log(&self, step: u32) -> Point {
        self.log.padded(self.sketch.space.medium, 0.0).point(step as f32 / STEPS as f32, 0.0)
    }

    /// A job's name and counts. `position` is where it reads the log, if it does so now.
    fn draw_job(&mut self, origin: Origin, name: &str, position: Option<u32>) {
        let storage = self.storage;
        let em = self.sketch.em;
        let row = self.row(origin);
        let ink = if storage.has_bug && position.is_some() { Token::Red } else { Token::Ink };
        let mut title = self.names.in_row(row);
        if self.sketch.size != Size::Phone {
            let look = if position.is_some() { Look::Tinted(ink) } else { Look::Plain };
            let turns = position.unwrap_or(0) as f32 / STEPS as f32;
            self.sketch.gear(
                title.left_middle().right(GEAR_RADIUS * em),
                GEAR_RADIUS * em,
                turns,
                look,
            );
            title = title.moved(2.0 * (GEAR_RADIUS * em) + self.sketch.space.small, 0.0);
        }

        self.sketch.label(
            Text::name(name).ink(ink).over(Text::soft("job").optional()),
            Place::left_in(title),
        );
        let table = if origin == Origin::Stream { storage.stream } else { storage.recount };
        for (window, views) in table.into_iter().enumerate() {
            let cell = self.cell(origin, window);
            let Some(views) = views else { continue };
            let is_read = storage.served(window).is_some_and(|(from, _)| from == origin);
            let look = if is_read { Look::Solid(hue(window)) } else { Look::Ghost(hue(window)) };
            self.sketch.card(cell, CARD_CORNER * em, look);
            self.sketch.label(
                Text::name(&views.to_string()).scaled(1.2).shrinking().ink(look.text()),
                Place::inside(cell),
            );
            if views > storage.true_count(window) {
                self.sketch.failure_badge(cell.top_left(), sketch::sizes::BADGE_RADIUS * em);
            }
        }
    }

    fn draw_page(&mut self) {
        let page = self.page;
        let storage = self.storage;
        add_subject(self.sketch, page, PAGE);
        self.sketch
            .label(Text::name("Page"), Place::ending_at(page.left_middle().left(self.sketch.em)));
        self.sketch.card(page, CARD_CORNER * self.sketch.em, Look::Plain);
        let (video, words) = page.inset(self.sketch.space.small).split_left(1.2 * page.h);
        self.sketch.rect(video, self.sketch.space.small, Style::filled(Token::Ink));
        self.sketch.path(&Path::in_area(video, &PLAY_SIGN).close(), Style::filled(Token::Card));

        let total = Text::name(&count(storage.shown_total(), "view")).scaled(1.25);
        let text = if storage.shown_total() == storage.true_total() {
            total.then(Text::soft(&format!("from {}", count(storage.rows_read(), "row"))))
        } else {
            total.ink(Token::Red).then(Text::soft(&format!("really {}", storage.true_total())))
        };
        self.sketch.label(text, Place::inside(words));
    }

    /// The note about what matters most at the moment.
    fn note(&self) -> Note {
        let storage = self.storage;
        let shown_wrongly = (0..WINDOWS).find(|&window| {
            storage.served(window).is_some_and(|(_, views)| views != storage.true_count(window))
        });
        let overcounted_by_stream =
            (0..WINDOWS).find(|&window| storage.stream[window] > Some(storage.true_count(window)));
        let above = |window| self.cell(Origin::Log, window).top_middle();
        let newest = above((storage.head().saturating_sub(1) / WINDOW_STEPS) as usize);

        let note = |head, text, target| Note { head, text, target };
        if let Replay::At(step) = storage.replay {
            let target = self.in_log(step);
            note("The new job has read up to here", "The page still uses the old counts.", target)
        } else if storage.has_bug {
            note("The job has a bug", "It counts every view twice.", newest)
        } else if let Some(window) = shown_wrongly {
            note("A bug counted these views twice", "The count is still too high.", above(window))
        } else if let Some(window) = overcounted_by_stream {
            note(
                "These views were counted anew",
                "The page uses the repaired count.",
                above(window),
            )
        } else if storage.keep == Keep::Raw {
            note("The page reads every single view", "It does so for each visitor.", newest)
        } else {
            note(
                "Each view adds 1 to its window’s count",
                "The page reads only the counts.",
                newest,
            )
        }
    }
}
