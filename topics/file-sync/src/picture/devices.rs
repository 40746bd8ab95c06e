//! Draws a laptop and a phone, each with its copy of a four-word file, and a wire from each to the
//! server below. The server shows its latest versions: as files, or as lists of hashes that point
//! into its chunk store. Each word is one chunk, and new chunks are orange.

use super::Extra;
use super::pieces::{NEW, draw_laptop, draw_panel, draw_tile, old_colour};
use crate::actions::{change, restore, switch};
use crate::model::service::{CHUNKS, Exchange, Hashes, Progress};
use crate::model::store::{ChunkHash, Store};
use crate::run::devices::{Devices, LAPTOP, NAMES, PHONE, Traffic};
use crate::subjects::{SERVER, device};
use draw::scene::Token;
use explainer::View;
use explainer::words::{capitalised, count};
use sketch::sizes::{BADGE_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{
    Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, WIRE, faded, tint,
};

const MIN_DEVICE_HEIGHT: Em = Em(6.6);
const MIN_SERVER_HEIGHT: Em = Em(6.2);
const MAX_HASH_HEIGHT: Em = Em(2.4);
const MAX_FILE_WIDTH: Em = Em(8.0);
const MAX_CHUNK_WIDTH: Em = Em(7.0);
/// The widths of the devices, as multiples of their height.
const ASPECTS: [f32; 2] = [1.65, 0.85];

/// A note's words, and what they are about.
type Remark = Option<(&'static str, Point)>;

struct Picture<'a> {
    all: &'a Devices,
    has_store: bool,
    /// The chunk that travels in this step, and has not arrived yet.
    travelling: Option<(usize, Exchange)>,
}

pub fn draw(sketch: &mut Sketch, room: Area, all: &Devices, motion: f32, view: &View) -> Remark {
    let has_store = view.parts.has(Extra::Store);
    let is_server_alone = view.parts.has(Extra::NoDevices);
    let picture =
        Picture { all, has_store, travelling: if motion < 1.0 { all.exchange } else { None } };
    if is_server_alone {
        return picture.draw_close_up(sketch, room);
    }

    let tracks = [
        Track::rest().at_least(MIN_DEVICE_HEIGHT * sketch.em),
        Track::share(0.36),
        Track::share(1.15).at_least(MIN_SERVER_HEIGHT * sketch.em),
    ];
    let [top, wires, server] = room.rows(0.0, tracks);
    let remark = picture.draw_server(sketch, server);
    for index in 0..NAMES.len() {
        picture.draw_wire(sketch, wires.column(index, NAMES.len()), index);
        picture.draw_device(sketch, top.column(index, NAMES.len()), index);
    }

    if let Some((index, exchange)) = picture.travelling {
        sketch.begin_overlay();
        let is_upwards = matches!(exchange, Exchange::Downloaded(_) | Exchange::Notified(_));
        let at = wires
            .column(index, NAMES.len())
            .point(0.5, if is_upwards { 1.0 - motion } else { motion });
        match exchange {
            Exchange::Uploaded(hash) | Exchange::Downloaded(hash) => {
                sketch.message(
                    at,
                    all.service.store.get(hash).unwrap_or_default(),
                    Look::Solid(picture.colour(hash)),
                );
            }
            Exchange::Asked { .. } | Exchange::Notified(_) => sketch.envelope(
                Area::around(at, LINE_HEIGHT * sketch.em, sketch.em),
                Look::Plain,
                "",
            ),
            _ => {}
        }
    }

    // While a device is busy, the step's own sentence is shown instead.
    let is_at_rest = matches!(all.exchange, None | Some((_, Exchange::Recorded(_))))
        && all.service.devices.iter().all(|device| device.progress == Progress::Saved);
    if is_at_rest { remark } else { None }
}

impl Picture<'_> {
    fn colour(&self, hash: ChunkHash) -> Token {
        self.all.service.store.position(hash).filter(|at| *at < CHUNKS).map_or(NEW, old_colour)
    }

    /// A file as a list. Where it is not `spelt_out`, a stroke stands for each unchanged word.
    fn draw_file(
        &self,
        sketch: &mut Sketch,
        area: Area,
        hashes: &Hashes,
        store: &Store,
        spelt_out: bool,
    ) {
        for (slot, hash) in hashes.iter().enumerate() {
            let row = area.row(slot, CHUNKS);
            let colour = self.colour(*hash);
            let is_coming = self.travelling.is_some_and(|(index, exchange)| {
                exchange == Exchange::Downloaded(*hash)
                    && std::ptr::eq(store, &self.all.service.devices[index].store)
            });
            let word = if is_coming { None } else { store.get(*hash) };
            let (style, ink) = match word {
                None if self.all.service.store.has(*hash) => {
                    (Look::Ghost(Token::Soft).style(), Token::Soft)
                }
                None => (Look::Ghost(Token::Red).style(), Token::Red),
                Some(_) if colour == NEW => (Style::filled(NEW), NEW.text_on()),
                Some(_) => (Style::filled(tint(colour)), Token::Ink),
            };
            sketch.rect(row.inset(HAIRLINE), THICK, style);
            if spelt_out || colour == NEW {
                sketch
                    .label(Text::new(word.unwrap_or("?")).ink(ink).shrinking(), Place::inside(row));
            } else {
                sketch.line(
                    row.point(0.3, 0.5),
                    row.point(0.7, 0.5),
                    Style::line(faded(colour), THICK),
                );
            }
        }
    }

    fn draw_device(&self, sketch: &mut Sketch, column: Area, index: usize) {
        let state = &self.all.service.devices[index];
        let copy = state.conflicted_copies.last();
        let (name, body) = column.split_top(LINE_HEIGHT * sketch.em + sketch.space.tiny);
        let body = body.narrowed_to(body.h * ASPECTS[if copy.is_some() { LAPTOP } else { index }]);
        sketch.hit_area(body, device(index), &capitalised(NAMES[index]));
        sketch.label(
            Text::name(NAMES[index]).then(Text::soft(&format!(" version {}", state.base))),
            Place::aligned_in(name, 0.5, 0.0),
        );
        let screen = if index == LAPTOP {
            draw_laptop(sketch, body)
        } else {
            sketch.phone(body, Token::Soft)
        };
        let sheet = Track::rest().at_most(MAX_FILE_WIDTH * sketch.em);
        let [file, beside] = screen
            .inset(sketch.space.tiny)
            .columns(sketch.space.medium, [sheet, sheet.only_if(copy.is_some())]);
        let is_crowded = sketch.size == Size::Phone && (self.has_store || copy.is_some());
        self.draw_file(sketch, file, &state.file, &state.store, !is_crowded);
        if let Some(copy) = copy {
            let spelt_out = false;
            self.draw_file(sketch, beside, copy, &state.store, spelt_out);
        }

        for slot in 0..CHUNKS {
            let button = change(index, slot);
            sketch.action_button(file.row(slot, CHUNKS), &button.label, &button.act);
        }
    }

    fn draw_wire(&self, sketch: &mut Sketch, area: Area, index: usize) {
        let top = area.top_middle();
        let bottom = area.bottom_middle();
        let Traffic { uploaded, downloaded } = self.all.traffic[index];
        let handle = area.narrowed_to(LINE_HEIGHT * sketch.em);
        let button = switch(self.all, index);
        sketch.action_button(handle, &button.label, &button.act);
        if !self.all.service.devices[index].is_online {
            sketch.line(top, bottom, Style::line(WIRE, THIN).dashed());
            sketch.failure_badge(area.middle(), BADGE_RADIUS * sketch.em);
            return sketch
                .label(Text::name("offline").small().ink(Token::Red), Place::right_of(handle));
        }

        sketch.line(top, bottom, Style::line(WIRE, THIN));
        for (chunks, from, to) in [(uploaded, top, bottom), (downloaded, bottom, top)] {
            if chunks > 0 {
                sketch.arrow(from, to, Style::line(NEW, THICK));
            }
        }

        if self.has_store && uploaded + downloaded > 0 {
            sketch.label(
                Text::name(&count(uploaded + downloaded, "chunk")).small().ink(NEW),
                Place::right_of(handle),
            );
        }
    }

    /// The server's two halves, with their names.
    fn draw_close_up(&self, sketch: &mut Sketch, area: Area) -> Remark {
        draw_panel(sketch, area);
        sketch.hit_area(area, SERVER, "Server");
        let gap = sketch.space.large;
        let [head, body, foot] =
            area.inset(gap).rows(gap, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
        sketch.label(Text::name("Metadata: lists of hashes"), Place::inside(head));
        sketch.label(Text::name("Chunk store"), Place::inside(foot));
        let remark = self.draw_versions(sketch, body);
        if self.travelling.is_none() { remark } else { None }
    }

    fn draw_server(&self, sketch: &mut Sketch, area: Area) -> Remark {
        let space = sketch.space;
        draw_panel(sketch, area);
        sketch.hit_area(area, SERVER, "Server");
        let name = Text::name("server").small();
        let [sign, body] = area.inset(space.medium).columns(
            space.large,
            [Track::fixed(sketch.width_of(&name) + space.medium), Track::rest()],
        );
        let sign = sign.fitted(1.0).inset(space.small);
        sketch.server(sign, Look::Plain);
        sketch.label(name, Place::below(sign));
        self.draw_versions(sketch, body)
    }

    /// The latest versions side by side: as files, or as hashes that point into the chunk store.
    fn draw_versions(&self, sketch: &mut Sketch, body: Area) -> Remark {
        let service = &self.all.service;
        let space = sketch.space;
        let (names, body) = body.split_top(LINE_HEIGHT * sketch.em + space.small);
        let rows = self.all.latest_rows();
        let (newest, _) = service.newest;
        let mut remark = if self.has_store { self.draw_store(sketch, body) } else { None };
        for (column, row) in body.grid(rows.len(), 1, space.huge).cells().zip(rows) {
            let name = row.version.map_or("copy".into(), |number| format!("version {number}"));
            sketch.label(Text::new(&name).small(), Place::inside(column.in_row(names)));
            if let Some(button) = row.version.filter(|number| *number < newest).map(restore) {
                sketch.action_button(
                    column.in_row(names.union(body.row(0, CHUNKS))),
                    &button.label,
                    &button.act,
                );
            }

            if self.has_store {
                self.draw_hashes(
                    sketch,
                    column.row(0, CHUNKS).top_part(MAX_HASH_HEIGHT * sketch.em),
                    &row.hashes,
                    body,
                );
                continue;
            }

            let sheet = column.narrowed_to(MAX_FILE_WIDTH * sketch.em);
            let (outline, words) = match row.version {
                None => (Token::Ink, Some("A conflicted copy keeps the second edit.")),
                version if version == self.all.overwritten => {
                    (Token::Red, Some("This edit is left behind, and nobody is told."))
                }
                _ => (
                    Token::Line,
                    (row.version > Some(service.devices[PHONE].base))
                        .then_some("The phone has not seen this version."),
                ),
            };
            sketch.rect(sheet, THICK, Style::filled(Token::Card).outlined(outline, MEDIUM));
            let spelt_out = false;
            self.draw_file(
                sketch,
                sheet.inset(space.small),
                &row.hashes,
                &service.store,
                spelt_out,
            );
            remark = remark.or(words.map(|words| (words, sheet.bottom_middle())));
        }
        remark
    }

    fn draw_store(&self, sketch: &mut Sketch, body: Area) -> Remark {
        let service = &self.all.service;
        for (at, (hash, word)) in service.store.chunks.iter().enumerate() {
            if self.travelling.is_none_or(|(_, exchange)| exchange != Exchange::Uploaded(*hash)) {
                let look =
                    if at < CHUNKS { Look::Tinted(old_colour(at)) } else { Look::Solid(NEW) };
                draw_tile(
                    sketch,
                    self.shelf(sketch, body, at),
                    look,
                    Text::new(word).ink(look.text()).optional(),
                );
            }
        }

        let (_, newest_hashes) = service.newest;
        let is_one_new = service.store.chunks.len() == CHUNKS + 1
            && newest_hashes.iter().all(|hash| service.store.has(*hash));
        is_one_new.then(|| {
            (
                "Only this chunk is new. The versions share the rest.",
                self.shelf(sketch, body, CHUNKS).bottom_middle(),
            )
        })
    }

    /// The place of the store's nth chunk.
    fn shelf(&self, sketch: &Sketch, body: Area, index: usize) -> Area {
        body.bottom_part(body.h / 3.0)
            .column(index, self.all.service.store.chunks.len())
            .padded(sketch.space.tiny, 0.0)
            .narrowed_to(MAX_CHUNK_WIDTH * sketch.em)
    }

    fn draw_hashes(&self, sketch: &mut Sketch, list: Area, hashes: &Hashes, body: Area) {
        for (cell, hash) in list.grid(CHUNKS, 1, THICK).cells().zip(*hashes) {
            let mut look = Look::Ghost(Token::Red);
            if let Some(at) = self.all.service.store.position(hash) {
                look = Look::Tinted(self.colour(hash));
                let way = Path::at(cell.bottom_middle())
                    .sweep_upright_to(self.shelf(sketch, body, at).top_middle());
                sketch.path(&way, Style::line(look.colour(), MEDIUM));
            }
            draw_tile(sketch, cell, look, Text::soft(&hash.short()).optional());
        }
    }
}
