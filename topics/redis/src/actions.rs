//! The reader's actions and their buttons.

use crate::World;
use crate::import::Reports;
use crate::lab::items::Item;
use crate::lab::locking::index;
use crate::lab::{Lab, Stage};
use crate::model::lock::owner;
use crate::model::persistence::{Crash, PAGES};
use crate::readouts::Invariant;
use crate::settings::{Action, Setting, Settings, Show};
use crate::subjects::item;
use explainer::{ActionButton, Actions, Assignment, TextAction};
use sim::Micros;
use steps::{Story, Structure};

pub const OTHER_PICTURE: &str =
    "this action belongs to another picture; choose that one under “Picture”";

impl Lab {
    fn perform(&mut self, action: &Action, story: &mut Story<Self>) -> Result<(), String> {
        let head = match (&mut self.stage, action) {
            (_, Action::Reset) => {
                *self = Lab::new(&self.settings, self.seed, &Reports);
                "Starts over"
            }
            (
                Stage::Console(console),
                Action::Run(_) | Action::Add | Action::Wait(_) | Action::Sweep,
            ) => {
                *self = console.clone().perform(self, action, story)?;
                return Ok(());
            }
            (Stage::Crash(writes), Action::PowerCut | Action::Kill) => {
                let crash = if *action == Action::Kill { Crash::Process } else { Crash::Power };
                writes.crash_and_restart(crash);
                if writes.lost() > 0 {
                    story.violate(Invariant::Durable, self.note());
                }
                "Redis restarts"
            }
            (Stage::Snapshot(fork, _), Action::Write(page)) => {
                fork.writes[index("page", *page, PAGES as usize)?] += 1;
                "A write changes a page"
            }
            (Stage::Eviction { refused, .. }, Action::Add) if !self.settings.evicts => {
                *refused += 1;
                "A new key finds no room"
            }
            (Stage::Eviction { memory, .. }, Action::Add) => {
                // The sample gets an animation step of its own, before one of its keys is evicted.
                memory.take_sample(self.settings.samples);
                let sampled = Stage::Eviction { memory: memory.clone(), refused: 0 };
                memory.evict();
                story.record(
                    &Lab { stage: sampled, ..self.clone() },
                    steps::Step::new(steps::Touch::Compared, ()),
                );
                "A key makes room"
            }
            (Stage::Lock(locking), _) => {
                locking.perform(action, self.settings.checks_owner)?;
                if locking.lock.holders() > 1 {
                    story.violate(
                        Invariant::Exclusive,
                        "A and B both act as the holder of the lock.".into(),
                    );
                }
                "The lock"
            }
            _ => return Err(OTHER_PICTURE.into()),
        };
        story.record(self, self.step(head));
        Ok(())
    }

    /// Whether the leaderboard has no player "owl", whom the search button looks for.
    fn lacks_owl(&self) -> bool {
        let Stage::Console(console) = &self.stage else { return false };
        console.sorted_set().is_some_and(|set| set.search(b"owl").is_empty())
    }
}

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[TextAction {
        label: "Send a command",
        hint: "such as ZADD board 60 emu",
        act: "run",
        is_main: true,
    }];

    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, Lab::perform)
    }

    fn present_values(&self) -> Vec<Assignment> {
        let lab = self.shown();
        if let Stage::Console(console) = &lab.stage
            && matches!(lab.settings.show, Show::Board | Show::Memory)
            && let Some(set) = console.sorted_set()
        {
            return vec![Setting::Players.to(set.list.count())];
        }
        Vec::new()
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let lab = self.latest();
        let send = |label: &str, line: &str, key: char| {
            ActionButton::new(label, Action::Run(line.into()), key)
        };
        let add = |label: &str| ActionButton::new(label, Action::Add, 'a');
        let wait = ActionButton::new("Let 6 s pass", Action::Wait(6), 'w');
        let mut buttons = match (&lab.stage, lab.settings.show) {
            (_, Show::Board) => vec![
                if lab.lacks_owl() {
                    send("Look for a missing player", "ZRANK board owl", 'o')
                } else {
                    send("Find owl", "ZRANK board owl", 'o')
                },
                send("Give cat 20 points", "ZINCRBY board 20 cat", 'c'),
                send("Top three", "ZRANGE board 0 2 REV", 't'),
                add("Add a player"),
            ],
            (_, Show::Keys) => {
                vec![
                    send("Count a visit", "INCR visits", 'c'),
                    send("Take a job", "LPOP jobs", 't'),
                    wait,
                ]
            }
            (_, Show::Sets) => vec![
                send("Friends who are online", "SINTER online friends", 'o'),
                send("Yak comes online", "SADD online yak", 'y'),
            ],
            (_, Show::Memory) => {
                vec![add("Add a player"), send("Remove a player", "ZPOPMIN board", 'd')]
            }
            (_, Show::Table) => vec![add("Add a key"), send("Read a key", "GET a", 'e')],
            (_, Show::Expiry) => vec![ActionButton::new("Take samples", Action::Sweep, 't'), wait],
            (_, Show::Eviction) => vec![add("Add a key")],
            (_, Show::Crash) => {
                vec![
                    ActionButton::new("Cut the power", Action::PowerCut, 'c'),
                    ActionButton::new("Crash only Redis", Action::Kill, 'o'),
                ]
            }
            (Stage::Snapshot(fork, _), _) => {
                // The button changes the first untouched page, or page 1 if there is none.
                let page = fork.writes.iter().position(|writes| *writes == 0).unwrap_or(0);
                vec![ActionButton::new("Change a page", Action::Write(page as u32 + 1), 'w')]
            }
            (Stage::Lock(locking), _) => {
                let toggle = |client: usize, key: char| {
                    let (label, action) = locking.button(client);
                    ActionButton::new(&label, action, key)
                };
                // The button restarts the first server that stores the lock, or else server 1.
                let mut servers = locking.lock.servers.iter();
                let server = servers.position(|server| owner(server).is_some()).unwrap_or(0);
                vec![
                    toggle(0, 'a'),
                    toggle(1, 'b'),
                    wait,
                    ActionButton::new("Restart a server", Action::Restart(server as u32 + 1), 'c'),
                ]
            }
            _ => Vec::new(),
        };
        buttons.push(ActionButton::new("Start over", Action::Reset, 'x'));

        // Each object in the picture has an action too, which a click on it performs.
        for (index, Item { label, act, .. }) in lab.items().into_iter().enumerate() {
            buttons.push(ActionButton { label, act, subject: Some(item(index)), key: None });
        }
        buttons
    }
}
