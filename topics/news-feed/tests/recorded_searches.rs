//! Graph queries against the answers of NetworkX.

use super::recorded::graph_of;
use super::runs;
use news_feed::model::{Batching, Ends, Graph, Placement, Search, User, lists_read};
use testkit::{Json, Value};

fn compare_paths(graph: &Graph, recorded: &Value) {
    let search = |ends| Search::between(graph, recorded.u32("start"), recorded.u32("target"), ends);
    let both = search(Ends::Both);
    let path = recorded.list_of::<User>("path");
    assert_eq!(both.path, path, "{recorded}");

    // NetworkX stops in the middle of the last hop, which the model reads whole.
    let read: Vec<_> = lists_read(&both.levels).map(|(_, user)| user).collect();
    let expected = recorded.list_of::<User>("read");
    assert!(read.starts_with(&expected), "{read:?} against {recorded}");
    assert!(
        read.len() - expected.len() < both.levels.last().map_or(1, |level| level.read.len()),
        "{recorded}"
    );

    let one = search(Ends::One);
    assert_eq!(
        (one.path.len(), one.path.first(), one.path.last()),
        (path.len(), path.first(), path.last())
    );
    assert!(one.path.windows(2).all(|step| graph.follows(step[0]).contains(&step[1])));

    // From one end, all layers before the target's are read, or all of them if there is no path.
    let distance = path.len().checked_sub(1).unwrap_or(usize::MAX);
    let nearer = recorded.list("layers").iter().take(distance);
    assert_eq!(
        lists_read(&one.levels).count(),
        nearer.map(|layer| layer.items().len()).sum::<usize>()
    );
}

fn compare_hops(graph: &Graph, placement: &Placement, recorded: &Value) {
    let levels = Search::around(graph, recorded.u32("start"), usize::MAX).levels;
    assert_eq!(levels.len(), recorded.list("layers").len());
    for (hop, level) in levels.iter().enumerate() {
        let layer = recorded["layers"].list_of::<User>(hop);
        let shards = recorded["shards_of_layers"].usize(hop);
        for (batching, expected) in [(Batching::PerList, layer.len()), (Batching::PerShard, shards)]
        {
            let requests = placement.requests(level, batching);
            assert_eq!(requests.len(), expected, "{recorded}");
            let mut asked: Vec<_> =
                requests.into_iter().flat_map(|request| request.users).collect();
            asked.sort();
            assert_eq!(asked, layer);
        }
    }

    let mut second = levels.get(1).map_or(Vec::new(), |level| level.found.clone());
    second.sort_by_key(|found| found.user);
    assert_eq!(
        second.iter().map(|found| found.mentions).collect::<Vec<_>>(),
        recorded.list_of::<u32>("mutual")
    );
}

#[test]
fn searches_give_the_recorded_answers() {
    let mut count = 0;
    for case in runs::vectors("networkx_searches").iter() {
        let graph = graph_of(case);
        let placement = Placement(case.list_of("shards"));
        assert_eq!(placement.crossing(&graph), case.usize("crossing"));
        for recorded in case.list("searches") {
            compare_paths(&graph, recorded);
            compare_hops(&graph, &placement, recorded);
            count += 1;
        }
    }

    runs::agrees(
        "searches of a graph: NetworkX 3.6, on shortest paths from one end and from both, the \
         lists read, mutual friends, and edges across shards; NetworkX stops within the last hop, \
         and index lookups are left out",
        count,
    );
}
