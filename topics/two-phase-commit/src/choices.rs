//! The choices that the model and the settings share.

explainer::choice! {
    pub enum Variant {
        OnePhase = ("1pc", "Commit each, without a vote"),
        TwoPhase = ("2pc", "Two-phase commit"),
        ThreePhase = ("3pc", "Three-phase commit"),
        Paxos = ("paxos", "Paxos commit"),
        Percolator = ("percolator", "Percolator"),
    }
}

explainer::choice! {
    /// What a prepared participant of two-phase commit does when the outcome is overdue.
    pub enum Doubt {
        AskCoordinator = ("wait", "Asks the coordinator"),
        AskPeers = ("peers", "Also asks the others"),
        Abort = ("abort", "Aborts on its own"),
        Commit = ("commit", "Commits on its own"),
    }
}

explainer::choice! {
    /// A point of the protocol at which a node can crash. Those from `Unprepared` on belong to a
    /// participant.
    pub enum Point {
        Never = ("none", "No crash"),
        Start = ("start", "A, before it sends anything"),
        AskedOne = ("asked-one", "A, after asking only B"),
        Asked = ("asked", "A, after asking all"),
        Voted = ("voted", "A, after the last yes"),
        PrecommittedOne = ("precommit-one", "A, after pre-commit to only B"),
        Precommitted = ("precommit", "A, after all have pre-committed"),
        Decided = ("decided", "A, after the decision"),
        ToldOne = ("told-one", "A, after telling only B"),
        Together = ("together", "A and B, when only they know"),
        Told = ("told", "A, after telling all"),
        Unprepared = ("unprepared", "Last participant, before its log write"),
        Prepared = ("prepared", "Last participant, before its vote"),
        Answered = ("answered", "Last participant, after its vote"),
        Ended = ("ended", "Last participant, after the outcome"),
    }
}

impl Point {
    pub fn is_of_participant(self) -> bool {
        self >= Point::Unprepared
    }

    pub fn is_in(self, variant: Variant) -> bool {
        use Point::*;
        match (variant, self) {
            (Variant::OnePhase, _) => {
                matches!(self, Never | Start | ToldOne | Together | Told | Unprepared | Ended)
            }
            (_, PrecommittedOne | Precommitted) => variant == Variant::ThreePhase,
            (Variant::Percolator, ToldOne | Together) => false,
            _ => true,
        }
    }
}
