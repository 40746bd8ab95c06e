//! The page at the top: what runs, and the posts that it has found.

use super::signs;
use crate::model::{Field, Operation};
use crate::stores::{Activity, Stores};
use crate::words;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CARD_CORNER, MEDIUM};
use sketch::{Area, Place, Size, Sketch, Style, Text, Track, hue};

const MOST_PICTURES: usize = 3;
const TITLE_SCALE: f32 = 1.2;

pub fn draw(sketch: &mut Sketch, row: Area, stores: &Stores) {
    let title =
        if sketch.size == Size::Phone { title(stores) } else { title(stores).scaled(TITLE_SCALE) }
            .shrinking();
    let Activity::One { operation, answer, .. } = &stores.activity else {
        return sketch.label(title, Place::left_in(row));
    };
    let user = match *operation {
        Operation::Profile(user) | Operation::Friends(user) | Operation::Move { user, .. } => {
            Some(user)
        }
        Operation::Post(id) | Operation::Like(id) | Operation::Publish { id, .. } => {
            stores.site.posts.get(id as usize).map(|post| post.author)
        }
        Operation::Total | Operation::Word(_) => None,
    };
    let colour = user.map_or(Token::Soft, |user| hue(user as usize));
    let texts = Field::Text.all(answer);
    let pictures = if stores.is_done && texts.len() <= MOST_PICTURES { texts.len() } else { 0 };
    let title = match words::answer(*operation, answer).filter(|_| stores.is_done && pictures == 0)
    {
        Some(found) => title.then(Text::soft(&format!("→ {found}")).optional()),
        None => title,
    };
    let gap = sketch.space.medium;
    let card = row.left_part(
        (sketch.width_of(&title) + row.h * (1 + pictures) as f32 + 4.0 * gap).min(row.w),
    );
    sketch.rect(card, CARD_CORNER * sketch.em, Style::line(colour, MEDIUM));
    let tracks = [Track::fixed(row.h), Track::rest(), Track::fixed(row.h * pictures as f32)];
    let [face, words, found] = card.padded(gap, row.h / 7.0).columns(0.0, tracks);
    sketch.person(face.middle(), face.h, colour);
    sketch.label(title, Place::inside(words.in_row(card)));
    for (nth, text) in texts.iter().enumerate().take(pictures) {
        signs::draw(
            sketch,
            found.column(nth, pictures),
            signs::of_word(Field::Text.of(*text).words()[0]),
            colour,
        );
    }
}

fn title(stores: &Stores) -> Text {
    match &stores.activity {
        Activity::None => Text::name(
            &[count(stores.site.users.len(), "user"), count(stores.site.posts.len(), "post")]
                .join(" and "),
        ),
        Activity::One { operation, .. } => Text::name(&words::title(*operation)),
        Activity::Mix { .. } if stores.is_done => {
            let list = stores
                .mix
                .tasks()
                .map(|(task, times)| task.counted(times))
                .collect::<Vec<_>>()
                .join(", ");
            Text::name(&format!("The cost of {list}")).or(&list).or("The cost of the mix")
        }
        Activity::Mix { task, .. } => {
            Text::name(&format!("Now: {}", task.counted(stores.mix.times(*task))))
        }
    }
}
