//! Before the first write, the disk is empty. A diagram shows how the settings will arrange it.
//! Each `plan_…` method for a strategy draws its diagram, and returns the caption.

use super::{Picture, TABLE_CORNER};
use crate::settings::Strategy;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Em, Look, Place, Style, Text, Track};

const MAX_ROW_HEIGHT: Em = Em(2.4);
const MERGED: Look = Look::Tinted(Token::Orange);
/// The places for keys in a table of the diagram, and the one that is followed.
const KEYS: usize = 30;
const FOLLOWED_KEY: usize = 14;

impl Picture<'_> {
    pub(super) fn draw_plan(&mut self) {
        let settings = &self.store.settings;
        let stage = self.sketch.stage();
        let (_, below) = stage.split_top(self.bands.note.y.min(self.bands.disk.y) - stage.y);
        let [note, body] =
            below.rows(self.sketch.space.small, [self.sketch.note_row(2), Track::rest()]);
        let area = self.bands.disk.in_row(body);
        let words = if settings.speed == 0 {
            self.plan_pile(area)
        } else if settings.ttl_days > 0 {
            self.plan_expiry(area)
        } else {
            match settings.strategy {
                Strategy::TimeWindow => self.plan_windows(area),
                Strategy::SizeTiered => self.plan_tiers(area),
                Strategy::Leveled => self.plan_levels(area),
            }
        };
        self.sketch.label(Text::note(&format!("The plan: {words}")), Place::left_in(note));
    }

    fn plan_row(&mut self, area: Area, index: usize, rows: usize, name: &str) -> Area {
        let row =
            area.row(index, rows).padded(0.0, THIN).flattened_to(MAX_ROW_HEIGHT * self.sketch.em);
        self.name_band(row, row.h, Text::name(name), "");
        row
    }

    /// A table with a tenth of the keys, which differ from one `index` to the next. Returns the
    /// followed key's place.
    fn plan_table(&mut self, row: Area, index: usize, has_followed_key: bool) -> Area {
        const FIRST_KEYS: [usize; 6] = [1, 7, 2, 9, 0, 6];
        const STRIDE: usize = 10;
        let place = |key| row.inset(MEDIUM).column(key, KEYS).inset(THIN);
        self.sketch.card(row, TABLE_CORNER * self.sketch.em, Look::Plain);
        for key in (FIRST_KEYS[index % FIRST_KEYS.len()]..KEYS).step_by(STRIDE) {
            self.sketch.rect(place(key), THIN, Style::filled(Token::Soft));
        }
        if has_followed_key {
            self.sketch.rect(place(FOLLOWED_KEY), THIN, Style::filled(Token::Blue));
        }
        place(FOLLOWED_KEY)
    }

    /// Without compaction.
    fn plan_pile(&mut self, area: Area) -> &'static str {
        const NAMES: [&str; 6] = ["newest", "", "", "", "", "oldest"];
        const HOLDER: usize = 3;
        for (index, name) in NAMES.into_iter().enumerate() {
            let row = self.plan_row(area, index, NAMES.len(), name);
            let key = self.plan_table(row, index, index == HOLDER);
            if index == HOLDER {
                self.sketch.arrow(
                    key.in_row(area).top_middle(),
                    key.top_middle(),
                    Style::line(Token::Blue, MEDIUM),
                );
            }
        }
        "SSTables pile up. A get goes down until it meets its key."
    }

    fn plan_windows(&mut self, area: Area) -> &'static str {
        const HAS_KEY: [bool; 4] = [true, false, true, false];
        for (index, has_key) in HAS_KEY.into_iter().enumerate() {
            let row = self.plan_row(
                area,
                index,
                HAS_KEY.len(),
                &format!("window {}", HAS_KEY.len() - index),
            );
            self.plan_table(row, index, has_key);
        }
        "an SSTable for each window. The blue marks are writes of one key."
    }

    fn plan_tiers(&mut self, area: Area) -> &'static str {
        let old = self.plan_row(area, 0, 2, "inputs");
        let new = self.plan_row(area, 1, 2, "output");
        for table in old.grid(self.store.settings.threshold as usize, 1, MEDIUM).cells() {
            self.sketch.card(table, TABLE_CORNER * self.sketch.em, Look::Plain);
            self.sketch.arrow(
                table.bottom_middle(),
                table.in_row(new).top_middle(),
                Style::line(Token::Orange, MEDIUM),
            );
        }
        self.sketch.card(new, TABLE_CORNER * self.sketch.em, MERGED);
        "SSTables of one size are copied into a larger one."
    }

    fn plan_levels(&mut self, area: Area) -> &'static str {
        let fanout = self.store.settings.fanout as usize;
        // Each row has its number of tables, and how many of them are being merged.
        let rows = [
            ("level 0", 1, 0),
            ("level 0", 1, 0),
            ("level 1", fanout, 1),
            ("level 2", fanout * fanout, fanout),
        ];

        let mut sinking: Option<Area> = None;
        for (index, (name, tables, merged)) in rows.into_iter().enumerate() {
            let row = self.plan_row(area, index, rows.len(), name);
            for table in 0..tables {
                let look = if table < merged { MERGED } else { Look::Plain };
                self.sketch.card(row.column(table, tables).padded(THIN, 0.0), MEDIUM, look);
            }
            if let Some(table) = sinking {
                self.sketch.arrow(
                    table.bottom_middle(),
                    table.in_row(row).top_middle(),
                    Style::line(Token::Orange, MEDIUM),
                );
            }
            sinking = (merged > 0).then(|| row.column(0, tables));
        }
        "SSTables wait in level 0. To sink, an SSTable is merged with those below it."
    }

    fn plan_expiry(&mut self, area: Area) -> &'static str {
        let settings = &self.store.settings;
        let kept = settings.ttl_days + settings.grace_days;
        let stages = [
            ("live", settings.ttl_days, Look::Solid(Token::Soft)),
            ("grace", settings.grace_days, Look::Solid(Token::Pink)),
            ("deleted", settings.days.saturating_sub(kept), Look::Ghost(Token::Soft)),
        ];
        for (index, (name, days, look)) in stages.into_iter().enumerate() {
            let row = self.plan_row(area, index, stages.len(), name);
            let text = Text::name(&count(days as usize, "day"));
            let room = self.sketch.width_of(&Text::name("365 days")) + self.sketch.em;
            let bar = row.left_part((row.w - room) * days as f32 / settings.days.max(kept) as f32);
            if days > 0 {
                self.sketch.card(bar, MEDIUM, look);
            }
            self.sketch.label(text, Place::right_of(bar));
        }
        "the newest days are live, and the oldest are deleted."
    }
}
