//! The queue of jobs, the workers, and the copies on their way into timelines.

use super::Picture;
use super::posts::Shade;
use super::timelines::Timelines;
use crate::people::colour;
use crate::world::{Batch, JOB_TIME, QUEUE, Task};
use draw::motion::between;
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, WIRE, faded};

/// The least width of a job, without its gap.
const MIN_JOB_WIDTH: Em = Em(1.1);

const MAX_WORKER_SIZE: Em = Em(2.6);
/// A worker's greatest size, as a share of its row's height.
const WORKER_SHARE: f32 = 0.45;
/// The size of a copy on its way, as shares of the largest worker's.
const COPY_WIDTH: f32 = 0.6;
const COPY_HEIGHT: f32 = 0.34;

impl Picture<'_> {
    pub(super) fn draw_queue(&mut self, queue: Area) {
        let padding = self.sketch.space.small;
        self.sketch.hit_area(queue, QUEUE, "The queue");
        let walls =
            [queue.top_left(), queue.top_right(), queue.bottom_right(), queue.bottom_left()];
        self.sketch.path(
            &Path::rounded(&walls, padding),
            Style::filled(Token::Wash).outlined(Token::Soft, THIN),
        );
        let room = queue.inset(padding);
        let jobs = self.world.queue.ready.len();
        let needed_width = jobs as f32 * (MIN_JOB_WIDTH * self.em + self.sketch.space.medium);
        if jobs == 0 {
            self.sketch.label(Text::soft("queue of jobs: empty").or("queue"), Place::inside(room));
        } else if needed_width <= room.w {
            self.draw_jobs(room);
        } else {
            self.draw_jobs_by_post(room);
        }
    }

    /// The jobs one by one, with the head of the queue at the right.
    fn draw_jobs(&mut self, room: Area) {
        let world = self.world;
        let ready = &world.queue.ready;
        let slots =
            ready.len().max((room.w / (MIN_JOB_WIDTH * self.em + self.sketch.space.huge)) as usize);
        for (place, job) in ready.iter().enumerate() {
            let Some(batch) = world.batch(job.tag) else { continue };
            let slot = room.column(slots - 1 - place, slots).padded(HAIRLINE, 0.0);
            self.draw_post(slot, batch.post, job_shade(batch));
        }
    }

    /// If the jobs do not fit one by one, draws a bar for each run of jobs that belong to one post.
    fn draw_jobs_by_post(&mut self, room: Area) {
        /// What a post's width gets besides the root of its jobs, so that a small post can be seen
        /// behind a large one.
        const LEAST_WEIGHT: f32 = 4.0;
        let world = self.world;
        let mut runs: Vec<(u32, usize)> = Vec::new();
        for job in &world.queue.ready {
            match runs.last_mut() {
                Some((batch, jobs)) if *batch == job.tag => *jobs += 1,
                _ => runs.push((job.tag, 1)),
            }
        }

        let weight = |jobs: usize| (jobs as f32).sqrt() + LEAST_WEIGHT;
        let unit = room.w / runs.iter().map(|(_, jobs)| weight(*jobs)).sum::<f32>();
        let mut rest = room;
        for (batch, jobs) in runs {
            let run;
            (rest, run) = rest.split_right(unit * weight(jobs));
            let Some(hue) = world.batch(batch).map(job_colour) else { continue };
            self.sketch.rect(run.padded(HAIRLINE, 0.0), THIN, Look::Solid(hue).style());
            let words = Text::name(&(count(jobs, "job") + " in the queue"))
                .or(&count(jobs, "job"))
                .or(&number(jobs))
                .small()
                .ink(hue.text_on());
            self.sketch.label(words.optional(), Place::inside(run.padded(HAIRLINE, 0.0)));
        }
    }

    pub(super) fn draw_workers(&mut self, area: Area, queue: Area, timelines: &Timelines) {
        let em = self.em;
        let world = self.world;
        let workers = world.workers.len();
        let name = Text::name(&count(workers, "worker")).small();
        let width = self.sketch.width_of(&name) + self.sketch.space.medium;
        let largest = (WORKER_SHARE * area.h).min(MAX_WORKER_SIZE * em);
        let line = area.top_part(largest).moved(0.0, self.sketch.space.medium);
        let row = line.right_part((line.w - width).min(2.0 * largest * workers as f32));
        self.sketch.label(name, Place::left_of(row));

        // Each worker is a ring that fills as its job proceeds, with a wire to the job's timeline.
        for (index, job) in world.workers.iter().enumerate() {
            let disc = row.column(index, workers).padded(HAIRLINE, 0.0).fitted(1.0);
            let radius = disc.w / 2.0;
            let feed = Path::at(disc.in_row(queue).bottom_middle()).line_to(disc.top_middle());
            self.sketch.path(&feed, Style::line(WIRE, HAIRLINE));
            self.sketch.circle(disc.middle(), radius, Style::filled(Token::Card));
            let Some((job, batch)) = job.and_then(|job| Some((job, world.batch(job.batch)?)))
            else {
                self.sketch.circle(disc.middle(), radius - HAIRLINE, Style::line(WIRE, THIN));
                continue;
            };

            let done = between(self.at, job.started, job.started + JOB_TIME);
            self.sketch.timer_ring(disc.middle(), radius, done, job_colour(batch));
            self.draw_author_symbol(
                disc.middle(),
                radius / 3.0,
                batch.post.author,
                job_colour(batch),
            );
            let goal = timelines.stack(job.user).map_or(timelines.elsewhere, Area::top_middle);
            self.draw_copy(
                disc.bottom_middle(),
                goal,
                done,
                largest.min(0.6 * row.w / workers as f32),
                batch,
            );
        }
    }

    /// A copy that has come a share of the way from its worker. It stays between both ends, clear
    /// of their words.
    fn draw_copy(&mut self, from: Point, to: Point, share: f32, worker_size: f32, batch: &Batch) {
        let wire = Path::at(from).sweep_upright_to(to);
        self.sketch.path(&wire, Style::line(faded(job_colour(batch)), THIN));
        let h = COPY_HEIGHT * worker_size;
        let copy =
            Area::around(wire.point_at(share).down(h * (0.5 - share)), COPY_WIDTH * worker_size, h);
        self.draw_post(copy, batch.post, job_shade(batch));
    }
}

fn job_shade(batch: &Batch) -> Shade {
    if batch.task == Task::Copy { Shade::Full } else { Shade::Stale }
}

fn job_colour(batch: &Batch) -> Token {
    if batch.task == Task::Copy { colour(batch.post.author) } else { Token::Red }
}
