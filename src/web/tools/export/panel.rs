//! The export panel's tabs and status line.

use super::Tab;
use super::film::Kind;
use super::film_tab::FilmTab;
use super::picture_tab::PictureTab;
use super::readouts_tab::ReadoutsTab;
use super::state::Export;
use crate::web::dom::remount::Remount;
use crate::web::state::use_page;
use crate::web::widgets::qr::QrCode;
use draw::theme::Theme;
use leptos::prelude::*;

const TABS: [(Tab, &str); 4] = [
    (Tab::Picture, "Picture"),
    (Tab::Film, "Film"),
    (Tab::Readouts, "Readouts"),
    (Tab::QrCode, "QR code"),
];

#[component]
pub fn Panel(first_tab: Option<Tab>, theme: Theme) -> impl IntoView {
    let page = use_page();
    let export = Export::new(page, theme);
    provide_context(export);
    let open_tab = RwSignal::new(first_tab);
    if first_tab == Some(Tab::AnimatedSvg) {
        export.choose(|choices| &mut choices.film_kind, Kind::Svg);
        open_tab.set(Some(Tab::Film));
    }
    let is_playable = page.with_untracked(|state| state.run().is_playable());
    let tabs = TABS.into_iter().filter(|(tab, _)| is_playable || *tab != Tab::Film);

    let buttons = tabs.map(|(tab, name)| {
        let is_open = move || open_tab.get() == Some(tab);
        let is_pressed = move || is_open().to_string();
        let toggle = move |_| {
            open_tab.set(if is_open() { None } else { Some(tab) });
            export.say("");
        };
        view! { <button type="button" aria-pressed=is_pressed on:click=toggle>{name}</button> }
    });
    let content = move |tab| match tab {
        Some(Tab::Picture) => view! { <PictureTab /> }.into_any(),
        Some(Tab::Film | Tab::AnimatedSvg) => view! { <FilmTab /> }.into_any(),
        Some(Tab::Readouts) => view! { <ReadoutsTab /> }.into_any(),
        Some(Tab::QrCode) => view! { <QrCode address=export.address() /> }.into_any(),
        None => ().into_any(),
    };
    view! {
        <h3>"Export"</h3>
        <div class="seg wrap" role="group" aria-label="Export">{buttons.collect_view()}</div>
        <div class="take">
            <Remount on=Memo::new(move |_| open_tab.get()) children=content />
        </div>
        <p role="status" prop:textContent=move || export.status.get() />
    }
}
