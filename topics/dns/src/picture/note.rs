//! Chooses the picture's one sentence of explanation. It is about the latest action, the client's
//! lookup (the `Walk`), or the many other resolvers (the `Fleet`).

use crate::model::{Answer, Data, Record, Source, Stale};
use crate::settings::{Action, Routing};
use crate::words::outcome;
use crate::world::{Change, Gives, STUBBORN_TTL, Server, World};
use sim::{Micros, SECOND};
use sketch::Text;

/// The note on the latest action, unless the action is a lookup.
pub fn of_action(world: &World, at: Micros, shows_fleet: bool) -> Option<Text> {
    let (action, index) = world.latest_action?;
    let event = world.events.get(index)?;
    let result = match action {
        Action::Ask(_) => return None,
        Action::Move | Action::Create | Action::Crash(_)
            if shows_fleet && world.change.is_some() =>
        {
            of_fleet(world, at)
        }
        _ => event.text.clone(),
    };
    Some(
        Text::note(&format!("{}. {result}", event.head)).or(&format!("{}.", event.head)).optional(),
    )
}

/// The note on the client's lookup: on its answer, or else on the latest reply of a name server.
pub fn of_lookup(world: &World, now: u32) -> Option<&'static str> {
    let Some(walk) = &world.walk else {
        return Some("The resolver knows only the root.");
    };
    let latest_reply = walk.exchanges.iter().rev().find_map(|exchange| exchange.reply.as_ref());
    let has_server_failed = latest_reply == Some(&None);
    if let Some((answer, _)) = &walk.answer
        && let Some(note) = of_answer(world, answer, has_server_failed, now)
    {
        return Some(note);
    }

    match latest_reply {
        Some(Some(record)) => Some(match record.data {
            Data::Missing => "“No such name” is cached, too.",
            Data::Address(_) => "The answer is cached for its TTL.",
            Data::Alias(_) => "An alias is no address: the search goes on.",
            Data::NameServers => "A referral says whom to ask next.",
        }),
        None if walk.answer.is_none() => Some(if walk.exchanges.is_empty() {
            "The client asks its resolver."
        } else {
            "No fresh answer: the resolver has to ask."
        }),
        _ => None,
    }
}

/// The note on an answer, unless it has just come from the name servers.
fn of_answer(
    world: &World,
    answer: &Answer,
    has_server_failed: bool,
    now: u32,
) -> Option<&'static str> {
    if answer.source == Source::Stale {
        return Some(if has_server_failed {
            "An expired address is better than none."
        } else {
            "It answered first, and asked afterwards."
        });
    }
    let Some(outcome) = answer.outcome() else {
        return Some("No fresh entry, and nobody to ask.");
    };

    let is_cached = |record: &Record| {
        let mut entries = world.resolver.cache.entries().iter();
        entries.any(|entry| {
            entry.name == record.name && entry.data == record.data && entry.is_fresh(now)
        })
    };
    if !answer.chain.iter().all(is_cached) {
        return Some(match world.settings.stale_policy() {
            Stale::Never => "The next lookup must ask again.",
            _ => "The entry has expired, but is still there.",
        });
    }
    if answer.source != Source::Cache {
        return None;
    }

    let authority = &world.authority;
    let is_outdated = match outcome {
        Data::Address(address) => {
            authority.server_at(address).is_some_and(|server| !authority.hands_out(server))
        }
        _ => authority.exists,
    };
    Some(if is_outdated {
        "The cache still gives the old answer."
    } else {
        "The cache answers, and its clock runs on."
    })
}

/// The overview does not draw the client, so its note reports the client's lookup.
pub fn of_overview(world: &World, at: Micros) -> Text {
    let fleet = of_fleet(world, at);
    let (Some((Action::Ask(_), _)), Some(walk)) = (world.latest_action, &world.walk) else {
        return Text::note(&fleet);
    };
    let lookup = match walk.delivered() {
        Some(answer) => format!("One client got {}.", outcome(answer)),
        None => format!("One client looks up {}.", walk.name),
    };
    Text::note(&format!("{lookup} {fleet}")).or(&lookup).or(&fleet)
}

fn of_fleet(world: &World, at: Micros) -> String {
    let World { fleet, authority, .. } = world;

    if authority.is_down() {
        return match (fleet.giving(Gives::Failure), fleet.count(|member| member.is_stale)) {
            (0, 0) => "The name servers are down, and every timer is still running.",
            (0, _) => "Where an entry has expired, the resolver gives a stale answer.",
            _ => "Where an entry has expired, the resolver has no address to give.",
        }
        .into();
    }
    if let Some(change) = world.change {
        return of_change(world, change, at);
    }
    if !authority.exists {
        return "Each resolver remembers that the name does not exist.".into();
    }

    match world.settings.routing {
        Routing::Weighted => {
            "The name servers draw a server for each resolver, not for each client."
        }
        Routing::Geo if world.settings.sends_subnet => {
            "With the subnet, even distant resolvers (dots) get the client’s near server."
        }
        Routing::Geo => "A dot marks a resolver that stands on the other continent.",
        Routing::Simple | Routing::Failover => "Each resolver asks again when its entry expires.",
    }
    .into()
}

/// How far the resolvers have followed a change of the record, or a crash.
fn of_change(world: &World, change: Change, at: Micros) -> String {
    let World { fleet, authority, .. } = world;
    let noun = change.noun;
    let wrong = fleet.count(|member| world.is_wrong(member));
    if wrong == 0 {
        let Some(took) = change.took else { return "No resolver has a wrong answer.".into() };
        let seconds = (took + SECOND / 2) / SECOND;
        return format!("The last wrong answer came {seconds} s after the {noun}.");
    }

    let since = at.saturating_sub(change.at) / SECOND;
    let is_dead_end = |server| authority.host(server).is_down && authority.hands_out(server);
    let stubborn = fleet.count(|member| world.is_wrong(member) && member.is_stubborn);
    if Server::BOTH.into_iter().any(is_dead_end) {
        format!("{since} s after the {noun}, the record still names a dead server.")
    } else if stubborn == wrong {
        format!("These resolvers ignore the TTL, and keep an answer for {STUBBORN_TTL} s.")
    } else {
        format!("{since} s after the {noun}, the old answer is still in use.")
    }
}
