//! Draws a lane's events. They are the goals of a football match, so each is a ball: on the
//! server's line where it happens, and then on its way to the client's line.

use super::Canvas;
use super::layout::Flow;
use crate::model::lane::{Cargo, Fate, Way};
use crate::picture::signs::{football, pipes};
use draw::scene::Token;
use sketch::sizes::{MEDIUM, THICK, THIN};
use sketch::{Path, Style, Text, WIRE, faded};

pub fn goal_colour(event: u32) -> Token {
    if event.is_multiple_of(2) { Token::Blue } else { Token::Pink }
}

impl Canvas<'_> {
    /// Each goal on the server's line, with a bar for as long as it waits there.
    pub(super) fn draw_goals(&mut self) {
        let radius = self.plan.radius;
        for (event, &at) in (0..).zip(&self.stage.script.events) {
            if !self.shows(at) {
                continue;
            }
            let outcome = self.lane.outcomes.iter().find(|outcome| outcome.event == event);
            let centre = self.point(at, 0.0);
            let mut colour = goal_colour(event);
            if outcome.is_none_or(|outcome| outcome.fate != Fate::Missed) {
                let leaves =
                    outcome.map_or(self.now, |outcome| outcome.at - self.stage.rules.latency);
                self.sketch.line(
                    centre,
                    self.plan.point(self.outlet(leaves.min(self.now)), 0.0),
                    Style::line(colour, 2.0 * THICK),
                );
            } else if outcome.is_some_and(|missed| missed.at <= self.now) {
                colour = Token::Red;
                let ghost = Style::filled(Token::Card).outlined(colour, MEDIUM).dashed();
                // Upright lanes are short, so the ring stands beside the line, clear of the next
                // pipe.
                let aside = if self.plan.flow == Flow::Down { radius / 2.0 } else { 0.0 };
                self.sketch.circle(self.point(at, 1.0).left(aside), radius - aside, ghost);
                self.remark(self.along(at), Text::soft("missed").ink(colour));
            }
            football(self.sketch, centre, radius, colour);
        }
    }

    /// What travels, and what has arrived. Goals that arrive together queue up in their pipe.
    pub(super) fn draw_flights(&mut self) {
        let radius = self.plan.radius;
        let width = self.pipe_width();
        // Only the first empty answer is labelled.
        let mut empty = Some(Text::soft("empty"));
        // When the previous ball was sent, and how far it is behind the tip of its message.
        let mut previous_sent = 0;
        let mut distance_behind = 0.0;
        for flight in &self.lane.flights {
            if !self.shows(flight.sent) {
                continue;
            }
            let share = self.travelled(flight);
            let along = self.outlet(flight.sent);
            let start = self.plan.point(along, 0.0);
            let mut tip = self.plan.point(along, share * self.plan.depth);
            match &flight.cargo {
                Cargo::Events(events) if events.is_empty() => {
                    self.sketch.circle(
                        tip,
                        radius.min(width),
                        Style::filled(Token::Card).outlined(WIRE, THIN).dashed(),
                    );
                    if let Some(text) = empty.take() {
                        self.remark(self.along(flight.sent), text);
                    }
                }
                Cargo::Events(events) => {
                    if self.lane.way == Way::Webhook {
                        pipes(
                            self.sketch,
                            &[(&Path::through([start, tip]), width / 2.0)],
                            Token::Soft,
                        );
                    }

                    for event in events.clone() {
                        distance_behind = if previous_sent == flight.sent {
                            distance_behind + 2.0 * radius + THICK
                        } else {
                            0.0
                        };
                        previous_sent = flight.sent;

                        let ball = tip.towards(start, distance_behind.min(tip.distance_to(start)));
                        if !matches!(self.lane.way, Way::Poll | Way::LongPoll) {
                            self.sketch.arrow(
                                start,
                                ball.towards(start, radius),
                                Style::line(goal_colour(event), MEDIUM),
                            );
                        }
                        football(self.sketch, ball, radius, goal_colour(event));
                    }
                }
                Cargo::Heartbeat => {
                    self.sketch.arrow(
                        start.towards(tip, width),
                        tip,
                        Style::line(faded(Token::Green), THIN),
                    );
                    self.sketch.heart(start, 0.9 * radius);
                }
                Cargo::Acknowledgement => {
                    tip = self.point(flight.sent, 1.0 - share);
                    self.sketch.arrow(self.point(flight.sent, 1.0), tip, Style::line(WIRE, THIN));
                }
                Cargo::Request(Some(id)) if self.is_stream() && flight.lost.is_none() => {
                    self.remark(
                        self.along(flight.sent),
                        Text::name(&format!("last id: {id}")).small().ink(Token::Green),
                    );
                }
                Cargo::Request(_) | Cargo::Accept => continue,
            }

            if flight.lost.is_some_and(|lost| lost <= self.now) {
                self.sketch.failure_badge(tip, radius);
            }
        }
    }
}
