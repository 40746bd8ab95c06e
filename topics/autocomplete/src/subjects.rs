//! Names and descriptions of the objects in the picture, for tooltips and screen readers.

use crate::model::Contents;
use crate::service::Stage;
use crate::{Settings, World};
use draw::scene::Subject;
use explainer::words::count;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Box = "box",
        Node = "node",
        Shard = "shard",
    }
}

pub const SEARCH_BOX: Subject = SubjectKind::Box.subject(1);

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let mut all = vec![SEARCH_BOX];
        match &self.shown().stage {
            Stage::Trie | Stage::Log(_) => all.push(node(crate::model::ROOT)),
            Stage::Shards(sharding) => all.extend((0..sharding.loads.len()).map(shard)),
            Stage::Network(_) | Stage::Table => {}
        }
        all
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let service = self.shown();
        if subject == SEARCH_BOX {
            let state = format!("holds “{}”", service.text);
            return Some(SubjectInfo { name: "The search box".into(), state });
        }

        let trie = &service.trie;
        let id = subject.id;
        let (name, state) = match (SubjectKind::of(subject), &service.stage) {
            (Some(SubjectKind::Node), Stage::Trie | Stage::Log(_)) => {
                let queries = trie.nodes().get(id as usize)?.queries.len();
                let mut state = format!("queries with this prefix: {queries}");
                if trie.design.has_lists {
                    let texts: Vec<_> =
                        trie.list(id).iter().map(|query| trie.text(*query)).collect();
                    state += "; its list: ";
                    state += &texts.join(", ");
                }
                let name = if id == crate::model::ROOT {
                    "The root".into()
                } else {
                    format!("Node “{}”", trie.prefix(id))
                };
                (name, state)
            }
            (Some(SubjectKind::Shard), Stage::Shards(sharding)) => {
                let index = (id as usize).checked_sub(1)?;
                let state = match &sharding.shards.contents {
                    Contents::Tries(tries) => {
                        format!(
                            "has a trie of {}",
                            count(tries.get(index)?.nodes().len() - 1, "node")
                        )
                    }
                    Contents::Lists { nodes_by_shard, .. } => {
                        format!("has {}", count(nodes_by_shard.get(index)?.len(), "list"))
                    }
                };
                (format!("Shard {id}"), state)
            }
            _ => return None,
        };
        Some(SubjectInfo { name, state })
    }

    fn describe(&self, _at: Micros) -> String {
        let moment = &self.moment();
        let service = moment.after;
        let stage = match &service.stage {
            Stage::Trie => {
                format!("The lookup has visited {}.", count(moment.cost().visited as usize, "node"))
            }
            Stage::Table => {
                format!("The scan has read {}.", count(moment.cost().visited as usize, "row"))
            }
            Stage::Log(log) => {
                format!(
                    "The log shows {} of searches for “{}”.",
                    count(log.days.len(), "day"),
                    log.trend
                )
            }
            Stage::Shards(sharding) if sharding.is_replayed => {
                format!("Shard {} gets the most keystrokes.", sharding.busiest().0 + 1)
            }
            Stage::Shards(sharding) => {
                format!("The queries lie on {}.", count(sharding.loads.len(), "shard"))
            }
            Stage::Network(network) => {
                format!(
                    "The browser has sent {}.",
                    count(network.client.requests_sent as usize, "request")
                )
            }
        };
        let texts: Vec<_> = service
            .suggestions
            .iter()
            .flatten()
            .map(|suggestion| suggestion.text.as_str())
            .collect();
        let list = if texts.is_empty() { "nothing".into() } else { texts.join(", ") };
        format!("A search box holds “{}”, and suggests {list}. {stage}", service.text)
    }
}

pub fn node(id: u32) -> Subject {
    SubjectKind::Node.subject(id)
}

pub fn shard(index: usize) -> Subject {
    SubjectKind::Shard.subject(index as u32 + 1)
}
