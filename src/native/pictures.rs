//! Draws any run as SVG files, so that a developer can look at a scene without a browser.

use super::{in_file, links, print_line};
use draw::svg::svg;
use draw::theme::Theme;
use explainer::listing::Thumbnail;
use explainer::{Gutters, Parts, Player, View};
use moving_parts::thumbnails;
use std::fs;
use std::io::{Error, Result, Write};
use std::path::Path;
use teaching::{handout, lesson::archive};

const MOST_PIXELS: f32 = 100_000.0;

fn size(text: &str) -> Result<View> {
    let pixels =
        |number: &str| number.parse().ok().filter(|pixels| (1.0..=MOST_PIXELS).contains(pixels));
    match text.split('x').map(pixels).collect::<Vec<_>>()[..] {
        [Some(width), Some(height)] => Ok(View::sized(width, height)),
        [Some(width), Some(height), Some(text)] => Ok(View { text, ..View::sized(width, height) }),
        _ => Err(Error::other(format!(
            "“{text}” is not a size; write it like 838x384, from 1 to {MOST_PIXELS} px"
        ))),
    }
}

fn crop(text: &str) -> Result<[u8; 4]> {
    let percent = |edge: &str| edge.parse::<u8>().ok().filter(|percent| *percent <= 100);
    match text.split(',').map(percent).collect::<Vec<_>>()[..] {
        [Some(left), Some(top), Some(right), Some(bottom)] if left < right && top < bottom => {
            Ok([left, top, right, bottom])
        }
        _ => Err(Error::other(format!(
            "“{text}” is not a crop; write LEFT,TOP,RIGHT,BOTTOM in per cent"
        ))),
    }
}

fn part_keys<'a>(player: &dyn Player, list: &'a str) -> Result<Vec<&'a str>> {
    let known: Vec<_> =
        player.parts().iter().map(|part| part.key).chain([Parts::HIDE_NOTE]).collect();
    let keys: Vec<_> = list.split(',').filter(|key| !key.is_empty()).collect();
    match keys.iter().find(|key| !known.contains(key)) {
        Some(key) => {
            Err(Error::other(format!("“{key}” is not a layer; use one of {}", known.join(", "))))
        }
        None => Ok(keys),
    }
}

/// `draw LINK WIDTHxHEIGHT[xTEXT] [stage|diagram|lanes] [PARTS]` prints one picture.
///
/// `TEXT` is the size of text in pixels. `stage` is the main picture, `diagram` the second one, and
/// `lanes` the second one as it is drawn below the play bar. `PARTS` are keys of optional parts,
/// separated by commas, or `all`.
pub fn draw(fragment: &str, room: &str, picture: &str, parts: &str) -> Result<()> {
    let (wanted, unread) = links::parse(fragment);
    let (mut player, refused) = (links::topic(&wanted.slug)?.open)(&wanted);
    let parts = match parts {
        "all" => Parts::ALL.with_buttons(player.parts()),
        _ => Parts::named(player.parts(), &part_keys(&*player, parts)?),
    };
    let view = View { follow: player.followed(), parts, ..size(room)? };
    let scene = match picture {
        "stage" => Some(player.scene(&view)),
        "diagram" => player.diagram(&view),
        "lanes" => {
            player.diagram(&View { gutters: Some(Gutters { left: 122.0, right: 78.0 }), ..view })
        }
        _ => {
            return Err(Error::other(format!(
                "“{picture}” is not a picture; use stage, diagram or lanes"
            )));
        }
    };
    let scene = scene.ok_or_else(|| Error::other("this run has no second picture; use stage"))?;
    print_line!("{}", svg(&scene, Theme::Light, &player.describe()).trim_end());
    links::ensure_valid(&[unread, refused].concat())
}

/// `steps SLUG[/LESSON] WIDTHxHEIGHT[xTEXT] FOLDER` draws the beginning and the end of each lesson
/// step.
pub fn steps(name: &str, room: &str, folder: &str) -> Result<()> {
    let (slug, only) = name.split_once('/').unwrap_or((name, ""));
    let entry = links::topic(slug)?;
    let lessons: Vec<_> = teaching::lessons_of(entry).iter().map(|lesson| lesson.slug).collect();
    if !only.is_empty() && archive::lesson_named(entry, only).is_none() {
        return Err(Error::other(format!(
            "“{only}” is not a lesson of {slug}; use one of {}",
            lessons.join(", ")
        )));
    }
    let room = size(room)?;
    let write = || {
        fs::create_dir_all(folder)?;
        for lesson in archive::with_live_lessons(entry)
            .into_iter()
            .filter(|lesson| only.is_empty() || lesson.slug == only)
        {
            for step in lesson.steps_by_name() {
                // The files are called `LESSON-STEP-1.svg` for the beginning, and `-2` for the end.
                let (begun, _) = (entry.open)(&step.link());
                for (mut player, when) in [(begun, "1"), (handout::run(entry, step), "2")] {
                    while player.refine() {}
                    let parts = Parts::named(player.parts(), step.parts);
                    let view = View { follow: player.followed(), parts, ..room.clone() };
                    let scene = handout::picture(&mut *player, step, &view);
                    let name = format!("{}-{}-{when}.svg", lesson.slug, step.name);
                    fs::write(Path::new(folder).join(name), svg(&scene, Theme::Light, step.title))?;
                }
            }
        }
        Ok(())
    };
    write().map_err(in_file(folder))
}

/// `thumbnail LINK LEFT,TOP,RIGHT,BOTTOM [PARTS]` prints what a listing with this run, crop and
/// parts would show.
pub fn thumbnail(fragment: &str, edges: &str, parts: &str) -> Result<()> {
    let (name, run) = fragment.split_once('?').unwrap_or((fragment, ""));
    let (link, _) = links::parse(name);
    let entry = links::topic(&link.slug)?;
    let parts = part_keys(&*(entry.open)(&link).0, parts)?;
    let (sheet, complaints) =
        thumbnails::of_topic(entry, Thumbnail { run, parts: &parts, edges: crop(edges)? });
    print_line!("{}", draw::svg::sheet(&sheet, Theme::Light, name).trim_end());
    links::ensure_valid(&complaints)
}
