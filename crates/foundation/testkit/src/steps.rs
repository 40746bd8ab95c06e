//! What the invariants share: the steps of a topic's lessons, and the rules for a legible picture.

use draw::scene::{Scene, Shape};
use explainer::{Entry, Parts, Player, Registration, View};
use link::Complaint;
use teaching::lesson::{Outline, archive};
use teaching::{Lesson, Step, handout};

pub fn open(topic: &Registration, query: &str) -> (Box<dyn Player>, Vec<Complaint>) {
    let (link, mut bad) = link::parse(&format!("#/{}?{query}", topic.entry.meta.slug));
    let (player, more) = (topic.entry.open)(&link);
    bad.extend(more);
    (player, bad)
}

/// A step with its place in its lesson. The tests call it `at`.
pub struct LessonStep {
    entry: &'static Entry,
    pub lesson: &'static Lesson,
    pub step: &'static Step,
    /// `false` for a step in the archive.
    pub is_live: bool,
    /// The file and line of the step's title.
    pub place: String,
}

impl LessonStep {
    /// What links call the step, such as `logs.4`.
    pub fn name(&self) -> String {
        format!("{}.{}", self.lesson.slug, self.step.name)
    }
    /// Whether the step is in a main chapter of an essay.
    pub fn is_in_essay(&self) -> bool {
        let outline = Outline::of(teaching::lessons_of(self.entry));
        let is_main = outline.main.iter().any(|lesson| lesson.slug == self.lesson.slug);
        self.is_live && is_main && outline.is_essay()
    }
    /// The run as it is when the step begins.
    pub fn begun(&self) -> Box<dyn Player> {
        handout::opened(self.entry, self.step)
    }
    /// The run as it is when the step ends.
    pub fn ended(&self) -> Box<dyn Player> {
        handout::run(self.entry, self.step)
    }
    pub fn view(&self, player: &dyn Player, (width, height, text): (f32, f32, f32)) -> View {
        let parts = Parts::named(player.parts(), self.step.parts);
        View { follow: player.followed(), text, parts, ..View::sized(width, height) }
    }
}

/// Every step of every lesson, by name. The archived ones are included, because links open them.
pub fn steps(topic: &Registration) -> impl Iterator<Item = LessonStep> {
    let entry = topic.entry;
    archive::with_live_lessons(entry).into_iter().flat_map(move |lesson| {
        let is_lesson_live =
            teaching::lessons_of(entry).iter().any(|live| live.slug == lesson.slug);
        lesson.steps_by_name().into_iter().map(move |step| {
            let is_live = is_lesson_live && lesson.live_step(step.name).is_some();
            let folder = if is_live { "lessons" } else { archive::FOLDER };
            let place =
                format!("topics/{}/{folder}/{}:{}", entry.meta.slug, lesson.file, step.line);
            LessonStep { entry, lesson, step, is_live, place }
        })
    })
}

/// Checks that all shapes are inside the picture, and that no text is too small or on top of
/// another text.
pub fn assert_legible(scene: &Scene, at: &str) {
    let texts: Vec<(&Shape, &str)> = scene
        .shapes()
        .filter_map(|shape| match shape {
            Shape::Text { text, .. } => Some((shape, text.as_str())),
            _ => None,
        })
        .collect();
    for shape in scene.shapes() {
        let fits = is_inside(shape, scene);
        assert!(fits, "{at}: {shape:?} leaves the {} × {} frame", scene.width, scene.height);
        if let Shape::Text { size, text, .. } = shape {
            assert!(*size >= 13.0, "{at}: “{text}” is under 13 px");
        }
    }
    for (i, (a, a_text)) in texts.iter().enumerate() {
        for (b, b_text) in &texts[..i] {
            assert!(!overlap(a, b), "{at}: “{a_text}” lies on “{b_text}”");
        }
    }
}

/// Whether a shape is inside the picture, give or take a pixel. One with a NaN coordinate is not.
pub(crate) fn is_inside(shape: &Shape, scene: &Scene) -> bool {
    let (left, top, right, bottom) = shape.bounds();
    left >= -1.0 && top >= -1.0 && right <= scene.width + 1.0 && bottom <= scene.height + 1.0
}

/// Whether two texts overlap by more than the blank edges of their letters.
pub(crate) fn overlap(a: &Shape, b: &Shape) -> bool {
    let (a_left, a_top, a_right, a_bottom) = a.bounds();
    let (b_left, b_top, b_right, b_bottom) = b.bounds();
    let across = a_right.min(b_right) - a_left.max(b_left);
    let down = a_bottom.min(b_bottom) - a_top.max(b_top);
    across >= 1.5 && down >= 3.0
}
