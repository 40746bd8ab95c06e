//! The shop's products. Their points are placed by hand, where a real shop would ask a trained
//! model.

use crate::model::{Vector, VectorIndex};
use std::sync::LazyLock;

/// How soft and how large a thing is.
pub type Position = [u32; 2];

pub const FAR_CORNER: Position = [200, 100];
pub const CELLS: usize = 8;
const TRAINING_ROUNDS: usize = 10;

pub const PRODUCTS: &[(&str, Position)] = &[
    ("spoon", [8, 6]),
    ("fork", [16, 5]),
    ("key", [5, 15]),
    ("mug", [26, 17]),
    ("plate", [13, 24]),
    ("bowl", [34, 8]),
    ("knife", [24, 4]),
    ("vase", [23, 30]),
    ("pan", [6, 33]),
    ("kettle", [14, 40]),
    ("clock", [37, 27]),
    ("tray", [45, 18]),
    ("toaster", [31, 44]),
    ("lamp", [43, 39]),
    ("mirror", [8, 57]),
    ("sink", [19, 63]),
    ("oven", [7, 73]),
    ("fridge", [14, 85]),
    ("bathtub", [5, 81]),
    ("wardrobe", [35, 94]),
    ("bookcase", [45, 85]),
    ("table", [31, 77]),
    ("desk", [39, 69]),
    ("shelf", [31, 56]),
    ("door", [24, 90]),
    ("dresser", [54, 75]),
    ("stool", [58, 50]),
    ("chair", [69, 61]),
    ("bench", [68, 80]),
    ("bunk", [79, 93]),
    ("crib", [88, 72]),
    ("rocker", [93, 60]),
    ("deckchair", [100, 79]),
    ("hamper", [81, 47]),
    ("basket", [70, 35]),
    ("candle", [58, 7]),
    ("book", [60, 21]),
    ("coaster", [74, 5]),
    ("soap", [84, 13]),
    ("broom", [54, 32]),
    ("placemat", [96, 22]),
    ("doormat", [98, 38]),
    ("brush", [79, 24]),
    ("eraser", [101, 6]),
    ("mop", [110, 47]),
    ("bag", [111, 26]),
    ("futon", [116, 92]),
    ("recliner", [117, 66]),
    ("sofa", [146, 90]),
    ("armchair", [137, 66]),
    ("divan", [132, 89]),
    ("daybed", [163, 94]),
    ("mattress", [181, 90]),
    ("beanbag", [177, 69]),
    ("hammock", [169, 81]),
    ("duvet", [193, 77]),
    ("rug", [128, 52]),
    ("pouffe", [149, 50]),
    ("curtain", [163, 58]),
    ("blanket", [191, 58]),
    ("quilt", [177, 53]),
    ("pillow", [192, 38]),
    ("cushion", [173, 35]),
    ("towel", [156, 31]),
    ("apron", [135, 34]),
    ("slipper", [126, 16]),
    ("napkin", [140, 7]),
    ("mitten", [151, 17]),
    ("sponge", [165, 6]),
    ("scarf", [179, 21]),
    ("sock", [173, 12]),
    ("teddy", [195, 14]),
];

/// Words that have a point, but are the name of no product.
pub const OTHER_WORDS: &[(&str, Position)] = &[
    ("couch", [144, 79]),
    ("bedspread", [178, 45]),
    ("lounger", [125, 81]),
    ("cup", [29, 14]),
    ("closet", [38, 90]),
    ("carpet", [131, 56]),
    ("glove", [148, 21]),
];

const ON_SALE: &[&str] = &[
    "armchair", "basket", "bench", "desk", "fridge", "futon", "kettle", "mug", "pillow", "rug",
    "soap", "sock",
];

/// The products in cells, whose centres k-means has found from evenly chosen products.
pub static INDEX: LazyLock<VectorIndex> = LazyLock::new(|| {
    let vectors: Vec<_> = PRODUCTS.iter().map(|(_, position)| vector(*position)).collect();
    let centres = vectors.iter().step_by(vectors.len() / CELLS).take(CELLS).cloned().collect();
    (0..TRAINING_ROUNDS).fold(VectorIndex::new(vectors, centres), |index, _| index.recentred())
});

pub fn vector(position: Position) -> Vector {
    position.map(f64::from).to_vec()
}

pub fn products() -> impl Iterator<Item = u32> {
    0..PRODUCTS.len() as u32
}

pub fn name(product: u32) -> &'static str {
    PRODUCTS.get(product as usize).map_or("", |(name, _)| name)
}

pub fn product_named(word: &str) -> Option<u32> {
    products().find(|product| name(*product) == word)
}

pub fn position_of(word: &str) -> Option<Position> {
    PRODUCTS
        .iter()
        .chain(OTHER_WORDS)
        .find(|(known, _)| *known == word)
        .map(|(_, position)| *position)
}

pub fn is_on_sale(product: u32) -> bool {
    ON_SALE.contains(&name(product))
}
