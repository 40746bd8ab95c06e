//! Nearest neighbours against the answers of Faiss, and dragging the query.

use super::runs;
use explainer::{Drawn, Gesture, SettingsSchema, Simulation, Strokes, View};
use search::engine::Engine;
use search::model::{Probes, VectorIndex};
use search::picture::Dragging;
use search::settings::{Action, Settings, Show};
use steps::World;
use testkit::Json;

#[test]
fn neighbours_are_the_recorded_ones() {
    let mut count = 0;
    let mut inexact = 0;
    for case in runs::vectors("faiss_neighbours").iter() {
        let rows = |key: &str| {
            (0..case.list(key).len()).map(|row| case[key].list_of::<f64>(row)).collect()
        };
        let index = VectorIndex::new(rows("points"), rows("centres"));
        assert_eq!(
            index.lists.iter().map(Vec::len).collect::<Vec<_>>(),
            case.list_of::<usize>("sizes")
        );
        for asked in case.list("queries") {
            let query = asked.list_of::<f64>("query");
            let most = asked.usize("most");
            let probes = asked.usize("probes");
            let passes = |id: &u32| id.is_multiple_of(asked.u32("every"));
            let probed = index.probe(&query, most, Probes::Exactly(probes), &passes);
            let widened = index.probe(&query, most, Probes::AtLeast(probes), &passes);
            assert_eq!(
                index.exact(&query, most, &passes),
                asked.list_of::<u32>("exact"),
                "{asked}"
            );
            assert_eq!(probed.cells, asked.list_of::<u32>("cells"), "{asked}");
            assert_eq!(probed.results, asked.list_of::<u32>("probed"), "{asked}");
            assert_eq!(widened.results, asked.list_of::<u32>("widened"), "{asked}");
            if asked["probed"] != asked["exact"] {
                inexact += 1;
            }
            count += 1;
        }

        for (ours, theirs) in
            index.recentred().centres.concat().iter().zip(case.list_of::<f64>("moved"))
        {
            assert!((ours - theirs).abs() < 0.002, "a centre has {ours} instead of {theirs}");
        }
    }

    assert!(inexact > count / 10, "too few of the recorded searches miss a neighbour");
    runs::agrees(
        "searches for neighbours: Faiss 1.16, in 2 to 24 dimensions, on exact results and on the \
         cells and results of IVF, with and without a filter; equal distances are left out",
        count,
    );
}

#[test]
fn the_query_is_dragged_only_on_a_map_and_stays_on_it() {
    let world =
        |show| World::<Engine>::new(&Settings { show, ..Settings::new() }, 1, &Default::default());
    let view = View::sized(800.0, 500.0);
    let middle = (400.0, 250.0);
    assert_eq!(Dragging.gesture(&world(Show::Documents), 0, &view, middle), None);
    assert_eq!(Dragging.gesture(&world(Show::Cells), 0, &view, middle), Some(Gesture::Drag));
    for (to, action) in
        [((400.0, -9.0), Action::Near(100, 100)), ((900.0, 900.0), Action::Near(200, 0))]
    {
        assert_eq!(
            Dragging.stroke(&world(Show::Cells), 0, &view, middle, to),
            Ok(Drawn::Act(action))
        );
    }
}
