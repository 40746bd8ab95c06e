//! Draws one lane for each way of delivering events, such as polling or a WebSocket.
//!
//! A lane has the server's timeline and the client's. Connections between them are pipes, and the
//! events are the goals of a football match, which travel through the pipes as balls.

mod events;
mod layout;
mod traffic;
mod words;

use super::Extra;
use crate::model::Ms;
use crate::model::lane::{Lane, Way};
use crate::settings::Action;
use crate::stage::lanes::{Lanes, name, subject};
use crate::stage::{micros, millis};
use explainer::{Parts, View};
use layout::{Flow, Plan};
use sketch::sizes::THIN;
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, TimeScale, WIRE};

const MAX_PIPE_WIDTH: Em = Em(1.6);
/// The distance between neighbouring pipes, as a multiple of their width.
const PITCH: f32 = 1.5;
/// How many pipes fit side by side: between two polls, along a lane of long polls, along any other
/// lane, and across.
const PIPES_IN_INTERVAL: f32 = 4.2;
const LONG_POLLS_ALONG: f32 = 28.0;
const PIPES_ALONG: f32 = 20.0;
const PIPES_ACROSS: f32 = 5.0;
/// Where goals are many, balls shrink so that each has this much of the lane.
const RADII_PER_GOAL: f32 = 3.2;

/// One lane. A position in it is a distance along the time, and a depth from the server's line, in
/// pixels.
struct Canvas<'a> {
    sketch: &'a mut Sketch,
    stage: &'a Lanes,
    lane: &'a Lane,
    plan: Plan,
    /// The first moment that is shown.
    from: Ms,
    span: Ms,
    now: Ms,
}

pub fn draw(sketch: &mut Sketch, stage: &Lanes, view: &View, now: Ms) {
    // These parts take something away, so "all parts" does not include them.
    let has = |part| view.parts != Parts::ALL && view.parts.has(part);
    let is_shown = |lane: &&Lane| match lane.way {
        Way::Poll | Way::Sse => true,
        Way::LongPoll => !has(Extra::HideLongPolling),
        Way::WebSocket | Way::Webhook => !has(Extra::EndAtSse),
    };
    let count = stage.lanes.iter().filter(is_shown).count();
    let span = millis(stage.settings.span.micros());
    let span = if has(Extra::Zoom) { span * 4 / 5 } else { span };
    let goals = stage.script.happened(now) - stage.script.happened(now.saturating_sub(span));
    for (index, lane) in stage.lanes.iter().filter(is_shown).enumerate() {
        let mut plan = Plan::new(sketch, index, count);
        plan.radius = plan.radius.min(plan.length / (RADII_PER_GOAL * goals.max(1) as f32));
        let mut canvas =
            Canvas { sketch, stage, lane, plan, from: now.saturating_sub(span), span, now };
        canvas.draw_lane();
        if index + 1 == count {
            canvas.draw_time();
            if !view.parts.hides_note() {
                canvas.write_note();
            }
        }
    }
}

impl Canvas<'_> {
    fn draw_lane(&mut self) {
        let Plan { whole, length, depth, lead, radius, .. } = self.plan;
        self.sketch.hit_area(whole, subject(self.lane.way), name(self.lane.way));
        for depth in [0.0, depth] {
            self.sketch.line(
                self.plan.point(-lead, depth),
                self.plan.point(length, depth),
                Style::line(WIRE, THIN),
            );
        }

        self.draw_outages();
        self.draw_silences();
        self.draw_connections();
        self.draw_next_poll();
        self.draw_flights();
        self.draw_goals();
        self.draw_ends();
        self.write_title();
        let server_line =
            Area::between(self.plan.point(0.0, -radius), self.plan.point(length, radius));
        self.sketch.action_button(server_line, "Send an event", &Action::Event);
    }

    fn draw_time(&mut self) {
        let axis = self.plan.axis;
        match self.plan.flow {
            Flow::Right => {
                let plot =
                    Area { x: self.plan.point(0.0, 0.0).x, w: self.plan.length, h: 0.0, ..axis };
                self.sketch.time_axis(TimeScale {
                    plot,
                    from: micros(self.from),
                    to: micros(self.from + self.span),
                });
            }
            Flow::Down => {
                let arrow = axis.row(7, 8);
                self.sketch.arrow(
                    arrow.top_middle(),
                    arrow.bottom_middle(),
                    Style::line(WIRE, THIN),
                );
                self.sketch.label(Text::soft("time"), Place::above(arrow));
            }
        }
    }

    /// How far along the lane a moment is, in pixels.
    fn along(&self, at: Ms) -> f32 {
        self.plan.length * super::progress(at.min(self.now), self.from, self.from + self.span)
    }

    /// `share` is 0 on the server's line, and 1 on the client's.
    fn point(&self, at: Ms, share: f32) -> Point {
        self.plan.point(self.along(at), share * self.plan.depth)
    }

    /// Where a message leaves the server. What a new stream sends at once stands beside that
    /// stream's request.
    fn outlet(&self, sent: Ms) -> f32 {
        let mut connections = self.lane.connections.iter();
        let stream = connections.find(|stream| self.is_stream() && stream.open.contains(&sent));
        let reopened = stream.map(|stream| stream.open.start).filter(|start| *start > self.from);
        let earliest = reopened.map_or(0.0, |at| {
            self.along(at + self.stage.rules.latency) + PITCH * self.pipe_width()
        });
        self.along(sent).max(earliest).min(self.plan.length)
    }

    fn is_stream(&self) -> bool {
        matches!(self.lane.way, Way::Sse | Way::WebSocket)
    }

    fn shows(&self, at: Ms) -> bool {
        (self.from..=self.now).contains(&at)
    }

    fn pipe_width(&self) -> f32 {
        let along = match self.lane.way {
            Way::Poll => {
                PIPES_IN_INTERVAL * self.span as f32 / self.stage.rules.poll_interval as f32
            }
            Way::LongPoll => LONG_POLLS_ALONG,
            _ => PIPES_ALONG,
        };
        let widest = (MAX_PIPE_WIDTH * self.sketch.em)
            .min(self.plan.depth / PIPES_ACROSS)
            .min(self.plan.lead / 2.3);
        (self.plan.length / along.max(PIPES_ALONG)).min(widest)
    }
}
