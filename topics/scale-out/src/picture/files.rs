//! Draws the static files, in the row above the main one. They flow leftwards from a photo icon to
//! the users, through the data centre's internet link or from a CDN.
//!
//! The link is a pipe whose inner width (its *bore*) stands for its bandwidth. A stream that is
//! wider jams in front of it.

use super::labels::is_over;
use super::machines::EXCESS;
use super::streams::THINNEST;
use super::{Extra, FILES, Picture};
use draw::scene::Token;
use explainer::map::Component;
use explainer::words::whole_percent;
use sketch::sizes::{CARD_CORNER, HAIRLINE, THICK, THIN};
use sketch::{Area, Look, Path, Place, Point, Style, Text, Track};

// The greatest heights, as shares of the row's height.
const BORE_TO_ROW: f32 = 0.28;
const STREAM_TO_ROW: f32 = 0.8;
const SIGN_TO_ROW: f32 = 0.62;
// The greatest sizes, as shares of the width of the users' column.
const BORE_TO_USERS: f32 = 0.36;
const STREAM_TO_USERS: f32 = 0.5;
/// The link's length, as a share of the internet's column.
const LINK_SHARE: f32 = 0.64;
/// The side of the files' sign, as a multiple of the link's bore.
const SIGN_TO_BORE: f32 = 1.5;
/// The stream from a CDN is at most this many bores wide.
const MAX_DELIVERY_WIDTH: f32 = 1.6;
/// Where a jam has its full width, as a share of the way from the link to the files.
const SHOULDER: f32 = 0.3;
const MAX_CDN_SERVERS: usize = 3;

impl Picture<'_> {
    pub(super) fn draw_static_files(&mut self) {
        if !self.layout.shows(Extra::Files) {
            return;
        }
        let layout = &self.layout;
        let space = self.sketch.space;
        let row = layout.upper;
        let users = layout.users.in_row(row);
        let bore = (BORE_TO_ROW * row.h).min(BORE_TO_USERS * users.w);
        let internet = layout.internet.in_row(row).padded(space.medium, 0.0);
        let link = internet.right_part(LINK_SHARE * layout.internet.w).flattened_to(bore);
        let side = (layout.balancer.w / 2.0).min(SIGN_TO_ROW * row.h).max(SIGN_TO_BORE * bore);
        // Close up, there is room for a jam before the files.
        let run_up = if layout.is_overview { space.large } else { layout.balancer.w };
        let origin = Area::around(
            Point::new(layout.site.x + run_up + side / 2.0, users.middle().y),
            side,
            side,
        );
        let width_of = |load: f32| {
            (bore * load).min(STREAM_TO_ROW * row.h).min(STREAM_TO_USERS * users.w).max(THINNEST)
        };
        let wanted = width_of(self.animated("link_load"));
        let flows = !self.world.is_down(Component::Web);
        let crowd = self.near_crowd().disc().top_middle();

        if self.has(Component::Cdn) {
            let cdn = users
                .padded(space.small, 0.0)
                .flattened_to((SIGN_TO_ROW * row.h).min(BORE_TO_USERS * users.w));
            let delivered = width_of(self.animated("cdn_need").min(MAX_DELIVERY_WIDTH));
            self.draw_stream_if(
                flows,
                &Path::through([origin.left_middle(), cdn.right_middle()]),
                wanted.min(bore),
                FILES,
            );
            self.draw_stream(&Path::through([cdn.bottom_middle(), crowd]), delivered, FILES);
            self.draw_cdn(cdn);
        } else {
            let route = Path::rounded(&[origin.left_middle(), users.middle(), crowd], space.huge);
            self.draw_stream_if(flows, &route, wanted.min(bore), FILES);
            self.set_note_target(Component::Cdn, link.top_right());
        }
        if flows && wanted > bore {
            self.draw_jam(
                link,
                Area::between(
                    link.right_middle().up(wanted / 2.0),
                    origin.left_middle().down(wanted / 2.0),
                ),
            );
        }
        self.draw_internet_link(link);
        self.draw_picture_file(origin);
        if !self.layout.is_overview {
            let traffic = self.world.estimate.fill_template("{traffic}");
            let detail = if self.has(Component::Cdn) {
                Text::soft("the originals")
            } else {
                Text::soft(&format!("{traffic} of downloads")).or(&traffic)
            };
            let beside = row.right_part(row.right() - origin.right()).padded(space.medium, 0.0);
            self.caption_in(beside, Text::name("Static files"), detail);
        }
    }

    /// The files that do not fit through the link: the stream is as wide as they need, and narrows
    /// into the link.
    fn draw_jam(&mut self, link: Area, jam: Area) {
        let outline = [
            jam.top_right(),
            jam.point(SHOULDER, 0.0),
            link.top_right(),
            link.bottom_right(),
            jam.point(SHOULDER, 1.0),
            jam.bottom_right(),
        ];
        self.sketch.path(&Path::through(outline).close(), Style::filled(EXCESS));
    }

    /// The two walls of the link, which are as far apart as its bandwidth allows.
    fn draw_internet_link(&mut self, link: Area) {
        let load = self.value("link_load");
        let walls = link.padded(0.0, -HAIRLINE);
        let style = Style::line(if is_over(load) { Token::Red } else { Token::Soft }, THICK);
        self.sketch.line(walls.top_left(), walls.top_right(), style);
        self.sketch.line(walls.bottom_left(), walls.bottom_right(), style);
        let column = self.layout.internet.in_row(walls);
        if self.layout.is_overview {
            let load = if self.has(Component::Cdn) { String::new() } else { whole_percent(load) };
            let words = Text::soft("link").then(Text::soft(&load).optional());
            return self.sketch.label(
                words,
                Place::below(column)
                    .or(Place::above(column))
                    .within(column.w + self.sketch.space.large),
            );
        }
        let room = column.w + self.sketch.space.small;
        let middle = column.moved(-self.sketch.space.small, 0.0);
        self.caption_under(
            middle.bottom_middle(),
            room,
            Text::name("Internet link").or("Link"),
            self.load_detail("link_load"),
        );
        let bandwidth = self.world.estimate.fill_template("{uplink}");
        self.sketch.label(
            Text::soft(&format!("limit: {bandwidth}")).or(&bandwidth),
            Place::above(middle).within(room),
        );
    }

    /// A photo of a mountain, as the sign of static files.
    fn draw_picture_file(&mut self, area: Area) {
        let colour = if self.world.is_down(Component::Web) { Token::Line } else { FILES };
        self.sketch.rect(area, 0.12 * area.w, Style::filled(Token::Card).outlined(colour, THIN));
        let mountains = [(0.12, 0.84), (0.38, 0.42), (0.56, 0.68), (0.68, 0.55), (0.88, 0.84)];
        self.sketch.path(&Path::in_area(area, &mountains).close(), Style::filled(colour));
        self.sketch.circle(area.point(0.7, 0.28), 0.09 * area.w, Style::filled(colour));
    }

    /// Servers near the users, each with copies of the files.
    fn draw_cdn(&mut self, area: Area) {
        let space = self.sketch.space;
        self.mark_subject(Component::Cdn, area);
        self.sketch.rect(
            area,
            CARD_CORNER * self.em,
            Style::filled(Token::Card).outlined(FILES, THIN),
        );
        let words = Text::name("CDN").small();
        let tracks = [Track::fixed(self.sketch.width_of(&words)), Track::rest()];
        let [name, servers] = area.inset(space.small + space.tiny).columns(space.small, tracks);
        self.sketch.label(words, Place::at(name.middle()));
        let count = libm::ceilf(servers.w / servers.h.max(1.0)) as usize;
        for cell in servers.grid(count.min(MAX_CDN_SERVERS), 1, space.tiny).cells() {
            self.sketch.server(cell.fitted(1.0), Look::Tinted(FILES));
        }
        self.set_note_target(Component::Cdn, area.top_middle());
    }
}
