//! The flow kit: a framework for queueing simulations, in which requests are served, rejected or
//! abandoned. A `Topic` implements the logic between clients and servers, such as a load balancer.
//! Several variants of a topic, called lanes, can run on the same arrivals.
//!
//! It is a discrete-event simulation. `World` draws each request once, with its arrival time, user
//! and service time, and gives it to every lane. So a difference between lanes comes from their
//! logic, and not from different traffic. A lane's `System` has the servers (`Station`), the
//! clients' timeouts and retries, and the statistics.
//!
//! Each attempt has at most one outcome for its client; work that is finished after that counts as
//! wasted. New requests arrive whether or not earlier ones were answered, and the network takes no
//! time.

mod actions;
mod arrivals;
mod history;
mod import;
pub mod message_queue;
mod own;
pub mod queueing;
mod readouts;
mod station;
mod stats;
mod subject_info;
mod system;
mod timer;
mod topic;
mod traffic;
mod world;

pub use actions::{Act, Common, MAX_BURST_SIZE, MAX_SLOWDOWN, RecentAction};
pub use import::TIMES;
pub use own::Own;
pub use readouts::queueing_theory;
pub use station::{Health, Job, Station};
pub use stats::{Counts, TICK};
pub use subject_info::{SubjectInfo, find, followable};
pub use system::{Hop, Outcome, Place, Request, RequestKind, SubjectKind, System};
pub use timer::Timer;
pub use topic::Topic;
pub use traffic::{Distribution, HasTraffic, Pattern, SHARED_TRAFFIC, Traffic};
pub use world::{ACTION_NOTE_DURATION, Lane, World};
