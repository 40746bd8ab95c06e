//! A rename: objects are copied to new keys one by one, while a tree changes one entry.

use super::{mark_main_subject, pixels};
use crate::model::folder::{NEW, Names, OLD, key};
use crate::settings::Action;
use crate::store::Store;
use draw::scene::Token;
use sketch::sizes::MEDIUM;
use sketch::{Area, Look, Path, Place, Sketch, Style, Text, Track};
use std::collections::BTreeSet;
use steps::Moment;

/// Each file shows another cut of the photo, this many columns wide and apart.
const CUT_COLUMNS: u32 = 30;
const CUT_SHIFT: u32 = 6;
const CUT_ASPECT: f32 = pixels::PHOTO_ASPECT / 2.0;
const FOLDER_OUTLINE: [(f32, f32); 6] =
    [(0.0, 0.0), (0.38, 0.0), (0.48, 0.15), (1.0, 0.15), (1.0, 1.0), (0.0, 1.0)];

pub fn draw(sketch: &mut Sketch, room: Area, moment: &Moment<Store>) {
    let store = moment.after;
    let [head, body] = room.rows(sketch.space.medium, [sketch.lines(1), Track::rest()]);
    mark_main_subject(sketch, body, store);
    let title = match &store.folder.names {
        Names::Flat(keys) => {
            draw_keys(sketch, body, moment, keys);
            "S3: each object has a whole key"
        }
        Names::Tree { folder } => {
            draw_tree(sketch, body, store, folder);
            "HDFS: the files hang under one folder"
        }
    };
    sketch.label(Text::name(title), Place::inside(head));
}

fn draw_file(sketch: &mut Sketch, area: Area, store: &Store, file: u32) {
    pixels::draw(sketch, area, pixels::columns(store, file * CUT_SHIFT, CUT_COLUMNS));
}

fn draw_keys(sketch: &mut Sketch, room: Area, moment: &Moment<Store>, keys: &BTreeSet<String>) {
    let store = moment.after;
    for (file, row) in
        (0..).zip(room.grid(1, store.folder.files as usize, sketch.space.medium).cells())
    {
        let [old, new] = [1, 3]
            .map(|column| row.column(column, 5).padded(sketch.space.large, 0.0).fitted(CUT_ASPECT));
        let old_key = key(OLD, file);
        let new_key = key(NEW, file);
        if keys.contains(&old_key) {
            draw_file(sketch, old, store, file);
            sketch.label(Text::name(&old_key), Place::left_of(old));
        } else {
            pixels::draw_gone(sketch, old);
            sketch.label(
                Text::soft(&old_key).over(Text::soft("deleted").optional()),
                Place::left_of(old),
            );
        }

        pixels::draw_empty(sketch, new);
        if keys.contains(&new_key) {
            let route = Path::through([old.right_middle(), new.left_middle()]);
            sketch.arrow_along(&route, Style::line(Token::Blue, MEDIUM));
            let share = if file < moment.before.folder.copied { 1.0 } else { moment.motion() };
            draw_file(sketch, old.blended(new, share), store, file);
            sketch.label(Text::tag("copy", Look::Tinted(Token::Blue)), Place::along(&route));
            sketch.label(Text::name(&new_key).ink(Token::Green), Place::right_of(new));
        }
    }
}

fn draw_tree(sketch: &mut Sketch, room: Area, store: &Store, name: &str) {
    let folder = room.column(0, 2).narrowed_to(room.w / 4.0).fitted(CUT_ASPECT);
    let (colour, text) = if name == OLD {
        (Token::Gold, Text::name(name))
    } else {
        (Token::Green, Text::name(name).over(Text::soft(&format!("was {OLD}"))))
    };
    sketch.path(&Path::in_area(folder, &FOLDER_OUTLINE).close(), Look::Tinted(colour).style());
    sketch.label(text, Place::inside(folder));
    sketch.action_button(folder, "Rename the folder", &Action::Rename);
    for (file, row) in
        (0..).zip(room.grid(1, store.folder.files as usize, sketch.space.medium).cells())
    {
        let area = row.column(3, 5).fitted(CUT_ASPECT);
        sketch.wire(&Path::at(folder.right_middle()).sweep_to(area.left_middle()));
        draw_file(sketch, area, store, file);
        sketch.label(Text::name(&key("", file)), Place::right_of(area));
    }
}
