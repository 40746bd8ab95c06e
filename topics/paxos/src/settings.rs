//! The settings and actions that the user can choose, and that links spell out.
//!
//! In `choice!`, each variant has its spelling in links and its label on the page. In `settings!`,
//! the doc comments are the help texts that the page shows.

use crate::model::plain::Voting;
use crate::model::{Config, Rule};
use explainer::{Assignment, Kind, Percent, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum Goal {
        Value = ("value", "One value"),
        Log = ("log", "A log (Multi-Paxos)"),
    }
}

explainer::choice! {
    pub enum Network {
        Auto = ("auto", "By themselves"),
        Hand = ("hand", "When you click them"),
    }
}

explainer::choice! {
    pub enum Without {
        Nothing = ("none", "None"),
        Majority = ("majority", "Wait for a majority"),
        Promise = ("promise", "Keep promises"),
        Adopt = ("adopt", "Adopt a reported value"),
        Highest = ("highest", "Prefer the highest ballot"),
        Raise = ("raise", "A vote is also a promise"),
        Disk = ("disk", "Stay out after losing the disk"),
    }
}

explainer::choice! {
    pub enum Retry {
        Random = ("random", "With random backoff"),
        AtOnce = ("at-once", "At once"),
        Never = ("never", "Never"),
    }
}

explainer::choice! {
    pub enum Method {
        Paxos = ("paxos", "Paxos"),
        OneServer = ("one-server", "One server decides"),
        FinalVotes = ("final-votes", "Votes are final"),
        ChangingVotes = ("changing-votes", "Votes can change"),
        CheckFirst = ("check-first", "Check, then vote"),
    }
}

explainer::choice! {
    pub enum Quorums {
        Majorities = ("majorities", "Majorities"),
        Flexible = ("flexible", "Fewer votes (Flexible Paxos)"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Whether the acceptors choose one value, or a command for each slot of a log.
        #[setting("choose", "What is chosen")]
        goal: Goal = Goal::Value,
        /// Whether messages travel by themselves, or wait until you deliver or drop them.
        #[setting("network", "Messages arrive")]
        network: Network = Network::Auto,
        /// A rule of Paxos that is ignored. With three or five acceptors, two values can then be
        /// chosen.
        #[setting("without", "Rule switched off")]
        without: Without = Without::Nothing,
        /// How many servers store promises and votes. Usually, a value is chosen when more than
        /// half vote for it in one ballot.
        #[setting("acceptors", "Acceptors", Kind::linear(3, 5))]
        acceptors: usize = 3,
        /// When a proposer begins a new ballot after a refusal or a timeout.
        #[setting("retry", "Proposers retry")]
        retry: Retry = Retry::Random,
        /// How many servers compete, each with a value of its own.
        #[setting("proposers", "Proposers", Kind::linear(2, 3))]
        proposers: usize = 2,
        /// What percentage of the messages the network loses.
        #[setting("loss", "Message loss", Kind::linear(0, 60))]
        loss: Percent = 0,
        /// Paxos, or one of the simpler ways that fail. In those, buyers ask the servers for one
        /// ticket.
        #[setting("method", "Way to agree")]
        method: Method = Method::Paxos,
        /// Whether both phases need a majority, or a value needs one vote fewer, and a ballot
        /// enough promises to meet every such group of voters.
        #[setting("quorums", "Quorums")]
        quorums: Quorums = Quorums::Majorities,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Goal,
        Setting::Acceptors,
        Setting::Retry,
        Setting::Proposers,
        Setting::Loss,
        Setting::Quorums,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Without.to(Without::Adopt)]
    }

    // The page offers the picture's optional parts, such as the buttons on messages, and the seed
    // only while the user delivers the messages.
    fn has_use_for(&self, _name: &str) -> bool {
        self.network == Network::Hand
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let can_lose_one_vote =
            matches!(self.config().without, Some(Rule::VoteIsPromise | Rule::RetireAfterDiskLoss));
        if self.acceptors == 4 && can_lose_one_vote {
            let caveat = "Two majorities of four share two acceptors, so one faulty acceptor does \
                          no harm. Try three or five.";
            return vec![(Setting::Acceptors, caveat.into())];
        }
        Vec::new()
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Goal | Setting::Without => self.method == Method::Paxos,
            Setting::Quorums => self.method == Method::Paxos && self.without == Without::Nothing,
            Setting::Acceptors => self.method != Method::OneServer,
            Setting::Retry => self.method == Method::Paxos && self.network == Network::Auto,
            Setting::Loss => self.network == Network::Auto,
            _ => true,
        }
    }
}

impl Settings {
    /// The rules of the plain vote, or `None` if the method is Paxos.
    pub fn voting(&self) -> Option<Voting> {
        match self.method {
            Method::Paxos => None,
            Method::OneServer | Method::FinalVotes => Some(Voting::Final),
            Method::ChangingVotes => Some(Voting::Changing),
            Method::CheckFirst => Some(Voting::Checked),
        }
    }

    /// The model's configuration. It ignores the settings that do not apply to the method.
    pub fn config(&self) -> Config {
        let without = match self.without {
            Without::Nothing => None,
            Without::Majority => Some(Rule::MajorityQuorums),
            Without::Promise => Some(Rule::KeepPromises),
            Without::Adopt => Some(Rule::AdoptReportedValue),
            Without::Highest => Some(Rule::PreferHighestBallot),
            Without::Raise => Some(Rule::VoteIsPromise),
            Without::Disk => Some(Rule::RetireAfterDiskLoss),
        };
        let is_paxos = self.method == Method::Paxos;
        Config {
            acceptors: if self.method == Method::OneServer { 1 } else { self.acceptors as u8 },
            proposers: self.proposers as u8,
            is_log: is_paxos && self.goal == Goal::Log,
            without: if is_paxos { without } else { None },
            is_flexible: self.quorums == Quorums::Flexible && self.matters(Setting::Quorums),
        }
    }
}

/// In a link, `Propose(2)` is `propose(2)`. Proposers and acceptors are counted from 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// A proposer begins a ballot, or a buyer asks for the ticket.
    Propose(u32),
    /// A proposer gets a command for the log.
    Write(u32),
    /// Delivers the waiting message with this number.
    Deliver(u32),
    Drop(u32),
    DeliverAll,
    /// `only(2,13)`: the latest waiting requests of ballot 2 reach A and C, which answer. The other
    /// copies are lost. In a plain vote, the first number is that of a buyer.
    Only(u32, u32),
    /// Starts again, and plays the shortest run that chooses two values.
    Search,
    /// A proposer crashes. It returns with its next ballot.
    Stop(u32),
    /// An acceptor crashes, and keeps its disk.
    Crash(u32),
    Restart(u32),
    /// An acceptor loses its disk.
    Wipe(u32),
}

impl explainer::LinkAction for Action {}
