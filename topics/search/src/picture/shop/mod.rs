//! The shop: its products as points on a map, and under it the same products as they are stored.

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
    let drag = drag.filter(|_| settings.has_map());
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
fn verdict(lookup: Option<&Lookup>, product: u32) -> Option<Token> {
    let missed = lookup?.missed().any(|it| it == product).then_some(MISSED);
    lookup?.results().contains(&product).then_some(RESULT).or(missed)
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

    /// A product that the filter rejects is hollow.
    fn style_of(&self, product: u32) -> Style {
        let plain = if self.compared.contains(&product) { COMPARED } else { Token::Soft };
        match self.settings.filters() && !is_on_sale(product) {
            true => Style::filled(Token::Card).outlined(faded(plain), THIN),
            false => Style::filled(verdict(self.lookup, product).unwrap_or(plain)),
        }
    }

    fn emphasised(&self, at: Point) -> Area {
        self.sketch.inside(Area::of_disc(at, self.layout.dot_radius * EMPHASIS))
    }
}
