//! Every test that needs no browser, besides those within `src/`. `src/lib.rs` includes this module.

mod bad_inputs;
mod balancing;
mod cache_import;
mod caching;
mod digests;
mod estimate;
mod flow;
mod front;
mod fuzz;
mod golden;
mod gossip;
mod histories;
mod imports;
mod kafka_assign;
mod kafka_group;
#[path = "kafka_import/main.rs"]
mod kafka_import;
mod kafka_laws;
mod kafka_trace;
mod latency;
mod laws;
mod limiting;
mod own;
// The native program's only module with tests. Testing the program itself would compile the library once more.
#[allow(dead_code)]
#[path = "../src/native/pages.rs"]
mod pages;
mod pastes;
mod pbs;
mod placement;
mod queues;
mod quorum;
mod quorum_cases;
mod raft;
mod raft_situations;
mod released;
mod replication;
mod retries;
mod ring;
mod runs;
mod scale_out;
mod screen;
mod tidy;
mod truth;
#[path = "walks/main.rs"]
mod walks;
