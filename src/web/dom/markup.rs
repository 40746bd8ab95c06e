//! Shows the HTML of `crate::markup`, which the build also prerenders, inside a view.

use super::bind::Bound;
use crate::markup::Html;
use leptos::attr::Attribute;
use leptos::attr::any_attribute::AnyAttribute;
use leptos::prelude::*;
use leptos::tachys::hydration::Cursor;
use leptos::tachys::view::{Position, PositionState};
use web_sys::Element;

/// Turns HTML into a view of its outermost element, without a wrapper. `bind` attaches listeners
/// and reactive attributes to it.
pub fn markup(html: Html, bind: impl FnOnce(&Bound)) -> AnyView {
    let root = parse(&html.written());
    bind(&root);
    root.element().cloned().map(adopt).into_any()
}

/// Parses HTML and returns its first element. The HTML is not sanitised, so it must come from this
/// program or its build.
pub fn parse(html: &str) -> Bound {
    let element = document().create_element("div").ok().and_then(|holder| {
        holder.set_inner_html(html);
        holder.first_element_child()
    });
    Bound::from(element)
}

/// An existing element as a view.
pub fn adopt(element: Element) -> AnyView {
    Adopted(StoredValue::new_local(element)).into_any()
}

struct Adopted(StoredValue<Element, LocalStorage>);

impl Render for Adopted {
    type State = Element;

    fn build(self) -> Element {
        self.0.get_value()
    }

    fn rebuild(self, shown: &mut Element) {
        let element = self.build();
        let _ = shown.replace_with_with_node_1(&element);
        *shown = element;
    }
}

// Leptos requires the following two traits of every view. They do nothing here, because the
// attributes are set through `Bound` and no server renders this view.

impl AddAnyAttr for Adopted {
    type Output<A: Attribute> = Adopted;

    fn add_any_attr<A: Attribute>(self, _: A) -> Adopted {
        self
    }
}

impl RenderHtml for Adopted {
    type AsyncOutput = Adopted;
    type Owned = Adopted;

    const MIN_LENGTH: usize = 0;

    fn dry_resolve(&mut self) {}

    async fn resolve(self) -> Adopted {
        self
    }

    fn to_html_with_buf(
        self,
        _: &mut String,
        _: &mut Position,
        _: bool,
        _: bool,
        _: Vec<AnyAttribute>,
    ) {
    }

    fn hydrate<const FROM_SERVER: bool>(self, _: &Cursor, _: &PositionState) -> Element {
        self.build()
    }

    fn into_owned(self) -> Adopted {
        self
    }
}
