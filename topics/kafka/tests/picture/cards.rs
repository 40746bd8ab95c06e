//! Tests of the picture that draws partitions as cards.

use crate::picture::world;
use explainer::View;
use kafka::picture::Picture;
use kafka::settings::Action;

#[test]
fn the_cards_that_change_hands_are_those_that_the_rebalance_counts() {
    let view = View::sized(800.0, 500.0);
    for assignor in ["range", "roundrobin", "sticky", "cooperative-sticky", "uniform"] {
        for action in [Action::Join, Action::Leave(1)] {
            let world =
                world(&[("assignor", assignor), ("consumers", "4")], &[(2.0, action)], 15.0);
            let picture = Picture::new(&world, world.now, &view);
            let moved = world
                .partitions()
                .filter(|partition| picture.owner_before(*partition) != partition.holder().owner());
            assert_eq!(
                Some(moved.count() as u32),
                world.observer.rebalances.last().map(|rebalance| rebalance.moved),
                "{assignor}"
            );
        }
    }
}
