//! Draws the fixed-window algorithms. A window is a box with its count at the top, a slot for each
//! allowed request, and a remark at the bottom.

use super::belt::{Belt, Stops};
use super::{Detail, Joints, MAX_BOX_WIDTH, box_margin, count_colour, current_box, heading_scale};
use crate::picture::counter::CounterView;
use crate::picture::marks::{self, bold_number, user_colour};
use crate::settings::LimiterKind;
use draw::scene::{Ink, Token};
use explainer::grouped;
use explainer::words::seconds;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Place, Point, Sketch, Style, Text, Track, WIRE};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Age {
    Over,
    Current,
    ToCome,
}

struct Window {
    frame: Area,
    age: Age,
    count: u64,
    remark: Text,
}

/// Two windows that begin at multiples of their length, side by side on a time axis.
pub fn draw_aligned(
    sketch: &mut Sketch,
    area: Area,
    counter: &CounterView,
    detail: Detail,
) -> Joints {
    const GAP_SHARE: f32 = 0.02;
    let elapsed = (counter.now % counter.window()) as f32 / counter.window() as f32;
    let belt = Belt::new(
        sketch,
        area,
        counter,
        Stops { first: 0.0, last: 1.0 + elapsed, end: 2.0 },
        detail,
    );
    let (previous, current) = counter.limiter.window_counts();
    let start = belt.x(counter.deadline()) - belt.window_width;
    let gap = (GAP_SHARE * belt.window_width).max(HAIRLINE);
    let frame_of = |offset: f32| belt.window_at(start + offset * belt.window_width).inset(gap);
    let time_left = seconds(counter.deadline().saturating_sub(counter.now));
    let has_previous = counter.now >= counter.window();

    let remark = Text::soft(&format!("ends in {time_left}")).or(&format!("{time_left} left"));
    Window { frame: frame_of(0.0), age: Age::Current, count: current, remark }
        .draw(sketch, counter, detail);
    if has_previous {
        let remark = Text::soft("previous window").or("previous").optional();
        Window { frame: frame_of(-1.0), age: Age::Over, count: previous, remark }
            .draw(sketch, counter, detail);
    } else {
        let remark = Text::soft("next window").or("next").optional();
        Window { frame: frame_of(1.0), age: Age::ToCome, count: 0, remark }
            .draw(sketch, counter, detail);
    }

    let outlet = belt.draw_axis(sketch);
    let has_just_begun = has_previous && belt.now_x - start < belt.window_width / 4.0;
    let focus = if has_just_begun {
        Point::new(start, belt.area.y + sketch.em)
    } else {
        frame_of(0.0).top_middle()
    };
    Joints { outlet, focus, top: focus }
}

/// One window, with the timer that its first request has started.
pub fn draw_from_first_request(
    sketch: &mut Sketch,
    area: Area,
    counter: &CounterView,
    detail: Detail,
) -> Joints {
    const ASPECT: f32 = 2.2;
    let whole =
        area.narrowed_to((ASPECT * area.h).min(MAX_BOX_WIDTH * sketch.em)).padded(0.0, HAIRLINE);
    let [timer, frame] = whole.columns(sketch.space.medium, [Track::rest(), Track::share(2.2)]);
    let timer = timer.fitted(1.0);
    let (_, count) = counter.limiter.window_counts();
    let time_left = if count == 0 { 0 } else { counter.deadline().saturating_sub(counter.now) };
    let share_left = time_left as f32 / counter.window() as f32;
    sketch.timer_ring(timer.middle(), timer.w / 2.0, share_left, user_colour(counter.user));
    if detail == Detail::Labelled && count > 0 {
        sketch.label(
            Text::name(&seconds(time_left)).shrinking().optional(),
            Place::inside(timer.scaled(0.8)),
        );
    }

    let window = match count {
        0 => Window { frame, age: Age::ToCome, count, remark: Text::soft("not started") },
        _ => Window {
            frame,
            age: Age::Current,
            count,
            remark: Text::soft("until the timer ends").optional(),
        },
    };
    window.draw(sketch, counter, detail);
    let top = frame.top_middle();
    Joints { outlet: Point::new(area.middle().x.max(frame.x), frame.bottom()), focus: top, top }
}

fn draw_frame(sketch: &mut Sketch, frame: Area, age: Age) {
    let style = match age {
        Age::Over => Style::filled(Token::Wash),
        Age::Current => current_box(frame),
        Age::ToCome => Style::line(WIRE, THIN).dashed(),
    };
    if frame.w >= THIN {
        sketch.rect(frame, box_margin(frame), style);
    }
}

impl Window {
    fn draw(self, sketch: &mut Sketch, counter: &CounterView, detail: Detail) {
        let Window { frame, age, count, remark } = self;
        let is_labelled = detail == Detail::Labelled;
        let is_over = age == Age::Over;
        let scale = heading_scale(sketch, frame);
        let heading = Track::fixed(LINE_HEIGHT * (scale * sketch.em)).only_if(is_labelled);
        let foot = sketch.lines(1).only_if(is_labelled);
        let [heading, slots, foot] =
            frame.inset(box_margin(frame)).rows(0.0, [heading, Track::rest(), foot]);

        draw_frame(sketch, frame, age);
        if is_labelled {
            sketch.label(
                remark,
                Place::inside(if age == Age::ToCome { frame } else { frame.in_row(foot) }),
            );
        }
        if age == Age::ToCome {
            return;
        }
        if is_labelled {
            let number = bold_number(
                count as usize,
                if is_over { Token::Soft } else { count_colour(counter) },
            );
            let limit = Text::soft(&format!("of {}", grouped(counter.capacity as i64))).optional();
            let text = number.scaled(scale).shrinking().then(limit).optional_if(is_over);
            sketch.label(text, Place::inside(frame.in_row(heading)));
        }
        let ink = Ink::with_alpha(user_colour(counter.user), if is_over { 130 } else { 255 });
        let slots =
            if is_labelled { burst_area(slots, counter, age).unwrap_or(slots) } else { slots };
        marks::slots(sketch, slots, counter.capacity, count as usize, ink);
    }
}

/// If a window begins with requests that the reader has sent, their slots are drawn at the time at
/// which they came. That shows how two bursts can meet at a boundary.
fn burst_area(slots: Area, counter: &CounterView, age: Age) -> Option<Area> {
    const WIDTH_SHARE: f32 = 0.55;
    let window = counter.window();
    let current = counter.now / window;
    let index = if age == Age::Over { current.checked_sub(1)? } else { current };
    let first =
        counter.verdicts(2 * window).filter(|verdict| verdict.at / window == index).last()?;
    let middle = slots.point((first.at % window) as f32 / window as f32, 0.5);
    let is_placed = first.is_sudden && counter.settings.limiter == LimiterKind::FixedWindow;
    is_placed.then(|| Area::around(middle, WIDTH_SHARE * slots.w, slots.h).moved_into(slots))
}
