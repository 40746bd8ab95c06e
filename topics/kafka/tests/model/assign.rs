//! Tests of the names of the assignors.

use kafka::model::assign::*;

#[test]
fn each_assignor_is_found_by_its_exact_name() {
    for assignor in Assignor::ALL {
        assert_eq!(Assignor::by_word(assignor.word()), Some(assignor));
    }
    assert_eq!(Assignor::by_word("Range"), None);
}
