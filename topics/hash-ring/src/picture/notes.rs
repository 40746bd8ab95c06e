//! The sentence about what happens now: inside the ring, or above the servers.

use super::dots::BELT_INSIDE;
use super::handover::transfers;
use super::hands::Held;
use super::ring::Ring;
use super::stacks::short_hash;
use super::stage::FEW_KEYS;
use super::trace::Trace;
use super::{Extra, Picture, shows};
use crate::amounts::{Unit, rate_text, time_text};
use crate::cassandra::rack_name;
use crate::settings::KeyPlacement;
use crate::subjects::SubjectKind;
use crate::world::{Cause, Change, Transfer};
use draw::scene::Token;
use explainer::words::{count, listed, number, shortened};
use sketch::{Area, Em, Place, Point, Size, Sketch, Text, Track};

/// In a ring with this radius, a headline's number has the size of ordinary text. It grows with the
/// ring.
const PLAIN_NUMBER_RADIUS: Em = Em(4.6);
const NARROWEST_NOTE: Em = Em(8.7);
/// The words about streams need more lines: their width and height, as multiples of the room for
/// their number.
const STREAM_WORDS: (f32, f32) = (0.9, 1.5);
const LONGEST_NAME: usize = 20;
const LONGEST_SERVER_NAME: usize = 16;
const RADIUS_FOR_LONG_NAMES: Em = Em(11.0);

/// A bold beginning, and the wordings of the rest, the longest first.
struct Note {
    head: String,
    rest: Vec<String>,
    /// The colour of the head, if it is a number that stands large in the ring.
    headline: Option<Token>,
}

impl Note {
    fn new(head: &str, long: &str, short: &str) -> Note {
        Note { head: head.into(), rest: vec![long.into(), short.into()], headline: None }
    }

    fn headline(colour: Token, head: &str, long: &str, short: &str) -> Note {
        Note { headline: Some(colour), ..Note::new(head, long, short) }
    }

    /// Adds to each wording that an operator has begun the handover.
    fn after_removenode(self) -> Note {
        let end = if self.headline.is_some() { "" } else { "." };
        let extended = |words: &String| {
            format!("{}, after nodetool removenode{end}", words.trim_end_matches('.'))
        };
        let mut rest: Vec<_> = self.rest.iter().map(extended).collect();
        rest.push(format!("after removenode{end}"));
        rest.extend(self.rest.last().cloned());
        Note { rest, ..self }
    }
}

impl Picture<'_> {
    pub(super) fn draw_note(&self, sketch: &mut Sketch) {
        let Note { head, rest, headline } = self.note();
        let Some((long, shorter)) = rest.split_first() else { return };
        let Some(ring) = &self.stage.ring else {
            let rule = Text::note(&self.rule()).bold();
            let news = Text::note(&format!("{head} {long}"));
            let news = shorter
                .iter()
                .fold(news, |news, short| news.or(&format!("{head} {short}")))
                .or(&head);
            sketch.label(rule, Place::inside(self.stage.note.row(0, 2)));
            return sketch.label(
                news.ink(headline.unwrap_or(Token::Ink)),
                Place::inside(self.stage.note.row(1, 2)),
            );
        };
        let mut room = if ring.beads.is_empty() {
            Area::around(
                ring.centre,
                1.7 * BELT_INSIDE * ring.radius,
                1.4 * BELT_INSIDE * ring.radius,
            )
        } else {
            Area::around(
                ring.centre,
                (0.9 * ring.radius).max(NARROWEST_NOTE * sketch.em),
                ring.radius,
            )
        };
        if self.shows_hashing(ring)
            && let Some(trace) = self.trace.as_ref()
        {
            room = Area::around(
                ring.centre.on_circle(-0.09 * ring.radius, trace.turn(ring)),
                room.w,
                room.h,
            );
        }
        let rest = shorter.iter().fold(Text::note(long), |text, short| text.or(short));
        if let Some(colour) = headline {
            let scale = ring.radius / (PLAIN_NUMBER_RADIUS * sketch.em);
            let (width, height) =
                if self.world.unit() == Unit::Bytes { STREAM_WORDS } else { (1.0, 1.0) };
            let [above, below] =
                room.rows(scale * sketch.space.tiny, [Track::rest(), Track::share(height)]);
            sketch.label(
                Text::name(&head).scaled(scale).ink(colour).shrinking(),
                Place::aligned_in(above, 0.5, 1.0),
            );
            return sketch
                .label(rest, Place::aligned_in(below.narrowed_to(width * below.w), 0.5, 0.0));
        }
        let text = Text::note(&head).bold().or(&shortened(&head, LONGEST_NAME / 2)).over(rest);
        let target = self.target(ring);
        sketch.label_then(text, Place::inside(room), move |sketch, words| {
            if let Some((words, target)) =
                words.zip(target).filter(|(words, to)| !words.grown(sketch.em).contains(*to))
            {
                sketch.note_line(words.edge_towards(target, sketch.space.small), target);
            }
        });
    }

    /// A key in the middle of those that the note is about.
    fn target(&self, ring: &Ring) -> Option<Point> {
        let change = self.change().filter(|_| self.view.lit().is_none())?;
        let ranks = match self.fullest {
            Some(id) => (0..ring.beads.len() as u32)
                .filter(|rank| self.world.owner.get(*rank as usize) == Some(&id))
                .collect::<Vec<_>>(),
            None => {
                let is_own = |it: &&Transfer| {
                    change.cause.is_crash() || change.is_about(it.from) || change.is_about(it.to)
                };
                transfers(self.world)
                    .iter()
                    .filter(is_own)
                    .map(|transfer| transfer.rank)
                    .collect::<Vec<_>>()
            }
        };
        let rank = *ranks.get(ranks.len() / 3)?;
        ring.beads.get(rank as usize).map(|turn| ring.at(*turn, 1.5 * ring.bead))
    }

    /// A server's name in a sentence.
    pub(super) fn short_name(&self, id: u16) -> &str {
        let is_roomy = match &self.stage.ring {
            Some(ring) => ring.radius >= RADIUS_FOR_LONG_NAMES * self.view.text,
            None => Size::of(self.view) != Size::Phone,
        };
        let letters = if is_roomy { LONGEST_SERVER_NAME } else { LONGEST_NAME / 2 };
        match &self.stage.names {
            Some(names) if usize::from(id) < self.world.servers.len() => {
                names.within(id.into(), letters)
            }
            _ => self.world.server_name(id),
        }
    }

    fn note(&self) -> Note {
        let has_few_keys =
            self.world.setup.keys.len() <= FEW_KEYS && self.world.unit() != Unit::Bytes;
        let is_small = has_few_keys && self.stage.ring.is_some();
        let points_at_key = self.view.lit().is_some_and(|lit| SubjectKind::Key.includes(lit));
        match (self.stage.held, &self.trace, self.change()) {
            (Some(held), ..) => self.about_drag(held),
            (_, Some(trace), change) if change.is_none() || points_at_key => self.about_key(trace),
            (.., Some(change)) if change.cause == Cause::HotKey => self.about_hot_key(),
            (.., Some(change)) if is_small => self.about_change(change),
            _ if is_small && self.world.bound.is_some() => {
                Note::new("Each key", "belongs to the next server with room.", "goes clockwise.")
            }
            _ if is_small && self.has_too_few_keys() => Note::new(
                &format!("With {},", count(self.world.setup.keys.len(), "key")),
                "chance makes the shares uneven. Try more keys.",
                "chance decides.",
            ),
            _ if is_small => {
                Note::new("Each key", "belongs to the next server clockwise.", "goes clockwise.")
            }
            _ => self.about_all_keys(),
        }
    }

    fn has_too_few_keys(&self) -> bool {
        let setup = &self.world.setup;
        setup.settings.deviation_with_many_keys(self.world.live.len(), setup.keys.len()).is_some()
    }

    fn about_drag(&self, held: Held) -> Note {
        let name = self.short_name(held.id);
        match (held.origin, held.degrees) {
            (Some(_), None) if self.world.live.len() == 1 => {
                Note::new(name, "is the last server, and has to stay.", "has to stay.")
            }
            (Some(_), None) => Note::new("Let go,", &format!("and {name} leaves."), ""),
            (Some(_), Some(_)) => Note::new(name, "owns the arc that ends here.", ""),
            (None, Some(_)) => Note::new("Let go,", "and a server joins here.", ""),
            (None, None) => Note::new("A new server:", "drop it on the ring.", ""),
        }
    }

    fn about_key(&self, trace: &Trace) -> Note {
        if let Some(old) = self.owner_by_old_list(trace) {
            let [old, new] = [old, trace.owner].map(|id| self.short_name(id));
            return Note::new(
                "The old list",
                &format!("lacks {new}, and leads to {old}."),
                &format!("leads to {old}."),
            );
        }
        let key = shortened(&self.world.shown_key(trace.key), LONGEST_NAME);
        let names: Vec<_> = trace.holders.iter().map(|id| self.short_name(*id)).collect();
        let all = listed(&names);
        let servers = self.world.live.len() as u64;
        let short = format!(
            "is on {}.",
            if names.len() == 1 { all.clone() } else { count(names.len(), "server") }
        );
        let small_hash =
            if self.stage.stacks.is_some() { short_hash(self.world, trace.key) } else { None };
        let hash =
            small_hash.map_or_else(|| self.world.placement.format_key_hash(trace.key), number);
        let has_ring = self.stage.ring.is_some();
        let long = match small_hash {
            _ if trace.rank.is_some_and(|rank| self.world.lost.binary_search(&rank).is_ok()) => {
                return Note::new(&key, "is lost.", "");
            }
            _ if trace.walked < 1.0 && self.world.has_few_points() => {
                return if trace.hashed < 1.0 {
                    Note::new(&key, "is hashed to a place on the ring.", "is hashed.")
                } else {
                    Note::new(&key, "walks clockwise to the next server.", "walks clockwise.")
                };
            }
            _ if trace.walked < 1.0 => {
                return Note::new(&key, &format!("is hashed to {hash}."), "is hashed.");
            }
            _ if names.is_empty() => return Note::new(&key, "has no server.", ""),
            Some(small) => {
                let sum = format!("{hash} ÷ {servers} leaves {}", small % servers);
                return Note::new(
                    &key,
                    &format!("has the hash {hash}, and {sum}, so it {short}"),
                    &format!("{short} {sum}."),
                );
            }
            None if has_ring && (self.world.has_few_points() || names.len() > 1) => {
                format!("walks clockwise to {all}.")
            }
            None => format!("is hashed to {hash}, and is on {all}."),
        };
        Note::new(&key, &long, &short)
    }

    /// “Hazel joins”.
    pub(super) fn cause_text(&self, change: &Change) -> String {
        let id = change.cause.server();
        let Some(server) = self.world.servers.get(usize::from(id)) else { return String::new() };
        let verb = match change.cause {
            Cause::Join(_) if change.newcomers() > 1 => {
                return format!("{} servers join", change.newcomers());
            }
            Cause::Join(_) if server.returned => "returns",
            Cause::Join(_) => "joins",
            Cause::Leave(_) => "leaves",
            Cause::Crash(_) => "crashes",
            Cause::Overload(_) => "overloads",
            Cause::HotKey => "",
            Cause::Move(_) => "shifts",
            Cause::Weight(_) => &format!("gets weight {}%", server.weight),
        };
        format!("{} {verb}", self.short_name(id))
    }

    fn about_hot_key(&self) -> Note {
        let Some((_, share)) = self.world.hot else {
            return Note::new(
                "No hot key:",
                "each key gets one request per second.",
                "all are equal.",
            );
        };
        let long = format!("of {} requests/s are for one key", number(self.world.total_requests()));
        Note::headline(
            Token::Ink,
            &number(1 + self.world.extra_requests(share)),
            &long,
            "requests/s for one key",
        )
    }

    fn about_change(&self, change: &Change) -> Note {
        if let Some(id) = self.fullest {
            let keys = self.world.unit().text(self.held_by(id));
            return Note::new(
                self.short_name(id),
                &format!("is the fullest, with {keys}."),
                &format!("has {keys}."),
            );
        }
        let settings = &self.world.setup.settings;
        let unit = self.world.unit();
        let merged = self.world.merged_changes(change);
        let result = match (change.lost_keys, merged) {
            (0, None) if self.world.copied() == 0 && self.world.moved() > 0 => {
                "but lost keys stay lost.".into()
            }
            (0, None) => format!("moving {}.", unit.text(self.world.copied())),
            (0, Some(changes)) => {
                format!("and {changes} changes move {}.", unit.text(self.world.copied()))
            }
            _ => format!("and the ring has lost {}.", count(self.world.lost.len(), "key")),
        };
        let is_alone = merged.is_none() && change.newcomers() <= 1;
        let follows_arcs = unit == Unit::Keys && self.world.bound.is_none();
        let is_plain =
            is_alone && follows_arcs && self.stage.stacks.is_some() && self.world.copied() > 0;
        let long = match change.cause {
            Cause::Join(_) if is_alone && shows(self.view, Extra::NewPoints) => {
                &format!("at {} of the ring.", count(settings.vnodes, "point"))
            }
            Cause::Join(_) if is_plain && settings.vnodes == 1 => {
                "and takes only the keys on its arc."
            }
            Cause::Join(_) if is_plain => "and takes only the keys on its arcs.",
            Cause::Weight(_) | Cause::Move(_) if is_alone && change.moved == 0 => {
                "but its arcs hold the same keys."
            }
            Cause::Leave(_) if is_plain => "and its keys go on to the next server.",
            _ => &result,
        };
        let head = match self.world.failures.len() {
            down @ 2.. if change.lost_keys > 0 => format!("{down} are down,"),
            _ => self.cause_text(change) + ",",
        };
        let note = Note::new(&head, long, &result);
        if change.lost_keys == 0 { self.with_operator(note) } else { note }
    }

    /// Completes a note about what moves, if that needs an operator's command.
    fn with_operator(&self, note: Note) -> Note {
        if self.world.shows_removenode() { note.after_removenode() } else { note }
    }

    /// Gives a headline a longest wording that names the latest change.
    fn with_cause(&self, mut note: Note) -> Note {
        // In a small ring, another line would touch the keys.
        let is_roomy = self
            .stage
            .ring
            .as_ref()
            .is_none_or(|ring| ring.radius >= RADIUS_FOR_LONG_NAMES * self.view.text);
        if let Some((change, long)) = self.server_change().zip(note.rest.first())
            && change.changes_in_handover == 1
            && is_roomy
        {
            note.rest.insert(0, format!("{long} after {}", self.cause_text(change)));
        }
        note
    }

    fn about_all_keys(&self) -> Note {
        let world = self.world;
        let unit = self.world.unit();
        let is_crash = self.server_change().is_some_and(|change| change.cause.is_crash());
        if world.lost_amount() > 0 && (is_crash || world.copied() == 0) {
            let unit = world.unreplicated_unit();
            let still = if is_crash { "" } else { "still " };
            let long = format!("of {} {still}lost", unit.text(world.unreplicated()));
            self.with_cause(Note::headline(
                Token::Red,
                &unit.short_text(world.lost_amount()),
                &long,
                "lost",
            ))
        } else if unit == Unit::Bytes && world.copied() > 0 {
            self.with_operator(self.about_streams())
        } else if self.shows_amounts()
            && (!self.is_busy() || unit == Unit::Bytes)
            && let Some(average) = self.average()
        {
            let most = world.up().map(|(id, _)| self.held_by(id)).max().unwrap_or(0);
            let noun =
                if unit == Unit::Bytes { String::new() } else { format!("{} ", unit.noun()) };
            let long = format!(
                "{noun}on the fullest server, while the average is {}",
                unit.short_text(average)
            );
            Note::headline(Token::Ink, &unit.short_text(most), &long, &(noun + "on one server"))
        } else if world.change.is_none() {
            let noun = if world.setup.keys.len() == 1 { "key" } else { "keys" };
            let each = match unit {
                Unit::Replicas => format!(" with {}", count(world.replicas_per_key(), "replica")),
                _ => String::new(),
            };
            let long = match self.sample_step() {
                1 => format!("{noun}{each} on {}", count(world.live.len(), "server")),
                step => format!("{noun}{each}; 1 in {} is drawn", number(step)),
            };
            Note::headline(Token::Ink, &number(world.setup.keys.len()), &long, noun)
        } else {
            self.with_operator(self.about_handover())
        }
    }

    fn about_handover(&self) -> Note {
        let all = self.world.unit().text(self.world.total());
        let when =
            match self.world.change.as_ref().and_then(|change| self.world.merged_changes(change)) {
                _ if self.is_busy() => " so\u{a0}far".to_string(),
                Some(changes) => format!(" by {changes} changes"),
                None => String::new(),
            };
        let (long, short) = match self.world.change.as_ref().map(|change| change.cause) {
            _ if self.is_busy() => (format!("of {all} moved{when}"), "so far"),
            Some(Cause::Crash(_) | Cause::Overload(_)) => {
                (format!("of {all} moved{when}, and no key is lost"), "moved")
            }
            _ => (format!("of {all} moved{when}{}", self.relief()), "moved"),
        };
        let note = Note::headline(Token::Ink, &number(self.tally.arrived()), &long, short);
        // With racks or an operator's command, the sentence has another ending.
        if self.world.has_racks() || self.world.shows_removenode() {
            note
        } else {
            self.with_cause(note)
        }
    }

    fn about_streams(&self) -> Note {
        let arrived = Unit::Bytes.text(self.tally.arrived());
        let all = Unit::Bytes.text(self.world.copied());
        if self.is_busy() {
            return Note::headline(
                Token::Ink,
                &arrived,
                &format!("of {all} streamed so\u{a0}far"),
                "so far",
            );
        }
        let time = self.world.streaming_seconds().map(time_text).unwrap_or_default();
        let rate = self.world.inbound().map(|(_, rate)| rate_text(rate)).unwrap_or_default();
        let short = format!("in ≥\u{a0}{time}");
        let relief = self.relief();
        let rest = vec![
            format!("streamed, in at least {time}, at {rate} into one server{relief}"),
            format!("{short}, at {rate} into one server{relief}"),
            format!("{short}, at\u{a0}{rate} inbound"),
            format!("≥\u{a0}{time} {rate}"),
            short,
        ];
        Note { head: arrived, rest, headline: Some(Token::Ink) }
    }

    /// The end of a headline that names the only rack which a new server relieves.
    fn relief(&self) -> String {
        let rack = self.world.change.as_ref().and_then(|change| change.only_relieved_rack);
        rack.map_or(String::new(), |rack| format!(". Only {} is relieved.", rack_name(rack)))
    }

    /// How a key finds its server without a ring.
    fn rule(&self) -> String {
        let settings = &self.world.setup.settings;
        let servers = number(self.world.live.len());
        match settings.placement {
            _ if self.world.live.is_empty() => "No server is up".into(),
            KeyPlacement::ModN => format!("server = hash mod {servers}"),
            KeyPlacement::Jump | KeyPlacement::Guava => format!("server = jump(hash, {servers})"),
            KeyPlacement::Rendezvous => format!("The highest of {servers} scores wins"),
            KeyPlacement::Redis => "A table of 16,384 slots".into(),
            _ => format!("A table of {} entries", number(settings.table_size())),
        }
    }
}
