//! The servers side by side, each with its log as a stack of values. A common ground joins those
//! that have a value.

use super::flights::trace;
use super::note::{self, Note, Target};
use super::servers::{draw_crown, leads};
use super::{Frame, badge, clients, logs};
use crate::model::{Entry, Server};
use crate::record::leader;
use crate::settings::Action;
use crate::subjects::term_colour;
use crate::trail::{DWELL, Moment, Refusal, is_cut_off};
use cluster::{CLIENTS, NodeId, letter};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, CELL_CORNER};
use sketch::{Area, Curve, Em, Look, Place, Point, Sketch, Text, Track};

const MOST_VALUES: usize = 3;
const VALUE_SIZE: f32 = 1.4;
const WIDEST_COLUMN: Em = Em(16.0);
const CROWN: Em = Em(1.7);
const ARCH_HEIGHT: f32 = 1.3;
const VALUE_OF_DISK: f32 = 0.66;
const CLIENT: Em = Em(2.2);
/// A disk's width as a share of its column, and its lid's height as shares of the disk's width and
/// height.
const DISK_OF_COLUMN: f32 = 0.72;
const LID_OF_WIDTH: f32 = 0.32;
const LID_OF_HEIGHT: f32 = 0.4;

struct Shelf<'a> {
    frame: &'a Frame<'a>,
    clients: Area,
    arches: Area,
    disks: Area,
    captions: Area,
}

pub fn draw(sketch: &mut Sketch, frame: &Frame) {
    let world = frame.world;
    let people = Track::fixed(CLIENT * sketch.em).only_if(frame.shown.clients);
    let [clients, arches, disks, captions, _, band] = sketch.stage().rows(
        sketch.space.small,
        [
            people,
            Track::share(4.0),
            Track::share(9.0),
            sketch.lines(1),
            sketch.lines(1),
            sketch.note_row(2),
        ],
    );
    let disks = disks.narrowed_to(WIDEST_COLUMN * sketch.em * world.count() as f32);
    let shelf = Shelf { frame, clients, arches, disks, captions };
    let note = choose_note(frame);
    shelf.draw_grounds(sketch, note.target);
    for (id, server) in world.nodes() {
        shelf.draw_copying(sketch, id, server);
        shelf.draw_server(sketch, id, server);
    }
    if let Some(Refusal { voter, candidate }) = refusal(frame) {
        let arch = shelf.arch(sketch, voter, candidate);
        sketch.curved_arrow(&arch, 1.0, trace(Token::Red, 1.0));
        sketch.label(
            Text::name("no vote: your log is older").ink(Token::Red),
            Place::above(arch.at(0.5).up(sketch.space.small)),
        );
    }
    for client in (0..CLIENTS.len()).filter(|_| frame.shown.clients) {
        shelf.draw_client(sketch, client);
    }
    sketch.note(
        band,
        Text::note(&note.words),
        shelf.ground(sketch, note.target.server()).bottom_middle(),
    );
}

/// A vote that was refused in the running election, or in one that has just ended.
fn refusal(frame: &Frame) -> Option<Refusal> {
    let trail = &frame.world.record.trail;
    match trail.recent(frame.world.now) {
        Some((Moment::Elected { refusal, .. }, _)) => refusal,
        _ => trail.refusal,
    }
}

/// Routine elections and heartbeats are not drawn, so the note only says who leads.
fn choose_note(frame: &Frame) -> Note {
    let world = frame.world;
    let note = note::choose(world, frame.members);
    match (note.target, leader(world)) {
        (Target::Server(_), Some((id, _)))
            if refusal(frame).is_none() && world.network.side.is_none() =>
        {
            Note {
                words: format!(
                    "Server {} leads now, so it decides which value comes next.",
                    letter(id)
                ),
                target: Target::Server(id),
            }
        }
        _ => note,
    }
}

impl Shelf<'_> {
    fn column(&self, id: NodeId) -> Area {
        self.disks.column(id.into(), self.frame.world.count())
    }

    fn ground(&self, sketch: &Sketch, id: NodeId) -> Area {
        let column = self.column(id);
        column
            .union(column.in_row(self.captions))
            .padded(column.w * (1.0 - DISK_OF_COLUMN) / 4.0, -sketch.em / 2.0)
    }

    fn crown(&self, sketch: &Sketch, id: NodeId) -> Area {
        let size = CROWN * sketch.em;
        Area::around(self.ground(sketch, id).top_middle().up(size / 2.0), size, size)
    }

    /// A longer arch is higher, so that the arches from one server do not cross.
    fn arch(&self, sketch: &Sketch, sender: NodeId, receiver: NodeId) -> Curve {
        let crown = self.crown(sketch, sender);
        let from = if receiver < sender { crown.left_middle() } else { crown.right_middle() };
        let to = self.ground(sketch, receiver).top_middle().up(sketch.space.small);
        let reach = f32::from(sender.abs_diff(receiver)) / self.frame.world.count() as f32;
        Curve {
            from,
            control: from.along(to, 0.5).up(ARCH_HEIGHT * self.arches.h * reach + sketch.em / 2.0),
            to,
        }
    }

    /// Joins the neighbours that the note is about, in green if their entry is committed.
    fn draw_grounds(&self, sketch: &mut Sketch, target: Target) {
        let world = self.frame.world;
        let corner = CARD_CORNER * sketch.em;
        let entry = |id, index| logs::entry_at(world.node(id)?, index);
        let is_committed = |id, index: u32| {
            world.record.committed.get((index as usize).saturating_sub(1)).copied()
                == entry(id, index)
        };
        let look = match target {
            Target::Entry { server, index } if is_committed(server, index) => {
                Look::Tinted(Token::Green)
            }
            Target::Entry { .. } => Look::Ghost(Token::Soft),
            _ => Look::Tinted(term_colour(
                world.node(target.server()).map_or(0, |server| server.term),
            )),
        };
        let is_meant = |id| match target {
            Target::Entry { server, index } => entry(id, index) == entry(server, index),
            Target::Server(server) => id == server,
            _ => id == target.server() || self.replaced_value(id).is_some(),
        };
        let mut first = 0;
        for id in self.frame.ids() {
            if !is_meant(id) {
                first = id + 1;
            } else if !is_meant(id + 1) {
                sketch.card(
                    self.ground(sketch, first).union(self.ground(sketch, id)),
                    corner,
                    look,
                );
            }
        }
    }

    /// The value that a server has just lost to a leader's entries.
    fn replaced_value(&self, id: NodeId) -> Option<u32> {
        let world = self.frame.world;
        world
            .record
            .trail
            .replaced
            .iter()
            .find(|old| old.server == id && old.at + DWELL >= world.now)?
            .entry
            .value()
    }

    /// The ways of a leader's latest value, as far as each copy has come.
    fn draw_copying(&self, sketch: &mut Sketch, id: NodeId, server: &Server) {
        let world = self.frame.world;
        let Some(entry) =
            server.log.last().filter(|it| it.value().is_some() && leads(self.frame, server))
        else {
            return;
        };
        let flights = world.recent_flights(0);
        let colour = term_colour(entry.term);
        for (other, follower) in
            world.nodes().filter(|(other, _)| *other != id && !world.network.is_cut(id, *other))
        {
            let arch = self.arch(sketch, id, other);
            if follower.log.last() == Some(entry) {
                sketch.curved_arrow(&arch, 1.0, trace(colour, 1.0));
            } else if let Some(flight) =
                flights.iter().find(|it| (it.from, it.to) == (id, other) && !it.label.is_routine())
                && world.is_up(other)
            {
                sketch.curved_arrow(&arch, 1.0, trace(colour, 0.6).dashed());
                let copy = Area::around(arch.at(flight.progress(world.now)), sketch.em, sketch.em);
                sketch.card(copy, CELL_CORNER * sketch.em, Look::Solid(colour));
            }
        }
    }

    fn draw_server(&self, sketch: &mut Sketch, id: NodeId, server: &Server) {
        let world = self.frame.world;
        let column = self.column(id);
        let disk = column.narrowed_to(DISK_OF_COLUMN * column.w);
        let look = if world.is_up(id) { Look::Plain } else { Look::Down };
        sketch.hit_area(disk, cluster::node(id), &world.title(id));
        sketch.database(disk, look, "");
        let lid = (LID_OF_WIDTH * disk.w).min(LID_OF_HEIGHT * disk.h);
        let (name, stack) =
            disk.split_top(lid).1.split_bottom(lid / 2.0).0.split_top(CROWN * sketch.em);
        sketch.label(Text::name(&world.name(id)).ink(look.text()), Place::inside(name));
        self.draw_stack(sketch, stack.narrowed_to(VALUE_OF_DISK * disk.w), id, server);
        if leads(self.frame, server) {
            draw_crown(sketch, self.crown(sketch, id), server);
        }
        if !world.is_up(id) {
            sketch.handle(
                disk,
                &format!("Restart {}", letter(id)),
                &Action::Restart(u32::from(id) + 1),
            );
        }
        let is_named_leader =
            leads(self.frame, server) && disk.w >= sketch.width_of(&Text::name("leader").small());
        let caption = match (world.condition(id), self.replaced_value(id)) {
            (Some(fault), _) => badge::fault_text(fault),
            (None, Some(value)) => Text::name(&format!("was v{value}")).small().ink(Token::Red),
            (None, None) => {
                Text::name(if is_named_leader { "leader" } else { "" }).small().optional()
            }
        };
        sketch.label(
            caption,
            Place::inside(
                self.ground(sketch, id).in_row(self.captions).padded(sketch.space.tiny, 0.0),
            ),
        );
        if id > 0 && is_cut_off(world, id - 1) != is_cut_off(world, id) {
            let top = Point::new(column.x, self.arches.middle().y);
            sketch.zigzag(top, Point::new(column.x, self.captions.bottom() + sketch.em));
            sketch.label(Text::name("partition").ink(Token::Red), Place::above(top));
            sketch.handle(Area::of_disc(top, sketch.em), "Heal the network", &Action::Heal);
        }
    }

    /// The latest values, the oldest at the bottom. A value is dashed until it is committed.
    fn draw_stack(&self, sketch: &mut Sketch, stack: Area, id: NodeId, server: &Server) {
        let world = self.frame.world;
        let count = |server: &Server| server.log.iter().filter_map(Entry::value).count();
        let rows =
            world.nodes().fold(1, |most, (_, other)| count(other).max(most)).min(MOST_VALUES);
        let hidden = count(server).saturating_sub(rows);
        let values = server
            .log
            .iter()
            .enumerate()
            .filter_map(|(place, entry)| Some((place, entry, entry.value()?)));
        for ((place, entry, value), row) in values.skip(hidden).zip((0..rows).rev()) {
            let cell = stack.row(row, rows).padded(0.0, sketch.space.tiny).flattened_to(stack.w);
            let colour = term_colour(entry.term);
            let look = match world.record.committed.get(place) == Some(entry) {
                true if world.is_up(id) => Look::Solid(colour),
                true => Look::Tinted(colour),
                false => Look::Ghost(colour),
            };
            sketch.card(cell, CELL_CORNER * sketch.em, look);
            let text = Text::name(&format!("v{value}"))
                .or(&value.to_string())
                .scaled(VALUE_SIZE.min(cell.w / sketch.em / 2.0))
                .shrinking();
            sketch.label(
                text.ink(look.text()),
                Place::inside(cell.padded(sketch.space.tiny, -sketch.space.small)),
            );
        }
    }

    /// A client stands above the server that it has asked last, until the other client takes that
    /// place.
    fn draw_client(&self, sketch: &mut Sketch, client: usize) {
        let world = self.frame.world;
        let Some(request) = clients::requests(world, client).into_iter().next() else { return };
        if clients::requests(world, 1 - client)
            .first()
            .is_some_and(|it| it.server == request.server && it.sent > request.sent)
        {
            return;
        }
        let person = self.column(request.server).in_row(self.clients).fitted(1.0);
        sketch.hit_area(person, cluster::node(CLIENTS[client]), &world.name(CLIENTS[client]));
        sketch.person(person.middle(), person.h, Token::Soft);
        let crown = self.crown(sketch, request.server);
        let is_crowned = world.node(request.server).is_some_and(|it| leads(self.frame, it));
        let server = if is_crowned { crown.top_middle() } else { crown.bottom_middle() };
        let feet = person.bottom_middle().down(sketch.space.small);
        let colour = request.outcome.colour();
        let mut text = Text::name(&request.summary).ink(colour);
        match request.outcome {
            clients::Outcome::Waiting => sketch.arrow(feet, server, trace(colour, 1.0).dashed()),
            _ if world.is_up(request.server) => sketch.arrow(server, feet, trace(colour, 1.0)),
            _ => {
                sketch.arrow(server, feet, trace(colour, 0.3));
                text = text.over(Text::soft("before the crash").optional());
            }
        }
        sketch.label(text, Place::right_of(person).or(Place::left_of(person)));
    }
}
