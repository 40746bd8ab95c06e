//! The exact answers, which a sketch cannot know: what it has been given of the stream, and by the
//! reader.

use crate::stream::{Stream, server_of};
use sim::histogram;
use std::borrow::Cow;
use std::rc::Rc;

#[derive(Clone, Hash)]
pub struct Truth {
    pub stream: Rc<Stream>,
    /// How many items of the stream have been added.
    pub fed: u32,
    /// How often the reader has added an item, less how often they have removed it. With two
    /// servers, A gets these.
    by_hand: Rc<Vec<(Rc<str>, i32)>>,
    /// How often each response time in ms has come. Only sketches of percentiles need them.
    times: Rc<Vec<u32>>,
}

impl Truth {
    pub fn new(stream: Rc<Stream>) -> Truth {
        Truth { stream, fed: 0, by_hand: Rc::default(), times: Rc::default() }
    }

    pub fn change_by_hand(&mut self, item: &str, by: i32) {
        let by_hand = Rc::make_mut(&mut self.by_hand);
        match by_hand.iter_mut().find(|(name, _)| **name == *item) {
            Some((_, change)) => *change += by,
            None => by_hand.push((item.into(), by)),
        }
    }

    pub fn note_time(&mut self, time: u16) {
        let times = Rc::make_mut(&mut self.times);
        let time = usize::from(time);
        if times.len() <= time {
            times.resize(time + 1, 0);
        }
        times[time] += 1;
    }

    /// How many items there are, with repeats.
    pub fn total(&self) -> u32 {
        self.fed.saturating_add_signed(self.by_hand.iter().map(|(_, change)| *change).sum())
    }

    fn streamed(&self, item: &str) -> &[u32] {
        self.stream.arrivals(item, self.fed)
    }

    pub fn count(&self, item: &str) -> u32 {
        let by_hand =
            self.by_hand.iter().find(|(name, _)| **name == *item).map_or(0, |(_, change)| *change);
        (self.streamed(item).len() as u32).saturating_add_signed(by_hand)
    }

    /// The items that only the reader has added.
    pub fn typed(&self) -> impl Iterator<Item = &str> {
        self.by_hand
            .iter()
            .filter(|(item, by)| *by > 0 && self.streamed(item).is_empty())
            .map(|(item, _)| &**item)
    }

    /// The distinct items with their counts, in the order in which they first came; the reader's
    /// items come last.
    pub fn items(&self) -> impl Iterator<Item = (Cow<'_, str>, u32)> {
        let all = self.stream.distinct(self.fed).chain(self.typed().map(Cow::Borrowed));
        all.filter_map(|item| {
            let count = self.count(&item);
            (count > 0).then_some((item, count))
        })
    }

    /// The highest counts, from the highest one, if no item has been removed.
    pub fn highest_counts(&self, how_many: usize) -> Vec<u32> {
        let is_untouched = |item: &Cow<str>| self.by_hand.iter().all(|(name, _)| **name != **item);
        let streamed = self.stream.most_frequent(how_many, self.fed).filter(is_untouched);
        let mut highest: Vec<u32> = Vec::new();
        for item in streamed.chain(self.by_hand.iter().map(|(name, _)| Cow::Borrowed(&**name))) {
            let count = self.count(&item);
            highest.insert(highest.partition_point(|known| *known >= count), count);
        }
        highest.truncate(how_many);
        highest
    }

    pub fn distinct(&self) -> usize {
        let is_gone = |item: &str| !self.streamed(item).is_empty() && self.count(item) == 0;
        let gone = self.by_hand.iter().filter(|(item, _)| is_gone(item)).count();
        self.stream.distinct(self.fed).len() + self.typed().count() - gone
    }

    /// How many distinct items one of two servers has seen.
    pub fn distinct_on(&self, server: usize) -> usize {
        let is_new = |item: &str| {
            server == 0 && self.streamed(item).iter().all(|position| server_of(*position) != 0)
        };
        self.stream.distinct_on(server, self.fed)
            + self.by_hand.iter().filter(|(item, _)| is_new(item)).count()
    }

    pub fn name_bytes(&self) -> u64 {
        u64::from(self.stream.name_bytes(self.fed))
            + self.typed().map(|item| item.len() as u64).sum::<u64>()
    }

    pub fn times(&self) -> &[u32] {
        &self.times
    }

    /// The least response time that this many thousandths of all do not exceed.
    pub fn time_at(&self, thousandths: u32) -> u32 {
        let rank = (u64::from(self.total()) * u64::from(thousandths)).div_ceil(1_000);
        histogram::find(self.times.iter().map(|count| u64::from(*count)), rank)
            .map_or(0, |place| place.bin as u32)
    }
}
