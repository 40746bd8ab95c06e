//! Draws a counter over two minutes as a staircase, with a dot for each scraped sample. A green
//! band is the query's window, with the rises between its samples. A restart drops the counter to
//! zero, and the requests that no scrape has seen are red.

use super::{Extra, Handle, Picture, slice};
use crate::model::counter::{Counter, Series};
use crate::settings::{COUNTER_SECONDS, Setting};
use crate::subjects::SubjectKind;
use draw::scene::Token;
use explainer::words::number;
use sim::decimal;
use sketch::sizes::{HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Style, Text, Track, faded, tint};

const SAMPLE_RADIUS: Em = Em(0.33);
/// The share of the height that the counter reaches without a restart.
const FULL_HEIGHT_SHARE: f32 = 0.84;
const SCRAPE_HEIGHT: Em = Em(6.0);

/// A moment as a share of the plot's width.
fn share(second: u32) -> f32 {
    second as f32 / COUNTER_SECONDS as f32
}

impl Picture<'_> {
    pub(super) fn draw_counter(&mut self, body: Area, counter: &Counter, series: &Series) {
        let scrape = Track::fixed(SCRAPE_HEIGHT * self.sketch.em).only_if(!self.has(Extra::Window));
        let [scrape, body] = body.rows(self.sketch.space.medium, [scrape, Track::rest()]);
        if !scrape.is_empty() {
            self.draw_scrape(scrape, counter);
        }

        let body = self.heading(body, "Counter", "requests so far; each dot is a sample");
        let line = self.sketch.lines(1);
        let [top, plot, rises, axis] = body.rows(
            self.sketch.space.small,
            [line, Track::rest(), line.only_if(self.has(Extra::Window)), line],
        );
        let plot = plot.padded(self.sketch.em, 0.0);
        let full = counter.served_until(COUNTER_SECONDS) as f32 / FULL_HEIGHT_SHARE;
        let at = |second: u32, value: u64| plot.point(share(second), 1.0 - value as f32 / full);
        let end = self.settings.query_second;
        let window = self.settings.window_seconds;
        let now = self.so_far(end);
        self.selectable(plot, SubjectKind::Counter);
        if self.has(Extra::Window) {
            self.draw_window(plot, top, series);
            self.sketch
                .label(Text::soft("rises").ink(Token::Green).optional(), Place::left_in(rises));
            for pair in series.window(end, window).windows(2).filter(|pair| pair[1].second <= now) {
                let from = pair[0];
                let to = pair[1];
                let rise = pair[1].risen - pair[0].risen;
                let corner = at(to.second, to.value - rise);
                self.sketch.line(
                    at(from.second, to.value - rise),
                    corner,
                    Style::line(Token::Green, THIN).dashed(),
                );
                self.sketch.line(corner, at(to.second, to.value), Style::line(Token::Green, THICK));
                self.label_in_row(
                    Text::name(&format!("+{rise}")).ink(Token::Green).optional(),
                    rises,
                    corner.x,
                );
            }
        }

        self.baseline(plot);
        for second in (0..=COUNTER_SECONDS).step_by(30) {
            self.label_in_row(Text::soft(&format!("{second} s")), axis, at(second, 0).x);
        }
        let stair = |second: u32| {
            [second.saturating_sub(1), second]
                .map(|moment| at(second, counter.value_at(moment).into()))
        };
        self.sketch.path(
            &Path::through((0..=now).flat_map(stair)),
            Style::line(faded(Token::Blue), MEDIUM),
        );
        for second in &counter.restart_seconds {
            let top = plot.point(share(*second), 0.0).down(self.line_height());
            self.sketch.line_behind_labels(
                top,
                at(*second, 0),
                Style::line(Token::Red, HAIRLINE).dashed(),
            );
            self.sketch.label(Text::soft("restart").ink(Token::Red).optional(), Place::above(top));
        }

        for sample in series.samples.iter().filter(|sample| sample.second <= now) {
            let dot =
                Area::of_disc(at(sample.second, sample.value), SAMPLE_RADIUS * self.sketch.em);
            self.sketch.circle(dot.middle(), dot.w / 2.0, Style::filled(Token::Blue));
            self.sketch.label(
                Text::name(&number(sample.value)).ink(Token::Blue).optional(),
                Place::above(dot).or(Place::around(dot)),
            );
        }

        for &restart in counter.restart_seconds.iter().filter(|second| (1..=now).contains(*second))
        {
            let unseen = counter.unseen_before(restart, self.settings.scrape_seconds);
            if !unseen.is_empty() {
                let [from, to] = [unseen.start, unseen.end].map(|value| at(restart, value.into()));
                self.sketch.line(from, to, Style::line(Token::Red, THICK));
                let text =
                    Text::name(&format!("{} unseen", unseen.len())).ink(Token::Red).optional();
                self.sketch.label(text, Place::right_of(Area::between(to, from)));
            }
        }
    }

    /// The host with its count, and Prometheus with the latest sample of it.
    fn draw_scrape(&mut self, area: Area, counter: &Counter) {
        let now = self.so_far(self.settings.query_second);
        let interval = self.settings.scrape_seconds;
        let (icons, names) = area.split_bottom(2.0 * self.line_height());
        let [host, way, store] = [0, 1, 2].map(|nth| icons.column(nth, 3));
        let [host, store] = [host, store].map(|cell| cell.fitted(1.0));
        self.sketch.server(host, Look::Plain);
        self.sketch.database(store, Look::Tinted(Token::Blue), "");
        let gap = self.sketch.space.medium;
        self.sketch.arrow(
            host.right_middle().right(gap),
            store.left_middle().right(-gap),
            Style::line(Token::Blue, MEDIUM),
        );
        self.sketch.label(
            Text::soft(&format!("a scrape every {interval} s")).optional(),
            Place::above(way.middle()),
        );
        for (icon, name, holds, second) in
            [(host, "Host", "counter", now), (store, "Prometheus", "sample", now - now % interval)]
        {
            let value = Text::soft(&format!("{holds}: {}", number(counter.value_at(second))));
            self.label_in_row(Text::name(name).over(value), names, icon.middle().x);
        }
    }

    fn draw_window(&mut self, plot: Area, top: Area, series: &Series) {
        let end = self.settings.query_second;
        let value = self.settings.window_seconds;
        let band = slice(plot, share(end.saturating_sub(value)), share(end));
        self.sketch.rect(band, 0.0, Style::filled(tint(Token::Green)));

        let shows_increase = self.is_done && self.has(Extra::Increase);
        let words = match series.increase(end, value) {
            Some(increase) if shows_increase => {
                format!("window: {value} s, increase: {}", decimal::trimmed(increase, 2))
            }
            _ => format!("window: {value} s"),
        };
        self.label_in_row(Text::name(&words).ink(Token::Green), top, band.middle().x);
        self.knob(band.top_left());
        let per_pixel = Some((-(COUNTER_SECONDS as f32) / plot.w, 0.0));
        self.handles.push(Handle {
            area: band.left_part(0.0),
            setting: Setting::WindowSeconds,
            value,
            range: 10..=120,
            per_pixel,
        });
    }
}
