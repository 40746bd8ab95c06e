//! The algorithms of a chat service, independent of simulated time and of drawing.
//!
//! Every device should show every message once and in the same order, although connections break.
//! Three rules achieve that:
//!
//! - The [`Log`] stores each message under the next sequence number, by which every [`Device`]
//!   sorts its screen.
//! - A sender retries until it gets an acknowledgement, always with the same [`MessageId`], so the
//!   log stores the message only once.
//! - A device that reconnects, or sees a gap in the numbers, fetches all after its [`Cursor`].
//!
//! Settings switch these rules off, to show what each prevents. Beside them, [`Directory`] assigns
//! users to servers, [`Backlog`] fans comments out to the readers of a large channel, and
//! [`Tracker`] decides whether a user is online.
//!
//! The log is compared with NATS JetStream. Unlike JetStream, it never forgets an id. It also never
//! fails, and a device catches up in a single answer.

mod device;
mod directory;
mod fanout;
mod log;
mod presence;

pub use device::{Bubble, Device, Mark, Order};
pub use directory::{Directory, spread_readers};
pub use fanout::{Backlog, Fanout};
pub use log::{Appended, Cursor, Entry, Log, MessageId};
pub use presence::{Detection, Status, Tracker};
