//! Generates long histories from a seed, as lines of Jepsen's log. Five clients use one simulated
//! register. Each operation takes effect at a single moment after it began, and before it is
//! answered, so the history is linearizable by construction.

use sim::random::{Stream, stream};

const CLIENTS: usize = 5;
/// How many operations a history has.
pub const OPERATIONS: u32 = 90;
/// Random operations use the values from 0 to `VALUES - 1`.
const VALUES: u32 = 5;
/// The value that the stale read returns. Only one operation writes it.
const STALE_VALUE: u32 = 8;

#[derive(Clone, Copy)]
enum Call {
    /// A read, with its result once it has taken effect.
    Read(Option<u32>),
    Write(u32),
    Cas(u32, u32),
}

#[derive(Clone, Copy)]
enum Client {
    Idle,
    /// The client's request has not reached the register yet.
    Sent(Call),
    /// The answer is on its way back. It says whether the operation succeeded.
    Answered(Call, bool),
}

struct Recorder {
    random: Stream,
    register: Option<u32>,
    /// Requests whose clients have timed out. They may still take effect.
    abandoned: Vec<Call>,
    invoked: u32,
    log: String,
}

/// A history with a stale read, and the numbers of the operations that prove it.
pub struct StaleRead {
    pub log: String,
    pub read: u32,
    /// The only write of the value that `read` returns.
    pub write: u32,
}

pub fn linearizable(seed: u64) -> String {
    let mut recorder = Recorder::new(seed);
    recorder.run_until(OPERATIONS, 0);
    recorder.log
}

/// Two linearizable halves. Between them, one client writes a value, replaces it, and then reads
/// the first value.
pub fn with_stale_read(seed: u64) -> StaleRead {
    let mut recorder = Recorder::new(seed);
    recorder.run_until(OPERATIONS / 2, 0);
    let write = recorder.invoked;
    let process = 1_000;
    for call in [Call::Write(STALE_VALUE), Call::Write(STALE_VALUE + 1)] {
        recorder.invoke(process, call);
        recorder.apply(call);
        recorder.record(process, "ok", call);
    }
    let read = recorder.invoked;
    recorder.invoke(process, Call::Read(None));
    recorder.record(process, "ok", Call::Read(Some(STALE_VALUE)));
    recorder.run_until(OPERATIONS, process + 1);
    StaleRead { log: recorder.log, read, write }
}

impl Recorder {
    fn new(seed: u64) -> Recorder {
        let random = stream(seed, "history");
        Recorder { random, register: None, abandoned: Vec::new(), invoked: 0, log: String::new() }
    }

    /// Lets random clients take steps until `operations` operations have begun, and no client is
    /// waiting.
    fn run_until(&mut self, operations: u32, first_process: usize) {
        let mut clients = [Client::Idle; CLIENTS];
        let mut processes: [usize; CLIENTS] = std::array::from_fn(|i| first_process + i);
        while self.invoked < operations
            || clients.iter().any(|client| !matches!(client, Client::Idle))
        {
            if self.one_in(20)
                && let Some(call) = self.abandoned.pop()
            {
                self.apply(call);
            }
            let i = self.random.below(CLIENTS as u32) as usize;
            clients[i] = match clients[i] {
                Client::Idle if self.invoked == operations => Client::Idle,
                Client::Idle => {
                    let call = self.random_call();
                    self.invoke(processes[i], call);
                    Client::Sent(call)
                }
                Client::Sent(call @ (Call::Write(_) | Call::Cas(..))) if self.one_in(5) => {
                    self.write_line(processes[i], "info", call.name(), ":timed-out");
                    if self.one_in(2) {
                        self.abandoned.push(call);
                    }
                    // Jepsen gives a client a new process number after a timeout.
                    processes[i] += CLIENTS;
                    Client::Idle
                }
                Client::Sent(Call::Read(_)) => Client::Answered(Call::Read(self.register), true),
                Client::Sent(call) => Client::Answered(call, self.apply(call)),
                Client::Answered(call, succeeded) => {
                    self.record(processes[i], if succeeded { "ok" } else { "fail" }, call);
                    Client::Idle
                }
            };
        }
    }

    fn one_in(&mut self, n: u32) -> bool {
        self.random.below(n) == 0
    }

    fn random_call(&mut self) -> Call {
        match self.random.below(3) {
            0 => Call::Read(None),
            1 => Call::Write(self.random.below(VALUES)),
            _ => Call::Cas(self.random.below(VALUES), self.random.below(VALUES)),
        }
    }

    /// Lets an operation take effect on the register. Returns whether it succeeds.
    fn apply(&mut self, call: Call) -> bool {
        match call {
            Call::Read(_) => {}
            Call::Cas(expected, _) if self.register != Some(expected) => return false,
            Call::Write(value) | Call::Cas(_, value) => self.register = Some(value),
        }
        true
    }

    fn invoke(&mut self, process: usize, call: Call) {
        self.invoked += 1;
        self.record(process, "invoke", call);
    }

    fn record(&mut self, process: usize, event: &str, call: Call) {
        let value = match call {
            Call::Read(None) => "nil".to_string(),
            Call::Read(Some(value)) | Call::Write(value) => value.to_string(),
            Call::Cas(expected, new) => format!("[{expected} {new}]"),
        };
        self.write_line(process, event, call.name(), &value);
    }

    fn write_line(&mut self, process: usize, event: &str, function: &str, value: &str) {
        self.log += &format!("INFO  jepsen.util - {process}\t:{event}\t:{function}\t{value}\n");
    }
}

impl Call {
    fn name(self) -> &'static str {
        match self {
            Call::Read(_) => "read",
            Call::Write(_) => "write",
            Call::Cas(..) => "cas",
        }
    }
}
