//! Pressing or dragging in a curve moves its dot, and with it the setting.

use crate::markup::handle;
use crate::state::explore::asking;
use crate::web::dom::bind::{Bound, happened_in};
use crate::web::dom::owned::{effect, listen};
use crate::web::dom::signal::State;
use crate::web::state::{PageState, use_page};
use leptos::prelude::*;
use leptos::{ev, html};
use questions::Plan;

/// Lets the reader drag the dot between the stops, which are the setting's values on the x axis.
/// `body` listens and captures the pointer, because the curves in it are drawn anew for each stop.
pub fn drag_dot(body: NodeRef<html::Div>, plan: State<Option<Plan>>, dot: Memo<Option<usize>>) {
    let page = use_page();
    let move_dot = move |event: &ev::PointerEvent| {
        let body = Bound::from(body.get_untracked().map(web_sys::Element::from));
        let Some(plot) = body.try_find(handle::CURVE_PLOT) else { return };
        let (Some(plot), Some(plan)) = (plot.element(), plan.get_untracked()) else { return };
        let area = plot.get_bounding_client_rect();
        let last = plan.scale.stops.len().saturating_sub(1);
        let share = (f64::from(event.client_x()) - area.left()) / area.width();
        // The cast makes a negative number 0.
        let stop = ((share * last as f64).round() as usize).min(last);
        if dot.get_untracked() != Some(stop) {
            page.update(|state| asking::choose_stop(state, &plan.scale, stop));
        }
    };
    effect(move || {
        let Some(body) = body.get() else { return };
        let holder = body.clone();
        listen(&body, ev::pointerdown, move |event| {
            if event.button() == 0 && happened_in(&event, handle::CURVE_PLOT) {
                let _ = holder.set_pointer_capture(event.pointer_id());
                // Each drag is one step of Undo.
                page.update(PageState::end_series);
                // A finger may only be beginning to scroll.
                if event.pointer_type() != "touch" {
                    move_dot(&event);
                }
            }
        });
        let holder = body.clone();
        let follow = move |event: ev::PointerEvent| {
            // A finger that moves up or down scrolls the page instead.
            let is_meant_for_dot = event.pointer_type() != "touch"
                || event.type_() == "pointerup"
                || is_mostly_sideways(&event);
            if holder.has_pointer_capture(event.pointer_id()) && is_meant_for_dot {
                move_dot(&event);
            }
        };
        listen(&body, ev::pointermove, follow.clone());
        listen(&body, ev::pointerup, follow);
    });
}

fn is_mostly_sideways(event: &ev::PointerEvent) -> bool {
    event.movement_x().abs() >= event.movement_y().abs()
}
