//! Latency: the well-known numbers with their sources, the time of a request that is made of steps,
//! and the speed of light in a fibre.

pub(crate) mod attempts;
pub mod cities;
pub mod kernels;
pub(crate) mod light;
pub mod numbers;
pub mod path;
pub mod percentiles;
pub(crate) mod read;
pub mod reading;
pub mod sample;
pub(crate) mod script;
pub mod show;
pub mod table;

#[cfg(test)]
mod tests;
