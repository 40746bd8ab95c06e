//! What a page costs when it is made of several calls. The *parties* form a row, such as a client,
//! a service and its database. They are numbered from 0, and each calls only the next one.

/// A message's trip from one party to another, or work if the two are the same.
#[derive(Clone, Copy, Hash)]
pub struct Leg {
    pub from: u8,
    pub to: u8,
    pub begins: u64,
    pub ends: u64,
}

/// The legs of one page, one after the other. It begins at party 0.
#[derive(Clone, Default, Hash)]
pub struct Trace {
    pub legs: Vec<Leg>,
}

impl Trace {
    pub fn length(&self) -> u64 {
        self.legs.last().map_or(0, |leg| leg.ends)
    }

    fn party(&self) -> u8 {
        self.legs.last().map_or(0, |leg| leg.to)
    }

    fn go(&mut self, to: u8, time: u64) {
        self.legs.push(Leg {
            from: self.party(),
            to,
            begins: self.length(),
            ends: self.length() + time,
        });
    }

    pub fn work(&mut self, time: u64) {
        self.go(self.party(), time);
    }

    /// Calls the next party, and waits while it does `answer`.
    pub fn call(&mut self, round_trip: u64, answer: impl FnOnce(&mut Trace)) {
        let caller = self.party();
        self.go(caller + 1, round_trip / 2);
        answer(self);
        self.go(caller, round_trip / 2);
    }
}

/// The chance that at least one of several independent calls meets trouble.
pub fn chance_of_any(chance: f64, calls: usize) -> f64 {
    1.0 - (0..calls).fold(1.0, |all_well, _| all_well * (1.0 - chance))
}
