//! The `<Canvas>` component, which shows a picture.
//!
//! It stacks two canvases: the lower one for what rarely changes, and the upper one for what is
//! animated. It also reports its size, so that the caller can repaint.

use super::painter::Painter;
use crate::web::dom::observers;
use crate::web::dom::owned::{Timer, effect, keep};
use crate::web::dom::signal::State;
use leptos::html;
use leptos::prelude::*;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{HtmlCanvasElement, PointerEvent};

/// The elements of a `<Canvas>`.
#[derive(Clone, Copy)]
pub struct CanvasRef {
    /// The outermost element.
    pub frame: NodeRef<html::Div>,
    /// The upper canvas, which receives pointer events.
    pub top: NodeRef<html::Canvas>,
    base: NodeRef<html::Canvas>,
    /// Whether the browser has refused a drawing context.
    is_refused: State<bool>,
}

impl CanvasRef {
    pub fn new() -> CanvasRef {
        CanvasRef {
            frame: NodeRef::new(),
            top: NodeRef::new(),
            base: NodeRef::new(),
            is_refused: State::new(false),
        }
    }

    /// Hands over the painter once the canvases exist. `None` if the browser refuses to draw.
    pub fn on_load(self, take: impl Fn(Option<Painter>) + 'static) {
        effect(move || untrack(|| take(self.painter())));
    }

    fn painter(self) -> Option<Painter> {
        let base = self.base.get_untracked()?;
        let top = self.top.get_untracked()?;
        keep(Pixels([base.clone(), top.clone()]));
        let painter = Painter::new(base, top);
        self.is_refused.set(painter.is_none());
        painter
    }
}

/// How the size of a picture is determined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    /// The picture fills its container.
    Place,
    /// The picture is as wide as its container and as tall as its content.
    Width,
    /// Like `Width`, for a picture and a diagram side by side. On narrow screens they are stacked.
    Pair,
}

/// Frees the memory of two canvases when it is dropped, by shrinking them. The browser would wait
/// for its next garbage collection.
struct Pixels([HtmlCanvasElement; 2]);

impl Drop for Pixels {
    fn drop(&mut self) {
        self.0.iter().for_each(|canvas| canvas.set_width(0));
    }
}

#[component]
pub fn Canvas(
    canvas_ref: CanvasRef,
    fit: Fit,
    /// Gets the width and height in CSS pixels, after the first layout and after each change. The
    /// height is 0 if only the width matters.
    on_resize: Rc<dyn Fn(f32, f32)>,
    /// The description for screen readers.
    #[prop(into)]
    label: TextProp,
    /// What lies over the picture.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let CanvasRef { frame, top, base, is_refused } = canvas_ref;
    let fills_place = fit == Fit::Place;
    // The element whose size is observed must keep its size when the picture is painted, because
    // browsers report an error if one change of size causes another.
    // So the `ruler` that is observed is never the `stage`, which holds the canvases. It is a
    // container around the stage, or else an empty element inside it, which has only a width.
    let stage = if fills_place { NodeRef::new() } else { frame };
    let ruler = if fills_place { frame } else { NodeRef::new() };
    let delay = Timer::new();
    observers::on_resize(ruler, move |width, height| {
        let on_resize = on_resize.clone();
        // Painting one picture can resize another, which is an error within a `ResizeObserver`
        // callback.
        delay.start(0, move || {
            on_resize(width as f32, if fills_place { height as f32 } else { 0.0 })
        });
    });
    let label = move || Some(label.get().to_string()).filter(|label| !label.is_empty());
    let stage = view! {
        <div class="stage" node_ref=stage>
            <canvas aria-hidden="true" node_ref=base />
            <canvas class="live" role="img" aria-label=label node_ref=top />
            <Show when=move || is_refused.get()>
                <p>
                    "This browser gives the page no canvas to draw on. \
                     Texts still say what happens."
                </p>
            </Show>
            {(!fills_place).then(|| view! { <div node_ref=ruler /> })}
            {children.map(|children| children())}
        </div>
    };
    if fills_place {
        view! { <div class="picture-place" node_ref=frame>{stage}</div> }.into_any()
    } else {
        stage.into_any()
    }
}

/// The position of a pointer event in its canvas, in CSS pixels.
pub fn place(event: &web_sys::Event) -> Option<(f32, f32)> {
    let event = event.dyn_ref::<PointerEvent>()?;
    Some((event.offset_x() as f32, event.offset_y() as f32))
}
