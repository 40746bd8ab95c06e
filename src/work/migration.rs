//! Converts what releases up to 1.4.0 have stored, in the browser and in files. No other code knows
//! these keys and formats. An old key is removed only when all its items have been read back from
//! their new keys.

use super::backup::Layout;
use super::figure::Drafts;
use super::{Id, Item, Kind, Storage, Store, homework, linked_body};
use crate::exam::hand_in::HandIn;
use crate::learning::progress::{self, Progress};
use link::Link;
use std::collections::BTreeSet;

/// With a number after it. The value is a header line and the Markdown.
const LECTURE_PREFIX: &str = "moving-parts.lecture.1.";
const LECTURE_HEAD: &str = "Moving Parts draft, format 1, saved at ";
/// Up to 1.3.0, there was one lecture, and five earlier ones whose keys ended in a number.
const DRAFT_KEY: &str = "moving-parts.draft.1";
const EARLIER_DRAFT_PREFIX: &str = "moving-parts.earlier-draft.1.";
/// The number of the lecture that was opened last.
const OPEN_LECTURE_KEY: &str = "moving-parts.open-lecture.1";
/// With a topic after it. Each text follows a line with its length in bytes.
const TEXTS_PREFIX: &str = "moving-parts.texts.1.";
/// With `CODE.NAME` after it, a hand-in. With only `CODE`, the name that was entered last.
const HOMEWORK_PREFIX: &str = "moving-parts.homework.1.";
const PROGRESS_1_KEY: &str = "moving-parts.progress.1";
const PROGRESS_2_KEY: &str = "moving-parts.progress.2";
/// With a digest of the figure's source after it, in the tab's storage.
const FIGURE_PREFIX: &str = "moving-parts.figure.";
/// A value that could be read only in part is moved to its key with this before it.
const DAMAGED_PREFIX: &str = "damaged.";

/// The topics that stored texts: the slug, the text's link parameter, and the model's revision in
/// 1.4.0.
const CALCULATORS: [(&str, &str, &str); 3] =
    [("capacity", "sheet", "9"), ("latency", "path", "6"), ("isolation", "sql", "2")];

const LECTURES_FILE: Layout = Layout {
    head: "Moving Parts lectures, format ",
    entry_head: LECTURE_HEAD,
    end: "Moving Parts lectures, end",
};

/// The items in one old value.
struct Converted {
    items: Vec<Item>,
    is_damaged: bool,
}

impl Converted {
    fn whole(item: Option<Item>) -> Converted {
        Converted { items: item.into_iter().collect(), is_damaged: false }
    }
}

/// `None` if the key is none of the above, or if its value cannot be read at all.
fn convert(storage: &dyn Storage, key: &str) -> Option<Converted> {
    if key == DRAFT_KEY || key.starts_with(EARLIER_DRAFT_PREFIX) || key.starts_with(LECTURE_PREFIX)
    {
        let lecture = read_lecture(&storage.get(key)?)?;
        return Some(Converted::whole(Some(lecture).filter(|it| !it.body.trim().is_empty())));
    }
    if let Some(topic) = key.strip_prefix(TEXTS_PREFIX) {
        return read_texts(topic, &storage.get(key)?);
    }
    if let Some(rest) = key.strip_prefix(HOMEWORK_PREFIX) {
        // The last name is also in that student's hand-in.
        if !rest.contains('.') {
            return Some(Converted::whole(None));
        }
        let hand_in = HandIn::read(&storage.get(key)?).ok()?;
        return Some(Converted::whole(Some(homework::item_of(&hand_in))));
    }
    if key == PROGRESS_1_KEY || key == PROGRESS_2_KEY {
        // Format 2 began as a copy of format 1, which was out of date from then on.
        let text = storage.get(PROGRESS_2_KEY).or_else(|| storage.get(key))?;
        let (progress, damage) = Progress::read(&text);
        let item = (!progress.is_empty()).then(|| progress_item(&progress));
        return Some(Converted { is_damaged: damage.is_some(), ..Converted::whole(item) });
    }
    None
}

fn read_lecture(stored: &str) -> Option<Item> {
    let (saved_at, text) = stored.strip_prefix(LECTURE_HEAD)?.split_once('\n')?;
    Some(Item::new(Id::derived(Kind::Lecture, text), text, saved_at.parse().ok()?))
}

fn read_texts(topic: &str, mut stored: &str) -> Option<Converted> {
    let (_, key, revision) = CALCULATORS.into_iter().find(|(slug, ..)| *slug == topic)?;
    let mut items = Vec::new();
    while let Some((length, rest)) = stored.split_once('\n')
        && let Ok(length) = length.parse()
        && let Some((text, rest)) = rest.split_at_checked(length)
    {
        let parts = [(key, text), (explainer::revision::KEY, revision)];
        let parts = parts.map(|(key, value)| (key.into(), value.into())).into();
        let fragment = link::write(&Link { slug: topic.into(), parts, ..Link::default() });
        let id = Id::derived(Kind::Sheet, &fragment);
        items.push(Item::new(id, &linked_body(text, &fragment), 0));
        stored = rest;
    }
    // The newest text is the first.
    for (item, order) in items.iter_mut().rev().zip(0..) {
        item.saved_at = order;
    }
    Some(Converted { items, is_damaged: !stored.is_empty() })
}

fn progress_item(progress: &Progress) -> Item {
    let visits = progress.lessons.iter().map(|visit| visit.at);
    let latest = visits.chain(progress.memories().map(|memory| memory.answered_at)).max();
    Item::new(Id::PROGRESS, &progress.write(), u64::from(latest.unwrap_or(0)) * 60_000)
}

/// The items in a file of lectures or of progress. `None` if the text is neither.
pub(super) fn read_file(file: &str) -> Option<Result<Vec<Item>, String>> {
    if LECTURES_FILE.begins(file) {
        return Some(LECTURES_FILE.read(file, read_lecture));
    }
    progress::is_progress(file).then(|| match Progress::read(file) {
        (progress, None) => Ok(vec![progress_item(&progress)]),
        (_, Some((line, why))) => Err(format!("line {line}: {why}")),
    })
}

impl Store {
    pub(super) fn migrate(&mut self) {
        let open_lecture = self.lecture_opened_last();
        self.migrate_from(|store| &*store.shared);
        // The tab's storage has the lectures for which the shared one had no room.
        self.migrate_from(|store| &*store.tab);

        self.shared.remove(OPEN_LECTURE_KEY);
        self.tab.remove(OPEN_LECTURE_KEY);
        if let Some(lecture) = open_lecture {
            self.set_open_lecture(lecture.id);
        }
    }

    fn lecture_opened_last(&self) -> Option<Item> {
        let get = |key: &str| self.tab.get(key).or_else(|| self.shared.get(key));
        read_lecture(&get(&format!("{LECTURE_PREFIX}{}", get(OPEN_LECTURE_KEY)?))?)
    }

    fn migrate_from(&mut self, storage: fn(&Store) -> &dyn Storage) {
        // In this order, progress in format 1 is removed before that in format 2.
        let keys: BTreeSet<_> = storage(self).keys().into_iter().collect();
        for key in keys {
            let Some(Converted { items, is_damaged }) = convert(storage(self), &key) else {
                continue;
            };
            let mut are_all_stored = true;
            for item in items {
                are_all_stored &= self.adopt(item);
            }

            let storage = storage(self);
            let set_aside = |value: String| storage.set(&format!("{DAMAGED_PREFIX}{key}"), &value);
            if are_all_stored && (!is_damaged || storage.get(&key).is_some_and(set_aside)) {
                storage.remove(&key);
            }
        }
    }

    /// Returns whether the old copy of the item is no longer needed. While the storage is full, the
    /// same item comes again, and the user may have edited or deleted it meanwhile.
    fn adopt(&mut self, item: Item) -> bool {
        if self.get(item.id).is_none() && self.deleted.contains(&item.id) {
            return true;
        }
        // These ids are digests of the old text, so the store has had this very text.
        let is_adopted =
            matches!(item.id.kind, Kind::Lecture | Kind::Sheet) && self.get(item.id).is_some();
        let id = if is_adopted { item.id } else { self.add(item).0 };
        self.flush();
        self.is_stored(id)
    }

    /// Converts the figure editor's draft for a source. It does not say which figure it belongs to,
    /// so that has to wait until the editor opens on the same source, whose link is `fragment`.
    pub fn migrate_figure(&mut self, source_digest: u64, fragment: &str) -> Option<Id> {
        let key = format!("{FIGURE_PREFIX}{source_digest}");
        let stored = self.tab.get(&key)?;
        let (fresh, edited) = stored.split_once('\n')?;
        let body = Drafts { fresh, edited }.body("", fragment);
        let (id, _) = self.add(Item::new(Id::derived(Kind::Figure, &stored), &body, (self.now)()));
        self.flush();
        if self.is_stored(id) {
            self.tab.remove(&key);
        }
        Some(id)
    }
}
