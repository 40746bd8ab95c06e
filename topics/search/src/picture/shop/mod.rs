//! The picture of the shop. Searched by meaning, its products are points on a map (`map`), above
//! the lists in which they are stored (`storage`). Searched by name, they are a sorted list
//! (`names`).

mod layout;
mod map;
mod names;
mod storage;

pub use layout::Dragging;

use crate::settings::{Settings, Show};
use crate::shop::catalogue::is_on_sale;
use crate::shop::{self, Lookup, Origin};
use draw::scene::Token;
use explainer::Drag;
use layout::Layout;
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Path, Place, Point, Sketch, Style, Text, faded};

const COMPARED: Token = Token::Blue;
const RESULT: Token = Token::Green;
const MISSED: Token = Token::Red;
const CENTRE: Token = Token::Pink;
const DIAMOND: [(f32, f32); 4] = [(0.5, 0.0), (1.0, 0.5), (0.5, 1.0), (0.0, 0.5)];
/// The size of centres, results and the query, as a multiple of a product's.
const EMPHASIS: f32 = 1.6;

struct ShopPicture<'a> {
    sketch: &'a mut Sketch,
    settings: &'a Settings,
    layout: Layout,
    lookup: Option<&'a Lookup>,
    /// The products that the query has been compared with so far.
    compared: Vec<u32>,
}

pub fn draw(
    sketch: &mut Sketch,
    settings: &Settings,
    lookup: Option<&Lookup>,
    drag: Option<Drag>,
    motion: f32,
) {
    let layout = Layout::new(sketch);

    // While the reader drags, the picture previews the search for the point under the pointer.
    let drag = if settings.has_map() { drag } else { None };
    let dragged =
        drag.map(|drag| Lookup::new(settings, Origin::Map, layout.position(drag.to.into())));
    let lookup = dragged.as_ref().or(lookup);
    let note = lookup.map_or(shop::introduction(settings.show).into(), Lookup::note);
    sketch.label(Text::note(&note).shrinking().important(), Place::inside(layout.note));
    if settings.show == Show::Names {
        return names::draw(sketch, &layout, lookup);
    }

    let compared = lookup.map_or(Vec::new(), Lookup::products_compared);
    let mut picture = ShopPicture { sketch, settings, layout, lookup, compared };
    picture.draw_map(motion);
    picture.draw_storage();
    picture.draw_legend();
}

/// The colour of a product that is a result, or should have been one.
fn result_colour(lookup: Option<&Lookup>, product: u32) -> Option<Token> {
    let lookup = lookup?;
    if lookup.results().contains(&product) {
        Some(RESULT)
    } else if lookup.missed().any(|missed| missed == product) {
        Some(MISSED)
    } else {
        None
    }
}

fn draw_centre(sketch: &mut Sketch, area: Area) {
    sketch.path(
        &Path::in_area(area, &DIAMOND).close(),
        Style::filled(CENTRE).outlined(Token::Card, HAIRLINE),
    );
}

impl ShopPicture<'_> {
    fn is_open(&self, cell: u32) -> bool {
        self.lookup.is_some_and(|lookup| lookup.open_cells().contains(&cell))
    }

    /// The style of a product's dot. It is hollow if the filter rejects the product.
    fn style_of(&self, product: u32) -> Style {
        let plain = if self.compared.contains(&product) { COMPARED } else { Token::Soft };
        if self.settings.filters() && !is_on_sale(product) {
            Style::filled(Token::Card).outlined(faded(plain), THIN)
        } else {
            Style::filled(result_colour(self.lookup, product).unwrap_or(plain))
        }
    }

    /// The area of a larger dot at this point, kept inside the picture.
    fn emphasised(&self, at: Point) -> Area {
        self.sketch.inside(Area::of_disc(at, self.layout.dot_radius * EMPHASIS))
    }
}
