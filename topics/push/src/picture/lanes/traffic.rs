//! Connections as pipes, and what ends them: outages and the proxy's timer.
//! A pipe crosses the lane at the moment at which its message is at the server.

use super::events::goal_colour;
use super::{Canvas, PITCH};
use crate::model::Ms;
use crate::model::lane::{Cargo, Connection, Ending, Flight, Way};
use crate::picture::{progress, signs};
use crate::settings::Ways;
use crate::stage::duration;
use draw::scene::Token;
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, FAULT_SHADE, Path, Place, Point, Style, Text, faded, tint};

/// The depth at which the proxy's timer runs out, as a share of the lane's.
const LIMIT: f32 = 0.45;
/// The width of a stream's outlet, as a share of the stream's.
const OUTLET: f32 = 0.6;
/// A narrower pipe is a plain line.
const MIN_PIPE_WIDTH_PX: f32 = 7.5;

impl Canvas<'_> {
    pub(super) fn draw_outages(&mut self) {
        for outage in &self.stage.script.outages {
            if outage.start <= self.now && outage.end >= self.from {
                let shade =
                    Area::between(self.point(outage.start, 0.0), self.point(outage.end, 1.0));
                self.sketch.rect(shade, 0.0, Style::filled(FAULT_SHADE));
                self.sketch
                    .label(Text::name("offline").ink(Token::Red).optional(), Place::inside(shade));
            }
        }
    }

    /// The share of its way that a message has come.
    pub(super) fn travelled(&self, flight: &Flight) -> f32 {
        progress(
            flight.lost.unwrap_or(Ms::MAX).min(self.now),
            flight.sent,
            flight.sent + self.stage.rules.latency,
        )
    }

    pub(super) fn draw_connections(&mut self) {
        for connection in &self.lane.connections {
            if self.lane.way != Way::Webhook
                && connection.open.start <= self.now
                && connection.open.end >= self.from
            {
                self.draw_connection(connection);
            }
        }
    }

    /// One pipe: from the client to the server (the inlet), along the server's line while the
    /// connection is open, and back with a poll's answer. A stream has an outlet for each event.
    fn draw_connection(&mut self, Connection { open, ending }: &Connection) {
        let plan = self.plan;
        let width = self.pipe_width();
        let latency = self.stage.rules.latency;
        if open.is_empty() {
            // The client is offline, so the attempt fails at once.
            self.sketch.arrow(
                self.point(open.start, 1.0),
                self.point(open.start, 0.84),
                Style::line(Token::Red, THIN),
            );
            return self.sketch.cross(self.point(open.start, 0.8), plan.radius / 3.0);
        }

        let mut colour = if self.lane.way == Way::Poll { Token::Soft } else { Token::Green };
        let arrives = open.start + latency;
        let mut inlet = match self.lane.way {
            Way::Poll => self.along(arrives) - PITCH * width,
            Way::LongPoll if open.start > 0 => {
                (self.along(arrives) + 1.3 * width).min(plan.length - width)
            }
            _ => self.inlet_after_cut(arrives),
        };

        let top = width / 2.0;
        let mut outlets: Option<Path> = None;
        let mut answer = None;
        for flight in &self.lane.flights {
            if !open.contains(&flight.sent) || !self.shows(flight.sent) {
                continue;
            }
            let Cargo::Events(events) = &flight.cargo else { continue };
            let along = self.outlet(flight.sent);
            let ends = [top, top + self.travelled(flight) * (plan.depth - top)]
                .map(|depth| plan.point(along, depth));
            inlet = inlet.min(along - PITCH * width);
            if self.is_stream() {
                outlets = Some(outlets.unwrap_or_default().jump_to(ends[0]).line_to(ends[1]));
            } else {
                colour = if events.is_empty() { Token::Soft } else { goal_colour(events.start) };
                answer = Some(ends);
            }
        }

        // The pipe grows from its foot at the client while the request travels.
        let risen = progress(self.now.min(open.end), open.start, arrives);
        let bend = plan.point(inlet, top + (1.0 - risen) * (plan.depth - top));
        let foot = if arrives < self.from { bend } else { plan.point(inlet, plan.depth) };
        let end =
            if risen < 1.0 { bend } else { plan.point(self.along(open.end).max(inlet + top), top) };
        let route = match answer {
            Some([turn, tip]) => Path::rounded(&[foot, bend, turn, tip], width),
            None => Path::rounded(&[foot, bend, end], width),
        };
        self.draw_pipe(&route, outlets, colour);
        if width >= MIN_PIPE_WIDTH_PX {
            self.draw_chevrons([foot, bend], 0.0, colour);
            if let Some(way_back) = answer {
                self.draw_chevrons(way_back, 0.5, colour);
            }
        }

        match ending {
            Ending::Broken if open.end <= self.now => self.sketch.failure_badge(end, plan.radius),
            Ending::IdleTimeout if open.end <= self.now => self.draw_cut(open.end),
            _ => {}
        }
    }

    fn draw_pipe(&mut self, route: &Path, outlets: Option<Path>, colour: Token) {
        let width = self.pipe_width();
        match outlets {
            Some(outlets) if OUTLET * width >= MIN_PIPE_WIDTH_PX => {
                signs::pipes(self.sketch, &[(&outlets, OUTLET * width), (route, width)], colour)
            }
            _ if width >= MIN_PIPE_WIDTH_PX || self.is_stream() => {
                signs::pipes(self.sketch, &[(route, width)], colour)
            }
            _ => {
                let ink = if colour == Token::Soft { faded(colour) } else { colour.into() };
                self.sketch.path(route, Style::line(ink, (width / 2.0).max(THIN)));
            }
        }
    }

    /// `turn` is 0 on the way to the server, and 0.5 on the way back.
    fn draw_chevrons(&mut self, [from, to]: [Point; 2], turn: f32, colour: Token) {
        let has_room = from.distance_to(to) > self.plan.depth / 2.0;
        if !has_room {
            return;
        }
        for share in [0.33, 0.67] {
            self.sketch.chevron(
                from.along(to, share),
                self.pipe_width() / 4.0,
                self.plan.heading() + turn,
                colour,
            );
        }
    }

    /// The poll that is due next, and the time from the last one to it.
    pub(super) fn draw_next_poll(&mut self) {
        let plan = self.plan;
        let interval = self.stage.rules.poll_interval;
        if self.lane.way != Way::Poll || !plan.is_alone {
            return;
        }
        let mut polls = self.lane.connections.iter().map(|poll| poll.open.start);
        let Some(next) = polls.find(|at| *at > self.now).filter(|at| *at <= self.span) else {
            return;
        };

        let along = plan.length * progress(next, 0, self.span);
        let last = self.along(next.saturating_sub(interval) + self.stage.rules.latency)
            + self.pipe_width();
        self.sketch.arrow(
            plan.point(along, plan.depth),
            plan.point(along, 0.0),
            Style::line(Token::Soft, MEDIUM).dashed(),
        );
        let text = Text::new("The browser asks")
            .over(Text::new(&format!("again after {}", duration(interval))));
        let pause = Area::between(plan.point(last, 0.0), plan.point(along, plan.depth));
        self.sketch.label(text.optional(), Place::inside(pause));
    }

    /// Where the pipe of a request enters: at its arrival, but clear of the proxy's last cut.
    fn inlet_after_cut(&self, arrives: Ms) -> f32 {
        let previous = self.lane.connections.iter().rfind(|earlier| earlier.open.end < arrives);
        let cut =
            previous.filter(|cut| cut.ending == Ending::IdleTimeout && self.shows(cut.open.end));
        let along = self.along(arrives);
        cut.map_or(along, |cut| {
            (self.along(cut.open.end) + self.pipe_width()).min(self.plan.length).max(along)
        })
    }

    /// A zigzag tear in the pipe, with scissors, where the proxy closes the connection.
    fn draw_cut(&mut self, at: Ms) {
        let plan = self.plan;
        let width = self.pipe_width();
        let along = self.along(at);
        let size = (1.25 * width).min(plan.depth / 6.0);
        let gap = Area::between(
            plan.point(along, -MEDIUM),
            plan.point(along + width / 2.0, width + MEDIUM),
        );
        let tear = [0u8, 1, 2, 3, 4].map(|corner| {
            plan.point(along + f32::from(corner % 2) * width / 3.0, f32::from(corner) * width / 4.0)
        });
        self.sketch.rect(gap, 0.0, Style::filled(Token::Card));
        self.sketch.path(&Path::through(tear), Style::line(Token::Red, 2.0 * THIN));
        signs::scissors(
            self.sketch,
            plan.point(along - width / 2.0, width + size + MEDIUM),
            size,
            plan.heading(),
        );
    }

    /// The proxy's timer, as a ramp that begins again with every write and closes the connection at
    /// the limit.
    pub(super) fn draw_silences(&mut self) {
        let lane = self.lane;
        let plan = self.plan;
        let Some(timeout) = self.stage.rules.idle_timeout else { return };
        if !Ways::Held.list().contains(&lane.way) {
            return;
        }

        let limit = |along| plan.point(along, LIMIT * plan.depth);
        self.sketch.line(
            limit(-plan.lead),
            limit(plan.length),
            Style::line(faded(Token::Red), MEDIUM).dashed(),
        );
        if plan.is_alone {
            let text = Text::soft("timeout")
                .ink(Token::Red)
                .over(Text::name(&duration(timeout)).ink(Token::Red));
            self.sketch.label(
                text,
                Place::at(limit(-plan.lead).towards(limit(-plan.length), plan.lead * 0.7)),
            );
        }

        self.remark(plan.length / 6.0, Text::name("idle timer").small().ink(Token::Orange));
        let mut flights = lane.flights.iter().peekable();
        while let Some(flight) = flights.next() {
            // The timer starts when a request arrives, and again when the server writes to a
            // stream.
            let from = if matches!(flight.cargo, Cargo::Request(_)) {
                flight.sent + self.stage.rules.latency
            } else if lane.way == Way::LongPoll {
                continue;
            } else {
                flight.sent
            };
            let ended_before =
                lane.connections.partition_point(|past| past.open.end <= flight.sent);
            let closed =
                lane.connections.get(ended_before).map_or(from, |current| current.open.end);
            let until = flights.peek().map_or(Ms::MAX, |next| next.sent).min(closed).min(self.now);
            let shown = from.max(self.from);
            if shown < until {
                let on_ramp =
                    |at| self.point(at, 1.0 - (1.0 - LIMIT) * progress(at, from, from + timeout));
                let corners = [
                    self.point(shown, 1.0),
                    on_ramp(shown),
                    on_ramp(until),
                    self.point(until, 1.0),
                ];
                self.sketch
                    .path(&Path::through(corners).close(), Style::filled(tint(Token::Orange)));
                self.sketch.line(corners[1], corners[2], Style::line(Token::Orange, MEDIUM));
            }
        }
    }
}
