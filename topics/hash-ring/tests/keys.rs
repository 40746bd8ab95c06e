//! Tests of the generated keys.

use hash_ring::keys::*;

#[test]
fn no_two_keys_are_the_same() {
    for n in [10, 1_000, 20_000] {
        let keys = generate_keys(n, 7);
        let distinct: std::collections::BTreeSet<&[u8]> = keys.iter().collect();
        assert_eq!(distinct.len(), n as usize);
    }
}
