//! Draws the slow jobs, in the row below the web servers: a queue with envelopes, and the machines
//! that do the jobs as gears. A close-up adds a chart of a day's jobs, which shows how the queue
//! moves work from the peak into the quiet hours.

use super::machines::{Field, Machine};
use super::{Extra, JOBS, Picture};
use draw::motion::lerp;
use draw::scene::{Ink, Token};
use explainer::map::Component;
use explainer::words::count;
use sim::SECOND;
use sketch::sizes::{HAIRLINE, ICON, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Key, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, tint};

/// The queue's part of the row.
const QUEUE_SHARE: f32 = 0.4;
// In the layout's units.
const QUEUE_HEIGHT: f32 = 2.6;
const STREAM_WIDTH: f32 = 0.35;

const MAX_ENVELOPES: usize = 12;
/// An envelope's width, as a share of the queue's height.
const ENVELOPE_SHARE: f32 = 0.84;
const ENVELOPE_ASPECT: f32 = 1.35;
const MAX_GEAR_SIZE: Em = Em(3.4);
// Radii, as shares of a cell's width.
const GEAR_RADIUS: f32 = 0.47;
const SAVED_GEAR_RADIUS: f32 = 0.38;
const HUB_RADIUS: f32 = 0.16;

/// The busiest moment, as a share of the day.
const PEAK_TIME: f32 = 0.45;
const KEY_DASH: Em = Em(0.9);
const DONE_JOBS: Ink = Ink::with_alpha(JOBS, 170);
const WAITING_JOBS: Ink = Ink::with_alpha(JOBS, 70);

/// The jobs at a time of the day, as a share of those at the peak: a bell on a floor, whose average
/// over the day is 1 divided by the peak factor.
fn demand(time: f32, peak: f32) -> f32 {
    const ROOT_OF_PI: f32 = 1.77;
    // The area under the bell is its height × `spread` × √π, which makes up the rest of the
    // average.
    let floor = (0.3 / peak).max(2.0 / peak - 1.0);
    let spread = ((1.0 / peak - floor) / (1.0 - floor).max(0.01) / ROOT_OF_PI).max(0.02);
    let from_peak = (time - PEAK_TIME) / spread;
    floor + (1.0 - floor) * libm::expf(-from_peak * from_peak)
}

impl Picture<'_> {
    pub(super) fn draw_slow_jobs(&mut self, web: Area) {
        if !self.layout.shows(Extra::Jobs) {
            return;
        }
        let space = self.sketch.space;
        let is_close_up = !self.layout.is_overview;
        let has_queue = self.has(Component::Queue);
        let columns = self.layout.web.union(self.layout.databases);
        let row = columns.in_row(self.layout.jobs.inset(space.small));
        if !is_close_up && !has_queue {
            return self.draw_empty_place(Component::Queue, self.layout.web.in_row(row));
        }

        // Without a queue, web servers do the jobs, and there must be enough of them for the peak.
        let at_peak = libm::ceilf(self.value("for_jobs")) as usize;
        let working = if has_queue { self.value("workers") as usize } else { at_peak };
        let name = if has_queue {
            Text::name(&count(working, "worker")).or(&self.format_count("workers"))
        } else {
            Text::name(&format!("{working} of the web servers")).or(&count(working, "server"))
        };

        let [queue, room, beside] = self.divide_job_row(row, &name);
        let shown = if is_close_up { at_peak.max(working) } else { working };
        let field = Field::new(room, shown, 1.0, MAX_GEAR_SIZE * self.em);

        let flows = !self.world.is_down(Component::Web) && working > 0;
        let workers = field.grid.area.left_middle();
        self.draw_stream_from_web(
            web,
            if has_queue { queue.left_middle() } else { workers },
            flows,
        );
        if has_queue {
            let to_workers = Path::through([queue.right_middle(), workers]);
            self.draw_stream_if(flows, &to_workers, STREAM_WIDTH * self.layout.unit, JOBS);
            self.draw_queue(queue);
        }
        self.draw_workers(field, working);

        if !is_close_up {
            let place = Place::starting_at(beside.left_middle()).within(beside.w);
            return self.sketch.label(name.shrinking(), place);
        }
        let detail = if has_queue {
            Text::soft("do slow jobs all day").or("all day")
        } else {
            Text::soft("do slow jobs at the peak").or("do slow jobs")
        };
        self.caption_under(field.grid.area.bottom_middle(), room.w, name, detail);

        let left_of_site = self.layout.users.union(self.layout.internet);
        let day = left_of_site.in_row(self.layout.jobs.union(self.layout.footer));
        self.draw_day_of_jobs(day.left_part(day.w - space.small), working);
    }

    /// The areas of the queue, of the workers, and of the workers' `name` beside them. In a
    /// close-up, the last is empty, because names go below.
    fn divide_job_row(&self, row: Area, name: &Text) -> [Area; 3] {
        let gap = self.sketch.space.medium;
        let is_close_up = !self.layout.is_overview;
        let [row, _] = row.rows(0.0, [Track::rest(), self.sketch.lines(2).only_if(is_close_up)]);

        let least_queue = if is_close_up { 0.0 } else { self.named_queue_width() };
        let tracks = [
            Track::share(QUEUE_SHARE).at_least(least_queue),
            Track::share(1.0 - QUEUE_SHARE),
            Track::fixed(self.sketch.width_of(name)).only_if(!is_close_up),
        ];
        let [queue, workers, beside] = row.columns(gap, tracks);
        let height =
            (QUEUE_HEIGHT * self.layout.unit).min(queue.h - gap).max(LINE_HEIGHT * self.em);
        [Area::around(queue.middle(), queue.w - gap, height), workers, beside]
    }

    /// The stream leaves the web servers on their left, and passes their caption.
    fn draw_stream_from_web(&mut self, web: Area, end: Point, flows: bool) {
        let width = STREAM_WIDTH * self.layout.unit;
        let start = web.bottom_left().up(width);
        let x = self.layout.web.x - self.em / 2.0;
        let route = Path::rounded(&[start, Point { x, ..start }, Point { x, ..end }, end], self.em);
        self.draw_stream_if(flows, &route, width, JOBS);
    }

    /// The width of a queue that holds its name and one job.
    fn named_queue_width(&self) -> f32 {
        self.sketch.width_of(&queue_name()) + ICON * self.em + self.sketch.space.large
    }

    fn draw_queue(&mut self, area: Area) {
        self.mark_subject(Component::Queue, area);
        self.sketch.pipe(&Path::through([area.left_middle(), area.right_middle()]), area.h);
        let mut waiting = area;
        if self.layout.is_overview {
            let name;
            (name, waiting) =
                area.split_left(self.sketch.width_of(&queue_name()) + self.sketch.space.medium);
            self.sketch.label(queue_name(), Place::inside(name));
            self.set_note_target(Component::Queue, area.top_right());
        } else {
            self.sketch.label(queue_name().scaled(1.0), Place::below(area));
            self.set_note_target(Component::Queue, area.bottom_right());
        }
        let look =
            if self.world.is_down(Component::Queue) { Look::Down } else { Look::Tinted(JOBS) };
        let jobs = ((waiting.w / area.h.max(1.0)) as usize).min(MAX_ENVELOPES);
        for cell in (0..jobs).map(|index| waiting.column(index, jobs)) {
            self.sketch.envelope(
                cell.narrowed_to(ENVELOPE_SHARE * area.h).fitted(ENVELOPE_ASPECT),
                look,
                "",
            );
        }
    }

    /// The first `working` cells are turning gears. The others are machines that the queue has
    /// saved.
    fn draw_workers(&mut self, field: Field, working: usize) {
        const MAX_GEARS: usize = 24;
        const MIN_GEAR_SIZE_PX: f32 = 10.5;
        const TURN: u64 = 12 * SECOND;
        if self.has(Component::Workers) {
            self.mark_subject(Component::Workers, field.grid.area);
        }
        self.set_note_target(
            Component::Workers,
            field.grid.at(0, field.grid.rows - 1).left_middle(),
        );
        let is_down = self.world.is_down(Component::Web);
        if field.count > MAX_GEARS || field.grid.cell(0).w < MIN_GEAR_SIZE_PX {
            let busy = Field { count: working.min(field.count), ..field };
            return self
                .draw_tiles(busy, Machine { colour: JOBS, load: (!is_down).then_some(1.0) });
        }
        for (index, cell) in field.cells().enumerate() {
            if index < working && !is_down {
                let turns = (self.at % TURN) as f32 / TURN as f32;
                self.sketch.gear(cell.middle(), GEAR_RADIUS * cell.w, turns, Look::Solid(JOBS));
                self.sketch.circle(cell.middle(), HUB_RADIUS * cell.w, Style::filled(Token::Card));
            } else {
                self.sketch.gear(
                    cell.middle(),
                    SAVED_GEAR_RADIUS * cell.w,
                    0.0,
                    Look::Ghost(Token::Soft),
                );
            }
        }
    }

    /// A day’s jobs as a hill, and the machines as a line. Jobs above the line wait, and fill the
    /// quiet hours.
    fn draw_day_of_jobs(&mut self, area: Area, machines: usize) {
        const STEPS: u32 = 40;
        let line_of_text = self.sketch.lines(1);
        let [key, plot, axis] =
            area.rows(self.sketch.space.tiny, [line_of_text, Track::rest(), line_of_text]);
        if plot.h < self.em || machines == 0 {
            return;
        }
        // With a queue, the machines need only handle the average. The line sinks there when it is
        // added.
        let peak = self.value("peak");
        let has_queue = self.has(Component::Queue);
        let was_queued =
            self.world.before.as_ref().is_none_or(|before| before.system.has(Component::Queue));
        let queued = if was_queued { 1.0 } else { self.progress };
        let capacity = if has_queue { lerp(1.0, 1.0 / peak, queued) } else { 1.0 };
        let point = |time: f32, height: f32| plot.point(time, 1.0 - height);
        let hill_between = |low: f32, high: f32| {
            let times = (0..=STEPS).map(|step| step as f32 / STEPS as f32);
            let top = times.map(|time| point(time, demand(time, peak).max(low).min(high)));
            Path::through(top).line_to(point(1.0, low)).line_to(point(0.0, low)).close()
        };
        let served = plot.bottom_part(capacity * plot.h);
        if has_queue {
            self.sketch.rect(served, 0.0, Style::filled(tint(JOBS)));
            self.sketch.path(&hill_between(capacity, 1.0), Style::filled(WAITING_JOBS));
            self.draw_wait_arrow(plot, served);
        }
        self.sketch.path(&hill_between(0.0, capacity), Style::filled(DONE_JOBS));
        let limit = Style::line(Token::Ink, THIN).dashed();
        self.sketch.line(served.top_left(), served.top_right(), limit);
        self.sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
        let words = Text::new(&count(machines, "machine")).or(&machines.to_string()).small();
        let dash = move |sketch: &mut Sketch, sign: Area| {
            sketch.line(sign.left_middle(), sign.right_middle(), limit)
        };
        self.sketch.legend(key, vec![Key::drawn(words, KEY_DASH, dash)]);
        self.sketch
            .label(Text::soft("slow jobs over one day").or("jobs of a day"), Place::inside(axis));
    }

    /// An arrow from the top of the hill into the quiet hours.
    fn draw_wait_arrow(&mut self, plot: Area, served: Area) {
        self.sketch.arrow(
            plot.point(0.5, 0.45),
            served.point(0.85, 0.45),
            Style::line(Token::Ink, THIN),
        );
        self.sketch.label(Text::soft("wait"), Place::starting_at(plot.point(0.64, 0.2)));
    }
}

fn queue_name() -> Text {
    Text::name("Queue").small()
}
