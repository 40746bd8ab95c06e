//! The made-up web, as far as the crawler has come.

use super::{Focus, hollow, host_name, page_sign};
use crate::actions::submit;
use crate::model::web::{self, BRANCHES, CALENDAR, CART, HOME, Host, Page};
use crate::subjects::{colour, host_subject};
use crate::world::crawl::{Crawl, DRAWN_PAGES, Fate};
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track, faded, tint};

const LARGEST_PAGE: Em = Em(1.3);
const SIGN_WIDTH: Em = Em(9.0);
const GROUND_ALPHA: u8 = 16;
/// Each host's share of the width.
const WIDTHS: [f32; 4] = [1.45, 1.0, 1.0, 1.7];
/// Where each page stands in its host, in per cent.
#[rustfmt::skip]
const PLACES: [(u8, u8); CALENDAR as usize] = [
    (50, 40), (2, 50), (26, 12), (98, 52), (80, 2), (38, 88), (68, 97), (0, 4), (94, 100), (2, 100),
    (50, 26), (18, 54), (88, 54), (0, 82), (20, 100), (46, 86), (100, 100),
    (50, 14), (22, 56), (78, 56), (0, 100), (50, 100), (100, 100),
];
/// For each level of the calendar, its distance from the middle as a share of the host, and the
/// size of its pages.
const LEVELS: [(f32, f32); 4] = [(0.0, 0.9), (0.18, 0.75), (0.34, 0.6), (0.48, 0.45)];
const BEYOND_LEVELS: (f32, f32) = (0.55, 0.0);

/// The outline of the home page, in shares of its square.
#[rustfmt::skip]
const HOUSE: [(f32, f32); 11] = [
    (0.5, 0.0), (1.0, 0.48), (0.85, 0.48), (0.85, 0.9), (0.6, 0.9), (0.6, 0.6),
    (0.4, 0.6), (0.4, 0.9), (0.15, 0.9), (0.15, 0.48), (0.0, 0.48),
];
/// How much larger the home page is than the others.
const HOUSE_SCALE: f32 = 1.6;

pub struct Layout {
    /// The ground of each host, which is empty if the host is not shown.
    sites: [Area; 4],
    names: Area,
    graph: Area,
    radius: f32,
    pub is_close_up: bool,
}

impl Layout {
    pub fn new(sketch: &Sketch, area: Area, crawl: &Crawl, focus: Focus) -> Layout {
        let is_close_up = crawl.settings.hosts().iter().any(|host| focus == Focus::Host(*host));
        let is_shown = |host| {
            if is_close_up {
                focus == Focus::Host(host)
            } else {
                crawl.settings.hosts().contains(&host)
            }
        };

        let sites = area.columns(
            sketch.space.large,
            Host::ALL.map(|host| Track::share(WIDTHS[host as usize]).only_if(is_shown(host))),
        );
        let [names, graph] =
            area.inset(sketch.space.small).rows(0.0, [sketch.lines(1), Track::rest()]);
        let narrowest = if is_close_up { area } else { sites[Host::Blog as usize] };
        let radius = match focus {
            Focus::Host(Host::Shop) => graph.shorter_side() / 9.0,
            _ => (LARGEST_PAGE * sketch.em).min(narrowest.w / 14.0).min(graph.h / 16.0),
        };
        Layout { sites, names, graph, radius, is_close_up }
    }

    pub fn site(&self, host: Host) -> Area {
        self.sites[host as usize]
    }

    pub fn hosts(&self) -> impl Iterator<Item = (Host, Area)> {
        Host::ALL.into_iter().zip(self.sites).filter(|(_, site)| !site.is_empty())
    }

    /// The square of a page. That of a page too deep in the calendar is empty.
    pub fn sign(&self, page: Page) -> Area {
        let site = self.site(Host::of(page));
        let room = site.in_row(self.graph).padded(site.w / 8.0, 1.5 * self.radius);
        if let Some((x, y)) = PLACES.get(page as usize) {
            let scale = if page == HOME { HOUSE_SCALE } else { 1.0 };
            return Area::of_disc(
                room.point(f32::from(*x) / 100.0, f32::from(*y) / 100.0),
                scale * self.radius,
            );
        }

        let mut index = page - CALENDAR;
        let mut width = 1;
        let mut level = 0;
        while index >= width {
            (index, width, level) = (index - width, width.saturating_mul(BRANCHES), level + 1);
        }
        let (distance, size) = LEVELS.get(level).copied().unwrap_or(BEYOND_LEVELS);
        let shares = Point::new(0.5, 0.5).on_circle(distance, (index as f32 + 0.5) / width as f32);
        Area::of_disc(room.point(shares.x, shares.y), size * self.radius)
    }

    fn shows(&self, page: Page) -> bool {
        !self.site(Host::of(page)).is_empty()
    }

    pub fn draw(&self, sketch: &mut Sketch, crawl: &Crawl) {
        for (host, site) in self.hosts() {
            sketch.hit_area(site, host_subject(host), &format!("The host {}", host.name()));
            let ground = Style::filled(Ink::with_alpha(colour(host), GROUND_ALPHA));
            let flooded = Style::filled(Ink::with_alpha(Token::Red, GROUND_ALPHA))
                .outlined(Token::Red, MEDIUM);
            sketch.rect(
                site,
                CARD_CORNER * sketch.em,
                if crawl.at_once(host) > 1 { flooded } else { ground },
            );
            sketch.label(
                host_name(host),
                Place::left_in(site.in_row(self.names).padded(sketch.space.medium, 0.0)),
            );
        }

        let pages = (HOME..DRAWN_PAGES).filter(|page| self.shows(*page));
        pages.clone().for_each(|page| self.draw_links(sketch, crawl, page));
        pages.for_each(|page| self.draw_page(sketch, crawl, page));
        if self.is_close_up && self.shows(CART) {
            self.draw_signpost(sketch);
        }
    }

    /// The shop's robots.txt, as a sign that points at the cart.
    fn draw_signpost(&self, sketch: &mut Sketch) {
        let cart = self.sign(CART);
        let width = SIGN_WIDTH * sketch.em;
        let board = Area::around(cart.in_row(self.graph).top_middle(), width, width / 2.0)
            .moved_into(self.site(Host::Shop).inset(sketch.em));
        sketch.arrow(
            cart.in_row(board).bottom_middle(),
            cart.top_middle(),
            Style::line(Token::Red, MEDIUM).dashed(),
        );
        sketch.rect(
            board,
            CARD_CORNER * sketch.em,
            Style::filled(Token::Card).outlined(Token::Red, THICK),
        );
        sketch.label(
            Text::name("robots.txt").over(Text::new("Disallow: /cart")),
            Place::inside(board),
        );
        sketch.label(Text::name("/cart"), Place::left_of(cart));
    }

    fn draw_links(&self, sketch: &mut Sketch, crawl: &Crawl, page: Page) {
        let from = self.sign(page).middle();
        for link in web::links(page).into_iter().filter(|link| self.shows(link.page)) {
            let sign = self.sign(link.page);
            let known = Style::line(faded(colour(Host::of(page))), THIN);
            let to = if link.page == CALENDAR {
                Point::new(self.site(Host::Calendar).x, from.y)
            } else {
                sign.middle()
            };
            match crawl.page(page).fetches {
                _ if sign.is_empty() && !self.is_close_up => {}
                _ if link.page < page && crawl.page(link.page).fetches < 2 => {}
                0 => sketch.line(from, to, Style::line(Token::Line, HAIRLINE)),
                _ if link.page == CALENDAR => sketch.arrow(from, to, known),
                _ if crawl.settings.has_trap => sketch.line(from, to, known),
                _ => sketch.arrow(
                    from.towards(to, 0.6 * self.sign(page).w),
                    to.towards(from, 0.7 * sign.w),
                    known,
                ),
            }
        }
    }

    fn draw_page(&self, sketch: &mut Sketch, crawl: &Crawl, page: Page) {
        let sign = self.sign(page);
        let host = Host::of(page);
        let state = crawl.page(page);
        let at = sign.middle();
        let radius = sign.w / 2.0;
        if crawl.fetching.iter().any(|(link, _)| link.page == page) {
            sketch.circle(at, 1.7 * radius, Style::filled(tint(colour(host))));
        }

        if state.fetches > 1 {
            sketch.circle(at, 1.4 * radius, Style::filled(Token::Card).outlined(Token::Red, THICK));
        }
        match state.fate {
            _ if page == HOME => {
                let style =
                    if state.fetches > 0 { Style::filled(colour(host)) } else { hollow(host) };
                sketch.path(&Path::in_area(Area::of_disc(at, radius), &HOUSE).close(), style);
            }
            _ if state.fetches > 0 && self.is_close_up && host == Host::Shop => {
                blueprint::icons::page(sketch, sign, colour(host))
            }
            _ if state.fetches > 0 => {
                page_sign(sketch, host, at, radius, Style::filled(colour(host)))
            }
            None => page_sign(sketch, host, at, 0.8 * radius, Style::filled(Token::Line)),
            Some(Fate::Accepted) => page_sign(sketch, host, at, 0.9 * radius, hollow(host)),
            Some(_) => {
                page_sign(sketch, host, at, radius, Style::filled(Token::Line));
                sketch.cross(at, 0.7 * radius);
            }
        }

        if page < CALENDAR {
            let offer = submit(page);
            sketch.handle(Area::of_disc(at, 1.5 * radius), &offer.label, &offer.act);
        }
    }
}
