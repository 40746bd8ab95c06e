//! Tests of whole runs, most of them given as links: settings, actions (`do=`) and a time (`t=`).

use super::runs;
use b_tree::database::Database;
use b_tree::settings::{Beside, Settings};
use b_tree::store::{Rival, Store};
use explainer::{Percent, SettingsSchema, Simulation};
use steps::World;

#[test]
fn both_trees_hold_the_same_keys_after_one_workload() {
    let settings =
        Settings { keys: 3_000, operations: 3_000, beside: Beside::Lsm, ..Settings::new() };
    let settings = Settings { reads: Percent(20), deletes: Percent(30), ..settings };
    let mut world = World::<Database>::new(&settings, 1, &Default::default());
    world.advance(world.settled());
    let Some(Store { main, rival: Some(Rival::Lsm(other)), .. }) = world.shown().store() else {
        panic!("no rival")
    };
    let mut lsm = other.lsm.clone();
    let in_lsm: Vec<_> = (0..=6_000).filter(|key| lsm.get(*key).value.is_some()).collect();
    assert_eq!(main.tree.keys_in(0..=6_000, 6_000), in_lsm);
    assert!((3_000..4_500).contains(&in_lsm.len()));
}

#[test]
fn a_workload_costs_the_same_at_either_pace() {
    for splits in ["textbook", "sqlite", "sqlite-index"] {
        for key in ["disk-reads", "disk-writes", "pages"] {
            let run = |pace| {
                format!("b-tree?splits={splits}&ops=150&reads=20&deletes=30&pace={pace}&t=1500")
            };
            assert_eq!(
                runs::value_of(&run("steps"), key),
                runs::value_of(&run("quick"), key),
                "{splits} {key}"
            );
        }
    }
}

#[test]
fn own_operations_run_on_an_empty_tree() {
    let link = "b-tree?own-ops=5.1.9.3.7.2.8.d9.g3&do=5s:range(0,100)&t=20";
    assert_eq!((runs::value_of(link, "found"), runs::value_of(link, "depth")), (6.0, 2.0));
}

#[test]
fn pages_by_key_repeat_no_row() {
    let list = |next| format!("b-tree?show=indexes&do=0s:offset(0);5s:add(3);10s:{next}&t=20");
    assert_eq!(runs::broken(&list("offset(10)")), ["no-repeats"]);
    assert!(runs::broken(&list("before(227)")).is_empty());
}

#[test]
fn sqlite_lets_a_leaf_get_emptier_than_the_textbook() {
    let deleting = |splits| {
        format!(
            "b-tree?keys=12&order=sequence&splits={splits}&do=0s:delete(2);0s:delete(4);0s:\
             delete(6);0s:delete(8)&t=20"
        )
    };
    assert_eq!(runs::broken(&deleting("sqlite")), ["half-full"]);
    assert!(runs::broken(&deleting("textbook")).is_empty());
}
