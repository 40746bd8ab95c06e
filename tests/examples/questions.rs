use questions::{Plan, Scale};

#[test]
fn a_chart_is_simulated_and_bears_out_its_authors_sentence() {
    let topic = &hash_ring::ENTRY;
    let question = &questions::of(topic)[0];
    let setting = question.charted_settings().next().unwrap();
    let (run, _) = (topic.open)(&question.run);

    let scale = Scale::of(question, setting, &*run, None).unwrap();
    let plan = Plan::new(question, setting, scale, &*run).unwrap();
    let chart = plan.compute(topic);

    assert_eq!(chart.series[0].cells.len(), chart.scale.stops.len());
    // There is a sentence only if the numbers have the shape that the author has declared.
    assert!(chart.sentence().is_some());
}
