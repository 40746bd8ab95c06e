//! Own and pasted names, at lengths that fit the picture and still tell them apart.

use super::Picture;
use crate::names::{FIRST_GROUP, GROUPS, SECOND_GROUP, TOPICS};
use crate::queries::PartitionView;
use crate::types::{ConsumerId, PartitionId};
use crate::world::World;
use explainer::ShortNames;
use explainer::words::{number, shortened};
use sketch::{Size, Sketch, Text};

/// The longest name within a sentence or a tag, on a desk and on a phone.
const LETTERS_IN_SENTENCE: [usize; 2] = [22, 10];

/// Each is `None` while the names are ours, which are short.
pub struct OwnNames {
    consumers: Option<ShortNames>,
    topics: Option<ShortNames>,
}

impl OwnNames {
    pub fn of(world: &World) -> OwnNames {
        let mut own = OwnNames { consumers: None, topics: None };
        if world.naming().has_own_consumers() {
            own.consumers = Some(ShortNames::of(
                world.consumers().iter().map(|it| world.naming().consumer_name(it.id)).collect(),
            ));
        }
        if world.setup.is_pasted || world.setup.names.has(TOPICS) {
            let topics = 0..world.cluster().topics.len() as u16;
            own.topics = Some(ShortNames::of(
                topics.map(|topic| world.naming().topic_label(topic)).collect(),
            ));
        }
        own
    }
}

impl Picture<'_> {
    fn in_sentence(&self, names: &ShortNames, index: usize) -> String {
        names
            .within(index, LETTERS_IN_SENTENCE[usize::from(Size::of(self.view) == Size::Phone)])
            .into()
    }

    /// A consumer's name within a sentence.
    pub(super) fn consumer_name(&self, who: ConsumerId) -> String {
        match &self.own.consumers {
            Some(names) => self.in_sentence(names, who.index()),
            None => self.world.naming().consumer_name(who),
        }
    }

    /// A consumer's name as a label. All of the group are shortened alike.
    pub(super) fn consumer_label(&self, sketch: &Sketch, who: ConsumerId, width: f32) -> Text {
        match &self.own.consumers {
            Some(names) => sketch.name_within(names, who.index(), width),
            None => Text::name(&self.world.naming().consumer_name(who)),
        }
    }

    /// A consumer's name in any look, with its short forms as further wordings.
    pub(super) fn consumer_text(&self, who: ConsumerId, look: fn(&str) -> Text) -> Text {
        let name = self.consumer_name(who);
        let forms = self.own.consumers.iter().flat_map(|names| names.forms(who.index()));
        forms.skip_while(|form| *form != name).skip(1).fold(look(&name), Text::or)
    }

    /// The width that the consumers' own names take, if they may take at most this much.
    pub(super) fn own_names_width(&self, sketch: &Sketch, most: f32) -> f32 {
        let width = |level: &Vec<String>| {
            level.iter().map(|it| sketch.width_of(&Text::name(it))).fold(0.0, f32::max)
        };
        self.own
            .consumers
            .iter()
            .flat_map(ShortNames::levels)
            .map(width)
            .find(|it| *it <= most)
            .unwrap_or(0.0)
    }

    pub(super) fn topic_label(&self, sketch: &Sketch, topic: u16, width: f32) -> Text {
        match &self.own.topics {
            Some(names) => sketch.name_within(names, topic.into(), width),
            None => Text::name(&self.world.naming().topic_label(topic)),
        }
    }

    pub(super) fn group_label(&self, sketch: &Sketch, index: usize, width: f32) -> Text {
        if !self.world.setup.names.has(GROUPS) {
            return Text::name(&self.world.naming().group_title(index));
        }
        let names = ShortNames::of(
            [FIRST_GROUP, SECOND_GROUP].map(|it| self.world.naming().group_title(it)).into(),
        );
        sketch.name_within(&names, index, width)
    }

    /// A partition's name within a sentence or a tag.
    pub(super) fn partition_label(&self, id: PartitionId) -> String {
        match self
            .own
            .topics
            .as_ref()
            .zip(self.world.partition(id))
            .filter(|_| self.world.cluster().topics.len() > 1)
        {
            Some((names, partition)) => {
                format!(
                    "{}-{}",
                    self.in_sentence(names, partition.tp.topic.into()),
                    partition.number
                )
            }
            None => self.world.naming().partition_name(id),
        }
    }

    /// Adds shorter wordings to a partition's name. Among several topics, something of its topic's
    /// name stays longest.
    pub(super) fn or_shorter(&self, name: Text, partition: PartitionView) -> Text {
        const TOPIC_LETTERS: usize = 8;
        let with_topic =
            |name: Text, topic: &str| name.or(&format!("{topic}-{}", partition.number));
        let name = match &self.own.topics {
            _ if self.world.cluster().topics.len() == 1 => name,
            Some(names) => names.forms(partition.tp.topic.into()).fold(name, with_topic),
            None => with_topic(
                name,
                &shortened(&self.world.naming().topic_label(partition.tp.topic), TOPIC_LETTERS),
            ),
        };
        name.or(&number(partition.number))
    }
}
