//! How a server gets an event to a client, although in HTTP only the client can begin an exchange.
//!
//! The client either asks again and again (polling), or keeps a request or a connection open on
//! which the server can write at any time. Polling costs delay and requests. An open connection
//! delivers at once, but it can break, a proxy can close it, and the server has to hold it.
//!
//! - `lane` delivers the same events by five methods, and `wire` counts their bytes.
//! - `event_source` parses server-sent events as a browser does.
//! - `pool` is a browser's limit on connections, which its tabs share.
//! - `herd` reconnects all clients of a server that is replaced.
//! - `server` waits for many connections, with threads or with an event loop.
//! - `relay` carries a message between two servers.
//!
//! The models read no clock: times are inputs and results, in whole milliseconds. Each computes a
//! whole run, in which what happens up to a moment depends only on the inputs up to that moment.
//!
//! Unlike in a real network, both ends notice a broken connection at once, and a server that
//! resumes keeps every event. The bytes and round trips of TCP and TLS are left out.

pub mod event_source;
pub mod herd;
pub mod lane;
pub mod pool;
pub mod relay;
pub mod server;
pub mod wire;

pub type Ms = u32;
