//! Draws the card at the top of the picture, which represents the web page: the user whom the
//! running operation is about, the operation's title, and then its answer as text or as pictures of
//! posts.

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
    let mut title = title(stores);
    if sketch.size != Size::Phone {
        title = title.scaled(TITLE_SCALE);
    }
    title = title.shrinking();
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

    // A few posts are shown as pictures, and any other answer as text.
    let texts = Field::Text.all(answer);
    let pictures = if stores.is_done && texts.len() <= MOST_PICTURES { texts.len() } else { 0 };
    if stores.is_done
        && pictures == 0
        && let Some(found) = words::answer(*operation, answer)
    {
        title = title.then(Text::soft(&format!("→ {found}")).optional());
    }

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
        let [first_word, _] = Field::Text.of(*text).words();
        signs::draw(sketch, found.column(nth, pictures), signs::of_word(first_word), colour);
    }
}

fn title(stores: &Stores) -> Text {
    match &stores.activity {
        Activity::None => {
            let users = count(stores.site.users.len(), "user");
            let posts = count(stores.site.posts.len(), "post");
            Text::name(&format!("{users} and {posts}"))
        }
        Activity::One { operation, .. } => Text::name(&words::title(*operation)),
        Activity::Mix { .. } if stores.is_done => {
            let tasks: Vec<_> =
                stores.mix.tasks().map(|(task, times)| task.counted(times)).collect();
            let list = tasks.join(", ");
            Text::name(&format!("The cost of {list}")).or(&list).or("The cost of the mix")
        }
        Activity::Mix { task, .. } => {
            Text::name(&format!("Now: {}", task.counted(stores.mix.times(*task))))
        }
    }
}
