use crate::{Look, Place, Sketch, Text, Track};
use draw::scene::Token;
use explainer::View;

#[test]
fn draws_three_servers_with_their_names() {
    let mut sketch = Sketch::new(&View::sized(400.0, 200.0));
    let servers = [("Leader", Look::Solid(Token::Green)), ("B", Look::Plain), ("C", Look::Down)];

    let columns = sketch.stage().grid(servers.len(), 1, sketch.space.large);
    for (column, (name, look)) in columns.cells().zip(servers) {
        let [rack, caption] = column.rows(sketch.space.small, [Track::rest(), sketch.lines(1)]);
        sketch.server(rack.fitted(0.75), look);
        sketch.label(Text::name(name), Place::inside(caption));
    }

    // The labels are placed only now, when all shapes are known.
    let scene = sketch.finish();
    assert_eq!(scene.left_out().count(), 0);
    assert_eq!(draw::legible::first_overlap(&scene), None);
}
