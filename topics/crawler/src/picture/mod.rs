//! The pictures: the crawl, and five of its decisions by themselves.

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

/// What a step shows of the crawl.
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
            Mechanism::Crawl(it) => {
                crawl::draw(&mut sketch, it, Focus::of(view), at.min(self.ends));
                return sketch.finish();
            }
            Mechanism::Robots(it) => trials::draw_rules(
                &mut sketch,
                stage,
                it,
                self.settings.agent,
                shows_groups,
                progress,
            ),
            Mechanism::Addresses(it) => {
                trials::draw_spellings(&mut sketch, stage, it, self.settings.normalises, progress)
            }
            Mechanism::Copies(it) => {
                copies::draw(&mut sketch, stage, it, self.settings.fingerprint, progress)
            }
            Mechanism::Revisits(it) => {
                revisits::draw(&mut sketch, stage, it, at.saturating_sub(self.began))
            }
            Mechanism::Workers(it) => {
                workers::draw(&mut sketch, stage, it, self.settings.split, progress)
            }
        }
        sketch.label(Text::note(&notes::summary(self)), Place::left_in(band));
        sketch.finish()
    }

    fn still_until(&self, at: Micros) -> Micros {
        if self.is_done { sim::time::MAX.max(at) } else { at }
    }
}

/// A page or its address, in the shape of its host.
fn page_sign(sketch: &mut Sketch, host: Host, at: Point, radius: f32, style: Style) {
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

/// A name, and a detail that may give way.
fn heading(name: &str, detail: &str) -> Text {
    Text::name(name).then(Text::soft(detail).optional())
}
