//! Tests a topic that is edited through a form, such as the system design editor. It sends random
//! commands, some with nonsense for a value. After each, the link must reproduce the run; at the
//! end, Undo must lead back to the start.

use crate::tier;
use explainer::form::Command;
use explainer::{Parts, Player, Registration, View};
use link::Link;
use sim::random::{Stream, stream};

const WALKS: u64 = 3;
const COMMANDS: u64 = 30;
const NONSENSE: [&str; 10] = [
    "",
    " ",
    "0",
    "-1",
    "1e999",
    "99999999999999999999",
    "a b\nc # d",
    "<b>é🙂</b>&x=%",
    "NaN",
    "1,5",
];

fn pick<T: Clone>(random: &mut Stream, all: &[T]) -> Option<T> {
    all.get(random.below(all.len().max(1) as u32) as usize).cloned()
}

pub fn any_sequence_of_commands_survives_its_link_and_can_be_undone(topic: &Registration) {
    for seed in tier::sample(0..WALKS) {
        let (mut player, _) =
            (topic.entry.open)(&Link { slug: topic.entry.meta.slug.into(), ..Link::default() });
        let mut random = stream(seed, "commands");
        let first = player.link().parts;
        let mut earlier = Vec::new();
        for step in 0..COMMANDS {
            let form = player.form().expect("a form");
            let mut command =
                pick(&mut random, &form.commands()).expect("a form that offers something");
            // Commands carry the wall-clock time, in seconds since 1970.
            command.clock_s = 1_800_000_000 + 70 * step;
            if random.below(4) == 0 {
                command.value = pick(&mut random, &NONSENSE).unwrap_or_default().into();
            }
            let version = player.version();
            let before = player.link();
            carry_out(topic, &mut *player, &command);
            if !player.version().is_same(&version) {
                earlier.push((version, before));
            }
            if random.below(3) == 0 {
                player.set_follow(pick(&mut random, &player.followable()));
            }
        }
        assert!(player.command(&Command::new("no/such/command", "")).is_err());
        for (version, before) in earlier.into_iter().rev() {
            player.begin_restore(&version, player.now());
            while player.work() {}
            let restored = player.link();
            assert_eq!(
                (restored.parts, restored.actions),
                (before.parts, before.actions),
                "Undo restores another run"
            );
        }
        assert_eq!(player.link().parts, first, "Undo does not lead back to the start");
    }
}

fn carry_out(topic: &Registration, player: &mut dyn Player, command: &Command) {
    let before = player.link();
    if let Err(why) = player.command(command) {
        assert!(
            !why.is_empty() && player.link() == before,
            "{command:?} is refused, but changes the run"
        );
        return;
    }
    player.refine();
    for (width, height) in [(802.0, 500.0), (390.0, 300.0)] {
        player.scene(&View { parts: Parts::ALL, ..View::sized(width, height) });
    }
    let fragment = link::write(&player.link());
    let (link, mut complaints) = link::parse(&fragment);
    let (again, more) = (topic.entry.open)(&link);
    complaints.extend(more);
    assert!(complaints.is_empty(), "after {command:?}, {fragment} opens with {complaints:?}");
    assert_eq!(again.digest(), player.digest(), "after {command:?}, {fragment} opens another run");
}
