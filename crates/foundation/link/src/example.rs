use crate::{parse, write};
use sim::SECOND;

#[test]
fn reads_and_writes_a_link() {
    let (mut link, complaints) = parse("#/hash-ring?servers=5&seed=dog&do=2s:add");

    // The invalid seed is reported, and everything else still applies.
    assert_eq!(complaints[0].part, "seed=dog");
    assert_eq!(link.slug, "hash-ring");
    assert_eq!(link.parts, [("servers".to_string(), "5".to_string())]);
    assert_eq!(link.actions, [(2 * SECOND, "add".to_string())]);

    link.at = Some(3 * SECOND);
    assert_eq!(write(&link), "#/hash-ring?v=1&servers=5&do=2s:add&t=3");
}
