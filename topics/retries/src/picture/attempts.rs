//! How an attempt looks: a disc in its client's colour, which turns dashed or grey when nobody
//! waits for it any more.

use super::Lane;
use crate::records::NAMES;
use draw::scene::{Ink, Token};
use flow::{Request, RequestKind};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Text};

/// The colours of the clients with names. Green and red are left out, because they mean success and
/// failure.
const HUES: [Token; NAMES.len()] =
    [Token::Blue, Token::Orange, Token::Sky, Token::Pink, Token::Gold];
/// In a crowd, the colour tells a first attempt from a retry.
pub const FIRST_ATTEMPT: Token = Token::Blue;
pub const RETRY: Token = Token::Orange;
const ABANDONED: Ink = Ink::with_alpha(Token::Soft, 110);

pub fn client_hue(index: usize) -> Token {
    HUES.get(index).copied().unwrap_or(Token::Soft)
}

pub fn initial(index: usize) -> &'static str {
    NAMES.get(index).and_then(|name| name.get(..1)).unwrap_or_default()
}

impl Lane<'_> {
    fn named_client(&self, request: &Request) -> Option<usize> {
        self.calls
            .client_of(request)
            .map(usize::from)
            .filter(|index| self.has_names() && *index < NAMES.len())
    }

    pub fn client_name(&self, request: &Request) -> Option<&'static str> {
        NAMES.get(self.named_client(request)?).copied()
    }

    /// “K2” is Kim's second attempt. The only client needs no letter.
    pub fn label(&self, request: &Request) -> Option<String> {
        let client = self.named_client(request)?;
        let is_only = self.is_manual() && self.calls.records.clients.all().len() == 1;
        let letter = if is_only { "" } else { initial(client) };
        let number = u32::from(request.retries) + 1;
        Some(format!("{letter}{number}"))
    }

    pub fn colour(&self, request: &Request) -> Token {
        if self.has_names() {
            return self.named_client(request).map_or(Token::Soft, client_hue);
        }
        match request.kind {
            RequestKind::Retry => RETRY,
            RequestKind::First | RequestKind::Internal => FIRST_ATTEMPT,
        }
    }
}

/// Adds a circle to a path, so that many circles are one shape.
pub fn with_circle(path: Path, centre: Point, radius: f32) -> Path {
    path.jump_to(centre.up(radius)).arc(Area::of_disc(centre, radius), 0.0, 1.0)
}

/// Draws attempts of one size. Large ones have their labels; small ones of the same look become one
/// shape.
pub fn draw(sketch: &mut Sketch, lane: Lane, attempts: &[(Point, Request)], radius: f32) {
    const MIN_RADIUS_WITH_LABEL: Em = Em(0.65);
    const MAX_LABEL_SCALE: f32 = 1.4;
    let mut groups: Vec<(Look, Vec<Point>)> = Vec::new();
    for (at, request) in attempts {
        let colour = lane.colour(request);
        let is_awaited = lane.system.is_awaited(request);
        let look = if is_awaited { Look::Solid(colour) } else { Look::Ghost(colour) };
        let has_room_for_label = radius >= MIN_RADIUS_WITH_LABEL * sketch.em;
        if has_room_for_label && let Some(label) = lane.label(request) {
            sketch.circle(*at, radius, look.style());
            let text = Text::name(&label)
                .ink(look.text())
                .scaled((0.8 * radius / sketch.em).min(MAX_LABEL_SCALE));
            sketch.label(text.optional(), Place::inside(Area::of_disc(*at, radius)));
        } else if let Some((_, places)) = groups.iter_mut().find(|(other, _)| *other == look) {
            places.push(*at);
        } else {
            groups.push((look, vec![*at]));
        }
    }
    for (look, places) in groups {
        sketch.dots(
            places,
            radius,
            if let Look::Ghost(_) = look { ABANDONED } else { look.colour().into() },
        );
    }
}
