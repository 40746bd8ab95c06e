//! One thread that serves requests in the order of their arrival. All times are in microseconds.

/// 100,000 requests a second.
pub const ARRIVAL_GAP: u32 = 10;
pub const ROUND_TRIP: u32 = 1_000;
pub const PIPELINE_COMMANDS: u32 = 12;

/// A long piece of work, in equal calls. Each call is sent when the reply to the one before has
/// come.
#[derive(Clone, Copy)]
pub struct Job {
    pub arrives: u32,
    pub calls: u32,
    pub call_time: u32,
}

#[derive(Clone, Copy, Default, Hash)]
pub struct Progress {
    pub at: u32,
    pub arrived: u32,
    pub answered: u32,
    pub waiting: u32,
    pub most_waiting: u32,
    pub longest_wait: u32,
    /// How long the thread has worked on the job.
    pub job_time: u32,
    pub is_in_job: bool,
}

/// Runs the thread, and returns its progress at each of the `moments`, which must be in order.
/// Quick requests arrive every `ARRIVAL_GAP`, and compete with the calls of the job.
pub fn serve(request_time: u32, mut job: Job, moments: impl Iterator<Item = u32>) -> Vec<Progress> {
    let mut state = Progress::default();
    let mut requests_begun = 0;
    let mut free_at = 0;
    let mut calls_begun = 0;
    let mut was_job = false;

    let run_until = |at: u32| {
        // Each round begins the next request or call of the job, whichever has arrived first.
        loop {
            let arrives = requests_begun * ARRIVAL_GAP;
            let is_job = calls_begun < job.calls && job.arrives <= arrives;
            let begins: u32 = if is_job { job.arrives } else { arrives }.max(free_at);

            let waited_until = begins.min(at);
            let waiting = waited_until.div_ceil(ARRIVAL_GAP).saturating_sub(requests_begun);
            state.most_waiting = state.most_waiting.max(waiting);
            state.longest_wait = state.longest_wait.max(waited_until.saturating_sub(arrives));
            if begins >= at {
                break;
            }
            was_job = is_job;
            if is_job {
                free_at = begins + job.call_time;
                calls_begun += 1;
                job.arrives = free_at + ROUND_TRIP;
            } else {
                free_at = begins + request_time;
                requests_begun += 1;
            }
        }

        let arrived = at.div_ceil(ARRIVAL_GAP);
        let is_in_job = was_job && free_at >= at;
        let job_time = calls_begun * job.call_time - if is_in_job { free_at - at } else { 0 };
        let is_in_request = !was_job && free_at > at;
        let answered = if is_in_request { requests_begun - 1 } else { requests_begun };
        Progress {
            at,
            arrived,
            answered,
            waiting: arrived - requests_begun,
            job_time,
            is_in_job,
            ..state
        }
    };
    moments.map(run_until).collect()
}

/// Commands that travel together, and their replies.
pub struct Trip {
    pub commands: u32,
    pub leaves: u32,
    pub returns: u32,
}

/// The trips of a client that sends `batch` commands before it waits.
pub fn pipeline(batch: u32, request_time: u32) -> Vec<Trip> {
    let mut now = 0;
    let trip = |sent: u32| {
        let commands = batch.min(PIPELINE_COMMANDS - sent);
        let leaves = now;
        now += ROUND_TRIP + commands * request_time;
        Trip { commands, leaves, returns: now }
    };
    (0..PIPELINE_COMMANDS).step_by(batch.max(1) as usize).map(trip).collect()
}
