//! Tests of how captions quote a text.

use crdt::model::sequence::Sequence;
use crdt::replica::Replica;
use crdt::words::*;

#[test]
fn a_long_text_is_quoted_where_it_has_changed() {
    let quote = |before, now| reading_at_change(before, &Replica::Sequence(Sequence::new(now)));
    let alphabet = "abcdefghijklmnopqrstuvwxyz";
    assert_eq!(quote("ca", "cat"), "“cat”");
    assert_eq!(quote(&alphabet[1..], alphabet), "“abcdefghijklmnopqrs…”");
    assert_eq!(quote(&alphabet[..25], alphabet), "“…hijklmnopqrstuvwxyz”");
}
