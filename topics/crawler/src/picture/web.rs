//! Draws the made-up web: a tinted box (a *site*) for each host, with its pages and their links. A
//! page is grey until it is found, outlined while it waits, filled once it is fetched, and crossed
//! out if it was dropped. The pages of the endless calendar form rings around its first page.

use super::{Focus, draw_page_icon, hollow, host_name};
use crate::actions::submit;
use crate::model::web::{self, BRANCHES, CALENDAR, CART, HOME, Host, Page};
use crate::subjects::{colour, host_subject};
use crate::world::crawl::{Crawl, DRAWN_PAGES, Fate};
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track, faded, tint};

const MAX_PAGE_SIZE: Em = Em(1.3);
const SIGN_WIDTH: Em = Em(9.0);
const GROUND_ALPHA: u8 = 16;
/// Each host's share of the width.
const WIDTHS: [f32; 4] = [1.45, 1.0, 1.0, 1.7];
/// Where each page is drawn within its site, in per cent of the width and height.
#[rustfmt::skip]
const PLACES: [(u8, u8); CALENDAR as usize] = [
    (50, 40), (2, 50), (26, 12), (98, 52), (80, 2),
    (38, 88), (68, 97), (0, 4), (94, 100), (2, 100),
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
    /// The box of each host, which is empty if the host is not shown.
    sites: [Area; 4],
    names: Area,
    graph: Area,
    radius: f32,
    /// Whether one host fills the whole picture.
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
            _ => (MAX_PAGE_SIZE * sketch.em).min(narrowest.w / 14.0).min(graph.h / 16.0),
        };
        Layout { sites, names, graph, radius, is_close_up }
    }

    pub fn site(&self, host: Host) -> Area {
        self.sites[host as usize]
    }

    pub fn hosts(&self) -> impl Iterator<Item = (Host, Area)> {
        Host::ALL.into_iter().zip(self.sites).filter(|(_, site)| !site.is_empty())
    }

    /// The square of a page. It is empty for a page that is too deep in the calendar.
    pub fn page_area(&self, page: Page) -> Area {
        let site = self.site(Host::of(page));
        let room = site.in_row(self.graph).padded(site.w / 8.0, 1.5 * self.radius);
        if let Some((x, y)) = PLACES.get(page as usize) {
            let scale = if page == HOME { HOUSE_SCALE } else { 1.0 };
            return Area::of_disc(
                room.point(f32::from(*x) / 100.0, f32::from(*y) / 100.0),
                scale * self.radius,
            );
        }

        // The calendar is a tree. Find the page's level, the number of pages on that level (its
        // width), and the page's index among them.
        let mut index = page - CALENDAR;
        let mut width = 1;
        let mut level = 0;
        while index >= width {
            index -= width;
            width = width.saturating_mul(BRANCHES);
            level += 1;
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
                if crawl.open_requests(host) > 1 { flooded } else { ground },
            );
            sketch.label(
                host_name(host),
                Place::left_in(site.in_row(self.names).padded(sketch.space.medium, 0.0)),
            );
        }

        let pages = (HOME..DRAWN_PAGES).filter(|page| self.shows(*page));
        for page in pages.clone() {
            self.draw_links(sketch, crawl, page);
        }
        for page in pages {
            self.draw_page(sketch, crawl, page);
        }
        if self.is_close_up && self.shows(CART) {
            self.draw_signpost(sketch);
        }
    }

    /// The shop's robots.txt, as a sign that points at the cart.
    fn draw_signpost(&self, sketch: &mut Sketch) {
        let cart = self.page_area(CART);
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
        let from = self.page_area(page).middle();
        for link in web::links(page).into_iter().filter(|link| self.shows(link.page)) {
            let square = self.page_area(link.page);
            let is_too_deep = square.is_empty() && !self.is_close_up;
            // A link back to an earlier page is drawn only once that page has been fetched twice.
            let is_harmless_back_link = link.page < page && crawl.page(link.page).fetches < 2;
            if is_too_deep || is_harmless_back_link {
                continue;
            }

            let known = Style::line(faded(colour(Host::of(page))), THIN);
            let to = if link.page == CALENDAR {
                Point::new(self.site(Host::Calendar).x, from.y)
            } else {
                square.middle()
            };
            if crawl.page(page).fetches == 0 {
                sketch.line(from, to, Style::line(Token::Line, HAIRLINE));
            } else if link.page == CALENDAR {
                sketch.arrow(from, to, known);
            } else if crawl.settings.has_trap {
                sketch.line(from, to, known);
            } else {
                let start = from.towards(to, 0.6 * self.page_area(page).w);
                sketch.arrow(start, to.towards(from, 0.7 * square.w), known);
            }
        }
    }

    /// Draws a page, with a halo while it is being fetched, and a red ring if it was fetched twice.
    fn draw_page(&self, sketch: &mut Sketch, crawl: &Crawl, page: Page) {
        let square = self.page_area(page);
        let host = Host::of(page);
        let state = crawl.page(page);
        let at = square.middle();
        let radius = square.w / 2.0;
        if crawl.fetching.iter().any(|fetch| fetch.link.page == page) {
            sketch.circle(at, 1.7 * radius, Style::filled(tint(colour(host))));
        }

        if state.fetches > 1 {
            sketch.circle(at, 1.4 * radius, Style::filled(Token::Card).outlined(Token::Red, THICK));
        }

        let is_fetched = state.fetches > 0;
        if page == HOME {
            let style = if is_fetched { Style::filled(colour(host)) } else { hollow(host) };
            sketch.path(&Path::in_area(Area::of_disc(at, radius), &HOUSE).close(), style);
        } else if is_fetched && self.is_close_up && host == Host::Shop {
            blueprint::icons::page(sketch, square, colour(host));
        } else if is_fetched {
            draw_page_icon(sketch, host, at, radius, Style::filled(colour(host)));
        } else {
            match state.fate {
                None => draw_page_icon(sketch, host, at, 0.8 * radius, Style::filled(Token::Line)),
                Some(Fate::Accepted) => {
                    draw_page_icon(sketch, host, at, 0.9 * radius, hollow(host))
                }
                Some(_) => {
                    draw_page_icon(sketch, host, at, radius, Style::filled(Token::Line));
                    sketch.cross(at, 0.7 * radius);
                }
            }
        }

        if page < CALENDAR {
            let button = submit(page);
            sketch.action_button(Area::of_disc(at, 1.5 * radius), &button.label, &button.act);
        }
    }
}
