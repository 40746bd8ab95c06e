//! How a server looks in all forms of the picture: its colour, its icon's style, its name and its
//! tooltip. A few servers each have a colour of their own. With many, the colour shows the load.

use super::Picture;
use super::layout::ServerForm;
use crate::servers::{NO_SERVER, State};
use crate::settings::Names;
use crate::shop::TREES;
use crate::subjects;
use crate::world::World;
use draw::scene::{Ink, Token};
use sketch::{Area, Look, Sketch, Text};

/// Sky comes last, because it is close to both blue and green.
const COLOURS: [Token; 7] =
    [Token::Blue, Token::Orange, Token::Pink, Token::Green, Token::Gold, Token::Soft, Token::Sky];
/// The shop starts with three servers, so its first newcomer has the warmest colour.
const SHOP_COLOURS: [Token; 4] = [Token::Blue, Token::Pink, Token::Green, Token::Orange];
/// Up to this many servers have a name and a look of their own: each colour once plain, and once
/// with a stripe.
pub const MOST_NAMED: usize = 2 * COLOURS.len();
/// A width for `name_text` that every name fits into.
pub const ANY_WIDTH: f32 = f32::MAX;

/// The colour of servers whose load is below a multiple of the mean.
pub struct LoadColour {
    below: f32,
    pub colour: Token,
    pub label: &'static str,
}

pub const LOAD_COLOURS: [LoadColour; 4] = [
    LoadColour { below: 0.75, colour: Token::Sky, label: "< 0.75×" },
    LoadColour { below: 1.25, colour: Token::Blue, label: "< 1.25×" },
    LoadColour { below: 1.75, colour: Token::Orange, label: "< 1.75×" },
    LoadColour { below: f32::MAX, colour: Token::Red, label: "≥ 1.75×" },
];

pub fn server_colour(world: &World, id: u16) -> Token {
    if id == NO_SERVER {
        return Token::Red;
    }
    if world.servers.len() <= MOST_NAMED {
        let index = usize::from(id) % COLOURS.len();
        return match SHOP_COLOURS.get(index) {
            Some(colour) if world.settings().names == Names::Shop => *colour,
            _ => COLOURS[index],
        };
    }

    let usage = world.usage(id) as f32;
    let mean = world.mean_usage() as f32;
    let band = LOAD_COLOURS.iter().find(|band| usage == 0.0 || usage < band.below * mean);
    band.map_or(Token::Red, |band| band.colour)
}

/// Whether a server shares its colour with an earlier one, and so has a stripe.
pub fn has_stripe(world: &World, id: u16) -> bool {
    world.servers.len() <= MOST_NAMED && (COLOURS.len()..MOST_NAMED).contains(&usize::from(id))
}

/// A translucent form of a colour, for keys and arcs that are not highlighted.
pub fn pale(colour: Token) -> Ink {
    Ink::with_alpha(colour, 100)
}

impl Picture<'_> {
    /// A server's colour in this frame. Among bars, all but the highlighted one are grey.
    pub(super) fn colour(&self, id: u16) -> Token {
        let colour = server_colour(self.world, id);
        if self.layout.form != ServerForm::Bars {
            colour
        } else if self.highlighted_server() != Some(id) {
            Token::Soft
        } else if colour == Token::Soft {
            Token::Ink
        } else {
            colour
        }
    }

    /// The colour of a key that this server owns.
    pub(super) fn key_colour(&self, owner: u16) -> Token {
        if self.hides_owners() { Token::Soft } else { self.colour(owner) }
    }

    /// A server's colour, pale if another server is highlighted.
    pub(super) fn server_ink(&self, id: u16) -> Ink {
        let is_faded = self.highlighted_server().is_some_and(|highlighted| highlighted != id);
        if is_faded { pale(self.colour(id)) } else { self.colour(id).into() }
    }

    /// The style of a server's icon.
    pub(super) fn icon_look(&self, id: u16) -> Look {
        let holds_traced_key = !self.is_about_action()
            && self.trace.as_ref().is_some_and(|trace| trace.holders.contains(&id));
        let stands_out = holds_traced_key || self.highlighted_server() == Some(id);
        match self.world.state_of(id) {
            Some(State::Down) => Look::Down,
            Some(State::Leaving | State::Left) => Look::Ghost(self.colour(id)),
            // A new server that is being dragged onto the ring has no state yet.
            Some(State::Up) | None if stands_out => Look::Solid(self.colour(id)),
            Some(State::Up) | None => Look::Tinted(self.colour(id)),
        }
    }

    /// A server's name in its colour, cut to `width`. If the colour would be hard to read, the name
    /// is black.
    pub(super) fn name_text(&self, sketch: &Sketch, id: u16, width: f32) -> Text {
        let ink = match self.icon_look(id) {
            Look::Down | Look::Ghost(_) => Token::Soft,
            // A colour that needs dark text on it is too light for text itself.
            look if look.colour().text_on() == Token::Night => Token::Ink,
            look => look.colour(),
        };
        if let Some(names) = &self.layout.short_names {
            return sketch.name_within(names, id.into(), width).ink(ink);
        }

        let name = self.world.server_name(id);
        let text = Text::name(name).ink(ink);
        if sketch.width_of(&text) <= width {
            return text.or(&self.initials(id));
        }
        // The example's names may differ only at their ends, so a name that is cut begins with the
        // server's number.
        sketch.clipped(Text::name(&format!("{} {name}", id + 1)).ink(ink), width)
    }

    /// A server's label where its name has no room: an abbreviation of a custom name, two letters
    /// of a name from the shop, or its number.
    pub(super) fn initials(&self, id: u16) -> String {
        const MOST_LETTERS: usize = 3;
        if let Some(names) = &self.layout.short_names {
            return names.within(id.into(), MOST_LETTERS).into();
        }
        let name = self.world.server_name(id);
        match name.get(..2) {
            Some(letters) if TREES.contains(&name) => letters.into(),
            _ => (u32::from(id) + 1).to_string(),
        }
    }

    /// Lets the reader point at a server in this area, and select it.
    pub(super) fn add_server_hit_area(&self, sketch: &mut Sketch, area: Area, id: u16) {
        sketch.hit_area(area, subjects::server(id), &self.tooltip(id));
    }

    /// Like `add_server_hit_area`, for the shape that was drawn last.
    pub(super) fn link_last_shape_to_server(&self, sketch: &mut Sketch, id: u16) {
        sketch.name_last_shape(subjects::server(id), &self.tooltip(id));
    }

    fn tooltip(&self, id: u16) -> String {
        match self.world.server(id) {
            Some(server) => format!("{}, {}", server.shown_name(), self.world.holdings_text(id)),
            None => "A new server".into(),
        }
    }
}
