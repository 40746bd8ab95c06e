//! Tests of the group coordinator alone, without a simulated cluster.

mod classic;
mod ids;
mod modern;
mod timers;
