//! A server with sample data, to which the reader sends commands.
//!
//! Six pictures share this state: keys, sets, leaderboard, memory, hash table and expiry. Each
//! action adds steps to the `Story`, the list of snapshots that the page animates.

use super::{Lab, Stage};
use crate::model::Bytes;
use crate::model::eviction::random_permutation;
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

/// The scores and names of the leaderboard's first players.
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
const MAX_REPLY_LENGTH: usize = 50_000;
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
    /// The comparisons that the current search in the skip list has made so far.
    pub probes: Vec<Probe>,
    /// The members and bytes of the sorted set before the last command.
    pub size_before: Option<(usize, usize)>,
    /// The keys that had a deadline at the start, in the order of sampling.
    pub sessions: Rc<[Bytes]>,
    pub samples: Vec<Sample>,
    /// How many sample players or keys have been added.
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
    match ('a'..='z').nth(index as usize) {
        Some(letter) => format!("SET {letter} 1"),
        None => format!("SET {index} 1"),
    }
}

/// The commands that create the sample data of the chosen picture.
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
            // A random `due` of the sessions have expired when the run starts.
            let set = |(number, rank)| {
                let seconds = if rank < due { 1 } else { 3_600 };
                format!("SET s{number} owl EX {seconds}")
            };
            (1..)
                .zip(random_permutation(SESSIONS, &mut stream(seed, "lifetimes")))
                .map(set)
                .collect()
        }
        _ => (0..settings.players).map(add_player).collect(),
    }
}

impl Console {
    pub fn new(settings: &Settings, seed: u64) -> Console {
        let most_packed =
            if settings.show == Show::Memory { settings.most_packed } else { DEFAULT_MOST_PACKED };
        // With a limit of 0, even a small sample leaderboard becomes a skip list.
        let needs_skip_list = settings.show == Show::Board && settings.has_levels;
        let most_packed_at_first = if needs_skip_list { 0 } else { most_packed };
        let mut server = Server::new(most_packed_at_first, seed ^ HEIGHTS_SALT);

        // The sample data is written two seconds before the run starts.
        server.now_ms = START_MS - 2_000;
        let mut added = 0;
        for command in first_commands(settings, seed) {
            if server.run(&command).is_ok() {
                added += 1;
            }
        }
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

    /// A rough estimate of the memory that a copy of this state takes in the browser.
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

    /// The links that the search has followed.
    pub fn jumps(&self) -> impl Iterator<Item = &Probe> {
        self.probes.iter().filter(|probe| probe.is_taken)
    }

    /// The place of the member that the search has found, counted from 1.
    pub fn place(&self) -> Option<usize> {
        let is_finished = self.reply.is_some();
        if is_finished { self.probes.last().map(|probe| probe.to) } else { None }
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
            _ => {
                if self.sorted_set().is_some() {
                    Show::Board
                } else {
                    Show::Keys
                }
            }
        }
    }

    /// Performs an action of the reader, adds its steps to the story, and returns the lab after it.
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
        self.line = String::new();
        self.reply = None;
        self.probes = Vec::new();
        self.samples = Vec::new();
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
                    self.add_step("Takes a sample", lab, story);
                }
            }
            _ => self.add_step("Time passes", lab, story),
        }
        Ok(self.in_lab(lab))
    }

    /// A copy of `lab` that has this console as its stage.
    fn in_lab(&self, lab: &Lab) -> Lab {
        Lab { stage: Stage::Console(self.clone()), settings: lab.settings.clone(), ..*lab }
    }

    fn add_step(&self, head: &str, lab: &Lab, story: &mut Story<Lab>) {
        let lab = self.in_lab(lab);
        story.record(&lab, lab.step(head));
    }

    /// Adds a step for each comparison of a search, or for each group of them in a long search.
    fn animate_search(&mut self, member: &[u8], lab: &Lab, story: &mut Story<Lab>) {
        let Some(set) = self.sorted_set() else { return };
        let probes = set.search(member);
        let groups = probes.chunks(probes.len() / MOST_SEARCH_STEPS + 1);
        let duration = SEARCH_TIME / groups.len().max(FULL_SEARCH_STEPS) as u64;
        for group in groups {
            self.probes.extend(group);
            story.record(&self.in_lab(lab), Step::new(Touch::Compared, ()).lasting(duration));
        }
    }

    /// Sends a command to the server, and shows the reply.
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
        // The key follows the command's name, except in `OBJECT ENCODING key`.
        let key_position = if name == b"object" { 2 } else { 1 };
        if let Some(key) = words.get(key_position) {
            self.key = key.clone();
        }
        self.size_before = self.sorted_set().map(|set| (set.list.count(), set.memory(&self.key)));
        let server = Rc::make_mut(&mut self.server);
        let reply = server.run(line)?;
        if reply.data_bytes() > MAX_REPLY_LENGTH {
            return Err(format!(
                "this model shows replies of up to {} bytes; ask for less",
                number(MAX_REPLY_LENGTH)
            ));
        }
        if lab.settings.show == Show::Table && !lab.settings.is_gradual {
            server.moved = server.keys.rehash_all();
        }
        self.line = shortened(&line.trim().replace(char::is_control, " "), 60);

        let shows_board = self.picture(lab.settings.show) == Show::Board;
        let searched_member = match &name[..] {
            b"zrank" | b"zrevrank" => words.get(2),
            b"zadd" | b"zincrby" => words.last(),
            _ => None,
        };
        if shows_board
            && !matches!(reply, Reply::Error(_))
            && let Some(member) = searched_member
        {
            self.animate_search(member, lab, story);
        }

        // Brackets before a parenthesis would be a link in a caption.
        let caption = |text: &str| shortened(text, 4_000).replace("](", "] (");
        let step =
            Step::new(Touch::Written, ()).saying(caption(&self.line), caption(&reply.text()));
        self.reply = Some(reply);
        story.record(&self.in_lab(lab), step);
        Ok(())
    }
}
