use questions::{Plan, Scale};

#[test]
fn a_chart_is_simulated_at_each_stop_of_its_setting() {
    let topic = &hash_ring::ENTRY;
    let question = &questions::of(topic)[0];
    let setting = question.charted_settings().next().unwrap();
    let (run, _) = (topic.open)(&question.run);

    let scale = Scale::of(question, setting, &*run).unwrap();
    let plan = Plan::new(question, setting, scale, &*run).unwrap();
    let chart = plan.compute(topic);

    assert_eq!(chart.series[0].cells.len(), chart.scale.stops.len());
    // The heading is the author's sentence only for a run that the question covers.
    assert_eq!(chart.heading(), setting.sentence);
}
