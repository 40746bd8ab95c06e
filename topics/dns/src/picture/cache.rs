//! Draws the entries of the resolver's cache. Each is a card with the record's text and a clock for
//! the time that it has left. A click on the clock lets the entry expire.

use super::{Detail, Picture, or_truncated, plain, strong};
use crate::model::{Data, Entry};
use crate::settings::Action;
use crate::subjects;
use crate::words::{first_label, span, value};
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, HAIRLINE, ICON};
use sketch::{Area, Em, Look, Place, Style, Text, Track, WIRE};

/// An entry of this height has its clock above its words.
const MIN_UPRIGHT_HEIGHT: Em = Em(6.0);

impl Picture<'_> {
    /// The index of the last entry that is wanted.
    fn find_entry(&self, is_wanted: &dyn Fn(usize, &Entry) -> bool) -> Option<usize> {
        self.world
            .resolver
            .cache
            .entries()
            .iter()
            .enumerate()
            .rposition(|(index, entry)| is_wanted(index, entry))
    }

    pub(super) fn referral_to(&self, zone: &str) -> Option<usize> {
        self.find_entry(&|_, entry| entry.data == Data::NameServers && *entry.name == *zone)
    }

    pub(super) fn answer_for(&self, name: &str) -> Option<usize> {
        self.find_entry(&|_, entry| entry.data != Data::NameServers && *entry.name == *name)
    }

    /// An entry that is not on the way to the name: the one pointed at, the alias, or the latest
    /// answer.
    pub(super) fn other_entry(&self, name: &str) -> Option<usize> {
        let is_other = |entry: &Entry| !crate::model::is_within(name, &entry.name);
        let pointed_at = self.find_entry(&|index, entry| {
            is_other(entry) && self.sketch.is_lit(subjects::entry(index))
        });
        let alias = match &self.world.walk {
            Some(walk) if *walk.name != *name => self.answer_for(&walk.name),
            _ => None,
        };
        let latest =
            self.find_entry(&|_, entry| is_other(entry) && entry.data != Data::NameServers);
        pointed_at.or(alias).or(latest)
    }

    /// Draws the entry with this index, or an empty place.
    pub(super) fn draw_entry(&mut self, row: Area, index: Option<usize>) {
        let corner = CELL_CORNER * self.sketch.em;
        let entries = self.world.resolver.cache.entries();
        let Some((index, entry)) = index.and_then(|index| Some((index, entries.get(index)?)))
        else {
            return self.sketch.rect(row, corner, Style::line(WIRE, HAIRLINE).dashed());
        };

        let [clock, words] = self.clock_and_words(row);
        let is_upright = words.y > clock.middle().y;
        self.sketch.hit_area(row, subjects::entry(index), &subjects::entry_name(entry));
        self.sketch.rect(row, corner, Style::filled(Token::Card).outlined(WIRE, HAIRLINE));
        let place = if is_upright { Place::inside(words) } else { Place::left_in(words) };
        self.sketch.label(self.entry_text(entry), place);

        let clock = if is_upright { self.draw_stopwatch_case(clock) } else { clock };
        if !entry.is_fresh(self.now) {
            self.sketch.circle(clock.middle(), clock.w / 2.0, Look::Ghost(Token::Red).style());
            return self.sketch.cross(clock.middle(), clock.w / 6.0);
        }
        self.draw_clock(
            clock,
            entry.time_left(self.now) as f32 / entry.ttl.max(1) as f32,
            self.colour_of(&entry.data),
        );
        let label = format!("Let the entry for {} expire", entry.name);
        self.sketch.action_button(clock, &label, &Action::Expire(index as u32 + 1));
    }

    /// Returns the place of the dial.
    fn draw_stopwatch_case(&mut self, area: Area) -> Area {
        const TICKS: u8 = 12;
        let case = area.bottom_part(0.86 * area.h).fitted(1.0);
        let radius = case.w / 2.0;
        let metal = Style::line(Token::Soft, radius / 14.0);
        let button = area.top_part(radius / 6.0).narrowed_to(radius / 2.0);
        self.sketch.line(button.middle(), case.top_middle(), metal);
        self.sketch.rect(button, button.h, Style::filled(Token::Soft));
        self.sketch.circle(case.middle(), radius, metal);
        for tick in 0..TICKS {
            let rim = case.middle().on_circle(radius, f32::from(tick) / f32::from(TICKS));
            self.sketch.line(
                rim,
                rim.along(case.middle(), 0.15),
                Style::line(Token::Soft, HAIRLINE),
            );
        }
        case.scaled(0.76)
    }

    fn clock_and_words(&self, row: Area) -> [Area; 2] {
        let em = self.sketch.em;
        let space = self.sketch.space;
        let icon =
            Track::fixed(if self.detail == Detail::Full { ICON * em } else { em + space.small });
        let [clock, words] = if row.h >= MIN_UPRIGHT_HEIGHT * em {
            let tracks = [Track::rest().at_most(row.w - em), self.sketch.lines(2)];
            row.inset(space.medium).rows(space.small, tracks)
        } else {
            row.padded(space.small, 0.0).columns(space.small, [icon, Track::rest()])
        };
        [clock.inset(HAIRLINE).fitted(1.0), words]
    }

    fn entry_text(&self, entry: &Entry) -> Text {
        let time = if entry.is_fresh(self.now) {
            span(entry.time_left(self.now)) + " left"
        } else {
            "expired".into()
        };
        let what = value(&entry.data);
        let label = first_label(&entry.name);
        let text = match entry.data {
            Data::NameServers if self.detail == Detail::Bare => {
                return or_truncated(plain(&entry.name), &entry.name);
            }
            Data::NameServers => {
                or_truncated(plain(&format!("NS of {}", entry.name)).or(&entry.name), &entry.name)
            }
            Data::Alias(_) => {
                strong(&format!("{label} = {what}")).or(&format!("{label}: CNAME")).or("alias")
            }
            Data::Address(_) | Data::Missing if self.detail == Detail::Bare => {
                or_truncated(strong(what), what)
            }
            Data::Address(_) | Data::Missing => {
                or_truncated(strong(&format!("{label}: {what}")).or(what), what)
            }
        };
        match entry.data {
            Data::Alias(_) => text,
            _ => text.over(Text::soft(&time).optional()),
        }
    }
}
