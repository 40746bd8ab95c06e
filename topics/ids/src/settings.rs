//! What the reader can set and do.

use crate::model::{Layout, Order, Overflow, Rollback, uuid};
use explainer::{Assignment, Kind, Measure, SettingRules};
use serde::{Deserialize, Serialize};

/// The fewest bits that a Snowflake id may use.
pub const LEAST_WIDTH: u32 = 48;
/// The most bits of the machine field, and of the sequence.
pub const MAX_FIELD_BITS: u32 = 20;
pub const LEAST_RANDOM_BITS: u32 = 8;

explainer::choice! {
    pub enum Scheme {
        Snowflake = ("snowflake", "Snowflake"),
        Increment = ("increment", "Auto-increment"),
        Ticket = ("ticket", "Ticket server"),
        Random = ("random", "Random number"),
        Uuid4 = ("uuid4", "UUIDv4"),
        Uuid7 = ("uuid7", "UUIDv7"),
        Ulid = ("ulid", "ULID"),
    }
}

explainer::choice! {
    pub enum Epoch {
        Twitter = ("twitter", "Twitter: November 2010"),
        Discord = ("discord", "Discord: January 2015"),
        Instagram = ("instagram", "Instagram: August 2011"),
        Unix = ("unix", "Unix: January 1970"),
        Own = ("own", "Your own"),
        Unknown = ("unknown", "Not known"),
    }
}

explainer::choice! {
    pub enum WhenUsedUp {
        Wait = ("wait", "Wait for the next millisecond"),
        Wrap = ("wrap", "Wrap around to 0"),
    }
}

explainer::choice! {
    pub enum WhenBehind {
        Refuse = ("refuse", "Refuse requests"),
        Ignore = ("ignore", "Use the earlier time"),
        Hold = ("hold", "Keep the last id’s time"),
    }
}

explainer::choice! {
    pub enum Traffic {
        Random = ("random", "Any machine, at random"),
        Turn = ("turn", "Each machine in turn"),
        Uneven = ("uneven", "Mostly machine A"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// How the machines make their ids.
        #[setting("scheme", "Kind of id")]
        scheme: Scheme = Scheme::Snowflake,
        /// The width of the field with the machine id. Bits that it gives up go to the timestamp.
        #[setting("machine-bits", "Bits for the machine id",
            Kind::linear(0, MAX_FIELD_BITS as i64).measuring(Measure::Bits))]
        machine_bits: u32 = 10,
        /// The width of the field that counts a machine's ids within one millisecond.
        #[setting("sequence-bits", "Bits for the sequence",
            Kind::linear(0, MAX_FIELD_BITS as i64).measuring(Measure::Bits))]
        sequence_bits: u32 = 12,
        /// The moment from which a Snowflake id counts its milliseconds. The id itself does not say
        /// it.
        #[setting("epoch", "Epoch")]
        epoch: Epoch = Epoch::Twitter,
        /// Your own epoch, in milliseconds since 1970.
        #[setting("epoch-ms", "Your epoch, as Unix time",
            Kind::linear(0, 2_000_000_000_000).with_unit("ms"))]
        epoch_ms: u64 = 1_735_689_600_000,
        /// What a generator does when its clock shows an earlier time than its last id has.
        #[setting("rollback", "If the clock goes back")]
        rollback: WhenBehind = WhenBehind::Refuse,
        /// What each database adds to its last id: MySQL's auto_increment_increment. Its machine id
        /// is its offset.
        #[setting("step", "Step between ids", Kind::linear(1, 10))]
        step: u32 = 3,
        /// How many ids a machine takes from the ticket server at once.
        #[setting("block", "Ids in a block", Kind::log(1, 1_000))]
        block: u32 = 1,
        /// Of two ticket servers, one hands out the odd blocks and the other the even ones.
        #[setting("ticket-servers", "Ticket servers", Kind::linear(1, 2))]
        ticket_servers: u32 = 1,
        /// The width of a random id.
        #[setting("bits", "Random bits",
            Kind::linear(LEAST_RANDOM_BITS as i64, 64).measuring(Measure::Bits))]
        random_bits: u32 = 8,
        /// Whether a machine counts up from its last id until its clock shows a later millisecond.
        #[setting("monotonic", "Monotonic in a millisecond")]
        is_monotonic: bool = true,
        /// How many machines make ids.
        #[setting("machines", "Machines", Kind::linear(1, 4))]
        machines: usize = 3,
        /// How many ids are requested from all machines together, on average.
        #[setting("rate", "Requests a millisecond",
            Kind::linear(0, 20).measuring(Measure::PerMillisecond))]
        rate: u32 = 3,
        /// Which machine gets the next request.
        #[setting("traffic", "Requests go to")]
        traffic: Traffic = Traffic::Random,
        /// How many of the 64 bits an id may use. A signed integer has 63, and a JavaScript number
        /// holds 53 exactly.
        #[setting("width", "Bits in use",
            Kind::linear(LEAST_WIDTH as i64, 64).measuring(Measure::Bits))]
        width: u32 = 63,
        /// What a generator does after the largest sequence number. A sequence that wraps is never
        /// reset.
        #[setting("overflow", "If the sequence runs out")]
        overflow: WhenUsedUp = WhenUsedUp::Wait,
        /// Whether a client reads each id into a JavaScript number, as JSON.parse does with an id
        /// without quotes.
        #[setting("javascript", "Read ids as JavaScript numbers")]
        is_read_as_double: bool = false,
    }
}

impl Settings {
    /// Whether an id is nothing but the time: a Snowflake id without its other two fields.
    pub fn is_time_only(&self) -> bool {
        self.scheme == Scheme::Snowflake && self.machine_bits == 0 && self.sequence_bits == 0
    }

    pub fn layout(&self) -> Layout {
        let epoch_ms = match self.epoch {
            Epoch::Twitter | Epoch::Unknown => Layout::TWITTER.epoch_ms,
            Epoch::Discord => Layout::DISCORD.epoch_ms,
            Epoch::Instagram => Layout::INSTAGRAM.epoch_ms,
            Epoch::Unix => 0,
            Epoch::Own => self.epoch_ms,
        };
        let time_bits = self.width.saturating_sub(self.machine_bits + self.sequence_bits);
        Layout::new(time_bits, self.machine_bits, self.sequence_bits, epoch_ms)
            .unwrap_or(Layout::TWITTER)
    }

    /// The layout, if it can date a pasted number.
    pub fn known_layout(&self) -> Option<Layout> {
        (self.epoch != Epoch::Unknown).then(|| self.layout())
    }

    pub fn rules(&self) -> (Overflow, Rollback) {
        let overflow = match self.overflow {
            WhenUsedUp::Wait => Overflow::Wait,
            WhenUsedUp::Wrap => Overflow::Wrap,
        };
        let rollback = match self.rollback {
            WhenBehind::Refuse => Rollback::Refuse,
            WhenBehind::Ignore => Rollback::Ignore,
            WhenBehind::Hold => Rollback::Hold,
        };
        (overflow, rollback)
    }

    pub fn order(&self) -> Order {
        if self.is_monotonic { Order::Monotonic } else { Order::Random }
    }

    pub fn uses_clock(&self) -> bool {
        matches!(self.scheme, Scheme::Snowflake | Scheme::Uuid7 | Scheme::Ulid)
    }

    pub fn is_rounded(&self) -> bool {
        self.scheme == Scheme::Snowflake && self.is_read_as_double
    }

    /// The number of random bits, if an id has nothing else that varies.
    pub fn only_random_bits(&self) -> Option<u32> {
        match self.scheme {
            Scheme::Random => Some(self.random_bits),
            Scheme::Uuid4 => Some(uuid::RANDOM_BITS),
            _ => None,
        }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Machines,
        Setting::Rate,
        Setting::Traffic,
        Setting::Width,
        Setting::Overflow,
        Setting::IsReadAsDouble,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Scheme.to(Scheme::Uuid4)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::MachineBits
            | Setting::SequenceBits
            | Setting::Epoch
            | Setting::Rollback
            | Setting::Width
            | Setting::Overflow
            | Setting::IsReadAsDouble => self.scheme == Scheme::Snowflake,
            Setting::EpochMs => self.scheme == Scheme::Snowflake && self.epoch == Epoch::Own,
            Setting::Step => self.scheme == Scheme::Increment,
            Setting::Block | Setting::TicketServers => self.scheme == Scheme::Ticket,
            Setting::RandomBits => self.scheme == Scheme::Random,
            Setting::IsMonotonic => matches!(self.scheme, Scheme::Uuid7 | Scheme::Ulid),
            Setting::Traffic => self.rate > 0 && self.machines > 1,
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "limits" => self.scheme == Scheme::Snowflake || self.only_random_bits().is_some(),
            "seed" => {
                self.rate > 0
                    || !matches!(
                        self.scheme,
                        Scheme::Snowflake | Scheme::Increment | Scheme::Ticket
                    )
            }
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let machines = self.machines as u64;
        let (setting, caveat) = match self.scheme {
            Scheme::Snowflake if self.layout().machines() < machines => (
                Setting::MachineBits,
                "The field has fewer numbers than there are machines, so some machines share one.",
            ),
            Scheme::Snowflake if self.epoch == Epoch::Unknown => (
                Setting::Epoch,
                "Pasted numbers get no date. Simulated machines count from Twitter’s epoch.",
            ),
            Scheme::Increment if u64::from(self.step) < machines => (
                Setting::Step,
                "The step is smaller than the number of machines, so some machines share an \
                 offset.",
            ),
            _ => return Vec::new(),
        };
        vec![(setting, caveat.into())]
    }
}

/// Machines and ticket servers are counted from 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Asks a machine for this many ids at once.
    Ask(u32, u32),
    /// Sets a machine's clock back by this many milliseconds.
    Back(u32, u32),
    /// Sets a machine's clock ahead by this many milliseconds.
    Ahead(u32, u32),
    /// Gives a machine another number.
    Number(u32, u32),
    /// Restarts a machine, which loses what it has in memory.
    Restart(u32),
    /// Crashes a ticket server.
    Crash(u32),
    /// Starts a crashed ticket server again.
    Repair(u32),
}

impl explainer::LinkAction for Action {}
