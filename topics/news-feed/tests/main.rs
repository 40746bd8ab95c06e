//! The test suite that all topics share, and this topic's own tests. A run is given as a link, with
//! its settings and its actions (`do=0s:post(author)`).
#![cfg(test)]

mod recorded;
mod recorded_searches;

use explainer::{Actions, SettingsSchema, Simulation};
use news_feed::REGISTRATION;
use news_feed::model::Start;
use news_feed::picture::plan::ESTIMATE;
use news_feed::settings::{Action, Design, Settings};
use news_feed::world::{PAGE, World};
use testkit::facts::RunFacts;

testkit::suite!(
    walk_steps: 120,
    must_hold: must_hold,
    features: [agreement, recordings, script, summary]
);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    match check {
        "equal" if facts.is("stale", &["keep"]) => !facts.did(&["delete", "unfollow"]),
        "equal" => facts.is("stale", &["filter"]) || !facts.did(&["unfollow"]),
        "own" => facts.is("own", &["on"]),
        "once" => facts.is("paging", &["cursor"]),
        _ => false,
    }
}

#[test]
fn the_estimate_is_up_to_date() {
    testkit::files::assert_approved(
        &news_feed::REGISTRATION,
        "src/estimate.results",
        &ESTIMATE.compute().unwrap(),
        "estimate",
    );
}

#[test]
fn a_fan_out_takes_its_jobs_divided_by_the_workers() {
    // A post travels for 0.5 s. Then 3 workers take 0.5 s for each job: 12 for the author's
    // followers, after 900 for the celebrity's if that post is copied.
    assert_eq!(runs::value_of("news-feed?do=0s:post(author)", "delay"), 0.5 + 12.0 / 3.0 * 0.5);
    assert_eq!(
        runs::value_of("news-feed?do=0s:post(celebrity);0s:post(author)", "delay"),
        0.5 + 912.0 / 3.0 * 0.5
    );
    assert_eq!(
        runs::value_of("news-feed?fanout=mixed&do=0s:post(celebrity);0s:post(author)", "delay"),
        2.5
    );
}

#[test]
fn the_curves_of_the_threshold_are_what_a_full_run_measures() {
    for threshold in [1, 12, 30, 100, 500, 5_000] {
        let settings = Settings { design: Design::Mixed, threshold, ..Settings::new() };
        let mut world = World::new(&settings, 7, &Default::default());
        let cost = world.tail.cost(threshold, settings.workers);

        let lists =
            (0..settings.users).map(|user| world.service.page(user, Start::Offset(0), PAGE).lists);
        let mean = lists.sum::<usize>() as f64 / f64::from(settings.users);
        assert!((mean - cost.lists).abs() < 1e-9, "{mean} against {} at {threshold}", cost.lists);

        let copied = (0..settings.users).filter(|account| world.service.is_copied(*account));
        let largest = copied.max_by_key(|account| world.followers(*account)).unwrap();
        world.post(0, largest, explainer::Tone::Plain).unwrap();
        world.advance(world.idle_from());
        assert_eq!(world.last_post(largest).unwrap().took, Some(cost.longest_fan_out));
    }
}

#[test]
fn every_feed_ends_up_equal_to_the_plain_query() {
    use news_feed::people::Role::{Author, Celebrity, Friend};
    for design in [Design::Write, Design::Read, Design::Mixed] {
        let settings =
            Settings { design, has_traffic: true, cached_percent: 40, ..Settings::new() };
        let mut world = World::new(&settings, 3, &Default::default());
        let actions = [
            Action::Post(Celebrity),
            Action::Delete(Friend),
            Action::Unfollow(Author),
            Action::Visit(2),
        ];
        for (second, action) in (1..).zip(&actions) {
            world.advance(second * sim::SECOND);
            world.act(second * sim::SECOND, action).unwrap();
        }

        world.advance(sim::time::MAX);
        assert_eq!(world.open_jobs, 0);
        assert_eq!((0..settings.users).find(|user| world.wrong_post(*user).is_some()), None);
    }
}

#[test]
fn following_again_brings_the_earlier_posts_back() {
    let link =
        "news-feed?stale=remove&do=0s:unfollow(author);1s:post(author);5s:follow(author);6s:read";
    assert!(runs::broken(link).is_empty());
    assert_eq!(runs::value_of(link, "lists"), 1.0);
}

#[test]
fn the_questions_about_graph_queries_state_the_facts_of_their_runs() {
    assert_eq!(runs::value_of("news-feed?show=graph&do=0s:pick(75)", "distance"), 6.0);
    assert_eq!(
        runs::value_of("news-feed?show=graph&ends=both&store=table&do=0s:pick(75)", "friend-lists"),
        21.0
    );
    let lists = |query| {
        runs::value_of(
            &format!("news-feed?show=graph&query={query}&do=0s:pick(21)"),
            "friend-lists",
        )
    };

    // Person 21 has 6 friends, and 15 more people are two hops away.
    assert_eq!([lists("suggest"), lists("circle")], [1.0 + 6.0, 1.0 + 6.0 + 15.0]);
}

#[test]
fn a_new_search_replaces_one_that_is_under_way() {
    let lists =
        |actions| runs::value_of(&format!("news-feed?show=graph&do={actions}"), "friend-lists");
    assert_eq!(lists("0s:pick(75);2s:pick(23)"), lists("0s:pick(23)"));
}

#[test]
fn an_action_gets_a_caption_amid_traffic_and_is_possible_after_it() {
    let texts = testkit::runs::texts(
        &news_feed::REGISTRATION,
        "news-feed?traffic=on&do=2.9s:unfollow(author)&t=3.9",
    );
    assert!(texts.join(" ").contains("The reader unfollows"), "{texts:?}");
    assert_eq!(runs::run("news-feed?traffic=on&do=599s:post(author)").act("read"), Ok(()));
}
