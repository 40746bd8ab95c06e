//! The one sentence that says what matters now.

use crate::model::{Data, Record, Source, Stale};
use crate::settings::{Action, Routing};
use crate::words::outcome;
use crate::world::{Gives, STUBBORN_TTL, Server, World};
use sim::{Micros, SECOND};
use sketch::Text;

/// The note on the latest action, unless that is a lookup.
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

pub fn of_lookup(world: &World, now: u32) -> Option<&'static str> {
    let Some(walk) = &world.walk else {
        return Some("The resolver knows only the root.");
    };
    let latest = walk.exchanges.iter().rev().find_map(|exchange| exchange.reply.as_ref());
    let is_outdated = |data: &Data| match data {
        Data::Address(address) => {
            world.authority.server_at(address).is_some_and(|it| !world.authority.hands_out(it))
        }
        _ => world.authority.exists,
    };
    let is_cached = |record: &Record| {
        let mut entries = world.resolver.cache.entries().iter();
        entries.any(|entry| {
            entry.name == record.name && entry.data == record.data && entry.is_fresh(now)
        })
    };
    let has_expired =
        walk.answer.as_ref().is_some_and(|(answer, _)| !answer.chain.iter().all(is_cached));
    let answer = walk.answer.as_ref().map(|(answer, _)| (answer.source, answer.outcome()));
    let words = match (answer, latest.map(|reply| reply.as_ref().map(|record| &record.data))) {
        (Some((Source::Stale, _)), Some(None)) => "An expired address is better than none.",
        (Some((Source::Stale, _)), _) => "It answered first, and asked afterwards.",
        (Some((_, None)), _) => "No fresh entry, and nobody to ask.",
        _ if has_expired => match world.settings.stale_policy() {
            Stale::Never => "The next lookup must ask again.",
            _ => "The entry has expired, but is still there.",
        },
        (Some((Source::Cache, Some(data))), _) if is_outdated(data) => {
            "The cache still gives the old answer."
        }
        (Some((Source::Cache, _)), _) => "The cache answers, and its clock runs on.",
        (_, Some(Some(Data::Missing))) => "“No such name” is cached, too.",
        (_, Some(Some(Data::Address(_)))) => "The answer is cached for its TTL.",
        (_, Some(Some(Data::Alias(_)))) => "An alias is no address: the search goes on.",
        (_, Some(Some(Data::NameServers))) => "A referral says whom to ask next.",
        (None, None) if walk.exchanges.is_empty() => "The client asks its resolver.",
        (None, None) => "No fresh answer: the resolver has to ask.",
        _ => return None,
    };
    Some(words)
}

/// The overview does not draw the client, so its note tells the client's lookup.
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
    let wrong = fleet.count(|member| world.is_wrong(member));
    if authority.is_down() {
        return match (fleet.giving(Gives::Failure), fleet.count(|member| member.is_stale)) {
            (0, 0) => "The name servers are down, and every timer is still running.",
            (0, _) => "Where an entry has expired, the resolver gives a stale answer.",
            _ => "Where an entry has expired, the resolver has no address to give.",
        }
        .into();
    }
    match world.change {
        Some(change) if wrong > 0 => {
            let since = at.saturating_sub(change.at) / SECOND;
            let is_dead_end =
                |server| authority.host(server).is_down && authority.hands_out(server);
            match Server::BOTH.into_iter().any(is_dead_end) {
                true => format!(
                    "{since} s after the {}, the record still names a dead server.",
                    change.noun
                ),
                false if fleet.count(|it| world.is_wrong(it) && it.is_stubborn) == wrong => {
                    format!(
                        "These resolvers ignore the TTL, and keep an answer for {STUBBORN_TTL} s."
                    )
                }
                false => {
                    format!("{since} s after the {}, the old answer is still in use.", change.noun)
                }
            }
        }
        Some(change) => match change.took {
            Some(took) => {
                format!(
                    "The last wrong answer came {} s after the {}.",
                    (took + SECOND / 2) / SECOND,
                    change.noun
                )
            }
            None => "No resolver has a wrong answer.".into(),
        },
        None => match world.settings.routing {
            _ if !authority.exists => "Each resolver remembers that the name does not exist.",
            Routing::Weighted => {
                "The name servers draw a server for each resolver, not for each client."
            }
            Routing::Geo if world.settings.sends_subnet => {
                "With the subnet, even distant resolvers (dots) get the client’s near server."
            }
            Routing::Geo => "A dot marks a resolver that stands on the other continent.",
            Routing::Simple | Routing::Failover => {
                "Each resolver asks again when its entry expires."
            }
        }
        .into(),
    }
}
