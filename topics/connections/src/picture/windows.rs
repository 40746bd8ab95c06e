//! Draws a chart of TCP's windows under the sequence diagram, on the same time axis.
//!
//! The segments in flight are a filled area. The two limits on them are lines: the congestion
//! window, which the sender chooses, and the receive window, which is the room in the phone's
//! buffer. A dashed line shows how many segments the network can hold.

use super::Picture;
use crate::model::PACKET_BITS;
use crate::transfer::Windows;
use draw::scene::Token;
use explainer::words::number;
use sim::Micros;
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Key, Path, Place, Point, Sketch, Style, Text, WIRE, tint};

/// All values are numbers of segments.
struct Chart<'a> {
    picture: &'a Picture<'a>,
    plot: Area,
    /// The value at the top of the plot.
    top: u32,
    /// What the link carries in one round trip: the bandwidth-delay product.
    link_holds: u32,
    /// The size of the phone's receive buffer.
    buffer: u32,
    /// The samples up to the present.
    past: &'a [Windows],
}

impl Picture<'_> {
    pub(super) fn draw_windows(&self, sketch: &mut Sketch) {
        let chart = Chart::new(self, sketch);
        let in_flight = Style::filled(tint(Token::Blue)).outlined(WIRE, HAIRLINE);
        let congestion = Style::line(Token::Blue, THICK);
        let receive = Style::line(Token::Pink, THICK);

        if let Some(first) = chart.past.first() {
            if chart.shows_receive_window() && self.world.settings.reading.micros() > 0 {
                chart.draw_unread(sketch, first.at);
            }
            let outline = chart
                .stairs(|sample| sample.in_flight)
                .line_to(chart.point(self.now, 0))
                .line_to(chart.point(first.at, 0));
            sketch.path(&outline.close(), in_flight);
            sketch.path(&chart.stairs(|sample| sample.congestion), congestion);
            if chart.shows_receive_window() {
                sketch.path(&chart.stairs(|sample| sample.receive), receive);
            }
        }
        chart.draw_axes(sketch);
        chart.draw_capacity(sketch);

        let mut keys = vec![
            Key::square(Text::soft("segments in flight").or("in flight"), in_flight),
            Key::line(Text::soft("congestion window").or("congestion"), congestion),
        ];
        if chart.shows_receive_window() {
            keys.push(Key::line(Text::soft("receive window").or("receive"), receive));
        }
        sketch.legend(self.counts, keys);
    }
}

impl<'a> Chart<'a> {
    fn new(picture: &'a Picture<'a>, sketch: &Sketch) -> Chart<'a> {
        let settings = &picture.world.settings;
        let samples = &picture.world.transfer.windows;
        let link_holds =
            (settings.rtt.micros() * u64::from(settings.megabits) / PACKET_BITS) as u32;

        // The scale includes the link's capacity only if the window comes near it.
        let widest = samples.iter().map(|sample| sample.congestion).max().unwrap_or(1);
        let includes_link = link_holds < 3 * widest && settings.reading.micros() == 0;
        let highest = if includes_link { widest.max(link_holds) } else { widest };

        Chart {
            picture,
            plot: picture.scale.plot.in_row(picture.strip).padded(0.0, sketch.space.small),
            top: (highest + highest / 8 + 1).next_multiple_of(10),
            link_holds,
            buffer: settings.buffer,
            past: &samples[..samples.partition_point(|sample| sample.at <= picture.now)],
        }
    }

    fn shows_receive_window(&self) -> bool {
        self.buffer <= self.top
    }

    fn point(&self, at: Micros, value: u32) -> Point {
        let height = self.plot.h * value.min(self.top) as f32 / self.top as f32;
        Point::new(self.picture.scale.x(at), self.plot.bottom() - height)
    }

    /// One value of the samples as a stepped line, up to the present.
    fn stairs(&self, value: fn(&Windows) -> u32) -> Path {
        let changes = self.past.chunk_by(|a, b| value(a) == value(b)).map(|run| &run[0]);
        let ends = changes.clone().skip(1).map(|next| next.at).chain([self.picture.now]);
        let corners = changes
            .zip(ends)
            .flat_map(|(change, end)| [change.at, end].map(|at| self.point(at, value(change))));
        Path::through(corners)
    }

    /// Shades the part of the buffer that unread data takes up: all above the receive window.
    fn draw_unread(&self, sketch: &mut Sketch, since: Micros) {
        let from = self.point(since, self.buffer);
        let to = self.point(self.picture.now, self.buffer);
        let unread = self.stairs(|sample| sample.receive).line_to(to).line_to(from).close();
        sketch.path(&unread, Style::filled(tint(Token::Orange)));

        let label_at = self.picture.scale.to * 3 / 5;
        let Some(sample) = self.past.iter().find(|sample| sample.at >= label_at) else { return };
        let depth = self.point(sample.at, sample.receive).y - from.y;
        if depth >= sketch.em {
            let middle = self.point(sample.at, self.buffer).down(depth / 2.0);
            sketch.label(Text::soft("unread in the buffer").optional(), Place::at(middle));
        }
    }

    fn draw_axes(&self, sketch: &mut Sketch) {
        let plot = self.plot;
        let axes = Path::through([plot.top_left(), plot.bottom_left(), plot.bottom_right()]);
        sketch.path(&axes, Style::line(WIRE, HAIRLINE));

        let beside = |value| Place::left_of(self.point(0, value));
        if self.shows_receive_window() {
            sketch.label(Text::name(&number(self.buffer)).ink(Token::Pink), beside(self.buffer));
        }
        for value in [0, self.top] {
            sketch.label(Text::soft(&number(value)).optional(), beside(value));
        }
    }

    /// A dashed line at what the link holds, together with the router's queue if that fits.
    fn draw_capacity(&self, sketch: &mut Sketch) {
        let with_queue = self.link_holds + self.picture.world.settings.queue;
        let (value, words) = if with_queue <= self.top {
            (with_queue, "link and queue hold")
        } else if self.link_holds <= self.top {
            (self.link_holds, "the link holds")
        } else {
            return;
        };
        let last_moment = self.picture.scale.to;
        let end = self.point(last_moment, value);
        sketch.line(self.point(0, value), end, Style::line(Token::Ink, THIN).dashed());

        // The label keeps to the side of the line where the receive window is not.
        let is_receive_above = self.shows_receive_window() && self.buffer > value;
        let rise = if is_receive_above { -sketch.em } else { sketch.em };
        let beside_line = self.point(last_moment * 2 / 3, value).up(rise);
        let text = Text::soft(&format!("{words} {value}")).on_patch();
        sketch.label(text, Place::at(beside_line).or(Place::ending_at(end)));
    }
}
