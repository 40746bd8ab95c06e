//! The captions of the picture's components. A caption is a name with a line of detail, such as
//! “Cache” above “95% hits”. A parameter `line` names a line of the sheet (see `crate::sheet`).

use super::Picture;
use crate::sheet::format_three_digits;
use crate::stages::Stage;
use draw::scene::Token;
use explainer::grouped;
use explainer::map::Component;
use explainer::words::{abbreviated, whole_percent};
use sketch::sizes::{CARD_CORNER, HAIRLINE};
use sketch::{Area, Em, Place, Point, Size, Style, Text, WIRE};

/// From a caption's name to its detail.
const LINE_PITCH: Em = Em(1.2);
const MAX_EMPTY_PLACE_WIDTH: Em = Em(11.0);
const MAX_EMPTY_PLACE_HEIGHT: Em = Em(1.8);

/// Whether a load exceeds 100% by more than a rounding error.
pub fn is_over(load: f32) -> bool {
    load > 1.0 + 1e-6
}

/// Makes a detail bold and red if it reports something wrong.
pub fn alarming_if(is_alarm: bool, detail: Text) -> Text {
    if is_alarm { detail.bold().ink(Token::Red) } else { detail }
}

impl Picture<'_> {
    /// A name and a detail under a point, each at most `room` wide.
    pub(super) fn caption_under(&mut self, top: Point, room: f32, name: Text, detail: Text) {
        let second = top.down(LINE_PITCH * self.em);
        // On a phone, captions are close to each other.
        let name = if self.sketch.size == Size::Phone { name.small() } else { name.shrinking() };
        self.sketch.label(name, Place::below(top).within(room));
        self.sketch.label(detail, Place::below(second).within(room));
    }

    /// The area of a component, extended by the room for its caption.
    pub(super) fn with_caption(&self, area: Area) -> Area {
        Area { h: area.h + self.layout.captions.h, ..area }
    }

    /// A name and a detail from the left edge of an area. A low area gets only the name.
    pub(super) fn caption_in(&mut self, area: Area, name: Text, detail: Text) {
        let pitch = LINE_PITCH * self.em;
        let has_two_lines = area.h >= pitch + self.em;
        let first = area.left_middle().up(if has_two_lines { pitch / 2.0 } else { 0.0 });
        self.sketch.label(name.shrinking(), Place::starting_at(first).within(area.w));
        self.sketch.label(
            detail.optional(),
            Place::starting_at(area.left_middle().down(pitch / 2.0)).within(area.w),
        );
    }

    /// A detail such as “64% load”. If the latest action has changed the load much, it adds the old
    /// one.
    pub(super) fn load_detail(&self, line: &str) -> Text {
        const NOTABLE_CHANGE: f32 = 0.15;
        let load = self.value(line);
        let before = self.value_before(line);
        let percent = whole_percent(load);
        let plain = format!("{percent} load");

        let shows_change = (load - before).abs() > NOTABLE_CHANGE && !self.layout.is_zoomed();
        let text = if shows_change {
            Text::soft(&format!("{plain}, was {}", whole_percent(before))).or(&plain)
        } else {
            Text::soft(&plain)
        };
        alarming_if(is_over(load), text.or(&percent))
    }

    /// A number of the sheet, with three digits.
    pub(super) fn format_value(&self, line: &str) -> String {
        format_three_digits(self.world.estimate.value(line))
    }

    /// A whole number of the sheet, with all its digits.
    pub(super) fn format_count(&self, line: &str) -> String {
        grouped(self.world.estimate.value(line) as i64)
    }

    /// Marks the place of a component that is not built yet, if the reader looks at the whole
    /// system.
    pub(super) fn draw_empty_place(&mut self, component: Component, room: Area) {
        if !self.layout.is_overview {
            return;
        }
        let [name, short_name] = component.names();
        let text = match Stage::of(component).and_then(|stage| self.world.users_for(stage)) {
            Some(users) => {
                Text::soft(&format!("{short_name} from {}", abbreviated(users as f32))).or(name)
            }
            None => Text::soft(name),
        };
        let area = room
            .narrowed_to(MAX_EMPTY_PLACE_WIDTH * self.em)
            .flattened_to(MAX_EMPTY_PLACE_HEIGHT * self.em);
        self.sketch.rect(area, CARD_CORNER * self.em, Style::line(WIRE, HAIRLINE).dashed());
        self.sketch
            .label(text.or(short_name), Place::inside(area.padded(self.sketch.space.small, 0.0)));
    }
}

/// The detail of a component that has failed.
pub fn down() -> Text {
    alarming_if(true, Text::soft("down"))
}
