//! Draws the ruler at the bottom of the picture: a logarithmic scale of users, with a mark wherever
//! the system needs another part. Clicking a mark sets that number of users.

use super::{Picture, REQUESTS};
use crate::MOST_USERS;
use crate::stages::STAGES;
use crate::world::{Action, users_in_words};
use draw::scene::Token;
use explainer::words::abbreviated;
use sketch::sizes::{BADGE_RADIUS, DOT_RADIUS, ICON, MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Place, Style, Text, Track};

const FEWEST_USERS: f32 = 1e4;

impl Picture<'_> {
    pub(super) fn draw_limits(&mut self) {
        if self.layout.limits.is_empty() {
            return;
        }
        let title = Text::soft("users");
        let tracks =
            [Track::fixed(self.sketch.width_of(&title)), Track::rest(), Track::fixed(self.em)];
        let [name, ruler, _] = self.layout.limits.columns(self.sketch.space.large, tracks);
        self.sketch.label(title, Place::left_in(name));
        let decades = libm::log10f(MOST_USERS as f32 / FEWEST_USERS);
        let share = |users: f32| (libm::log10f(users / FEWEST_USERS) / decades).clamp(0.0, 1.0);
        let mark = |users: f32| Area::of_disc(ruler.point(share(users), 0.5), MARK_ARM * self.em);
        let users_now = self.animated("users");
        self.sketch.meter(ruler.flattened_to(DOT_RADIUS * self.em), share(users_now), REQUESTS);

        for (index, stage) in STAGES.iter().enumerate() {
            let Some(users) = self.world.users_for(stage) else { continue };
            let disc = mark(users as f32);
            let [_, name] = stage.adds.names();
            let (style, text) = if self.has(stage.adds) {
                (Style::filled(REQUESTS), Text::new(name).small())
            } else {
                (Style::filled(Token::Card).outlined(Token::Soft, THIN), Text::soft(name))
            };
            self.sketch.circle(disc.middle(), disc.w / 2.0, style);
            let label = format!("{}: {}", users_in_words(users), stage.name);
            self.sketch.action_button(
                Area::around(disc.middle(), self.em, ICON * self.em),
                &label,
                &Action::Users(users),
            );
            self.sketch.label(
                text.optional(),
                if index % 2 == 0 { Place::above(disc) } else { Place::below(disc) },
            );
        }
        // Label both ends, and put a ring around the present number of users.
        for users in [FEWEST_USERS, MOST_USERS as f32] {
            self.sketch
                .label(Text::soft(&abbreviated(users)).optional(), Place::below(mark(users)));
        }
        self.sketch.circle(
            mark(users_now).middle(),
            BADGE_RADIUS * self.em,
            Style::line(Token::Ink, MEDIUM),
        );
    }
}
