//! The user's actions and their buttons. Generic faults, such as crashes and partitions, are in the
//! `cluster` crate.
//!
//! Actions number the servers and clients from 1, while a `NodeId` counts from 0. Each button has a
//! key that also presses it.

use crate::model::MOST_SERVERS;
use crate::record::{followers, leaders};
use crate::server::{self, Replay};
use crate::settings::{Action, CommitMode, Leaders, Setting, Settings};
use crate::{Context, World, clients, history};
use cluster::{CLIENTS, Fault, NodeId, client_of, id_of};
use explainer::words::{count, within};
use explainer::{ActionButton, Actions, Assignment, Simulation, TextAction, Tone};
use sim::{Micros, SECOND};
use std::rc::Rc;

/// A level of `synchronous_commit` that the reader can choose while the run plays.
pub struct Level {
    pub mode: CommitMode,
    /// The word in links.
    word: &'static str,
    /// What an ack waits for.
    pub waits_for: &'static str,
    /// The keyboard shortcut of the level's button.
    key: char,
}

/// The levels, from the longest wait to the shortest.
pub const LEVELS: [Level; 4] = [
    Level {
        mode: CommitMode::RemoteApply,
        word: "remote-apply",
        waits_for: "a follower to apply",
        key: 'y',
    },
    Level { mode: CommitMode::On, word: "on", waits_for: "a follower’s disk", key: 's' },
    Level {
        mode: CommitMode::RemoteWrite,
        word: "remote-write",
        waits_for: "a follower to receive",
        key: 'i',
    },
    Level { mode: CommitMode::Local, word: "local", waits_for: "the leader’s disk", key: 'a' },
];

impl Level {
    pub fn button(&self) -> ActionButton<Action> {
        ActionButton::new(
            &format!("Wait for {}", self.waits_for),
            Action::WaitFor(self.word.into()),
            self.key,
        )
    }
}

enum Role {
    Leader,
    Follower,
}

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[cluster::CUT_OFF];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.advance(at);
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = match self.settings.leaders {
            Leaders::One => one_leader_buttons(self),
            Leaders::Two => two_leader_buttons(),
        };
        buttons.extend(load_buttons(self));
        buttons.extend(server_buttons(self));
        buttons.extend(self.fault_buttons());
        buttons
    }

    fn replaces(action: &Action, setting: Setting) -> bool {
        matches!(
            (action, setting),
            (Action::WaitFor(_), Setting::CommitMode)
                | (Action::Confirm(_), Setting::Confirmations)
                | (Action::Load(_), Setting::WritesPerSecond)
        )
    }

    fn present_values(&self) -> Vec<Assignment> {
        let settings = &self.settings;
        vec![
            Setting::CommitMode.to(settings.commit_mode),
            Setting::Confirmations.to(settings.confirmations),
            Setting::WritesPerSecond.to(settings.writes_per_second),
        ]
    }

    fn latest(_settings: &Settings) -> Micros {
        20 * SECOND
    }
}

fn perform(world: &mut World, action: &Action) -> Result<(), String> {
    world.record.user_write = None;
    match *action {
        Action::Write(number) => clients::write(world, client_of(number)?, Tone::Plain),
        Action::Read(number) => clients::read(world, client_of(number)?),
        Action::Promote(number) => {
            let id = server_id(world, number, Role::Follower)?;
            promote(world, id);
        }
        Action::Demote(number) => {
            let id = server_id(world, number, Role::Leader)?;
            world.run(id, |context| {
                server::step_down(context, "An operator has made it a follower.")
            });
        }
        Action::Lag(number, ms) => {
            let id = server_id(world, number, Role::Follower)?;
            let ms = within(ms, 0..=1_000, "the follower’s replay delay in ms")?;
            slow_down_replay(world, id, ms);
        }
        Action::Load(rate) => {
            set_load(world, within(rate, 0..=100, "the number of writes a second")?)
        }
        Action::WaitFor(ref word) => set_level(world, word)?,
        Action::Confirm(followers) => set_confirmations(world, followers)?,
        Action::PauseReplay(number) => {
            pause_replay(world, server_id(world, number, Role::Follower)?)?
        }
        Action::ResumeReplay(number) => {
            resume_replay(world, server_id(world, number, Role::Follower)?)?
        }
        _ => {}
    }
    history::sample(world);
    Ok(())
}

/// Tells the running servers that another one has crashed or come back.
pub fn update_connections(world: &mut World, fault: &Fault) {
    let (number, notify): (u32, fn(&mut Context, NodeId)) = match *fault {
        Fault::Crash(number) => (number, server::disconnect),
        Fault::Restart(number) | Fault::Wipe(number) => (number, server::reconnect),
        _ => return,
    };
    let servers = world.settings.servers();
    let Ok(other) = id_of(number, servers.into()) else { return };
    for id in (0..servers).filter(|id| *id != other) {
        if world.is_up(id) {
            world.run(id, |context| notify(context, other));
        }
    }
}

/// Makes a server the leader of an epoch that is newer than any that a node has heard of.
fn promote(world: &mut World, id: NodeId) {
    let epochs = world.nodes().map(|(_, node)| node.promised.max(node.replica.epoch.number));
    let newest = epochs.max().unwrap_or(0);
    world.run(id, |context| server::lead(context, newest + 1));
}

fn slow_down_replay(world: &mut World, id: NodeId, extra_ms: u32) {
    world.run(id, |context| context.node.extra_replay_ms = extra_ms);

    let total_ms = world.settings.replay_time.0 + u64::from(extra_ms);
    let does = format!("takes {total_ms} ms to apply a write");
    let text = "It still receives and stores the log at the usual speed.";
    world.log_node_event(Tone::Warn, id, &does, text);
}

fn is_replaying(world: &World, id: NodeId) -> bool {
    world.node(id).is_some_and(|node| node.replay == Replay::Running)
}

fn pause_replay(world: &mut World, id: NodeId) -> Result<(), String> {
    if !is_replaying(world, id) {
        return Err(format!("the replay of {} is paused already", world.name(id)));
    }
    world.run(id, server::pause_replay);
    world.log_node_event(
        Tone::Warn,
        id,
        "stops applying writes",
        "It still receives and stores the log.",
    );
    Ok(())
}

fn resume_replay(world: &mut World, id: NodeId) -> Result<(), String> {
    if is_replaying(world, id) {
        return Err(format!("the replay of {} is not paused", world.name(id)));
    }
    world.log_node_event(
        Tone::Plain,
        id,
        "applies writes again",
        "It begins with the oldest that it has stored.",
    );
    world.run(id, server::resume_replay);
    Ok(())
}

fn set_load(world: &mut World, rate: u32) {
    let before = world.settings.writes_per_second;
    Rc::make_mut(&mut world.settings).writes_per_second = rate.into();
    clients::start_automatic_writes(world);
    let does = format!("now sends {} a second", count(rate as usize, "write"));
    world.log_node_event(
        Tone::Plain,
        CLIENTS[0],
        &does,
        &format!("Until now, it sent {before} a second."),
    );
}

/// Whether the leader follows PostgreSQL's rules, whose level can change from one write to the
/// next.
fn has_levels(world: &World) -> bool {
    world.settings.leaders == Leaders::One && !world.settings.chosen_commit().can_fall_back()
}

/// Whether the user can choose between the levels. They differ only if some follower must confirm.
pub fn can_choose_level(world: &World) -> bool {
    has_levels(world) && world.settings.confirmations > 0
}

fn require_levels(world: &World) -> Result<(), String> {
    if has_levels(world) {
        Ok(())
    } else {
        Err("this action needs one leader and a mode of PostgreSQL; change the settings instead"
            .into())
    }
}

fn set_level(world: &mut World, word: &str) -> Result<(), String> {
    let level = LEVELS.iter().find(|level| level.word == word);
    let level =
        level.ok_or("there is no such level; write local, remote-write, on or remote-apply")?;
    require_levels(world)?;
    Rc::make_mut(&mut world.settings).commit_mode = level.mode;
    let mut text =
        format!("In PostgreSQL, this is synchronous_commit = {}", level.word.replace('-', "_"));
    let waits_for = if world.settings.commit().waits_for_followers() {
        text += ", with followers in synchronous_standby_names";
        level.waits_for
    } else {
        "the leader’s disk"
    };
    if world.settings.confirmations == 0 {
        text += ", while synchronous_standby_names is empty";
    }
    world.log_event(
        Tone::Plain,
        None,
        &format!("From now on, an ack waits for {waits_for}."),
        &(text + "."),
    );
    apply_new_rule(world);
    Ok(())
}

fn set_confirmations(world: &mut World, followers: u32) -> Result<(), String> {
    let followers = within(
        followers,
        0..=MOST_SERVERS as u32 - 1,
        "the number of followers that must confirm",
    )?;
    require_levels(world)?;
    Rc::make_mut(&mut world.settings).confirmations = followers as usize;

    let (who, names) = match followers {
        0 => ("no follower".into(), "empty".into()),
        _ => (count(followers as usize, "follower"), format!("ANY {followers} (*)")),
    };
    let mut text = format!("In PostgreSQL, synchronous_standby_names is now {names}.");
    if !world.settings.chosen_commit().waits_for_followers() {
        text += " At the current level of synchronous_commit, that changes nothing.";
    }
    world.log_event(
        Tone::Plain,
        None,
        &format!("From now on, a synchronous write waits for {who}."),
        &text,
    );
    apply_new_rule(world);
    Ok(())
}

/// Lets the servers confirm and acknowledge what a changed rule allows.
fn apply_new_rule(world: &mut World) {
    world.record.key_event = None;
    for id in 0..world.settings.servers() {
        if world.is_up(id) && world.paused_until(id).is_none() {
            world.run(id, server::start_work);
        }
    }
}

/// Converts a server number from a link to a `NodeId`. Fails unless that server is running and has
/// this role.
fn server_id(world: &World, number: u32, role: Role) -> Result<NodeId, String> {
    let id = world.running_id(number)?;
    if world.settings.leaders == Leaders::Two {
        return Err("this action needs followers; set “Leaders” to one".into());
    }

    let is_server = id < world.settings.servers();
    let is_leader = world.node(id).is_some_and(|node| node.replica.is_leader);
    let (has_role, wanted) = match role {
        Role::Leader => (is_leader, "leader"),
        Role::Follower => (!is_leader, "follower"),
    };
    if !is_server || !has_role {
        return Err(format!(
            "node {number} ({}) is not a {wanted}; choose a {wanted} for this action",
            world.name(id)
        ));
    }
    Ok(id)
}

/// While no leader runs and no node can start a failover, the picture's note asks the reader to
/// promote a follower.
fn promotion_buttons(world: &World) -> Vec<ActionButton<Action>> {
    let has_leader = leaders(world).next().is_some();
    let can_fail_over = world.settings.failover_voters().any(|id| world.is_up(id));
    if has_leader || can_fail_over {
        return Vec::new();
    }
    let button = |id: NodeId| {
        let act = Action::Promote(u32::from(id) + 1);
        ActionButton { label: format!("Promote {}", world.name(id)), act, subject: None, key: None }
    };
    followers(world).map(|(id, _)| button(id)).collect()
}

fn one_leader_buttons(world: &World) -> Vec<ActionButton<Action>> {
    let mut buttons = promotion_buttons(world);
    if let Some((id, node)) = followers(world).last() {
        let (label, ms) = if node.extra_replay_ms == 0 {
            ("Slow a follower", 100)
        } else {
            ("Let it catch up", 0)
        };
        buttons.push(ActionButton::new(label, Action::Lag(u32::from(id) + 1, ms), 'f'));
    }

    // While there is no leader, the button that restarts it keeps this place in the row.
    let crashed_leader =
        world.nodes().find(|(id, node)| node.replica.is_leader && !world.is_up(*id));
    match (leaders(world).next(), crashed_leader) {
        (Some((id, _)), _) => buttons.push(ActionButton::new(
            "Crash the leader",
            Action::Crash(u32::from(id) + 1),
            'k',
        )),
        (None, Some((id, _))) => buttons.push(ActionButton::new(
            "Restart the leader",
            Action::Restart(u32::from(id) + 1),
            'k',
        )),
        (None, None) => {}
    }

    if can_choose_level(world) {
        buttons.push(if world.settings.commit().waits_for_followers() {
            ActionButton::new("Stop waiting", Action::WaitFor("local".into()), 'a')
        } else {
            ActionButton::new("Wait for a follower", Action::WaitFor("on".into()), 's')
        });
    } else if has_levels(world) && world.settings.chosen_commit().waits_for_followers() {
        buttons.push(ActionButton::new("Wait for a follower", Action::Confirm(1), 's'));
    }

    // Client 2's buttons appear only while it is selected, except that it can always write while
    // the cluster is divided.
    let second_client = cluster::node(CLIENTS[1]);
    let second_write = ActionButton::new("Write as client 2", Action::Write(2), 'v');
    let is_divided = world.network.side.is_some() || leaders(world).count() > 1;
    buttons.extend([
        ActionButton::new("Write", Action::Write(1), 'w'),
        ActionButton::new("Read", Action::Read(1), 'r'),
        if is_divided { second_write } else { second_write.about(second_client) },
        ActionButton::new("Read as client 2", Action::Read(2), 'o').about(second_client),
    ]);
    buttons
}

fn two_leader_buttons() -> Vec<ActionButton<Action>> {
    vec![
        ActionButton::new("Write in region 1", Action::Write(1), 'w'),
        ActionButton::new("Write in region 2", Action::Write(2), 'v'),
        ActionButton::new("Read in region 1", Action::Read(1), 'r'),
        ActionButton::new("Read in region 2", Action::Read(2), 'o'),
    ]
}

fn load_buttons(world: &World) -> Vec<ActionButton<Action>> {
    const STEP: u64 = 20;
    let rate = world.settings.writes_per_second;
    let lower = rate.saturating_sub(STEP);
    let higher = (rate + STEP).min(100);
    let button = |label: &str, new_rate: u64, key: char| {
        ActionButton::new(label, Action::Load(new_rate as u32), key)
            .about(cluster::node(CLIENTS[0]))
    };

    let mut buttons = Vec::new();
    if lower != rate {
        buttons.push(button("Lower the load", lower, '-'));
    }
    if higher != rate {
        buttons.push(button("Raise the load", higher, '+'));
    }
    buttons
}

/// The buttons that appear while the user has selected a server. In their labels, `@` becomes the
/// server's name.
fn server_buttons(world: &World) -> Vec<ActionButton<Action>> {
    let mut buttons = Vec::new();
    for (id, node) in world.running().filter(|(id, _)| *id < world.settings.servers()) {
        let number = u32::from(id) + 1;
        let mut button = |label, act, key| buttons.push(world.node_button(id, label, act, key));
        match world.settings.leaders {
            Leaders::Two => button("Set @’s clock ahead", Action::Skew(number, 500), 'z'),
            Leaders::One if node.replica.is_leader => {
                button("Demote @", Action::Demote(number), 'm')
            }
            Leaders::One => {
                button("Promote @", Action::Promote(number), 'm');
                match node.extra_replay_ms {
                    0 => button("Make @ apply slowly", Action::Lag(number, 100), 'g'),
                    _ => button("Let @ catch up", Action::Lag(number, 0), 'g'),
                }
                match node.replay {
                    Replay::Running => {
                        button("Pause the replay of @", Action::PauseReplay(number), 'u')
                    }
                    _ => button("Resume the replay of @", Action::ResumeReplay(number), 'u'),
                }
            }
        }
        if node.replica.is_leader && can_choose_level(world) {
            let others = LEVELS.iter().filter(|level| level.mode != world.settings.commit_mode);
            buttons.extend(others.map(|level| level.button().about(cluster::node(id))));
        }
    }
    buttons
}
