//! The text in a lane: its title, the server and the browser at its ends, and the note that
//! explains the latest moment. The events are the goals of a football match, whose score the
//! browser shows.

use super::{Canvas, Flow};
use crate::model::Ms;
use crate::model::lane::{Cargo, Ending, Fate, Way};
use crate::picture::signs;
use crate::stage::lanes::name;
use crate::stage::seconds;
use draw::scene::Token;
use explainer::words::{bytes, count};
use sketch::sizes::HAIRLINE;
use sketch::{Area, Look, Path, Place, Point, Size, Style, Text};

const SCORE_SCALE: f32 = 1.05;

impl Canvas<'_> {
    pub(super) fn write_title(&mut self) {
        let way = Text::name(name(self.lane.way)).shrinking();
        let mut cost = count(self.lane.requests(self.now), "request");
        if self.sketch.size != Size::Phone {
            cost = format!("{cost}, {}", bytes(self.lane.bytes(self.now)));
        }
        if self.plan.flow == Flow::Down && !self.plan.is_alone {
            self.sketch.label(way.over(Text::soft(&cost)), Place::inside(self.plan.title));
        } else {
            self.sketch.label(way.then(Text::soft(&cost)), Place::left_in(self.plan.title));
        }
    }

    /// The server, and the browser with the score that it knows.
    pub(super) fn draw_ends(&mut self) {
        let server = self.plan.server;
        let client = self.plan.client;
        if server.is_empty() {
            let hint = Text::soft("server above, client below").or("server on top").optional();
            if self.stage.lanes.first().is_some_and(|first| first.way == self.lane.way) {
                self.sketch.label(hint, Place::right_in(self.plan.title));
            }
            return;
        }

        self.sketch.server(server, Look::Plain);
        let is_webhook = self.lane.way == Way::Webhook;
        if is_webhook {
            self.sketch.server(client, Look::Plain);
        } else {
            let goals = |fate| self.lane.outcomes_until(self.now, fate).count();
            let ink = if goals(Fate::Missed) > 0 { Token::Red } else { Token::Ink };
            let score = goals(Fate::Delivered);
            let text = Text::name(&format!("{score} : 0"))
                .or(&score.to_string())
                .scaled(SCORE_SCALE)
                .shrinking();
            let page = signs::browser(self.sketch, client);
            self.sketch.label(text.ink(ink), Place::inside(page));
        }

        let [of_server, of_client] = match self.plan.flow {
            Flow::Right => [Place::below(server), Place::below(client)],
            Flow::Down if self.plan.is_alone => [Place::above(server), Place::left_of(client)],
            Flow::Down => return,
        };
        self.sketch.label(Text::soft("server"), of_server);
        self.sketch.label(Text::soft(if is_webhook { "receiver" } else { "browser" }), of_client);
    }

    /// Writes a word or two outside the client's line, if there is room.
    pub(super) fn remark(&mut self, along: f32, text: Text) {
        let ball = Area::of_disc(self.plan.point(along, self.plan.depth), self.plan.radius);
        match self.plan.flow {
            Flow::Right if !self.plan.server.is_empty() => {
                self.sketch.label(text.optional(), Place::below(ball))
            }
            Flow::Down if self.plan.is_alone => {
                self.sketch.label(text.optional(), Place::left_of(ball))
            }
            _ => {}
        }
    }

    /// The words about the worst or slowest delivery, and the moment of its goal.
    fn about_goals(&self) -> Option<(String, Ms)> {
        let shown = self.lane.outcomes.iter().filter(|outcome| {
            outcome.at <= self.now && self.shows(outcome.at - self.stage.delay(outcome))
        });
        let outcome = shown
            .max_by_key(|outcome| (outcome.fate != Fate::Delivered, self.stage.delay(outcome)))?;

        let delay = self.stage.delay(outcome);
        let wait = delay.saturating_sub(self.stage.rules.latency);
        let words = match (outcome.fate, self.lane.way) {
            (Fate::Missed, _) => "No connection: this goal is lost.".into(),
            (Fate::DeliveredAgain, _) => "This goal is delivered twice.".into(),
            (_, Way::Webhook) => "The server calls the receiver.".into(),
            (_, Way::LongPoll) if wait == 0 => "A request is already waiting here.".into(),
            (_, Way::Poll | Way::LongPoll) => {
                format!("This goal waits {} for a request.", seconds(wait))
            }
            _ if wait == 0 => "One connection pushes each goal at once.".into(),
            _ => "Goals after the last id are sent later.".into(),
        };
        Some((words, outcome.at - delay))
    }

    /// The note's words, and the point that they are about.
    fn note(&self) -> Option<(String, Point)> {
        let cut = self
            .lane
            .connections
            .iter()
            .rfind(|cut| cut.ending == Ending::IdleTimeout && self.shows(cut.open.end));
        if let Some(cut) = cut {
            let tear = self.plan.point(self.along(cut.open.end), 0.0);
            return Some(("Idle timeout: the proxy disconnects.".into(), tear));
        }

        if let Some((words, at)) = self.about_goals() {
            return Some((words, self.plan.point(self.along(at), -self.plan.radius)));
        }
        let beat = self
            .lane
            .flights
            .iter()
            .rfind(|flight| flight.cargo == Cargo::Heartbeat && self.shows(flight.sent))?;
        Some((
            "Each heartbeat restarts the timer.".into(),
            self.plan.point(self.along(beat.sent), 0.0),
        ))
    }

    pub(super) fn write_note(&mut self) {
        let band = self.plan.note;
        if band.is_empty() {
            return;
        }
        let Some((words, target)) = self.note() else { return };
        if self.plan.flow == Flow::Right {
            return self.sketch.note(band, Text::note(&words), target);
        }
        // The line goes round the lane, because inside it would look like a message.
        let (room, margin) = band.split_right(self.sketch.em);
        let corner = Point { y: target.y, ..margin.right_middle() };
        self.sketch.label(Text::note(&words), Place::right_in(room));
        let route = Path::through([margin.point(0.3, 0.5), margin.right_middle(), corner]);
        self.sketch.path(&route, Style::line(Token::Ink, HAIRLINE));
        self.sketch.note_line(corner, target);
    }
}
