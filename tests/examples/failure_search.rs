use failure_search::Search;

#[test]
fn the_search_breaks_a_guarantee_of_small_quorums() {
    let (link, _) = link::parse("#/quorum?n=3&w=1&r=1");
    let (run, _) = (quorum::ENTRY.open)(&link);
    let planner = quorum::REGISTRATION.faults.expect("quorum declares its faults");

    let mut search = Search::new(&run.version(), planner, None);
    search.find_counterexamples();

    // A counterexample is an ordinary link, whose run breaks the check.
    let report = search.report();
    let broken = report.findings.iter().find(|finding| finding.counterexample.is_some()).unwrap();
    let (replay, _) = (quorum::ENTRY.open)(&broken.counterexample.as_ref().unwrap().link);
    let check = replay.checks().into_iter().find(|check| check.key == broken.check).unwrap();
    assert_ne!(check.verdict, explainer::Verdict::Holds);
}
