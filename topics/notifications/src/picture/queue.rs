//! Draws a queue as a winding pipe, in which batches of marketing messages (*offers*) are price
//! tags. Above it is the lane in which a login code with priority overtakes them. At its exit is
//! the dial of the pacer, which throttles the offers.

use super::layout::Places;
use super::snake::Snake;
use super::{TRAIL, count_label, draw_code, draw_job, with_price_tag};
use crate::world::{Component, Content, JobId, Lane, World};
use draw::motion::between;
use draw::scene::{Ink, Token};
use sim::{Micros, SECOND};
use sketch::sizes::THIN;
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, tint};

/// With less room than a square of this side for each batch, a tag represents several.
const ROOM_OF_TAG: Em = Em(2.1);
const LEAST_PLACES: usize = 12;
/// How many single messages of one queue are drawn.
const MOST_SINGLES: usize = 12;
/// A code's height, as a share of its pipe's width.
const CODE_SHARE: f32 = 0.66;
const OFFERS: Ink = Ink::with_alpha(Token::Blue, 210);

/// What waits in a pipe, ours or a provider's.
pub struct PipeContents {
    pub jobs: Vec<JobId>,
    /// How many batches were ahead of a login code that came late. Once the pipe is empty, they are
    /// drawn faintly, to show why the code was late.
    pub trail: u32,
}

impl PipeContents {
    /// Draws the pipe and its contents, and returns its shape. It runs to the area's right edge.
    pub fn draw(&self, sketch: &mut Sketch, world: &World, lane: &Lane, area: Area) -> Snake {
        // The pipe is sized for the whole campaign, so that it keeps its shape as it empties.
        let in_campaign = world.settings.audience(lane.channel).div_ceil(lane.batch_size) as usize;
        let batches = in_campaign.max(self.jobs.len());
        let room = ROOM_OF_TAG * sketch.em;
        let tags_that_fit = ((area.w * area.h / room / room) as usize).max(1);
        let batches_per_tag = batches.div_ceil(tags_that_fit).max(1);
        let places = (batches / batches_per_tag + 3).max(LEAST_PLACES);

        let (windings, _) = area.split_right(sketch.space.medium);
        let snake = Snake::holding(places, windings, sketch.em);
        let outlet = Point {
            x: area.right().min(sketch.stage().right() - snake.width() / 2.0),
            ..snake.head()
        };
        sketch.pipe(&snake.route(outlet), snake.width());

        let has_trail = self.jobs.is_empty() && self.trail > 0;
        let offers = self.jobs.iter().filter(|id| lane.job(**id).content == Content::Offer).count();
        let shown_batches = if has_trail { self.trail as usize } else { offers };
        let tags = shown_batches.div_ceil(batches_per_tag).min(snake.capacity());
        // The pacer's dial covers the first place.
        let first = if lane.pacer.is_some() { 1 } else { 0 };
        let mut path = Path::default();
        for index in first..first + tags {
            let [middle, tip] = snake.place(index);
            path = with_price_tag(path, middle, tip);
        }
        sketch.path(&path, Style::filled(if has_trail { TRAIL } else { OFFERS }));

        let height = (CODE_SHARE * snake.width()).max(sketch.em);
        if has_trail {
            draw_code(sketch, snake.middle_at(first + tags), height, Look::Ghost(Token::Orange));
        }

        // The messages for user A are drawn on top. A's offer matters only after an opt-out.
        let jobs = self.jobs.iter().map(|id| lane.job(*id)).enumerate().rev();
        for (index, job) in jobs.filter(|(_, job)| job.is_for_a).take(MOST_SINGLES) {
            let place = snake.middle_at(first + index.div_ceil(batches_per_tag));
            match job.content {
                Content::Code => draw_code(sketch, place, height, Look::Solid(Token::Orange)),
                Content::Offer if !world.has_opted_out => {}
                _ => draw_job(sketch, place, job),
            }
        }
        snake
    }
}

/// Draws our own queue of a lane. Returns a point on its front, at which a note can point.
pub fn draw(sketch: &mut Sketch, world: &World, lane: &Lane, at: Micros, places: &Places) -> Point {
    let component = Component::Queue(lane.channel);
    sketch.hit_area(places.queue, component.subject(), &component.name());
    let jobs = lane.waiting().filter(|id| !lane.job(*id).is_urgent).collect();
    let trail = world.late_code(lane.channel).map_or(0, |code| code.behind_in_queue);
    let snake = PipeContents { jobs, trail }.draw(sketch, world, lane, places.queue);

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
        let radius = snake.width() / 2.0;
        let dial = Area::of_disc(exit.left(radius + sketch.space.medium), radius);
        draw_pacer(sketch, world, dial, places.pacer);
    }

    let without_codes = lane.waiting().filter(|id| lane.job(*id).content != Content::Code);
    let words = match lane.messages_in(without_codes) {
        0 if lane.waiting().len() > 0 => Text::soft("a code waits"),
        0 if trail > 0 => Text::soft("the code stood last").or("empty"),
        0 => Text::soft("our queue is empty").or("empty"),
        messages => count_label(messages, "")
            .then(Text::new("waiting").or("wait"))
            .small()
            .bold()
            .ink(Token::Blue),
    };
    sketch.label(words, Place::inside(places.queue.in_row(places.foot)));
    Point { x: places.queue.column(0, 3).right(), ..exit.up(snake.width() / 2.0) }
}

/// Where the latest code is in the lane for priority. It crosses in a second, and then stays.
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
        // Speed lines behind the code show that nothing holds it up.
        if !is_waiting {
            let style = Style::line(Token::Orange, THIN);
            for (start, down) in [(0.4, 0.0), (0.0, 0.5), (0.4, 1.0)] {
                sketch.line(streaks.point(start, down), streaks.point(1.0, down), style);
            }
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
