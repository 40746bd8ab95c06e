//! Draws the costs under the tree: read, write and space amplification as bars, and charts of the
//! disk's use and the number of tables over time.

use super::{Extra, Picture};
use crate::settings::Strategy;
use crate::store::Sample;
use draw::scene::Token;
use explainer::View;
use sim::{SECOND, decimal};
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Place, Series, Style, Text, TimeChart, Track};
use steps::Structure;

const MOST_POINTS: usize = 600;
/// The blocks of a factor have room for at least this many.
const FEWEST_BLOCKS: f64 = 10.0;
const FACTOR_WIDTH: Em = Em(2.5);

impl Picture<'_> {
    pub(super) fn draw_costs(&mut self, view: &View) {
        if !self.bands.costs.is_empty() {
            self.draw_amplifications(self.bands.costs);
        }
        let charts =
            [Extra::Disk, Extra::Tables].map(|part| Track::rest().only_if(view.parts.has(part)));
        let [disk, tables] = self.bands.chart.columns(self.sketch.space.medium, charts);
        if !disk.is_empty() {
            self.draw_disk_chart(disk);
        }
        if !tables.is_empty() {
            self.draw_table_chart(tables);
        }
    }

    /// Each factor as a row of that many blocks.
    fn draw_amplifications(&mut self, area: Area) {
        let sketch = &mut self.sketch;
        let factors = [
            ("SSTables checked per get", self.store.read_amplification(), Token::Green),
            ("writes per put", self.store.write_amplification(), Token::Orange),
            ("entries per key", self.store.space_amplification(), Token::Soft),
        ];
        let known_factors = factors.iter().filter_map(|(_, factor, _)| *factor);
        let most = known_factors.fold(FEWEST_BLOCKS, f64::max).ceil() as usize;
        let tracks = [
            Track::fixed(FACTOR_WIDTH * sketch.em),
            sketch.column_for(&[Text::new(factors[0].0)]),
            Track::rest(),
        ];
        for (index, (name, factor, colour)) in factors.into_iter().enumerate() {
            let row = area.split_top(sketch.space.medium).1.row(index, factors.len());
            let [number, words, bar] = row.columns(sketch.space.medium, tracks);
            let value = factor.map_or("–".into(), |factor| decimal::fixed(factor, 1));
            sketch.label(
                Text::name(&value).small().ink(colour),
                Place::ending_at(number.right_middle()),
            );
            sketch.label(Text::new(name).small(), Place::starting_at(words.left_middle()));
            let factor = factor.unwrap_or(0.0) as f32;
            for block in 0..(factor.ceil() as usize).min(MOST_POINTS) {
                let cell = bar.column(block, most).scaled(0.8);
                sketch.rect(
                    cell.left_part(cell.w * (factor - block as f32).min(1.0)),
                    HAIRLINE,
                    Style::filled(colour),
                );
            }
        }
    }

    /// The history of a figure until now. Where it is long, each point is the highest of several.
    fn history(&self, figure: fn(&Sample) -> u64) -> Vec<(u64, f64)> {
        let history = &self.store.history;
        let stride = history.len().div_ceil(MOST_POINTS).max(1);
        let highest = |first: usize| {
            let at = history.get(first)?.at;
            let peak = history.from(first).take(stride).map(figure).max()?;
            Some((at, peak as f64))
        };
        let now = history.last().map(|last| (self.moment.now, figure(last) as f64));
        (0..history.len()).step_by(stride).filter_map(highest).chain(now).collect()
    }

    fn draw_chart(
        &mut self,
        area: Area,
        title: &str,
        series: &[Series],
        limit: Option<(f64, &str)>,
    ) {
        let end = (self.moment.now + self.store.work_left()).max(10 * SECOND);
        let least_top = limit.map_or(4.0, |limit| limit.0);
        self.sketch.time_chart(
            area,
            &TimeChart { title, from: 0, to: end, series, least_top, limit, bands: &[] },
        );
    }

    fn draw_disk_chart(&mut self, area: Area) {
        let used = self.history(|sample| sample.disk_entries);
        let live = self.history(|sample| sample.live);
        let labels = [(self.store.lsm.disk_entries(), " used"), (self.store.live(), " live")]
            .map(|(size, word)| decimal::grouped(size as i64) + word);
        let limit = self
            .store
            .capacity()
            .map(|size| (size as f64, format!("disk size: {}", decimal::grouped(size as i64))));
        let series = [
            Series { label: &labels[0], colour: Token::Orange, is_filled: true, values: &used },
            Series { label: &labels[1], colour: Token::Soft, is_filled: false, values: &live },
        ];
        self.draw_chart(
            area,
            "entries on the disk",
            &series,
            limit.as_ref().map(|(size, label)| (*size, label.as_str())),
        );
    }

    fn draw_table_chart(&mut self, area: Area) {
        let values = self.history(|sample| sample.level_zero_tables.into());
        let label = self.store.level_zero_tables().to_string();
        self.draw_chart(
            area,
            if self.store.settings.strategy == Strategy::Leveled {
                "SSTables in level 0"
            } else {
                "SSTables"
            },
            &[Series { label: &label, colour: Token::Blue, is_filled: true, values: &values }],
            None,
        );
    }
}
