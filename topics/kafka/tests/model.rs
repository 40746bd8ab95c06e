//! Tests of Kafka's algorithms alone, without a simulation.

mod assign;
mod java;
mod moves;
mod murmur2;
mod sample;
