//! Chooses one of six pictures: the crawl itself, or a close look at `robots.txt`, URL spellings,
//! near-duplicates, revisits or workers. Also has the small shapes that they share.

mod copies;
mod crawl;
mod frontier;
pub mod plan;
mod revisits;
mod trials;
mod web;
mod workers;

use crate::model::web::Host;
use crate::notes;
use crate::subjects::colour;
use crate::world::{Mechanism, World};
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, Parts, View};
use sim::Micros;
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Path, Place, Point, Size, Sketch, Style, Text, Track};

/// The part of the crawl on which a step of a lesson zooms in.
#[derive(Clone, Copy, PartialEq)]
enum Focus {
    All,
    Seen,
    Queues,
    Host(Host),
}

impl Focus {
    fn of(view: &View) -> Focus {
        let has = |part| view.parts != Parts::ALL && view.parts.has(part);
        let hosts = [
            (Extra::News, Host::News),
            (Extra::Shop, Host::Shop),
            (Extra::Calendar, Host::Calendar),
        ];
        match hosts.into_iter().find(|(part, _)| has(*part)) {
            Some((_, host)) => Focus::Host(host),
            None if has(Extra::Seen) => Focus::Seen,
            None if has(Extra::Queues) => Focus::Queues,
            None => Focus::All,
        }
    }
}

explainer::parts! {
    pub enum Extra {
        Requirements = blueprint::REQUIREMENTS,
        Estimate = blueprint::ESTIMATE,
        Map = blueprint::MAP,
        Groups = Part::button("groups", "Other crawlers’ rules").shown_first(),
        Seen = Part::for_steps("seen"),
        Queues = Part::for_steps("queues"),
        News = Part::for_steps("news"),
        Shop = Part::for_steps("shop"),
        Calendar = Part::for_steps("calendar"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let lines = if sketch.size == Size::Phone { 2 } else { 1 };
        let [stage, band] =
            sketch.stage().rows(sketch.space.large, [Track::rest(), sketch.note_row(lines)]);
        let progress = self.progress(at);
        let shows_groups = view.parts.has(Extra::Groups);

        match &self.mechanism {
            Mechanism::Crawl(crawl) => {
                crawl::draw(&mut sketch, crawl, Focus::of(view), at.min(self.ends));
                return sketch.finish();
            }
            Mechanism::Robots(trials) => {
                let agent = self.settings.agent;
                trials::draw_rules(&mut sketch, stage, trials, agent, shows_groups, progress)
            }
            Mechanism::Addresses(trials) => trials::draw_spellings(
                &mut sketch,
                stage,
                trials,
                self.settings.normalises,
                progress,
            ),
            Mechanism::Copies(copies) => {
                copies::draw(&mut sketch, stage, copies, self.settings.fingerprint, progress)
            }
            Mechanism::Revisits(pages) => {
                revisits::draw(&mut sketch, stage, pages, at.saturating_sub(self.began))
            }
            Mechanism::Workers(workers) => {
                workers::draw(&mut sketch, stage, workers, self.settings.split, progress)
            }
        }
        sketch.label(Text::note(&notes::summary(self)), Place::left_in(band));
        sketch.finish()
    }

    fn still_until(&self, at: Micros) -> Micros {
        if self.is_done { sim::time::MAX.max(at) } else { at }
    }
}

/// Draws a page or its URL. Each host has its own shape: circle, triangle, square or diamond.
fn draw_page_icon(sketch: &mut Sketch, host: Host, at: Point, radius: f32, style: Style) {
    let area = Area::of_disc(at, radius);
    let outline = |corners: &[(f32, f32)]| Path::in_area(area.scaled(1.15), corners).close();
    match host {
        Host::News => sketch.circle(at, radius, style),
        Host::Blog => sketch.path(&outline(&[(0.5, 0.0), (1.0, 0.85), (0.0, 0.85)]), style),
        Host::Shop => sketch.rect(area.scaled(0.88), THIN, style),
        Host::Calendar => {
            sketch.path(&outline(&[(0.5, 0.0), (1.0, 0.5), (0.5, 1.0), (0.0, 0.5)]), style)
        }
    }
}

/// The look of a page that is known, but not yet fetched.
fn hollow(host: Host) -> Style {
    Style::filled(Token::Card).outlined(colour(host), MEDIUM)
}

fn host_name(host: Host) -> Text {
    Text::name(host.name()).ink(colour(host))
}

/// A name, and a detail that is left out if room is short.
fn heading(name: &str, detail: &str) -> Text {
    Text::name(name).then(Text::soft(detail).optional())
}
