//! A list of the messages that have been sent but have not arrived yet.
//!
//! It is for simulations that cannot use the complete network of the `cluster` crate. The caller
//! decides how long a message takes and when it is lost. This module only keeps the messages in the
//! order of their arrival.

use super::Micros;
use std::ops::Deref;

/// A message in transit. `Place` identifies a sender or a receiver, and `Cargo` is the content.
#[derive(Clone, Hash)]
pub struct Flight<Place, Cargo> {
    pub from: Place,
    pub to: Place,
    /// When the message was sent.
    pub left: Micros,
    pub arrives: Micros,
    pub cargo: Cargo,
}

/// The flights that have not arrived yet. It reads as a slice, in the order of their arrival.
/// Flights that arrive at the same moment keep the order in which they were sent.
#[derive(Clone, Hash)]
pub struct InFlight<Place, Cargo>(Vec<Flight<Place, Cargo>>);

impl<Place, Cargo> Default for InFlight<Place, Cargo> {
    fn default() -> Self {
        InFlight(Vec::new())
    }
}

impl<Place, Cargo> Deref for InFlight<Place, Cargo> {
    type Target = [Flight<Place, Cargo>];

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl<Place, Cargo> InFlight<Place, Cargo> {
    pub fn send(&mut self, flight: Flight<Place, Cargo>) {
        let index = self.0.partition_point(|other| other.arrives <= flight.arrives);
        self.0.insert(index, flight);
    }

    pub fn next_arrival(&self) -> Option<Micros> {
        self.0.first().map(|flight| flight.arrives)
    }

    /// Removes the next flight, if it arrives at or before `until`.
    pub fn take_arrival(&mut self, until: Micros) -> Option<Flight<Place, Cargo>> {
        if self.next_arrival()? > until {
            return None;
        }
        Some(self.0.remove(0))
    }

    /// Removes and returns the flights that satisfy `is_cut_off`, such as those on a broken link.
    pub fn take_if(
        &mut self,
        is_cut_off: impl Fn(&Flight<Place, Cargo>) -> bool,
    ) -> Vec<Flight<Place, Cargo>> {
        self.0.extract_if(.., |flight| is_cut_off(flight)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flights_arrive_by_time_and_then_as_they_were_sent() {
        let mut network = InFlight::default();
        for (to, arrives, cargo) in [(1, 30, 'a'), (1, 10, 'b'), (2, 10, 'c'), (1, 10, 'd')] {
            network.send(Flight { from: 0, to, left: 0, arrives, cargo });
        }
        let cut_off = network.take_if(|flight| flight.to == 2);
        assert_eq!(cut_off.len(), 1);
        assert_eq!(cut_off[0].cargo, 'c');

        assert!(network.take_arrival(9).is_none());
        assert_eq!(network.take_arrival(10).unwrap().cargo, 'b');
        assert_eq!(network.take_arrival(10).unwrap().cargo, 'd');
        assert!(network.take_arrival(10).is_none());
        assert_eq!(network.next_arrival(), Some(30));
    }
}
