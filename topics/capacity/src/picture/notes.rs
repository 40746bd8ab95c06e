//! Chooses the note: the one sentence in the main picture. In order of priority it is about an
//! error, a pending goal, panels that were left out, the selected line, the bottleneck, or the last
//! panel.

use super::bill::{item_name, share_of};
use super::heading::abbreviated;
use super::plan::{Form, Panel, home_of};
use super::{Extra, NEAR_PEAK, Painter};
use crate::bottleneck::{Bottleneck, share_used};
use crate::quantity::Quantity;
use crate::subjects::line_index;
use draw::scene::Token;
use estimate::number::{digits, words};
use explainer::words::{capitalised, count, whole_percent};
use sketch::Text;

const DAY_SECONDS: f64 = 86_400.0;

impl Painter<'_> {
    /// The note, and the line whose panel it is about. `omitted` is the number of panels without
    /// room.
    pub fn note(&self, omitted: usize) -> (Text, Option<usize>) {
        let eval = self.eval;
        if let Some((line, why)) = eval.faults().first() {
            let short = format!("Line {} has no value", line + 1);
            return (Text::heading(&format!("{short}: {why}.")).or(&short), None);
        }
        if let Some([long, short]) = eval.impossible_ratio_warning() {
            return (Text::heading(&long).or(&short).ink(Token::Red), None);
        }
        if let Some(note) = self.goal_note() {
            return (note, None);
        }

        let change = self.change();
        if omitted > 0 && change.is_none() && self.view.focus.is_none() {
            return (Text::heading(&format!("and {}", count(omitted, "more line"))), None);
        }
        if let Some(note) = self.lit_line_note() {
            return (note, self.view.lit().and_then(line_index));
        }

        let is_about_bill = self.view.parts.has(Extra::Bill) || self.view.parts.has(Extra::Disks);
        if let Some(found) = self.bottleneck()
            && !is_about_bill
        {
            return (
                self.bottleneck_note(found, change),
                home_of(eval, self.panels, found.binding).map(|panel| panel.line),
            );
        }

        let remark = match self.panels.last() {
            None => Some("Write a quantity, such as users = 5 M users.".into()),
            Some(last) => self.remark(last),
        };
        let subject =
            if remark.is_some() { self.panels.last().map(|last| last.line) } else { None };
        let remark = remark.unwrap_or_default();
        let with_key = format!("{remark} {}", self.outline_key().unwrap_or_default());
        (Text::note(with_key.trim()).or(&remark).optional(), subject)
    }

    /// Explains the dashed outlines, if there are any.
    fn outline_key(&self) -> Option<&'static str> {
        let mut outlined = self.panels.iter().filter(|panel| match panel.form {
            Form::Blocks | Form::Share => false,
            Form::Day(_) => self.world.is_example,
            _ => true,
        });
        outlined
            .any(|panel| self.earlier(panel.line).is_some())
            .then_some("Dashed outline: before.")
    }

    /// Names the input of a service that the reader has changed, and explains the dashed outlines.
    fn change(&self) -> Option<String> {
        let eval = self.eval;
        if !self.world.plays {
            return None;
        }
        let key = self.outline_key()?;
        let input = (0..eval.sheet.lines.len())
            .find(|line| eval.is_input(*line) && self.earlier(*line).is_some());
        let Some((input, was)) = input.zip(input.and_then(|input| self.world.previous(input)))
        else {
            return Some(key.into());
        };
        let title = capitalised(&eval.title(input));
        Some(abbreviated(&format!("{title}: {was} (dashed) → {}.", eval.value_or_range(input))))
    }

    fn bottleneck_note(&self, found: Bottleneck, change: Option<String>) -> Text {
        let verdict = found.verdict(self.eval);
        let is_off_peak = found.is_at_peak(self.eval) && self.load() < NEAR_PEAK;
        let load = format!("the load is {} of the peak.", share_used(self.load().into()));
        if let Some(change) = change {
            let state = if is_off_peak { &format!("At this hour, {load}") } else { &verdict };
            return Text::note(&format!("{change} {state}")).or(&verdict);
        }
        let words = if is_off_peak {
            format!("{verdict} Now {load}")
        } else {
            found.explanation(self.eval)
        };
        Text::note(&words).or(&verdict)
    }

    /// Repeats the caption of a goal that waits for the reader's choice, because the page may show
    /// no captions.
    pub fn goal_note(&self) -> Option<Text> {
        if self.world.proposals.is_empty() {
            return None;
        }
        let asked = self.world.events.last()?;
        Some(Text::note(&asked.head).or("Choose an input below."))
    }

    /// A note about the line that the reader points at or follows.
    pub fn lit_line_note(&self) -> Option<Text> {
        let eval = self.eval;
        let line = self.view.lit().and_then(line_index).filter(|line| eval.is_known(*line))?;
        let has_remark = self.view.focus.is_none() && self.world.plan.is_none();
        let panel =
            home_of(eval, self.panels, line).filter(|panel| panel.line == line && has_remark);
        let value = format!("{} = {}", eval.title(line), eval.value_or_range(line));
        let calculation = if eval.is_input(line) { String::new() } else { self.calculation(line) };
        let words = panel
            .and_then(|panel| self.remark(panel))
            .unwrap_or_else(|| format!("{value} {calculation}"));
        Some(Text::note(words.trim_end()).or(&value).optional())
    }

    /// A sentence that puts a panel's value in other terms, such as “Every year adds 2 PB.”
    fn remark(&self, panel: &Panel) -> Option<String> {
        let eval = self.eval;
        let line = panel.line;
        if !eval.is_known(line) {
            return None;
        }
        let value = eval.number(line);
        Some(match &panel.form {
            Form::Day(day) if day.factor == 1.0 => "The load is the same all day.".into(),
            Form::Day(day) => format!("The peak is {} times the average.", digits(day.factor)),
            Form::Racks { .. } if value < 1.0 => {
                format!(
                    "That fills {}% of one {}.",
                    digits(value * 100.0),
                    eval.wording.shown(eval.noun(line)?)
                )
            }
            Form::Racks { .. } if self.mistake(line).is_some_and(|found| found.value > value) => {
                "The pale machines would have nothing to do.".into()
            }
            Form::Racks { .. } => {
                format!(
                    "At this hour, {} of {} are needed.",
                    words(self.busy_servers(line)?),
                    eval.drawn_value(line)
                )
            }
            Form::Piles(piles) if piles.copies > 1 && self.view.parts.has(Extra::Result) => {
                format!("Every replica adds {}.", eval.rounded(line, value / piles.copies as f64))
            }
            Form::Piles(piles) => {
                format!("Every year adds {}.", eval.rounded(line, value / piles.years()? as f64))
            }
            Form::Bill => {
                let item = eval.largest(&panel.includes)?;
                format!(
                    "{} of the cost is for {}.",
                    whole_percent(share_of(eval, item, line)),
                    item_name(eval, item)
                )
            }
            Form::Icons { whole: Some(whole), .. } => {
                format!(
                    "That is {} of {}.",
                    whole_percent(share_of(eval, line, *whole)),
                    eval.value(*whole)
                )
            }
            Form::Icons { .. } if !self.world.is_example => return None,
            Form::Icons { .. }
                if eval.quantity(line) == Quantity::Rate
                    && !eval.sheet.outcome(line)?.has_range =>
            {
                format!(
                    "{} {} a day, spread over 86,400 seconds.",
                    words(value * DAY_SECONDS),
                    eval.wording.shown(&estimate::plural(eval.noun(line)?))
                )
            }
            _ => return None,
        })
    }
}
