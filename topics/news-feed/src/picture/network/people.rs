//! Draws the people and friendships of a graph query, and the search's trail and answer over them.
//! A person is solid once their friend list has been read, and tinted once the search has found
//! them. The search's *ends* are the persons A and B.

use super::{NetworkPicture, colour_of};
use crate::actions::pick_action;
use crate::communities::{PEOPLE, community, subject};
use crate::model::{Side, User, lists_read};
use crate::settings::{Query, Store};
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Style, Text, faded, hue, tint};

const QUIET_LINE: Ink = Ink::with_alpha(Token::Soft, 85);
/// Below this share, friendships across shards are drawn dark. More of them would hide the people.
const FEW_CROSSING: f64 = 0.2;
/// The least radius of a person who carries a letter or a number.
const LABELLED_RADIUS: Em = Em(0.56);
// Sizes, as multiples of a person's radius.
const END_RADIUS: f32 = 1.25;
const HANDLE_RADIUS: f32 = 0.7;
const MEETING_RADIUS: f32 = 1.55;
const KNOB_RADIUS: f32 = 0.27;
const FIGURE_HEIGHT: f32 = 1.15;
const ANSWER_WIDTH: f32 = 0.32;

impl NetworkPicture<'_> {
    pub(super) fn draw_people(&mut self) {
        self.draw_friendships();
        if !self.settings.has_shards() {
            self.draw_trail();
        }
        let style = Style::line(Token::Ink, (ANSWER_WIDTH * self.radius).max(THICK));
        let answer = self.answer();
        for step in answer.iter().flat_map(|path| path.windows(2)) {
            self.sketch.line(self.place(step[0]), self.place(step[1]), style);
        }
        for person in 0..PEOPLE {
            if self.end(person).is_none() {
                self.draw_person(person, answer.iter().any(|path| path.contains(&person)));
            }
        }
    }

    /// Draws A and B. They come last, so that they cover all lines.
    pub(super) fn draw_ends(&mut self) {
        for person in 0..PEOPLE {
            if self.end(person).is_some() {
                let is_in_answer = true;
                self.draw_person(person, is_in_answer);
            }
        }
    }

    /// Makes each person clickable.
    pub(super) fn add_handles(&mut self) {
        for person in 0..PEOPLE {
            let (label, action) = pick_action(self.settings, person);
            self.sketch.action_button(
                Area::of_disc(self.place(person), HANDLE_RADIUS * self.radius),
                &label,
                &action,
            );
        }
    }

    /// The side and the letter of a person at whom the search begins.
    fn end(&self, person: User) -> Option<(Side, &'static str)> {
        let has_start =
            self.settings.query == Query::Path || !self.network.search.levels.is_empty();
        if has_start && person == self.network.start {
            Some((Side::Start, "A"))
        } else if Some(person) == self.network.target {
            Some((Side::Target, "B"))
        } else {
            None
        }
    }

    fn shows_suggestions(&self) -> bool {
        self.settings.query == Query::Suggest && !self.settings.has_shards()
    }

    /// The shortest path, or the paths through each mutual friend to the best suggestion.
    fn answer(&self) -> Vec<Vec<User>> {
        let graph = &self.network.graph;
        let start = self.network.start;
        let best = if self.shows_suggestions() { self.network.best_suggestion() } else { None };
        let Some(best) = best else {
            return vec![self.network.path().to_vec()];
        };
        let mutual = graph
            .follows(start)
            .iter()
            .filter(|friend| graph.follows(**friend).contains(&best.user));
        mutual.map(|friend| vec![start, *friend, best.user]).collect()
    }

    fn draw_friendships(&mut self) {
        let placement = &self.network.placement;
        let stands_out = self.moved > 0.0 && self.network.crossing_share() < FEW_CROSSING;
        let mut quiet = Path::default();
        for (one, other) in self.network.graph.edges().filter(|(one, other)| one < other) {
            let from = self.place(one);
            let to = self.place(other);
            if self.moved > 0.0 && placement.shard(one) == placement.shard(other) {
                self.sketch.line(from, to, Style::line(faded(hue(community(one) as usize)), THIN));
            } else {
                quiet = quiet.jump_to(from).line_to(to);
                if stands_out {
                    // Knobs tell the two friends from the people whom the line only passes.
                    let knob = KNOB_RADIUS * self.radius;
                    let ends = [
                        from.towards(to, self.radius + knob),
                        to.towards(from, self.radius + knob),
                    ];
                    self.sketch.dots(ends, knob, Token::Ink);
                }
            }
        }

        self.sketch.path(
            &quiet,
            Style::line(if stands_out { Token::Soft.into() } else { QUIET_LINE }, HAIRLINE),
        );
    }

    /// A line to each person from the one whose list named them first.
    fn draw_trail(&mut self) {
        let complete = self.network.levels().iter().map(|level| (level, 1.0));
        let growing = self.network.level_under_way().map(|level| (level, self.progress));
        for (level, share) in complete.chain(growing).filter(|(_, share)| *share > 0.0) {
            let style = Style::line(colour_of(level.side), MEDIUM);
            for found in &level.found {
                let from = self.place(found.via);
                let to = from.along(self.place(found.user).towards(from, self.radius), share);
                match self.settings.store {
                    Store::Graph => self.sketch.arrow(from, to, style),
                    _ => self.sketch.line(from, to, style),
                }
            }
        }
    }

    fn draw_person(&mut self, person: User, is_in_answer: bool) {
        let network = self.network;
        let centre = self.place(person);
        let end = self.end(person);
        let read_by =
            lists_read(network.levels()).find(|(_, user)| *user == person).map(|(side, _)| side);

        // A person whom both sides of the search have found is where they meet.
        let mut finders = network
            .levels()
            .iter()
            .filter(|level| level.found.iter().any(|found| found.user == person));
        let found_in = finders.next();
        let is_meeting = finders.next().is_some();
        let colour = if self.settings.has_shards() {
            Some(hue(community(person) as usize))
        } else {
            let side = end.map(|(side, _)| side).or(read_by).or(found_in.map(|level| level.side));
            side.map(colour_of)
        };

        // A and B have their letter, and a suggested friend has the number of mutual friends.
        let suggestions = if self.shows_suggestions() { network.friends_of_friends() } else { &[] };
        let suggestion = suggestions.iter().find(|found| found.user == person);
        let labelled = self.radius.max(LABELLED_RADIUS * self.sketch.em);
        let (radius, text) = match (end, suggestion) {
            (Some((_, letter)), _) => (END_RADIUS * labelled, Some(Text::name(letter))),
            (_, Some(found)) => {
                (labelled, Some(Text::name(&number(found.mentions)).small().optional()))
            }
            _ => (self.radius, None),
        };

        let (style, figure) = match colour {
            Some(colour) if read_by.is_some() => (Style::filled(colour), Token::Card.into()),
            Some(colour) => {
                (Style::filled(tint(colour)).outlined(faded(colour), THIN), faded(colour))
            }
            None => (Style::line(QUIET_LINE, THIN), faded(Token::Soft)),
        };
        let style = if is_in_answer { style.outlined(Token::Ink, MEDIUM) } else { style };

        let disc = Area::of_disc(centre, radius);
        self.sketch.hit_area(disc, subject(person), &format!("Person {}", person + 1));
        if is_meeting && is_in_answer {
            for (side, turns) in [(Side::Target, 0.0..0.5), (Side::Start, 0.5..1.0)] {
                self.sketch.sector(
                    centre,
                    radius..MEETING_RADIUS * radius,
                    turns,
                    colour_of(side).into(),
                );
            }
        }

        self.sketch.circle(centre, radius, Style::filled(Token::Card));
        self.sketch.circle(centre, radius, style);
        let ink = if read_by.is_some() { Token::Card } else { Token::Ink };
        match text {
            Some(text) => self.sketch.label(text.ink(ink), Place::at(centre)),
            None => self.sketch.person(centre, FIGURE_HEIGHT * radius, figure),
        }
    }
}
