//! What the design promises, on runs that the lessons do not show.

use super::runs;
use explainer::{Actions, Percent, Seconds, SettingsSchema, Simulation};
use notifications::model::{Cap, Channel, Release};
use notifications::settings::{Action, Consent, Settings, Wait};
use notifications::world::World;
use sim::random::stream;
use sim::{SECOND, time};

#[test]
fn every_queued_message_is_counted_once_as_sent_dead_lost_or_withdrawn() {
    let actions = [
        Action::Campaign,
        Action::Code,
        Action::Likes(5),
        Action::OptOut,
        Action::OptIn,
        Action::Outage(40),
        Action::LoseAnswer,
    ];
    for seed in 0..300 {
        let mut random = stream(seed, "ends");
        let settings = Settings {
            push: random.below(2_000_000),
            sms: random.below(20_000),
            mail: random.below(3),
            codes: Channel::EACH[random.below(3) as usize],
            has_priority: random.below(2) == 0,
            pace: Percent((random.below(2) * (2 + random.below(99))).into()),
            workers: 1 + random.below(16),
            call: Seconds((1 + random.below(8)).into()),
            scale: random.below(3),
            timeouts: Percent(random.below(51).into()),
            retries: random.below(4),
            wait: [Wait::None, Wait::Jitter][random.below(2) as usize],
            consent: [Consent::Queued, Consent::Sent][random.below(2) as usize],
            dead: Percent(random.below(81).into()),
            prunes: true,
            ..Settings::new()
        };

        let mut world = World::new(&settings, seed, &Default::default());
        world.act(0, &Action::Campaign).unwrap();
        for at in (1..30).map(|step| step * 9 * SECOND) {
            world.advance(at);
            // Some actions are impossible at the moment, and are refused.
            world.act(at, &actions[random.below(actions.len() as u32) as usize]).ok();
        }

        world.advance(time::MAX);
        assert!(!world.is_sending_campaign() && world.agenda.count() == 0, "{settings:?}");
        for tally in world.lanes().map(|lane| lane.tally) {
            assert_eq!(
                tally.queued,
                tally.sent + tally.dead + tally.lost + tally.withdrawn,
                "{settings:?}"
            );
        }
    }
}

#[test]
fn priority_and_a_pacer_deliver_a_login_code_within_six_seconds() {
    for (channel, workers) in
        Channel::EACH.into_iter().flat_map(|channel| [1, 2, 16].map(|workers| (channel, workers)))
    {
        let settings = Settings {
            sms: 20_000,
            mail: 200_000,
            codes: channel,
            workers,
            has_priority: true,
            pace: Percent(80),
            ..Settings::new()
        };

        let mut world = World::new(&settings, 1, &Default::default());
        world.act(0, &Action::Campaign).unwrap();
        // Every 6.1 s, so that the codes fall at different points of the workers' calls.
        for at in (0..30).map(|step| step * 6_100_000) {
            world.advance(at);
            world.act(at, &Action::Code).unwrap();
            world.advance(at + 6 * SECOND);
            assert!(world.code.unwrap().arrived.is_some(), "{at}: {settings:?}");
        }
    }
}

#[test]
fn digests_cover_every_like_without_exceeding_the_cap() {
    let mut random = stream(1, "likes");
    let mut cap = Cap::new(3, true);
    let mut sends = Vec::new();
    let mut announced = 0;
    let mut now = 0;
    for _ in 0..500 {
        now += random.exponential(5 * SECOND);
        if let Release::Send(likes) = cap.submit(now, 1) {
            sends.push(now);
            announced += likes;
        }
    }

    assert_eq!(announced + cap.held(), 500);
    assert!(sends.len() > 50);
    // With a cap of three, no four notifications fall within one minute.
    assert!(sends.windows(4).all(|four| four[3] - four[0] >= 60 * SECOND));
}

#[test]
fn the_app_cannot_drop_a_duplicate_sms() {
    // A lost answer makes the worker send the code twice. By push, no check is violated. By SMS,
    // the check that nobody sees a message twice is.
    assert_eq!(
        runs::broken("notifications?push=0&dedup=on&do=0s:lose-answer;1s:code&t=30"),
        [""; 0]
    );
    assert_eq!(
        runs::broken("notifications?push=0&codes=sms&dedup=on&do=0s:lose-answer;1s:code&t=30"),
        ["once"]
    );
}

#[test]
fn an_outage_holds_up_only_its_own_channel() {
    // The SMS provider is down for 200 s, yet the million pushes have all been sent after 110 s.
    let link = "notifications?push=1000000&sms=10000&codes=sms&retries=6&do=0s:outage(200);0s:\
                campaign&t=110";
    assert_eq!(runs::value_of(link, "sent"), 1_000_000.0);
}
