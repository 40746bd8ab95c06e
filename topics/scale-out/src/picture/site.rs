//! Draws the outline of the data centre, and the path into it: DNS as a signpost, and the load
//! balancer as a disc.

use super::labels::alarming_if;
use super::{Extra, Picture, REQUESTS};
use crate::subjects;
use crate::world::Failure;
use draw::scene::Token;
use explainer::map::Component;
use sketch::sizes::{CARD_CORNER, ICON, MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Point, Style, Text, WIRE, faded};

const BOARD_WIDTH: Em = Em(3.2);
const BOARD_HEIGHT: Em = Em(1.4);
/// Where the signpost holds its board, as a share of the board's width.
const POST_X: f32 = 0.46;
/// The height of the signpost, in the layout's units.
const POST_UNITS: f32 = 1.4;
/// The balancer's least radius in the layout's units, and as a share of its stream's width.
const BALANCER_UNITS: f32 = 1.4;
const BALANCER_TO_STREAM: f32 = 0.65;

impl Picture<'_> {
    pub(super) fn draw_site_ground(&mut self, area: Area, is_down: bool) {
        let ground = Style::filled(faded(Token::Wash));
        let style = if is_down {
            ground.outlined(Token::Red, MEDIUM).dashed()
        } else {
            ground.outlined(Token::Line, THIN)
        };
        self.sketch.rect(area, CARD_CORNER * self.em, style);
    }

    pub(super) fn draw_data_centre(&mut self) {
        self.draw_site_ground(self.layout.site, self.has_failed(Failure::Site));
    }

    /// The name of the data centre on the left, and on the right the monitoring with a heartbeat
    /// icon.
    pub(super) fn draw_data_centre_footer(&mut self) {
        let space = self.sketch.space;
        let footer = self.layout.footer.padded(space.medium, space.tiny).moved(0.0, -space.tiny);
        if footer.is_empty() {
            return;
        }
        let is_down = self.has_failed(Failure::Site);
        let name = alarming_if(
            is_down,
            Text::soft(if is_down { "Data centre: down" } else { "Data centre" }),
        );
        let sign_width = ICON * self.em;
        let (_, rest) = footer.split_left(self.sketch.width_of(&name) + sign_width + space.medium);
        self.sketch.label(name, Place::left_in(footer));

        let has_alarm = self.world.system.failure.is_some() || self.world.overload().is_some();
        let words = if has_alarm {
            Text::soft("Monitoring: alarm").or("Alarm")
        } else {
            Text::soft("Monitoring")
        };
        let colour = if has_alarm { Token::Red } else { Token::Green };
        let description = self.description(Component::Monitoring);
        self.sketch.label_then(words, Place::right_in(rest), move |sketch, words| {
            let Some(words) = words else { return };
            let sign = Area { x: words.x - space.small - sign_width, w: sign_width, ..words };
            sketch.hit_area(
                sign.union(words),
                subjects::subject(Component::Monitoring),
                &description,
            );
            let pulse =
                [(0.0, 0.55), (0.25, 0.55), (0.4, 0.0), (0.6, 1.0), (0.72, 0.55), (1.0, 0.55)];
            sketch.path(&Path::in_area(sign, &pulse), Style::line(colour, MEDIUM));
        });
    }

    /// DNS is a signpost beside the stream of requests. It points to the data centre that the users
    /// go to.
    pub(super) fn draw_dns(&mut self) {
        let column = self.layout.internet;
        let w = BOARD_WIDTH * self.em;
        let h = BOARD_HEIGHT * self.em;
        let x = column.middle().x.min(column.right() - w / 2.0 - self.sketch.space.small);
        let foot = Point::new(x, self.layout.axis - self.requests_width() / 2.0);
        // The post is taller where the board would otherwise touch the crowd.
        let crowd = self.near_crowd().disc();
        let clear_of_crowd = if crowd.right() > x - w / 2.0 {
            foot.y - crowd.y - self.sketch.space.medium
        } else {
            0.0
        };
        let post = clear_of_crowd.max(POST_UNITS * self.layout.unit);
        let board = self.sketch.inside(Area::around(foot.up(post + h / 2.0), w, h));

        self.mark_subject(Component::Dns, board);
        let points_down = [(0.0, 0.0), (0.92, 0.0), (0.92, 1.0), (POST_X, 1.5), (0.0, 1.0)];
        let points_right = [(0.0, 0.0), (0.84, 0.0), (1.0, 0.5), (0.84, 1.0), (0.0, 1.0)];
        let is_diverted = self.has_failed(Failure::Site) && self.has(Component::SecondSite);
        let outline =
            Path::in_area(board, if is_diverted { &points_down } else { &points_right }).close();
        let joint = board.point(POST_X, 1.0);
        self.sketch.line(joint, Point { x: joint.x, ..foot }, Style::line(WIRE, MEDIUM));
        self.sketch.path(&outline, Style::filled(Token::Card).outlined(Token::Soft, THIN));
        self.sketch.label(Text::name("DNS").small(), Place::at(board.point(POST_X, 0.5)));
        self.set_note_target(Component::Dns, board.point(POST_X, 0.0));
    }

    /// The load balancer: a disc with a fork.
    pub(super) fn draw_balancer(&mut self) {
        if !self.has(Component::Balancer) {
            return;
        }
        let column = self.layout.balancer;
        let stream = self.requests_width();
        let widest = column.w / 2.0 - self.sketch.space.tiny;
        let radius =
            (BALANCER_TO_STREAM * stream).max(BALANCER_UNITS * self.layout.unit).min(widest);
        let disc = Area::of_disc(self.layout.axis_in(column), radius);
        self.mark_subject(Component::Balancer, disc);
        let colour = if self.world.is_down(Component::Balancer) { Token::Line } else { REQUESTS };
        self.sketch.circle(disc.middle(), radius, Style::filled(colour));
        self.draw_fork_sign(disc);
        self.set_note_target(Component::Balancer, disc.top_middle());

        // The stream of slow jobs passes on the right.
        let room = if self.layout.shows(Extra::Jobs) { column.w - self.em } else { column.w };
        let name = Text::name("Load balancer").or("LB").small().wrapping();
        let place = Place::below(disc.union(Area::around(disc.middle(), 0.0, stream)));
        self.sketch.label(name, place.within(room.max(ICON * self.em)));
    }

    fn draw_fork_sign(&mut self, disc: Area) {
        let mut fork = Path::in_area(disc, &[(0.16, 0.5), (0.84, 0.5)]);
        for y in [0.26, 0.74] {
            fork = fork.jump_to(disc.point(0.3, 0.5)).sweep_to(disc.point(0.76, y));
        }
        self.sketch.path(&fork, Style::line(Token::Card, (0.055 * disc.w).max(THIN)));
    }
}
