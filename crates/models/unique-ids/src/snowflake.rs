//! Snowflake ids: a time, a machine's number and a sequence number in 64 bits.

use super::{Refusal, low_bits};

/// The widths of the fields, and the moment from which the time is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Layout {
    time_bits: u32,
    machine_bits: u32,
    sequence_bits: u32,
    pub epoch_ms: u64,
}

/// The values of an id's three fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Parts {
    pub unix_ms: u64,
    pub machine: u64,
    pub sequence: u64,
}

impl Layout {
    /// The machine field holds five bits for the data centre, and five for the worker.
    pub const TWITTER: Layout =
        Layout { time_bits: 41, machine_bits: 10, sequence_bits: 12, epoch_ms: 1_288_834_974_657 };
    /// The machine field holds five bits for the worker, and five for the process.
    pub const DISCORD: Layout =
        Layout { time_bits: 42, machine_bits: 10, sequence_bits: 12, epoch_ms: 1_420_070_400_000 };
    /// The machine field holds the number of a logical shard.
    pub const INSTAGRAM: Layout =
        Layout { time_bits: 41, machine_bits: 13, sequence_bits: 10, epoch_ms: 1_314_220_021_721 };

    /// `None` if the time has no bit, or the fields have more than 64 together.
    pub fn new(
        time_bits: u32,
        machine_bits: u32,
        sequence_bits: u32,
        epoch_ms: u64,
    ) -> Option<Layout> {
        let width = time_bits.saturating_add(machine_bits).saturating_add(sequence_bits);
        (time_bits > 0 && width <= 64).then_some(Layout {
            time_bits,
            machine_bits,
            sequence_bits,
            epoch_ms,
        })
    }

    pub fn time_bits(&self) -> u32 {
        self.time_bits
    }

    pub fn machine_bits(&self) -> u32 {
        self.machine_bits
    }

    pub fn sequence_bits(&self) -> u32 {
        self.sequence_bits
    }

    pub fn width(&self) -> u32 {
        self.time_bits + self.machine_bits + self.sequence_bits
    }

    pub fn machines(&self) -> u64 {
        1 << self.machine_bits
    }

    /// How many ids one machine can make in a millisecond.
    pub fn ids_per_ms(&self) -> u64 {
        1 << self.sequence_bits
    }

    /// The last Unix time that the time field holds.
    pub fn last_ms(&self) -> u64 {
        self.epoch_ms.saturating_add(low_bits(u128::MAX, self.time_bits) as u64)
    }

    /// Packs the parts into an id, with the time in the highest bits and the sequence in the
    /// lowest.
    pub fn compose(&self, Parts { unix_ms, machine, sequence }: Parts) -> Result<u64, Refusal> {
        if !(self.epoch_ms..=self.last_ms()).contains(&unix_ms) {
            Err(Refusal::TimeOutOfRange)
        } else if machine >= self.machines() {
            Err(Refusal::MachineOutOfRange)
        } else if sequence >= self.ids_per_ms() {
            Err(Refusal::UsedUp)
        } else {
            let time = unix_ms - self.epoch_ms;
            let time_and_machine = (time << self.machine_bits) | machine;
            Ok((time_and_machine << self.sequence_bits) | sequence)
        }
    }

    /// Unpacks an id. All bits above the machine field count as time, even those beyond the
    /// layout's width.
    pub fn split(&self, id: u64) -> Parts {
        let above_sequence = id >> self.sequence_bits;
        Parts {
            unix_ms: self.epoch_ms.saturating_add(above_sequence >> self.machine_bits),
            machine: above_sequence % self.machines(),
            sequence: id % self.ids_per_ms(),
        }
    }
}

/// What happens when the sequence has reached its largest value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Overflow {
    /// The caller has to wait for the next millisecond. Each millisecond begins with the sequence
    /// at 0.
    Wait,
    /// The sequence wraps around to 0. It is not reset in a new millisecond.
    Wrap,
}

/// What happens when the clock shows an earlier time than the last id has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rollback {
    Refuse,
    /// The id gets the earlier time.
    Ignore,
    /// The id gets the time of the last id.
    Hold,
}

/// The generator of one machine.
#[derive(Clone, Debug, Hash)]
pub struct Snowflake {
    pub layout: Layout,
    pub machine: u64,
    pub overflow: Overflow,
    pub rollback: Rollback,
    /// The parts of the last id that was generated.
    last: Option<Parts>,
}

impl Snowflake {
    /// A generator that waits when the sequence is used up, and refuses while the clock is behind,
    /// as Twitter's did.
    pub fn new(layout: Layout, machine: u64) -> Snowflake {
        Snowflake {
            layout,
            machine,
            overflow: Overflow::Wait,
            rollback: Rollback::Refuse,
            last: None,
        }
    }

    pub fn with_rules(self, overflow: Overflow, rollback: Rollback) -> Snowflake {
        Snowflake { overflow, rollback, ..self }
    }

    /// Makes an id when the machine's clock shows this Unix time. A refusal changes nothing.
    pub fn generate(&mut self, clock_ms: u64) -> Result<u64, Refusal> {
        let last_ms = self.last.map_or(0, |last| last.unix_ms);
        let unix_ms = match self.rollback {
            Rollback::Refuse if clock_ms < last_ms => {
                return Err(Refusal::ClockBehind { by_ms: last_ms - clock_ms });
            }
            Rollback::Refuse | Rollback::Ignore => clock_ms,
            Rollback::Hold => clock_ms.max(last_ms),
        };

        let sequence = match (self.last, self.overflow) {
            (Some(last), Overflow::Wrap) => (last.sequence + 1) % self.layout.ids_per_ms(),
            (Some(last), Overflow::Wait) if unix_ms == last_ms => last.sequence + 1,
            _ => 0,
        };

        let parts = Parts { unix_ms, machine: self.machine, sequence };
        let id = self.layout.compose(parts)?;
        self.last = Some(parts);
        Ok(id)
    }
}
