//! Draws what is read from the racks, in a box below them: a download, the rebuild of a shard, or a
//! scrub, which checks every shard. Arrows lead from the racks to the box, and shards travel on
//! them.

use super::mark_main_subject;
use super::pixels::{self, DATA, PARITY, PHOTO_ASPECT};
use crate::settings::Action;
use crate::store::{Flow, Store};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, ICON, THICK};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text, Track};
use steps::Moment;

/// Returns the area of the result.
pub fn draw(sketch: &mut Sketch, room: Area, racks: &[Area], moment: &Moment<Store>) -> Area {
    let store = moment.after;
    let area =
        room.padded(sketch.width_of(&Text::name("Download")) + sketch.em, 0.0).fitted(PHOTO_ASPECT);
    let motion = moment.motion();
    mark_main_subject(sketch, area, store);
    match &store.flow {
        Flow::Idle | Flow::Cut | Flow::Spread => {
            pixels::draw_empty(sketch, area);
            sketch.label(Text::soft("Download"), Place::left_of(area.grown(THICK)));
            sketch.action_button(area, "Download", &Action::Get);
        }
        Flow::Download { sources, file } => {
            sketch.label(Text::name("Download"), Place::left_of(area.grown(THICK)));
            if motion < 1.0 {
                pixels::draw_empty(sketch, area);
            } else {
                draw_download(sketch, area, store, sources, file.as_deref());
            }
            draw_reads(sketch, area, racks, store, &in_order_of_photo(store, sources), motion);
        }
        Flow::Rebuild { sources, rack } => {
            let read = format!("from {} × {} MB", sources.len(), store.settings.shard_mb());
            sketch.card(area, CARD_CORNER * sketch.em, Look::Tinted(Token::Green));
            let [inputs, name] =
                area.padded(0.0, sketch.space.medium).rows(THICK, [Track::rest(), sketch.lines(1)]);
            sketch.label(
                Text::name("Rebuild").then(Text::soft(&read).optional()),
                Place::inside(name),
            );

            // In the first half of the step the sources arrive, and in the second the result leaves.
            if 2.0 * motion >= 1.0 {
                for (position, shard) in sources.iter().enumerate() {
                    let cell =
                        inputs.column(position, sources.len()).fitted(pixels::shard_aspect(store));
                    pixels::draw_shard(sketch, cell, store, *shard as usize);
                }
            }
            let shards: Vec<_> = sources.iter().copied().map(Some).collect();
            draw_reads(sketch, area, racks, store, &shards, 2.0 * motion);

            let route = route_back(area, racks[*rack as usize].bottom_middle(), sketch.space.large);
            sketch.arrow_along(&route, Style::line(Token::Green, THICK));
            if let Some(shard) = store.object.shard_in(*rack) {
                draw_traveller(sketch, &route, store, shard, 2.0 * motion - 1.0);
            }
        }
        Flow::Scrub { .. } => {
            sketch.card(area, CARD_CORNER * sketch.em, Look::Plain);
            sketch.magnifier(area.middle(), area.h / 2.0);
            sketch.label(Text::name("Scrub"), Place::left_of(area));
            let stored: Vec<_> = (0..)
                .zip(&store.object.shards)
                .map(|(index, shard)| shard.bytes.is_some().then_some(index))
                .collect();
            draw_reads(sketch, area, racks, store, &stored, motion);
        }
    }
    area
}

/// For each strip of the photo, its own shard, or the parity that makes up for it.
fn in_order_of_photo(store: &Store, sources: &[u32]) -> Vec<Option<u32>> {
    let data = store.object.code.data;
    let mut parity = sources.iter().copied().filter(|shard| *shard >= data);
    (0..data)
        .map(|strip| if sources.contains(&strip) { Some(strip) } else { parity.next() })
        .collect()
}

fn route_back(from: Area, to: Point, corner: f32) -> Path {
    let turn = Point::new(to.x, from.middle().y);
    if from.contains(turn) {
        return Path::through([Point::new(to.x, from.y), to]);
    }
    Path::rounded(
        &[if to.x < from.x { from.left_middle() } else { from.right_middle() }, turn, to],
        corner,
    )
}

/// An arrow for each shard, which has come `share` of its way. `None` leaves a gap among the
/// arrows.
fn draw_reads(
    sketch: &mut Sketch,
    into: Area,
    racks: &[Area],
    store: &Store,
    shards: &[Option<u32>],
    share: f32,
) {
    for (position, shard) in shards.iter().enumerate() {
        let Some(shard) = shard.map(|shard| shard as usize) else { continue };
        let from = racks[store.object.shards[shard].rack as usize].bottom_middle();
        let to = into.column(position, shards.len()).top_middle();
        let route = Path::at(from).sweep_upright_to(to.up(sketch.space.medium)).line_to(to);
        sketch.arrow_along(&route, Style::line(pixels::colour(store, shard), THICK));
        draw_traveller(sketch, &route, store, shard, share);
    }
}

fn draw_traveller(sketch: &mut Sketch, route: &Path, store: &Store, shard: usize, share: f32) {
    if 0.0 < share && share < 1.0 {
        let height = ICON * sketch.em;
        let area =
            Area::around(route.point_at(share), height * pixels::shard_aspect(store), height);
        pixels::draw_shard(sketch, area, store, shard);
    }
}

fn draw_download(
    sketch: &mut Sketch,
    area: Area,
    store: &Store,
    sources: &[u32],
    file: Option<&[u8]>,
) {
    let strips = store.object.code.data as usize;
    let is_read = |strip: usize| sources.contains(&(strip as u32));
    let Some(file) = file else {
        for strip in 0..strips {
            let cell = area.column(strip, strips);
            match store.object.shards[strip].bytes.as_deref() {
                Some(bytes) if is_read(strip) => {
                    pixels::draw_compared(sketch, cell, bytes, &store.written[strip], DATA)
                }
                _ => pixels::draw_gone(sketch, cell),
            }
        }
        return sketch
            .label(Text::name("fails").ink(Token::Red), Place::right_of(area.grown(THICK)));
    };
    pixels::draw_compared(sketch, area, file, &store.photo, DATA);
    let mut verdict = if *file == *store.photo {
        Text::name("whole").ink(Token::Green)
    } else {
        Text::name("damaged").ink(Token::Red)
    };
    let computed: Vec<_> = (0..strips).filter(|strip| strips > 1 && !is_read(*strip)).collect();
    for strip in &computed {
        sketch.rect(area.column(*strip, strips), pixels::CORNER_PX, Style::line(PARITY, THICK));
    }

    if !computed.is_empty() {
        let words = format!("{} computed", store.settings.counted(computed.len() as u32));
        verdict = verdict.over(
            Text::soft(&words).or(&format!("{} computed", computed.len())).ink(PARITY).optional(),
        );
    }

    sketch.label(
        verdict,
        Place::left_in(Area::between(
            area.top_right().right(sketch.space.medium),
            sketch.stage().in_row(area).bottom_right(),
        )),
    );
}
