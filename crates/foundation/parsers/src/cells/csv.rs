//! Reads a record of a CSV file, whose quoted fields may span lines and contain doubled quotation
//! marks. Its cells are therefore copies, and not slices of a line.

use csv_core::{ReadRecordResult, ReaderBuilder, Terminator};

/// The current record of CSV. `csv_core` does not allocate, so this holds its buffers.
pub struct CsvRecord {
    reader: csv_core::Reader,
    /// The decoded fields, back to back, in the first `bytes_used` bytes.
    bytes: Vec<u8>,
    bytes_used: usize,
    /// Where the fields end in `bytes`, in the first `ends_used` entries.
    ends: Vec<usize>,
    ends_used: usize,
}

impl CsvRecord {
    pub fn new(delimiter: u8, quote: u8) -> CsvRecord {
        let reader = ReaderBuilder::new()
            .delimiter(delimiter)
            .quote(quote)
            .terminator(Terminator::Any(b'\n'))
            .build();
        CsvRecord { reader, bytes: vec![0; 256], bytes_used: 0, ends: vec![0; 16], ends_used: 0 }
    }

    /// Passes bytes to the reader. Returns whether they end the record.
    pub fn feed(&mut self, mut input: &[u8]) -> bool {
        while !input.is_empty() {
            let free_bytes = &mut self.bytes[self.bytes_used..];
            let free_ends = &mut self.ends[self.ends_used..];
            let (result, consumed, new_bytes, new_ends) =
                self.reader.read_record(input, free_bytes, free_ends);
            input = &input[consumed..];
            self.bytes_used += new_bytes;
            self.ends_used += new_ends;

            match result {
                ReadRecordResult::OutputFull => self.bytes.resize(self.bytes.len() * 2, 0),
                ReadRecordResult::OutputEndsFull => self.ends.resize(self.ends.len() * 2, 0),
                ReadRecordResult::Record | ReadRecordResult::End => return true,
                ReadRecordResult::InputEmpty => {}
            }
        }
        false
    }

    /// Passes on the cells of a complete record, and begins the next record.
    pub fn take_cells(&mut self, on_cell: &mut dyn FnMut(&str)) {
        let ends = &self.ends[..self.ends_used];
        let length = ends.last().copied().unwrap_or(0);
        let text = std::str::from_utf8(&self.bytes[..length]).unwrap_or_default();

        let mut start = 0;
        for &end in ends {
            let field = text.get(start..end).unwrap_or_default();
            // After “, ” a quotation mark does not begin the field, so the reader leaves it there.
            let still_has_quotes = field.starts_with(" \"");
            let field = field.trim_ascii();
            on_cell(if still_has_quotes { field.trim_matches('"') } else { field });
            start = end;
        }
        self.bytes_used = 0;
        self.ends_used = 0;
    }

    /// Drops an incomplete record.
    pub fn discard(&mut self) {
        self.reader.reset();
        self.bytes_used = 0;
        self.ends_used = 0;
    }
}
