//! Groups neighbouring keys into *records*, so that a run with millions of keys needs little
//! memory. Keys are numbered by popularity, the most popular first.

/// A record stands for neighbouring keys, and has one version. If one request in `n` is simulated,
/// a record of `n` keys is read and written as often as each of them really is. Popular keys have
/// smaller records.
pub struct Records {
    /// The first key of each small record, and then of the first record of full width.
    starts: Vec<u32>,
    pub width: u32,
    pub count: u32,
}

impl Records {
    /// A record is at most this fraction of the keys before it.
    const FINENESS: u32 = 32;

    pub fn new(keys: u32, width: u32) -> Records {
        let mut starts = vec![0];
        let mut next = 0;
        let end = if width == 1 { 0 } else { width * Self::FINENESS };
        while next < end {
            next = (next + (next / Self::FINENESS).max(1)).min(end);
            starts.push(next);
        }
        let mut records = Records { starts, width, count: 0 };
        records.count = records.of(keys.max(1) - 1) + 1;
        records
    }

    /// The number of records that are narrower than `width`.
    fn small(&self) -> u32 {
        self.starts.len() as u32 - 1
    }

    /// The record that contains a key.
    pub fn of(&self, key: u32) -> u32 {
        match key.checked_sub(self.starts[self.small() as usize]) {
            Some(beyond) => self.small() + beyond / self.width,
            None => self.starts.partition_point(|start| *start <= key) as u32 - 1,
        }
    }

    pub fn first_key(&self, record: u32) -> u32 {
        self.starts[record.min(self.small()) as usize]
            + record.saturating_sub(self.small()) * self.width
    }

    pub fn size(&self, record: u32) -> u32 {
        self.first_key(record + 1) - self.first_key(record)
    }
}
