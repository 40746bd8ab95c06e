//! A queue as a winding pipe full of offers, the lane for priority, and the pacer at its exit.

use super::layout::Places;
use super::snake::Snake;
use super::{TRAIL, amount, draw_code, draw_job, with_tag};
use crate::world::{Content, JobId, Lane, Thing, World};
use draw::motion::between;
use draw::scene::{Ink, Token};
use sim::{Micros, SECOND};
use sketch::sizes::THIN;
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, tint};

/// With less room than a square of this side for each batch, a tag stands for several.
const ROOM_OF_TAG: Em = Em(2.1);
const LEAST_PLACES: usize = 12;
/// How many single messages of one queue are drawn.
const MOST_SINGLES: usize = 12;
/// A code's height, as a share of its pipe's width.
const CODE_SHARE: f32 = 0.66;
const OFFERS: Ink = Ink::with_alpha(Token::Blue, 210);

/// What waits in a pipe, ours or a provider's.
pub struct Line {
    pub jobs: Vec<JobId>,
    /// How many batches stood before a code that came late. The empty pipe keeps them as a trail.
    pub trail: u32,
}

impl Line {
    /// The pipe runs on to the right edge of its area.
    pub fn draw(&self, sketch: &mut Sketch, world: &World, lane: &Lane, area: Area) -> Snake {
        let batches = (world.settings.audience(lane.channel).div_ceil(lane.batch_size) as usize)
            .max(self.jobs.len());
        let room = ROOM_OF_TAG * sketch.em;
        let in_tag = batches.div_ceil(((area.w * area.h / room / room) as usize).max(1)).max(1);
        let places = batches / in_tag;
        let snake = Snake::holding(
            (places + 3).max(LEAST_PLACES),
            area.split_right(sketch.space.medium).0,
            sketch.em,
        );
        let outlet = Point {
            x: area.right().min(sketch.stage().right() - snake.width() / 2.0),
            ..snake.head()
        };
        sketch.pipe(&snake.route(outlet), snake.width());
        let has_trail = self.jobs.is_empty() && self.trail > 0;
        let offers = self.jobs.iter().filter(|id| lane.job(**id).content == Content::Offer).count();
        let tags = if has_trail { self.trail as usize } else { offers }
            .div_ceil(in_tag)
            .min(snake.capacity());

        // The pacer stands on the first place.
        let first = usize::from(lane.pacer.is_some());
        let path = (first..first + tags)
            .map(|tag| snake.place(tag))
            .fold(Path::default(), |path, [at, to]| with_tag(path, at, to));
        sketch.path(&path, Style::filled(if has_trail { TRAIL } else { OFFERS }));
        let height = (CODE_SHARE * snake.width()).max(sketch.em);
        if has_trail {
            draw_code(sketch, snake.middle_at(first + tags), height, Look::Ghost(Token::Orange));
        }

        let jobs = self.jobs.iter().map(|id| lane.job(*id)).enumerate().rev();
        for (index, job) in jobs.filter(|(_, job)| job.is_for_a).take(MOST_SINGLES) {
            let place = snake.middle_at(first + index.div_ceil(in_tag));
            match job.content {
                Content::Code => draw_code(sketch, place, height, Look::Solid(Token::Orange)),
                Content::Offer if !world.has_opted_out => {}
                _ => draw_job(sketch, place, job),
            }
        }
        snake
    }
}

/// Returns a point on the front of the queue.
pub fn draw(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, places: &Places) -> Point {
    let thing = Thing::Queue(lane.channel);
    sketch.hit_area(places.queue, thing.subject(), &thing.name());
    let jobs = lane.waiting().filter(|id| !lane.job(*id).is_urgent).collect();
    let trail = world.late_code(lane.channel).map_or(0, |code| code.behind_in_queue);
    let snake = Line { jobs, trail }.draw(sketch, world, lane, places.queue);
    let exit = Point { x: places.queue.right(), ..snake.head() };
    if !places.workers.is_empty() {
        let top = if places.priority.is_empty() { exit } else { places.priority.right_middle() };
        sketch.wire(&Path::through([top, exit, places.fork]));
    }

    if !places.cap.is_empty() {
        sketch.wire(&Path::at(snake.tail()).line_to(Point { y: places.cap.y, ..snake.tail() }));
    }
    if !places.priority.is_empty() {
        draw_priority_lane(sketch, world, lane, at, places.priority);
    }

    if lane.pacer.is_some() {
        draw_pacer(
            sketch,
            world,
            Area::of_disc(
                exit.left(snake.width() / 2.0 + sketch.space.medium),
                snake.width() / 2.0,
            ),
            places.pacer,
        );
    }

    let words = match lane
        .messages_in(lane.waiting().filter(|id| lane.job(*id).content != Content::Code))
    {
        0 if lane.waiting().len() > 0 => Text::soft("a code waits"),
        0 if trail > 0 => Text::soft("the code stood last").or("empty"),
        0 => Text::soft("our queue is empty").or("empty"),
        messages => amount("", messages, "")
            .then(Text::new("waiting").or("wait"))
            .small()
            .bold()
            .ink(Token::Blue),
    };
    sketch.label(words, Place::inside(places.queue.in_row(places.foot)));
    Point { x: places.queue.column(0, 3).right(), ..exit.up(snake.width() / 2.0) }
}

/// Where the latest code is in the lane for priority. It stays at the end, as a trail.
pub fn code_in_lane(world: &World, at: Micros, area: Area) -> Option<Point> {
    let asked = world.code?.asked;
    Some(area.padded(area.h, 0.0).point(between(at, asked, asked + SECOND), 0.5))
}

fn draw_priority_lane(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, area: Area) {
    sketch.rect(area, 0.0, Style::filled(tint(Token::Orange)));
    for side in [0.0, 1.0] {
        sketch.line(area.point(0.0, side), area.point(1.0, side), Style::line(Token::Orange, THIN));
    }

    let mut name = area.padded(sketch.space.medium, 0.0);
    if let Some(code) = code_in_lane(world, at, area) {
        let is_waiting = lane.waiting().any(|id| lane.job(id).is_urgent);
        let streaks = Area::around(code.left(area.h), area.h / 2.0, area.h / 3.0).moved_into(area);
        for (start, down) in
            [(0.4, 0.0), (0.0, 0.5), (0.4, 1.0)].into_iter().filter(|_| !is_waiting)
        {
            sketch.line(
                streaks.point(start, down),
                streaks.point(1.0, down),
                Style::line(Token::Orange, THIN),
            );
        }
        draw_code(sketch, code, CODE_SHARE * area.h, Look::Solid(Token::Orange));
        name.w = (streaks.x - name.x).max(0.0);
    }
    sketch.label(Text::name("priority").small().optional(), Place::left_in(name));
}

/// A dial at the queue's exit, which shows the offers' share of the quota.
fn draw_pacer(sketch: &mut Sketch, world: &World, dial: Area, row: Area) {
    let share = world.settings.pace.0;
    sketch.circle(
        dial.middle(),
        dial.w / 2.0 + THIN,
        Style::filled(Token::Card).outlined(Token::Green, THIN),
    );
    sketch.sector(dial.middle(), 0.0..0.4 * dial.w, 0.0..share as f32 / 100.0, Token::Green.into());
    let name =
        Text::soft(&format!("throttle {share}%")).or("throttle").ink(Token::Green).optional();
    sketch.label(name, Place::right_in(row.padded(sketch.space.medium, 0.0)));
}
