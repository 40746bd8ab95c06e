//! A server with sample data, to which the reader sends commands.

use super::{Lab, Stage};
use crate::model::Bytes;
use crate::model::eviction::shuffled;
use crate::model::protocol::{Reply, split};
use crate::model::server::{DEFAULT_MOST_PACKED, Sample, Server};
use crate::model::skip_list::Probe;
use crate::model::sorted_set::SortedSet;
use crate::model::value::Value;
use crate::settings::{Action, Settings, Show};
use explainer::words::{number, shortened, within};
use sim::random::stream;
use sim::{MS, Micros, SECOND};
use std::rc::Rc;
use steps::{Step, Story, Touch};

const PLAYERS: [(u32, &str); 14] = [
    (4, "fox"),
    (9, "ant"),
    (15, "yak"),
    (22, "cat"),
    (28, "koi"),
    (35, "elk"),
    (41, "rat"),
    (50, "jay"),
    (57, "eel"),
    (63, "pig"),
    (71, "bat"),
    (78, "owl"),
    (86, "fly"),
    (93, "ox"),
];
/// Gives the default seed a leaderboard with several levels.
const HEIGHTS_SALT: u64 = 925;
const SESSIONS: u32 = 100;
/// The bytes of all commands of a run.
const MOST_TYPED: usize = 30_000;
/// Enough for a hash that is too large to be packed.
const MOST_WORDS: u32 = 1_200;
const LONGEST_REPLY: usize = 50_000;
/// A date in 2026, because the largest possible lifetime depends on it.
const START_MS: i64 = 1_780_000_000_000;
const MOST_SEARCH_STEPS: usize = 30;
/// A search of at least `FULL_SEARCH_STEPS` plays for this long.
const SEARCH_TIME: Micros = 4 * SECOND;
const FULL_SEARCH_STEPS: usize = 6;

#[derive(Clone, Hash)]
pub struct Console {
    pub server: Rc<Server>,
    /// The last command, and its reply once that has come.
    pub line: String,
    pub reply: Option<Reply>,
    /// The key that was named last.
    pub key: Bytes,
    pub probes: Vec<Probe>,
    /// The members and bytes of the sorted set before the last command.
    pub size_before: Option<(usize, usize)>,
    /// The keys that had a deadline at the start, in the order of sampling.
    pub sessions: Rc<[Bytes]>,
    pub samples: Vec<Sample>,
    added: u32,
    waited_ms: i64,
    typed_bytes: usize,
}

fn add_player(index: u32) -> String {
    match PLAYERS.get(index as usize) {
        Some((score, name)) => format!("ZADD board {score} {name}"),
        None => format!("ZADD board {} p{}", index * 37 % 100, index + 1),
    }
}

fn add_key(index: u32) -> String {
    ('a'..='z')
        .nth(index as usize)
        .map_or(format!("SET {index} 1"), |letter| format!("SET {letter} 1"))
}

fn first_commands(settings: &Settings, seed: u64) -> Vec<String> {
    let lines = |text: &str| text.split(';').map(String::from).collect();
    match settings.show {
        Show::Keys => lines(
            "SET visits 41;RPUSH jobs mail bill ship;HSET user name owl age 7;SADD online owl fox",
        ),
        Show::Sets => lines("SADD online owl fox cat bat elk;SADD friends fox elk yak pig jay"),
        Show::Table => (0..8).map(add_key).collect(),
        Show::Expiry => {
            let due = (settings.due.fraction() * f64::from(SESSIONS)).round() as u32;
            let set = |(number, lot)| {
                format!("SET s{number} owl EX {}", if lot < due { 1 } else { 3_600 })
            };
            (1..).zip(shuffled(SESSIONS, &mut stream(seed, "lifetimes"))).map(set).collect()
        }
        _ => (0..settings.players).map(add_player).collect(),
    }
}

impl Console {
    pub fn new(settings: &Settings, seed: u64) -> Console {
        let most_packed =
            if settings.show == Show::Memory { settings.most_packed } else { DEFAULT_MOST_PACKED };
        let mut server = Server::new(
            if settings.show == Show::Board && settings.has_levels { 0 } else { most_packed },
            seed ^ HEIGHTS_SALT,
        );
        server.now_ms = START_MS - 2_000;
        let added =
            first_commands(settings, seed).iter().filter(|line| server.run(line).is_ok()).count()
                as u32;
        server.keys.rehash_all();
        server.now_ms = START_MS;
        server.most_packed = most_packed;
        server.moved = Vec::new();
        Console {
            sessions: server.expiring_keys().into(),
            server: Rc::new(server),
            line: String::new(),
            reply: None,
            key: if settings.show == Show::Sets { "online" } else { "board" }.into(),
            probes: Vec::new(),
            size_before: None,
            samples: Vec::new(),
            added,
            waited_ms: 0,
            typed_bytes: 0,
        }
    }

    pub fn bytes(&self) -> usize {
        const BYTES_PER_ITEM: usize = 200;
        BYTES_PER_ITEM
            * self.server.keys.iter().map(|(_, entry)| entry.value.count()).sum::<usize>()
    }

    pub fn sorted_set(&self) -> Option<&SortedSet> {
        if let Value::Sorted(set) = self.server.peek(&self.key)? { Some(set) } else { None }
    }

    pub fn members(&self, key: &str) -> &[Bytes] {
        if let Some(Value::Set(set)) = self.server.peek(key.as_bytes()) {
            &set.members
        } else {
            &[]
        }
    }

    pub fn jumps(&self) -> impl Iterator<Item = &Probe> {
        self.probes.iter().filter(|probe| probe.is_taken)
    }

    /// The place of the member that the search has found, counted from 1.
    pub fn place(&self) -> Option<usize> {
        self.reply.as_ref().and(self.probes.last()).map(|probe| probe.to)
    }

    /// The next cursor and the keys, if the last command was SCAN.
    pub fn scanned(&self) -> Option<(&Bytes, &[Reply])> {
        let Reply::List(parts) = self.reply.as_ref()? else { return None };
        let [Reply::Bulk(cursor), Reply::List(keys)] = &parts[..] else { return None };
        self.line.to_ascii_lowercase().starts_with("scan").then_some((cursor, keys))
    }

    pub fn expired(&self) -> usize {
        self.server.keys.iter().filter(|(key, _)| self.server.is_expired(key)).count()
    }

    /// The picture that shows the key which was named last.
    pub fn picture(&self, chosen: Show) -> Show {
        match chosen {
            Show::Table | Show::Expiry => chosen,
            Show::Sets if matches!(&self.key[..], b"online" | b"friends") => chosen,
            Show::Memory if self.sorted_set().is_some() => chosen,
            _ if self.sorted_set().is_some() => Show::Board,
            _ => Show::Keys,
        }
    }

    /// Tells an action of the reader, and returns the lab after it.
    pub fn perform(
        mut self,
        lab: &Lab,
        action: &Action,
        story: &mut Story<Lab>,
    ) -> Result<Lab, String> {
        let show = lab.settings.show;
        if let Action::Wait(seconds) = action {
            self.waited_ms +=
                1_000 * i64::from(within(*seconds, 1..=86_400, "the wait in seconds")?);
        }
        (self.line, self.reply, self.probes, self.samples) = Default::default();
        let server = Rc::make_mut(&mut self.server);
        server.now_ms = START_MS + self.waited_ms + (story.now() / MS) as i64;
        server.moved.clear();
        // Only in the picture of expiry does the sampling wait for the reader.
        while show != Show::Expiry && server.expire_sample().calls_for_another() {}
        match action {
            Action::Run(line) => self.run(line, lab, story)?,
            Action::Add => {
                let add =
                    if matches!(show, Show::Board | Show::Memory) { add_player } else { add_key };
                self.added += 1;
                self.run(&add(self.added - 1), lab, story)?;
            }
            Action::Sweep => {
                while self.samples.last().is_none_or(Sample::calls_for_another) {
                    self.samples.push(Rc::make_mut(&mut self.server).expire_sample());
                    self.tell("Takes a sample", lab, story);
                }
            }
            _ => self.tell("Time passes", lab, story),
        }
        Ok(self.in_lab(lab))
    }

    fn in_lab(&self, lab: &Lab) -> Lab {
        Lab { stage: Stage::Console(self.clone()), settings: lab.settings.clone(), ..*lab }
    }

    fn tell(&self, head: &str, lab: &Lab, story: &mut Story<Lab>) {
        let lab = self.in_lab(lab);
        story.tell(&lab, lab.step(head));
    }

    fn run(&mut self, line: &str, lab: &Lab, story: &mut Story<Lab>) -> Result<(), String> {
        self.typed_bytes += line.len();
        if self.typed_bytes > MOST_TYPED {
            return Err(format!(
                "the commands of a run may have {} bytes in all; start over",
                number(MOST_TYPED)
            ));
        }
        let words = split(line).unwrap_or_default();
        within(words.len() as u32, 0..=MOST_WORDS, "the number of words in a command")?;
        let name = words.first().map_or(Vec::new(), |name| name.to_ascii_lowercase());
        if let Some(key) = words.get(if name == b"object" { 2 } else { 1 }) {
            self.key = key.clone();
        }
        self.size_before = self.sorted_set().map(|set| (set.list.count(), set.memory(&self.key)));
        let server = Rc::make_mut(&mut self.server);
        let reply = server.run(line)?;
        if reply.data_bytes() > LONGEST_REPLY {
            return Err(format!(
                "this model shows replies of up to {} bytes; ask for less",
                number(LONGEST_REPLY)
            ));
        }
        if lab.settings.show == Show::Table && !lab.settings.is_gradual {
            server.moved = server.keys.rehash_all();
        }
        self.line = shortened(&line.trim().replace(char::is_control, " "), 60);
        let member = match &name[..] {
            _ if matches!(reply, Reply::Error(_))
                || self.picture(lab.settings.show) != Show::Board =>
            {
                None
            }
            b"zrank" | b"zrevrank" => words.get(2),
            b"zadd" | b"zincrby" => words.last(),
            _ => None,
        };
        let probes =
            self.sorted_set().zip(member).map_or(Vec::new(), |(set, member)| set.search(member));
        let groups = probes.chunks(probes.len() / MOST_SEARCH_STEPS + 1);
        let duration = SEARCH_TIME / groups.len().max(FULL_SEARCH_STEPS) as u64;
        for group in groups {
            self.probes.extend(group);
            story.tell(&self.in_lab(lab), Step::new(Touch::Compared, ()).lasting(duration));
        }
        // Brackets before a parenthesis would be a link in a caption.
        let caption = |text: &str| shortened(text, 4_000).replace("](", "] (");
        let step =
            Step::new(Touch::Written, ()).saying(caption(&self.line), caption(&reply.text()));
        self.reply = Some(reply);
        story.tell(&self.in_lab(lab), step);
        Ok(())
    }
}
