//! The HTTP response of the latest refusal, with the meaning of each line.

use super::Lane;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CARD_CORNER, THIN};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track};

const LINES: usize = 4;
const MIN_HEIGHT: Em = Em(5.1);
const MAX_HEIGHT: Em = Em(7.0);
/// Where the meanings begin, as a share of the width.
const MEANINGS_AT: f32 = 0.54;

pub fn row(sketch: &Sketch) -> Track {
    Track::share(0.33).at_least(MIN_HEIGHT * sketch.em).at_most(MAX_HEIGHT * sketch.em)
}

pub fn draw(sketch: &mut Sketch, area: Area, lane: &Lane) {
    let corner = CARD_CORNER * sketch.em;
    let Some(refusal) = lane.topic.trail.verdicts_since(0).find_map(|verdict| verdict.refusal)
    else {
        sketch.rect(area, corner, Style::line(Token::Line, THIN).dashed());
        return sketch.label(Text::soft("The next refusal appears here."), Place::inside(area));
    };

    let settings = &lane.topic.settings;
    let wait = refusal.retry_after;
    let limit = settings.limit;
    let window = settings.window.0;
    let quota = format!("RateLimit-Policy: \"api\";q={limit};");
    let lines: [(Text, String); LINES] = [
        (
            Text::name("HTTP/1.1 429 Too Many Requests").ink(Token::Red),
            "the request was not served".into(),
        ),
        (Text::new(&format!("Retry-After: {wait}")), format!("retry in {wait} s")),
        (Text::new(&format!("RateLimit: \"api\";r=0;t={wait}")), format!("0 remain, for {wait} s")),
        match settings.rule() {
            Some(_) => (
                Text::new(&format!("{quota}w={window}")),
                format!("the quota is {} in {window} s", count(limit, "request")),
            ),
            None => (
                Text::new(&format!("{quota}qu=\"concurrent-requests\"")).or(&format!("{quota}…")),
                format!("{limit} at a time"),
            ),
        },
    ];

    sketch.rect(area, corner, Style::filled(Token::Wash).outlined(Token::Red, THIN));
    let inner = area.padded(sketch.space.large, sketch.space.small);
    for (index, (header, meaning)) in lines.into_iter().enumerate() {
        let row = inner.row(index, LINES);
        let (_, meanings) = row.split_left(MEANINGS_AT * row.w);
        sketch.label(header.small(), Place::left_in(row));
        sketch.label(Text::soft(&meaning).optional(), Place::left_in(meanings));
    }
}
