//! The model against theory, and against the examples and defaults in manuals.

use super::runs;
use explainer::{Actions, Percent, Seconds, SettingsSchema, Simulation};
use notifications::model::{Admission, Autoscaler, Channel, Provider};
use notifications::settings::{Action, Settings};
use notifications::world::World;
use sim::random::stream;
use sim::{Micros, SECOND, time};

fn campaign_on(channel: Channel, users: u32) -> Settings {
    let on = |other| if channel == other { users } else { 0 };
    Settings {
        push: on(Channel::Push),
        sms: on(Channel::Sms),
        mail: on(Channel::Mail),
        codes: channel,
        ..Settings::new()
    }
}

/// Runs a campaign to its end. User A asks for a login code at `code_at`, if that is given.
fn finished(mut world: World, code_at: Option<Micros>) -> World {
    world.act(0, &Action::Campaign).unwrap();
    if let Some(at) = code_at {
        world.advance(at);
        world.act(at, &Action::Code).unwrap();
    }
    world.advance(time::MAX);
    world
}

fn seconds_taken(world: &World) -> f64 {
    world.campaign.unwrap().ended.unwrap() as f64 / SECOND as f64
}

#[test]
fn a_campaign_drains_at_the_rate_of_its_narrowest_part() {
    const CASES: usize = 300;
    let mut random = stream(1, "drain");
    for _ in 0..CASES {
        let channel = Channel::EACH[random.below(3) as usize];
        let batches = 200 + random.below(400);
        let workers = 1 + random.below(16);
        let call = 1 + random.below(8);
        let pace = if random.below(2) == 0 { 0 } else { 20 + random.below(80) };

        // In batches a second. The workers' rate is Little's law.
        let of_workers = f64::from(workers) / f64::from(call);
        let of_pacer = f64::from(pace) / 100.0;
        let rate = of_workers.min(if pace > 0 { of_pacer } else { 1.0 });
        let settings = Settings {
            workers,
            call: Seconds(call.into()),
            pace: Percent(pace.into()),
            ..campaign_on(channel, batches * channel.limit())
        };

        let took = seconds_taken(&finished(World::new(&settings, 1, &Default::default()), None));
        let expected = f64::from(batches) / rate;
        // The quota of the last minute can be used at once, and the provider's minutes begin with a
        // call.
        let burst = if channel == Channel::Push { 60.0 } else { 10.0 };
        let slack = f64::from(2 * call) + 0.1 * expected;
        assert!(
            (expected - burst - f64::from(call)..=expected + slack).contains(&took),
            "{took} for {expected}: {settings:?}"
        );
    }

    runs::agrees(
        "campaigns with random settings: Little’s law and the limits, on how long each takes, \
         which may be one burst and a call shorter, or 10% and two calls longer; no real provider \
         was run",
        CASES,
    );
}

#[test]
fn duplicates_and_losses_have_their_expected_shares() {
    let mut cases = 0;
    for (timeouts, retries) in [5, 10, 30, 50]
        .into_iter()
        .flat_map(|timeouts| [0, 1, 3, 6].map(|retries| (timeouts, retries)))
    {
        const BATCHES: u32 = 2_000;
        let settings = Settings {
            timeouts: Percent(timeouts),
            retries,
            ..campaign_on(Channel::Sms, 100 * BATCHES)
        };
        let world = finished(
            World::new(&settings, timeouts + u64::from(retries), &Default::default()),
            None,
        );

        // A call times out with probability p. In half of those cases the request is lost, so the
        // provider accepts a call with probability 1 - p/2. A message is lost if all of its
        // requests are, and every accepted copy but the first is a duplicate.
        let p = timeouts as f64 / 100.0;
        let most_tries = f64::from(retries + 1);
        let mean_tries = (1.0 - libm::pow(p, most_tries)) / (1.0 - p);
        let lost = libm::pow(p / 2.0, most_tries);
        let duplicates = mean_tries * (1.0 - p / 2.0) - (1.0 - lost);

        let tally = world.lane(Channel::Sms).tally;
        for (counted, expected) in [
            (tally.lost, lost),
            (tally.duplicates, duplicates),
            (tally.given_up, libm::pow(p, most_tries)),
        ] {
            let error = (expected.abs() * (1.0 + expected) / f64::from(BATCHES)).sqrt();
            let share = counted as f64 / tally.queued as f64;
            assert!(
                (share - expected).abs() <= 4.0 * error + 1e-3,
                "{share} for {expected}: {settings:?}"
            );
        }
        cases += 1;
    }

    runs::agrees(
        "campaigns with timeouts and retries: probability theory, on the shares of duplicated, \
         lost and abandoned messages, within four standard errors plus 0.1 percentage points; no \
         real provider was run",
        cases,
    );
}

#[test]
fn batches_take_as_long_as_single_messages() {
    for (workers, pace, has_priority) in
        [(1, 0, false), (2, 0, false), (4, 0, true), (4, 80, true), (3, 50, false)]
    {
        let batched = Settings {
            workers,
            pace: Percent(pace),
            has_priority,
            ..campaign_on(Channel::Sms, 6_000)
        };

        // A worker that has a batch under way represents one worker for each of its messages.
        let single = Settings { workers: workers * Channel::Sms.limit(), ..batched.clone() };
        let run = |world: World| {
            let world = finished(world, Some(10 * SECOND));
            (seconds_taken(&world), world.code.unwrap().arrived.unwrap())
        };
        let (batched_seconds, batched_code) = run(World::new(&batched, 1, &Default::default()));
        let (single_seconds, single_code) = run(World::with_batches(&single, 1, |_| 1));

        assert!(
            (batched_seconds - single_seconds).abs() <= 2.0,
            "{batched_seconds} and {single_seconds}"
        );
        assert!(
            batched_code.abs_diff(single_code) <= 2 * SECOND,
            "{batched_code} and {single_code}"
        );
    }
}

#[test]
fn the_autoscaler_follows_the_manual_of_kubernetes() {
    let first_step = |workers, waiting| Autoscaler::new(100, 1..=1_000).decide(0, workers, waiting);
    assert_eq!(first_step(10, 2_000), 20, "twice the target doubles the workers");
    assert_eq!(first_step(10, 500), 5, "half the target halves them");
    assert_eq!(
        (first_step(10, 1_100), first_step(10, 1_101)),
        (10, 12),
        "the tolerance is a tenth"
    );
    assert_eq!(
        (first_step(2, 99_000), first_step(10, 99_000)),
        (6, 20),
        "a step adds four workers, or doubles them"
    );

    let mut autoscaler = Autoscaler::new(100, 2..=16);
    assert_eq!(autoscaler.decide(0, 10, 5_000), 16);
    let shrinks =
        (1..).map(|step| step * Autoscaler::PERIOD).find(|at| autoscaler.decide(*at, 16, 0) == 2);
    assert_eq!(shrinks, Some(300 * SECOND));
}

#[test]
fn the_providers_follow_their_manuals() {
    let mut push = Provider::new(Channel::Push);
    assert_eq!(push.admit(7 * SECOND, 600_000), Admission::Accepted(0));
    assert_eq!(
        push.admit(62 * SECOND, 1),
        Admission::Throttled(5 * SECOND),
        "minutes are not aligned to the clock"
    );
    assert_eq!(push.admit(67 * SECOND, 600_000), Admission::Accepted(0));

    let mut sms = Provider::new(Channel::Sms);
    assert_eq!(sms.admit(0, 3_600_000), Admission::Accepted(0));
    assert_eq!(sms.admit(0, 1), Admission::Accepted(36_000 * SECOND));
    assert!(matches!(sms.admit(0, 1), Admission::Throttled(_)), "the queue holds ten hours");
}
