use crate::scene::{Hit, Scene, Shape, Token};
use crate::svg::svg;
use crate::theme::Theme;
use std::rc::Rc;

#[test]
fn draws_a_server_that_reacts_to_the_pointer() {
    let fill = Some(Token::Blue.into());
    let server = Shape::Circle { x: 50.0, y: 30.0, r: 10.0, fill, stroke: None };
    let hit = Rc::new(Hit { subject: None, label: "Server 1".into(), act: None });

    let mut scene = Scene { width: 100.0, height: 60.0, ..Scene::default() };
    scene.live.add_hit(server, &hit);

    // The same data answers where the pointer is, and becomes a file.
    assert_eq!(scene.hit(55.0, 30.0, 0.0), Some(&hit));
    assert_eq!(scene.hit(90.0, 30.0, 0.0), None);
    let file = svg(&scene, Theme::Light, "One server");
    assert!(file.contains(r##"<circle cx="50" cy="30" r="10" fill="#0072b2"/>"##));
}
