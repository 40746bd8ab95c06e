//! The rate limits and the autoscaler of a notification service.
//!
//! The service hands its messages to outside providers (for push, SMS and email), and each
//! [`Provider`] accepts only so many in a given time. A large campaign can use up that quota, and a
//! login code then has to wait, whatever its priority in our own queue. A [`Pacer`] prevents this
//! by holding bulk messages to a share of the limit. An [`Autoscaler`] adds workers, which helps
//! only until the limit is reached, and a [`Cap`] protects one user from too many notifications.
//!
//! A call is accepted or refused as a whole. The push and SMS limits follow the manuals of FCM and
//! Twilio, and the email limit is assumed. Nothing here reads a clock: the caller passes the time.

mod autoscaler;
mod cap;
mod provider;

pub use autoscaler::Autoscaler;
pub use cap::{Cap, Release};
pub use provider::{Admission, Channel, Pacer, Provider};

/// The limiters count in nanoseconds.
const NANOS_PER_MICRO: u64 = 1_000;
