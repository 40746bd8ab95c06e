//! The picture. A small run shows each key as a product, and servers that stand on the ring. A
//! large one shows dots, and a list of the servers. Without a ring, the keys lie in a pile for each
//! server.

mod beads;
mod cards;
mod cells;
mod close_up;
mod dots;
mod gauge;
mod handover;
mod hands;
mod list;
mod notes;
mod piles;
mod posts;
mod ring;
mod stacks;
mod stage;
mod trace;
mod traffic;

pub use hands::Hands;
pub use stage::FEW_KEYS;

use crate::settings::Names;
use crate::shop::TREES;
use crate::subjects::SubjectKind;
use crate::world::{Cause, Change, NONE, State, World};
use draw::scene::{Ink, Picks, Scene, Token};
use explainer::overlay::NotePlace;
use explainer::{Drawing, Part, View};
use handover::Tally;
use sim::Micros;
use sketch::{Backdrop, Look, Sketch};
use stage::{Servers, Stage};
use std::rc::Rc;
use trace::Trace;

/// Sky comes last, because it is close to both blue and green.
const HUES: [Token; 7] =
    [Token::Blue, Token::Orange, Token::Pink, Token::Green, Token::Gold, Token::Soft, Token::Sky];
/// The shop starts with three servers, so its first newcomer has the warmest colour.
const SHOP_HUES: [Token; 4] = [Token::Blue, Token::Pink, Token::Green, Token::Orange];
/// Up to this many servers have a name and a look of their own: each colour once plain, and once
/// with a stripe.
pub const MOST_NAMED: usize = 2 * HUES.len();
/// With more servers, a colour stands for the load: up to which multiple of the mean, and in words.
const LOAD_HUES: [(f32, Token, &str); 4] = [
    (0.75, Token::Sky, "< 0.75×"),
    (1.25, Token::Blue, "< 1.25×"),
    (1.75, Token::Orange, "< 1.75×"),
    (f32::MAX, Token::Red, "≥ 1.75×"),
];

#[derive(Default)]
pub struct ViewCache {
    /// The layout, with a digest of all that it depends on.
    stage: Option<(u64, Stage)>,
    backdrop: Backdrop,
}

explainer::parts! {
    pub enum Extra {
        Counts = Part::button("counts", "Keys per server").shown_first(),
        Points = Part::button("points", "Points of virtual nodes"),
        Numbers = Part::button("numbers", "Server numbers on the ring"),
        Colours = Part::button("colours", "Colour legend"),
        ModN = Part::button("mod-n", "What hash mod N would move").shown_first(),
        Spare = Part::button("spare", "A spare server").shown_first(),
        Average = Part::button("average", "Average keys per server"),
        Fullest = Part::for_steps("fullest"),
        NewPoints = Part::for_steps("new-points"),
        HideOwners = Part::for_steps("hide-owners"),
        Stayed = Part::for_steps("stayed"),
        Typical = Part::button("typical", "Typical range").shown_first(),
        Handovers = Part::for_steps("handovers"),
        Requests = Part::for_steps("requests"),
        OwnersLoad = Part::for_steps("owners-load"),
        Replicas = Part::for_steps("replicas"),
        Rule = Part::for_steps("rule"),
        OldList = Part::for_steps("old-list"),
    }
}

impl Drawing for World {
    type ViewCache = ViewCache;
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, cache: &mut ViewCache) -> Scene {
        let (from, to) = view.drag.map(|drag| (drag.from, drag.to)).unwrap_or_default();
        let lengths =
            [view.width, view.height, view.text, from.0, from.1, to.0, to.1].map(f32::to_bits);
        let has_note_room = view.note == NotePlace::Inside;
        let layout = sim::digest(&(
            lengths,
            view.parts,
            has_note_room,
            self.revision,
            Rc::as_ptr(&self.setup) as usize,
        ));
        cache.stage.take_if(|(known, _)| *known != layout);
        let (_, stage) = cache.stage.get_or_insert_with(|| (layout, Stage::new(self, view)));
        let trace = if view.drag.is_none() { Trace::new(self, at, view) } else { None };
        let lights_fullest =
            shows(view, Extra::Fullest) && at >= self.busy_until && trace.is_none();
        let fullest = if lights_fullest {
            self.live.iter().copied().max_by_key(|id| self.stored(*id))
        } else {
            None
        };
        let picture =
            Picture { world: self, at, view, stage, trace, fullest, tally: Tally::new(self, at) };
        if let Some(form) = &stage.close_up {
            return picture.close_up(form);
        }

        let revision = sim::digest(&(layout, view.lit(), picture.is_busy(), picture.lit_server()));
        if !cache.backdrop.has_revision(revision) {
            cache.backdrop = picture.backdrop(revision);
        }
        picture.over(&cache.backdrop)
    }

    fn still_until(&self, at: Micros) -> Micros {
        if at < self.motion_ends() {
            return at;
        }
        self.queue.next_at().unwrap_or(Micros::MAX)
    }
}

/// What one frame is drawn from.
struct Picture<'a> {
    world: &'a World,
    at: Micros,
    view: &'a View,
    stage: &'a Stage,
    trace: Option<Trace<'a>>,
    /// The server with the most keys, if the step is about it and no key is on its way.
    fullest: Option<u16>,
    tally: Tally,
}

impl Picture<'_> {
    /// All that stands still between two events, and may be many: arcs, dots and cells.
    fn backdrop(&self, revision: u64) -> Backdrop {
        let mut sketch = Sketch::new(self.view);
        let mut picks = Picks { kind: SubjectKind::Key.key(), at: Vec::new() };
        match &self.stage.ring {
            Some(ring) => self.draw_ring(&mut sketch, ring),
            None => self.draw_table(&mut sketch),
        }
        if self.stage.servers == Servers::Cells {
            self.draw_cells(&mut sketch);
        }
        let dots = self.resting_dots(&mut sketch, &mut picks);
        sketch.into_backdrop(revision, dots, picks)
    }

    fn over(&self, backdrop: &Backdrop) -> Scene {
        let mut sketch = Sketch::new(self.view);
        match self.stage.servers {
            Servers::Stacks => self.draw_stacks(&mut sketch),
            Servers::Rows => self.draw_rows(&mut sketch),
            Servers::Bars => self.draw_bars(&mut sketch),
            Servers::Legend => self.draw_legend(&mut sketch),
            Servers::Cells => self.label_cells(&mut sketch),
            Servers::OnlyOnRing => {}
        }
        self.draw_comparison(&mut sketch);
        self.draw_gauge(&mut sketch);
        self.draw_handover_arrows(&mut sketch);
        if let Some(ring) = &self.stage.ring {
            self.draw_beads(&mut sketch, ring);
            self.draw_posts(&mut sketch, ring);
            self.draw_walk(&mut sketch, ring);
            self.draw_traffic(&mut sketch, ring);
        }
        self.draw_marked_keys(&mut sketch);
        if !self.hides_owners() && sketch.has_note_room() {
            self.draw_note(&mut sketch);
        }
        self.draw_held_server(&mut sketch);
        let dots = self.moving_dots(&sketch);
        sketch.finish_over(backdrop, dots)
    }

    /// An exercise shows only where things stand on the ring, and leaves the rule to the reader.
    fn hides_owners(&self) -> bool {
        shows(self.view, Extra::HideOwners)
    }

    /// The colour of a key that this server owns.
    fn key_hue(&self, owner: u16) -> Token {
        if self.hides_owners() { Token::Soft } else { self.hue(owner) }
    }

    fn is_busy(&self) -> bool {
        self.at < self.world.busy_until
    }

    /// The latest change, unless the picture is about a later lookup or about a drag.
    fn change(&self) -> Option<&Change> {
        if self.stage.held.is_some() || self.hides_owners() {
            return None;
        }
        let is_latest = |change: &&Change| {
            self.world.lookup.as_ref().is_none_or(|lookup| lookup.at < change.at)
        };
        self.world.change.as_ref().filter(is_latest)
    }

    /// The latest change, unless it is of the hot key.
    fn server_change(&self) -> Option<&Change> {
        self.world.change.as_ref().filter(|change| change.cause != Cause::HotKey)
    }

    /// The server that keeps its full colour while the others fade.
    fn lit_server(&self) -> Option<u16> {
        match (self.stage.held, self.view.lit(), self.change().map(|change| change.cause)) {
            (Some(held), ..) => Some(held.id),
            (_, Some(lit), _) if SubjectKind::Server.includes(lit) => {
                u16::try_from(lit.id).ok()?.checked_sub(1)
            }
            (_, None, _) if self.fullest.is_some() => self.fullest,
            _ if self.change().is_some_and(|change| change.newcomers() > 1) => None,
            (_, None, Some(Cause::Join(id) | Cause::Weight(id) | Cause::Move(id))) => Some(id),
            _ => self.trace.as_ref()?.holders.first().copied(),
        }
    }

    fn hue(&self, id: u16) -> Token {
        match hue(self.world, id) {
            colour if self.stage.servers != Servers::Bars => colour,
            _ if self.lit_server() != Some(id) => Token::Soft,
            Token::Soft => Token::Ink,
            colour => colour,
        }
    }

    fn look(&self, id: u16) -> Look {
        let holds_key = self.change().is_none()
            && self.trace.as_ref().is_some_and(|it| it.holders.contains(&id));
        match self.world.servers.get(usize::from(id)).map(|server| server.state) {
            Some(State::Down) => Look::Down,
            Some(State::Leaving(_) | State::Left) => Look::Ghost(self.hue(id)),
            _ if holds_key || self.lit_server() == Some(id) => Look::Solid(self.hue(id)),
            _ => Look::Tinted(self.hue(id)),
        }
    }

    /// What stands for a server where its name has no room: a short form, two letters of a tree, or
    /// its number.
    fn initials(&self, id: u16) -> String {
        const MOST_LETTERS: usize = 3;
        if let Some(names) = &self.stage.names {
            return names.within(id.into(), MOST_LETTERS).into();
        }
        let name = self.world.server_name(id);
        match name.get(..2) {
            Some(letters) if TREES.contains(&name) => letters.into(),
            _ => (u32::from(id) + 1).to_string(),
        }
    }

    /// The words for pointing at a server.
    fn tip(&self, id: u16) -> String {
        let server = self.world.servers.get(usize::from(id));
        server.map_or("A new server".into(), |it| {
            format!("{}, {}", it.shown_name(), self.world.holdings_text(id))
        })
    }

    fn key_id(&self, rank: u32) -> u32 {
        self.world.setup.order.get(rank as usize).copied().unwrap_or(0)
    }

    fn key_bytes(&self, rank: u32) -> &[u8] {
        self.world.setup.keys.get(self.key_id(rank))
    }
}

fn shows(view: &View, part: Extra) -> bool {
    view.parts.has(part)
}

/// This colour for keys and arcs that are not the subject.
fn pale(colour: Token) -> Ink {
    Ink::with_alpha(colour, 100)
}

/// Whether a server shares its colour with an earlier one.
fn has_stripe(world: &World, id: u16) -> bool {
    world.servers.len() <= MOST_NAMED && (HUES.len()..MOST_NAMED).contains(&usize::from(id))
}

/// A server's colour.
pub fn hue(world: &World, id: u16) -> Token {
    if id == NONE {
        return Token::Red;
    }
    if world.servers.len() <= MOST_NAMED {
        let index = usize::from(id) % HUES.len();
        return match SHOP_HUES.get(index) {
            Some(hue) if world.setup.settings.names == Names::Shop => *hue,
            _ => HUES[index],
        };
    }
    let load = world.burden(id) as f32;
    let mean = world.mean_burden() as f32;
    LOAD_HUES
        .iter()
        .find(|(most, ..)| load == 0.0 || load < most * mean)
        .map_or(Token::Red, |(_, colour, _)| *colour)
}
