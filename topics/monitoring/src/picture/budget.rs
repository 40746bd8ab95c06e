//! Draws the error budget as a stack of coins for every three hours of a lasting fault, so that the
//! stacks shrink from left to right. A bell marks the stack at which the alert fires.

use super::{Extra, Picture};
use crate::model::incidents::{BUDGET, Incident, Watch};
use crate::subjects::SubjectKind;
use draw::scene::Token;
use explainer::words::whole_percent;
use sketch::sizes::{HAIRLINE, MEDIUM};
use sketch::{Area, Place, Style, Text, Track, faded};

const STACKS: usize = 9;
const MINUTES_PER_STACK: u32 = 3 * 60;
const COINS: usize = 16;

impl Picture<'_> {
    pub(super) fn draw_budget(&mut self, body: Area, fault: &Incident, watch: &Watch) {
        let body = self.heading(body, "Error budget", "meant to last 30 days");
        let tracks = [
            self.sketch.lines(3).only_if(self.has(Extra::Alert)),
            Track::rest(),
            self.sketch.lines(1),
        ];
        let [top, plot, axis] = body.rows(self.sketch.space.medium, tracks);
        let left_after =
            |minutes: u32| (1.0 - (minutes * fault.per_thousand) as f32 / BUDGET as f32).max(0.0);
        let stacks = plot.grid(STACKS, 1, self.sketch.space.large);
        let now = self.so_far(STACKS as u32 - 1);
        self.selectable(plot, SubjectKind::Budget);
        for (nth, stack) in (0..=now).zip(stacks.cells()) {
            self.draw_coins(stack, left_after(nth * MINUTES_PER_STACK));
        }

        for (nth, words) in [(0, "fault begins"), (STACKS / 2, "12 hours later")] {
            self.label_in_row(Text::soft(words), axis, stacks.cell(nth).middle().x);
        }
        self.target = Some(stacks.cell(STACKS - 1).bottom_middle());
        let spent = whole_percent(1.0 - left_after(now * MINUTES_PER_STACK));
        self.remark = Some(format!(
            "At a burn rate of {}, one day uses up {spent} of it.",
            fault.per_thousand
        ));
        if !self.has(Extra::Alert) {
            return;
        }

        if let Some(delay) = watch.longest_delay().filter(|delay| *delay <= now * MINUTES_PER_STACK)
        {
            let stack = stacks.cell((delay / MINUTES_PER_STACK) as usize);
            self.bell(
                stack.in_row(top).middle(),
                (2.0 * self.line_height()).min(stack.w),
                Token::Red,
            );
            let left = Text::soft(&format!("with {} still left", whole_percent(left_after(delay))));
            let text =
                Text::name(&format!("fires after {delay} minutes")).ink(Token::Red).over(left);
            let (_, beside_bell) = top.split_left(stack.right() - top.x + self.sketch.space.medium);
            self.sketch.label(text, Place::left_in(beside_bell));
        } else if self.is_done {
            self.sketch.label(Text::name("no alert").ink(Token::Red), Place::inside(top));
        }
    }

    /// A stack of coins, of which the spent ones are pale.
    fn draw_coins(&mut self, stack: Area, share_left: f32) {
        let spent = ((1.0 - share_left) * COINS as f32).round() as usize;
        for (nth, coin) in stack.grid(1, COINS, MEDIUM).cells().enumerate() {
            let style = if nth < spent {
                Style::filled(Token::Wash)
            } else {
                Style::filled(faded(Token::Orange)).outlined(Token::Orange, HAIRLINE)
            };
            self.sketch.rect(coin, coin.h / 2.0, style);
        }
    }
}
