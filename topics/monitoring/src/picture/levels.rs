//! Draws a row for each level at which a shop is measured: one host, all hosts (the tier), and the
//! customers. A row has an icon, a chart of its metric with a threshold, and a phone that rings
//! while the alert fires.

use super::{Extra, Picture, slice};
use crate::model::shop::{self, HOSTS, MINUTES, Minute, THRESHOLDS, TROUBLE_BEGINS};
use crate::settings::Trouble;
use crate::subjects::SubjectKind;
use draw::scene::Token;
use sketch::sizes::{THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Size, Style, Text, Track, tint};

/// The indices of the levels, in `LEVELS` and in a `Minute`.
const HOST: usize = 0;
const TIER: usize = 1;
const CUSTOMERS: usize = 2;
/// The name, the metric and its unit.
const LEVELS: [(&str, &str, &str); 3] = [
    ("Host 1", "processor use", "%"),
    ("All hosts", "failed requests", "%"),
    ("Customers", "orders a minute", ""),
];
const FULL_HEIGHTS: Minute = [100, 45, 90];
const SIDE_WIDTH: Em = Em(3.4);
const PHONE_ASPECT: f32 = 0.6;
const RACK_ASPECT: f32 = 0.7;

impl Picture<'_> {
    pub(super) fn draw_levels(&mut self, body: Area, minutes: &[Minute]) {
        let seen = &minutes[..self.so_far(MINUTES as u32).max(1) as usize];
        let mut shown = [true, self.has(Extra::Tier), self.has(Extra::Business)];
        // A phone has room for two metrics, so a quiet one goes.
        if self.sketch.size == Size::Phone && shown == [true; 3] {
            let quiet = if self.settings.trouble == Trouble::Backup { TIER } else { HOST };
            shown[quiet] = false;
        }

        if self.has(Extra::Business) && self.settings.trouble == Trouble::Backup {
            self.remark = Some("Customers order as usual: the alert is needless.".into());
        }
        let tracks = shown.map(|is_shown| Track::rest().only_if(is_shown));
        let (axis, rows) = body.split_top(self.line_height());
        let side = || Track::fixed((SIDE_WIDTH * self.sketch.em).max(body.w / 9.0));
        let [icons, bars, value] =
            body.columns(self.sketch.space.large, [side(), Track::rest(), side()]);
        self.sketch.rect(area_after_trouble(bars.in_row(rows)), THICK, Style::filled(Token::Wash));
        let rows = rows.rows(self.sketch.space.medium, tracks);
        let first_shown = if shown[HOST] { HOST } else { TIER };
        self.selectable(rows[first_shown], SubjectKind::Host);
        for (level, row) in rows.into_iter().enumerate().filter(|(_, row)| !row.is_empty()) {
            let (name, metric, _) = LEVELS[level];
            let row = self.heading(row, name, metric);
            self.draw_measured(icons.in_row(row), level, seen.len() > TROUBLE_BEGINS);
            self.draw_metric(bars.in_row(row), value.in_row(row), level, seen);
        }

        let trouble =
            ["a backup runs", "host 3 fails", "no Buy button"][self.settings.trouble as usize];
        self.label_in_row(Text::name(trouble), axis, area_after_trouble(bars).middle().x);
    }

    fn draw_measured(&mut self, area: Area, level: usize, has_begun: bool) {
        let trouble = has_begun.then_some(self.settings.trouble);
        if level == CUSTOMERS {
            let colour = if trouble == Some(Trouble::Button) { Token::Red } else { Token::Blue };
            return self.sketch.person(area.middle(), area.shorter_side(), colour);
        }

        let count = if level == HOST { 1 } else { HOSTS as usize };
        for (nth, rack) in area
            .flattened_to(area.w / RACK_ASPECT)
            .grid(1, count, self.sketch.space.small)
            .cells()
            .enumerate()
        {
            let look = match (nth, trouble) {
                (0, Some(Trouble::Backup)) => Look::Tinted(Token::Orange),
                (2, Some(Trouble::Host)) => Look::Down,
                _ => Look::Plain,
            };
            self.sketch.server(
                if self.has(Extra::Tier) { rack.flattened_to(area.h / 4.0) } else { rack },
                look,
            );
        }
    }

    fn draw_metric(&mut self, plot: Area, side: Area, level: usize, seen: &[Minute]) {
        let depth = |minute: Minute| 1.0 - minute[level] as f32 / FULL_HEIGHTS[level] as f32;
        let point = |nth: usize| plot.point(nth as f32 / (MINUTES - 1) as f32, depth(seen[nth]));
        let floor = |nth: usize| plot.point(nth as f32 / (MINUTES - 1) as f32, 1.0);
        let now = seen.len() - 1;
        let is_ringing = shop::alerts(seen[now])[level];
        let turn = now.min(TROUBLE_BEGINS - 1);
        self.baseline(plot);
        for (from, to, colour) in
            [(0, turn, Token::Blue), (turn, now, if is_ringing { Token::Red } else { Token::Blue })]
        {
            let curve = Path::through((from..=to).map(point));
            self.sketch.path(&curve, Style::line(colour, THICK));
            self.sketch.path(
                &curve.line_to(floor(to)).line_to(floor(from)).close(),
                Style::filled(tint(colour)),
            );
        }

        // The threshold, with its label on the side where there is room.
        let limit = plot.point(0.0, depth(THRESHOLDS));
        self.sketch.line(limit, limit.right(plot.w), Style::line(Token::Ink, THIN).dashed());
        let side_of_limit = if level == CUSTOMERS { "under" } else { "over" };
        let (_, _, unit) = LEVELS[level];
        let text =
            Text::soft(&format!("alert {side_of_limit} {}{unit}", THRESHOLDS[level])).optional();
        let gap = if level == HOST {
            plot.split_top(limit.y - plot.y).1
        } else {
            plot.top_part(limit.y - plot.y)
        };
        let room = gap.inset(THICK);
        if plot.h > 2.5 * self.line_height() {
            self.sketch
                .label(text, Place::aligned_in(room, 0.0, if level == HOST { 0.0 } else { 1.0 }));
        }
        self.target = Some(floor(now.midpoint(turn)));
        self.draw_pager(side.fitted(PHONE_ASPECT), is_ringing);
    }

    fn draw_pager(&mut self, area: Area, is_ringing: bool) {
        let screen = self.sketch.phone(area, if is_ringing { Token::Red } else { Token::Soft });
        if is_ringing {
            self.sketch.rect(screen, THICK, Style::filled(tint(Token::Red)));
            self.bell(screen.middle(), screen.w * 0.75, Token::Red);
        } else {
            self.sketch.tick(screen.middle(), screen.w / 5.0);
        }
        let text =
            if is_ringing { Text::name("firing").ink(Token::Red) } else { Text::soft("quiet") };
        self.sketch.label(
            text.optional(),
            Place::at(area.top_middle().up(self.line_height() / 2.0 + THIN)),
        );
    }
}

/// The part of a plot after the trouble begins.
fn area_after_trouble(plot: Area) -> Area {
    slice(plot, (TROUBLE_BEGINS - 1) as f32 / (MINUTES - 1) as f32, 1.0)
}
