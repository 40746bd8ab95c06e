//! Draws 16 hours from left to right: five incidents as bars of failed requests, with a threshold
//! that can be dragged. Below them is a lane for each alerting rule, with a bell where it fires and
//! a cross where it misses an incident.

use super::{Handle, Picture, slice};
use crate::model::incidents::{DAY, Incident, MINUTES, Outcome, Watch, day_with_blip};
use crate::settings::Setting;
use crate::subjects::SubjectKind;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Place, Size, Style, Text, Track};

/// The failures in 1,000 at the top of the plot, unless the second blip is higher.
const MIN_PLOT_TOP: u32 = 100;
const NAME_WIDTH: Em = Em(5.5);
const LANE_HEIGHT: Em = Em(3.4);
const KNOB_GAP: Em = Em(0.85);
const BELL: Em = Em(1.6);

/// The part of an area between two minutes.
fn during(area: Area, from: u32, to: u32) -> Area {
    let part = slice(area, from as f32 / MINUTES as f32, to as f32 / MINUTES as f32);
    Area { w: part.w.max(MEDIUM), ..part }
}

/// Each stretch of minutes with the same value, as its part of the area.
fn stretches<T: Copy + PartialEq>(area: Area, values: &[T]) -> impl Iterator<Item = (Area, T)> {
    values.chunk_by(|a, b| a == b).scan(0, move |minute, run| {
        let from = *minute;
        *minute += run.len() as u32;
        Some((during(area, from, *minute), run[0]))
    })
}

impl Picture<'_> {
    pub(super) fn draw_alerts(&mut self, body: Area, watches: &[Watch]) {
        let body = self.heading(body, "Failed requests", "over 16 hours");
        let em = self.sketch.em;
        let count = watches.len();
        let lanes = Track::fixed((body.h / 5.5).min(LANE_HEIGHT * em) * count as f32);
        let (names, right) = body.split_left(NAME_WIDTH * em);
        let [_, plot, lanes] =
            right.rows(self.sketch.space.tiny, [self.sketch.lines(1), Track::rest(), lanes]);
        self.selectable(plot, SubjectKind::Incidents);
        self.selectable(lanes.row(count - 1, count), SubjectKind::Rule);
        let highest = MIN_PLOT_TOP.max(self.settings.blip) as f32;
        for incident in &day_with_blip(self.settings.blip) {
            self.draw_incident(plot, highest, incident);
        }

        self.baseline(plot);
        let value = self.settings.threshold;
        let area = plot.bottom_part(plot.h * value as f32 / highest).top_part(0.0);
        self.sketch.line_behind_labels(
            area.top_left(),
            area.top_right(),
            Style::line(Token::Ink, THIN).dashed(),
        );
        self.knob(area.top_left());
        let text = Text::soft("threshold");
        self.sketch.label(text, Place::ending_at(area.top_left().left(KNOB_GAP * em)));
        self.handles.push(Handle {
            area,
            setting: Setting::Threshold,
            value,
            range: 1..=100,
            per_pixel: Some((0.0, -highest / plot.h)),
        });

        for (nth, (watch, name)) in watches.iter().zip(["At once", "Wait", "Burn rate"]).enumerate()
        {
            let (words, track) = lanes.row(nth, count).split_bottom(BELL * em);
            self.sketch.label(
                Text::name(if count == 1 { "Alerts" } else { name }).small(),
                Place::left_in(names.in_row(track)),
            );
            let has_words = nth == 0 || self.sketch.size != Size::Phone;
            self.draw_lane(
                track,
                has_words.then_some(words.bottom_part(self.line_height())),
                watch,
            );
        }

        if !self.is_done {
            let top = plot.point(self.progress, 0.0);
            self.sketch.line_behind_labels(
                top,
                lanes.point(self.progress, 1.0),
                Style::line(Token::Soft, HAIRLINE),
            );
        }
    }

    fn draw_incident(&mut self, plot: Area, highest: f32, incident: &Incident) {
        let colour = if incident.is_serious() { Token::Red } else { Token::Blue };
        let bars = plot.bottom_part((plot.h * incident.per_thousand as f32 / highest).max(MEDIUM));
        let is_failing: Vec<_> =
            (0..incident.ends()).map(|minute| incident.failures_in(minute) > 0).collect();
        for (bar, _) in stretches(bars, &is_failing).filter(|(_, is_failing)| *is_failing) {
            self.sketch.rect(
                if incident.is_serious() { bar } else { bar.padded(-HAIRLINE, 0.0) },
                0.0,
                Style::filled(colour),
            );
        }

        let whole = during(bars, incident.begins, incident.ends());
        // The name is above the bars, and also above the threshold if the threshold's line would
        // cross it.
        let limit = plot.bottom() - plot.h * self.settings.threshold as f32 / highest;
        let top = if limit > whole.y - self.line_height() { limit.min(whole.y) } else { whole.y };
        let row = Area { y: top - self.line_height() - THIN, h: self.line_height(), ..plot };
        self.label_in_row(Text::name(incident.name).small().ink(colour), row, whole.middle().x);
    }

    /// Also points the note at the rule’s first mistake, or else at its slowest alert.
    fn draw_lane(&mut self, track: Area, words: Option<Area>, watch: &Watch) {
        let now = self.so_far(MINUTES);
        let mut worst = 0;
        self.sketch.line(
            track.left_middle(),
            track.right_middle(),
            Style::line(Token::Line, MEDIUM),
        );
        for (incident, &(minute, outcome)) in
            DAY.iter().zip(&watch.outcomes).filter(|(_, (decided, _))| *decided <= now)
        {
            let since_start = during(track, incident.begins, minute);
            let (text, remark, colour, badness) = match outcome {
                Outcome::Caught { delay } => (
                    format!("{delay} min"),
                    format!("fires only after {delay} minutes"),
                    Token::Green,
                    delay,
                ),
                Outcome::FalseAlarm => {
                    ("false".into(), "pages you for nothing".into(), Token::Red, MINUTES)
                }
                Outcome::Missed => ("missed".into(), "goes unnoticed".into(), Token::Red, MINUTES),
                Outcome::Ignored => continue,
            };

            let at = if outcome == Outcome::Missed {
                since_start.middle()
            } else {
                since_start.right_middle()
            };
            if outcome == Outcome::Missed {
                self.sketch.cross(at, track.h / 3.0);
            } else {
                self.sketch.line(since_start.left_middle(), at, Style::line(colour, MEDIUM));
                self.bell(at, track.h, colour);
            }

            if let Some(row) = words {
                self.label_in_row(Text::soft(&text).ink(colour).optional(), row, at.x);
            }
            if badness > worst {
                worst = badness;
                self.target = Some(at.down(track.h / 2.0 + 2.0 * MEDIUM));
                self.remark = Some(format!("With this rule, the {} {remark}.", incident.name));
            }
        }
    }
}
