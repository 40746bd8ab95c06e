//! Replaces a static picture on the front page with a live simulation. Its topic is loaded when the
//! picture first scrolls into view.

use crate::front::figures::Figure;
use crate::markup::handle;
use crate::state::Topic;
use crate::web::dom::bind::Bound;
use crate::web::dom::browser;
use crate::web::dom::observers::{on_screen, was_seen};
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::loading::{Lazy, Missing, topics};
use crate::web::paint::canvas::Fit;
use crate::web::state::{Host, OpenedLink, PageContext, Side, open_link, provide_page, use_page};
use crate::web::widgets::keys;
use crate::web::widgets::notes::Notes;
use crate::web::widgets::stage::Stage;
use crate::web::widgets::transport::bind_play_button;
use explainer::Parts;
use leptos::prelude::*;
use std::rc::Rc;

/// Up to this width of the window, `assets/front.css` uses the figures' layout for phones.
const PHONE_WIDTH: f32 = 560.0;

/// `place` is the prerendered element with the figure's frame and play button. `bind_controls` is
/// called with it once the simulation is loaded, to bind any other controls. It can call
/// `use_page`.
pub fn bind(place: Bound, figure: &'static Figure, bind_controls: Rc<dyn Fn(&Bound)>) {
    let live_place = place.find(handle::LIVE_PLACE);
    let was_seen = was_seen(&live_place);
    let is_due = Memo::new(move |_| was_seen.get());
    let percent = State::new(None);
    let load = move || open(figure, percent);
    let show = move |opened| {
        provide_page(PageContext::new(opened, Host::Article));
        view! { <LiveFigure place=place.clone() figure bind_controls=bind_controls.clone() /> }
    };
    let content = move |is_due: bool| is_due.then(|| view! { <Lazy load children=show.clone() /> });
    live_place.fill(|| view! { <Remount on=is_due children=content /> });
}

async fn open(figure: &Figure, percent: State<Option<u8>>) -> Result<OpenedLink, Missing> {
    let (link, _) = link::parse(&topics::current_fragment(figure.link()));
    let card = topics::find(figure.topic).ok_or(Missing)?;
    let entry = card.load_without_extras(std::slice::from_ref(&link)).await.map_err(|_| Missing)?;
    open_link(Topic::Plain(entry), None, &link, Vec::new(), percent).await.ok_or(Missing)
}

#[component]
fn LiveFigure(
    place: Bound,
    figure: &'static Figure,
    bind_controls: Rc<dyn Fn(&Bound)>,
) -> impl IntoView {
    let page = use_page();
    keys::follow_window(page);
    let frame = place.find(handle::FRONT_FRAME);
    effect(move || {
        page.track_theme();
        untrack(|| fit_to_window(page, figure, &frame));
    });
    // A figure that was hidden when the window was resized had no width then, so it is fitted
    // again.
    on_screen(&place, move |_| page.pictures().refresh());
    bind_play_button(&place.find(handle::PLAY), page, "");
    bind_controls(&place);
    place.set_attr("data-running", Some(""));
    play(page);
    view! {
        <Stage side=Side::First fit=Fit::Place />
        <Notes />
    }
}

/// Gives the live picture the same optional parts and text size as the static picture that it
/// replaces. Both depend on the window's width.
fn fit_to_window(page: PageContext, figure: &Figure, frame: &Bound) {
    let (window_width, _) = browser::window_size();
    let form = if window_width <= PHONE_WIDTH { figure.phone } else { figure.desk };
    let width = frame.element().map_or(0, |frame| frame.client_width());
    page.layout.text.set(form.text_at(width as f32));
    page.update(|state| state.set_parts(Parts::named(state.run().parts(), form.parts)));
}

/// Plays to the end, unless the reader wants no motion.
pub fn play(page: PageContext) {
    if !browser::reduced_motion() {
        page.update(|state| state.play());
    }
}
