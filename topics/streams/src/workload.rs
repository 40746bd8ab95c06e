//! Generates the input of each of the three simulations. An event is one view of a video.

use crate::model::dataflow::{LOG_LENGTH, PARTITIONS};
use crate::model::{Ms, SECOND_MS, storage};
use crate::settings::{Settings, Workload};
use sim::MS;
use sim::random::stream;

/// All views happen before this time.
pub const SPAN_MS: Ms = 40 * SECOND_MS;
/// The input ends at this time, which closes all windows.
pub const END_MS: Ms = 48 * SECOND_MS;
pub const LAST_ARRIVAL_MS: Ms = END_MS - SECOND_MS;
pub const MAX_VIEWS: usize = 150;
const RANDOM_VIEWS: Ms = 100;

/// When each view happened and arrived, in tenths of a second.
#[rustfmt::skip]
const EXAMPLE: [(u16, u16); 23] = [
    (15, 25), (30, 65), (40, 50), (55, 105), (65, 85), (80, 260), (88, 145), (90, 115),
    (120, 132), (130, 180), (150, 160), (155, 210), (175, 193), (185, 245),
    (210, 230), (225, 285), (250, 265), (260, 320), (280, 306),
    (315, 335), (330, 390), (355, 370), (380, 410),
];
const VISITS: [(u16, u16); 10] = [
    (20, 30),
    (40, 55),
    (65, 75),
    (140, 150),
    (165, 175),
    (200, 280),
    (235, 245),
    (250, 260),
    (340, 350),
    (355, 375),
];
/// The longest delay of a prompt view.
const PROMPT_MS: Ms = 6 * SECOND_MS;

/// The two times of one view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Times {
    pub happened: Ms,
    pub arrived: Ms,
}

impl Times {
    pub fn delayed(happened: Ms, delay: Ms) -> Times {
        Times { happened, arrived: (happened + delay).clamp(0, LAST_ARRIVAL_MS) }
    }

    pub fn delay(self) -> Ms {
        self.arrived - self.happened
    }
}

pub fn timed_views(settings: &Settings, seed: u64) -> Vec<Times> {
    let times = |tenths: &(u16, u16)| Times {
        happened: Ms::from(tenths.0) * 100,
        arrived: Ms::from(tenths.1) * 100,
    };
    let mut random = stream(seed, "views");
    let random_view = |index: Ms| {
        let spacing = SPAN_MS / RANDOM_VIEWS;
        let happened = index * spacing + Ms::from(random.below(spacing as u32));
        Times::delayed(happened, (random.exponential(settings.delay.micros()) / MS) as Ms)
    };
    match settings.workload {
        Workload::Example => EXAMPLE.iter().map(times).collect(),
        Workload::Prompt => {
            EXAMPLE.iter().map(times).filter(|view| view.delay() <= PROMPT_MS).collect()
        }
        Workload::Visits => VISITS.iter().map(times).collect(),
        Workload::Random => (0..RANDOM_VIEWS).map(random_view).collect(),
    }
}

pub const MAX_PER_SECOND: u32 = 4;

pub fn views_per_second(seed: u64) -> Vec<u32> {
    let mut random = stream(seed, "views per second");
    (0..storage::STEPS).map(|_| 1 + random.below(MAX_PER_SECOND)).collect()
}

/// The video of each view in each partition. Cats get their share, and the other videos take turns.
pub fn logs(settings: &Settings, seed: u64) -> [Vec<u8>; PARTITIONS] {
    const CATS: u8 = 2;
    const OTHERS: [u8; 3] = [0, 3, 1];
    let mut random = stream(seed, "videos");
    std::array::from_fn(|_| {
        // Each view adds the cats' percentage to a credit, and each full 100 is a view of cats.
        let mut credit = u64::from(random.below(100));
        let mut turn = random.below(3) as usize;
        let next_video = |_| {
            credit += settings.hot.0;
            if credit >= 100 {
                credit -= 100;
                return CATS;
            }
            turn += 1;
            OTHERS[turn % OTHERS.len()]
        };
        (0..LOG_LENGTH).map(next_video).collect()
    })
}
