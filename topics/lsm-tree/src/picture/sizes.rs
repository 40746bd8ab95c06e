//! A large tree without its key axis: each table is as wide as it is large, and dark as far as it
//! is live.

use super::Picture;
use super::layout::{BUCKET, Group};
use super::marks::Status;
use crate::settings::Strategy;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::THIN;
use sketch::{Area, Place, Style, Text};
use storage::lsm::Table;

/// About this many entries of a table decide how it is filled.
const SAMPLE: usize = 100;
const LEAST_WIDTH_PX: f32 = 2.5;

impl Picture<'_> {
    pub(super) fn draw_sizes(&mut self, groups: &[(Group, Area)]) {
        let size =
            |group: &Group| group.rows.iter().flatten().map(|table| table.size()).sum::<u64>();
        let shown = || {
            groups
                .iter()
                .map(|(group, _)| group)
                .filter(|group| !group.is_output && size(group) > 0)
        };

        let unit = self.bands.disk.w / shown().map(size).max().unwrap_or(1) as f32;
        // The note points at the largest block of dead entries in the last row.
        let mut largest_waste = Area::default();
        for (index, group) in shown().enumerate() {
            let row = self.bands.disk.row(index, shown().count());
            let tables = count(group.rows.iter().flatten().count(), "SSTable");
            let name = if group.name == BUCKET { &tables } else { &group.name };
            let text = Text::name(name)
                .or(name.trim_start_matches("days "))
                .optional_if(row.h < self.sketch.em);
            self.name_band(row, row.h, text, "");
            largest_waste = Area::default();
            let mut rest = row.flattened_to(0.8 * row.h);
            for table in group.rows.iter().flatten() {
                let area;
                (area, rest) = rest.split_left((unit * table.size() as f32).max(LEAST_WIDTH_PX));
                let waste = self.draw_filled(
                    table,
                    area.left_part(area.w - (area.w / 5.0).min(self.sketch.space.small)),
                );
                if waste.w * waste.h > largest_waste.w * largest_waste.h {
                    largest_waste = waste;
                }
            }

            let missing = (self.store.settings.threshold as usize).saturating_sub(group.rows.len());
            let remark = if group.name != BUCKET {
                tables
            } else if missing > 0 {
                format!("a merge needs {missing} more")
            } else {
                continue;
            };
            self.sketch.label(
                Text::soft(&remark).optional(),
                Place::left_in(rest.split_left(self.sketch.space.medium).1),
            );
        }

        let words = if self.store.settings.ttl_days > 0 {
            "Pink entries have expired, but take room."
        } else if self.store.settings.strategy == Strategy::Leveled {
            "Old values (pale) remain until a rewrite."
        } else {
            "Old values (pale) wait for a merge."
        };
        if !largest_waste.is_empty() {
            self.sketch.note(
                self.bands.note,
                Text::note(words),
                largest_waste.bottom_middle().up(THIN),
            );
        }
    }

    /// Draws a table as a stack with a layer for each status of its entries. Returns the lowest
    /// layer that is not live.
    fn draw_filled(&mut self, table: &Table, area: Area) -> Area {
        let mut waste = Area::default();
        let sample = table.entries().iter().step_by(table.entries().len() / SAMPLE + 1);
        let mut rest = area;
        for status in Status::ALL {
            let entries = sample.clone().filter(|entry| self.marks.status(entry) == status).count();
            let part;
            (part, rest) = rest.split_top(area.h * entries as f32 / sample.len().max(1) as f32);
            if entries > 0 {
                self.sketch.rect(part, 0.0, Style::filled(status.ink(Token::Blue)));
                if status != Status::Live {
                    waste = part;
                }
            }
        }
        waste
    }
}
