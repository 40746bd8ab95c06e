//! The order service's database, and the three ways in which a relay finds new rows of its outbox.
//!
//! Rows get their ids in one order and may commit in another. So a relay that polls above the last
//! id can skip a row that commits late, which the other two cannot.

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Open,
    Committed,
    RolledBack,
}

/// An order and its outbox row, which one transaction writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Row {
    pub id: u32,
    pub state: State,
    pub is_sent: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reader {
    /// `WHERE NOT sent ORDER BY id`
    Unsent,
    /// `WHERE id > last ORDER BY id`
    AboveLastId,
    /// Logical decoding of the write-ahead log.
    Log,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tables {
    pub rows: Vec<Row>,
    /// The ids in the order of their commits.
    pub commits: Vec<u32>,
    /// The last id that `Reader::AboveLastId` has confirmed.
    pub last_id: u32,
    /// How many commits the log's reader has confirmed.
    pub confirmed: u32,
}

impl Tables {
    /// Begins a transaction. It takes its id now, and not when it commits.
    pub fn insert(&mut self) -> u32 {
        let id = self.rows.len() as u32 + 1;
        self.rows.push(Row { id, state: State::Open, is_sent: false });
        id
    }

    pub fn commit(&mut self, id: u32) {
        if let Some(row) = self.open_row(id) {
            row.state = State::Committed;
            self.commits.push(id);
        }
    }

    pub fn roll_back(&mut self, id: u32) {
        if let Some(row) = self.open_row(id) {
            row.state = State::RolledBack;
        }
    }

    fn open_row(&mut self, id: u32) -> Option<&mut Row> {
        self.rows.iter_mut().find(|row| row.id == id && row.state == State::Open)
    }

    /// The next row to publish. It stays the next until it is confirmed.
    pub fn next(&self, reader: Reader) -> Option<u32> {
        let mut visible = self.rows.iter().filter(|row| row.state == State::Committed);
        match reader {
            Reader::Unsent => visible.find(|row| !row.is_sent).map(|row| row.id),
            Reader::AboveLastId => visible.map(|row| row.id).find(|id| *id > self.last_id),
            Reader::Log => self.commits.get(self.confirmed as usize).copied(),
        }
    }

    /// Records that the row was published, in the way of this reader.
    pub fn confirm(&mut self, reader: Reader, id: u32) {
        match reader {
            Reader::Unsent => {
                if let Some(row) = self.rows.iter_mut().find(|row| row.id == id) {
                    row.is_sent = true;
                }
            }
            Reader::AboveLastId => self.last_id = id,
            Reader::Log => self.confirmed += 1,
        }
    }
}
