//! A machine: its generator, its clock, and the requests that wait for it.

use crate::model::{AutoIncrement, Id, Refusal, Snowflake, Ulid, UuidV7, low_bits, uuid};
use crate::settings::{Scheme, Settings};
use sim::random::Stream;
use sim::{MS, Micros};
use std::collections::VecDeque;
use std::ops::Range;

/// The Unix time at which every run begins: noon on 1 June 2026.
pub const START_MS: u64 = 1_780_315_200_000;

#[derive(Clone, Hash)]
pub enum Generator {
    Snowflake(Snowflake),
    Increment(AutoIncrement),
    /// What is left of a block from a ticket server.
    Block(Range<u64>),
    Random {
        bits: u32,
    },
    Uuid4,
    Uuid7(UuidV7),
    Ulid(Ulid),
}

#[derive(Clone, Hash)]
pub struct Machine {
    pub generator: Generator,
    /// The number that the machine was given.
    pub number: u16,
    pub clock_error_ms: i64,
    /// When each waiting request has come.
    pub waiting: VecDeque<Micros>,
    /// When the next millisecond begins or the ticket server answers, if requests wait for that.
    pub wakes: Option<Micros>,
    random: Stream,
}

impl Generator {
    fn new(settings: &Settings) -> Generator {
        match settings.scheme {
            Scheme::Snowflake => {
                let (overflow, rollback) = settings.rules();
                Generator::Snowflake(
                    Snowflake::new(settings.layout(), 0).with_rules(overflow, rollback),
                )
            }
            Scheme::Increment => Generator::Increment(AutoIncrement::new(1, 1)),
            Scheme::Ticket => Generator::Block(0..0),
            Scheme::Random => Generator::Random { bits: settings.random_bits },
            Scheme::Uuid4 => Generator::Uuid4,
            Scheme::Uuid7 => Generator::Uuid7(UuidV7::new(settings.order())),
            Scheme::Ulid => Generator::Ulid(Ulid::new(settings.order())),
        }
    }
}

impl Machine {
    pub fn new(settings: &Settings, number: u16, random: Stream) -> Machine {
        let generator = Generator::new(settings);
        let waiting = VecDeque::new();
        let mut machine =
            Machine { generator, number, clock_error_ms: 0, waiting, wakes: None, random };
        machine.set_number(settings, number);
        machine
    }

    /// A number that is too large for the machine field loses its upper bits.
    pub fn set_number(&mut self, settings: &Settings, number: u16) {
        self.number = number;
        match &mut self.generator {
            Generator::Snowflake(generator) => {
                generator.machine = u64::from(number) % generator.layout.machines()
            }
            Generator::Increment(column) => {
                *column = column.with_series(settings.step as u16, number)
            }
            _ => {}
        }
    }

    /// What sets the machine's ids apart from other machines' ids: a word and its value.
    pub fn identity(&self) -> Option<(&'static str, u64)> {
        match &self.generator {
            Generator::Snowflake(generator) => Some(("machine id", generator.machine)),
            Generator::Increment(column) => Some(("offset", column.offset())),
            _ => None,
        }
    }

    /// Loses the generator's state, unless the machine is a database, which has it on disk.
    pub fn restart(&mut self, settings: &Settings) {
        if settings.scheme != Scheme::Increment {
            self.generator = Generator::new(settings);
            self.set_number(settings, self.number);
        }
    }

    pub fn clock_ms(&self, at: Micros) -> u64 {
        (START_MS + at / MS).saturating_add_signed(self.clock_error_ms)
    }

    /// Makes an id. `Refusal::UsedUp` means that the request must wait for a new millisecond or
    /// block.
    pub fn generate(&mut self, at: Micros) -> Result<Id, Refusal> {
        let clock_ms = self.clock_ms(at);
        let random = u128::from(self.random.next_u64()) << 64 | u128::from(self.random.next_u64());
        match &mut self.generator {
            Generator::Snowflake(generator) => generator.generate(clock_ms).map(Id::Number),
            Generator::Increment(column) => {
                column.generate().map(Id::Number).ok_or(Refusal::UsedUp)
            }
            Generator::Block(block) => block.next().map(Id::Number).ok_or(Refusal::UsedUp),
            Generator::Random { bits } => Ok(Id::Number(low_bits(random, *bits) as u64)),
            Generator::Uuid4 => Ok(Id::Uuid(uuid::v4(random))),
            Generator::Uuid7(generator) => generator.generate(clock_ms, random).map(Id::Uuid),
            Generator::Ulid(generator) => generator.generate(clock_ms, random).map(Id::Ulid),
        }
    }
}
