//! Shortens the names of consumers, topics and groups so that they fit the picture and can still be
//! told apart. This concerns custom names, which the user has chosen or pasted: the built-in ones,
//! such as C1, are short already.

use super::Picture;
use crate::names::{FIRST_GROUP, GROUPS, SECOND_GROUP, TOPICS};
use crate::queries::PartitionView;
use crate::types::{ConsumerId, PartitionId};
use crate::world::World;
use explainer::ShortNames;
use explainer::words::{number, shortened};
use sketch::{Size, Sketch, Text};

/// The most letters of a name within a sentence or a tag.
const LETTERS_IN_SENTENCE: usize = 22;
const LETTERS_IN_SENTENCE_ON_PHONE: usize = 10;

/// The short forms of custom names. Each is `None` if the names are the built-in ones.
pub struct CustomNames {
    consumers: Option<ShortNames>,
    topics: Option<ShortNames>,
}

impl CustomNames {
    pub fn of(world: &World) -> CustomNames {
        let mut custom = CustomNames { consumers: None, topics: None };
        if world.naming().has_own_consumers() {
            let names = world.consumers().iter().map(|who| world.naming().consumer_name(who.id));
            custom.consumers = Some(ShortNames::of(names.collect()));
        }
        if world.setup.is_pasted || world.setup.names.has(TOPICS) {
            let topics = 0..world.cluster().topics.len() as u16;
            let names = topics.map(|topic| world.naming().topic_label(topic));
            custom.topics = Some(ShortNames::of(names.collect()));
        }
        custom
    }
}

impl Picture<'_> {
    fn in_sentence(&self, names: &ShortNames, index: usize) -> String {
        let is_phone = Size::of(self.view) == Size::Phone;
        let letters = if is_phone { LETTERS_IN_SENTENCE_ON_PHONE } else { LETTERS_IN_SENTENCE };
        names.within(index, letters).into()
    }

    /// A consumer's name within a sentence.
    pub(super) fn consumer_name(&self, who: ConsumerId) -> String {
        match &self.custom_names.consumers {
            Some(names) => self.in_sentence(names, who.index()),
            None => self.world.naming().consumer_name(who),
        }
    }

    /// A consumer's name as a label. All of the group are shortened alike.
    pub(super) fn consumer_label(&self, sketch: &Sketch, who: ConsumerId, width: f32) -> Text {
        match &self.custom_names.consumers {
            Some(names) => sketch.name_within(names, who.index(), width),
            None => Text::name(&self.world.naming().consumer_name(who)),
        }
    }

    /// A consumer's name as a text in the given style, with its shorter forms as fallbacks.
    pub(super) fn consumer_text(&self, who: ConsumerId, style: fn(&str) -> Text) -> Text {
        let name = self.consumer_name(who);
        let forms = self.custom_names.consumers.iter().flat_map(|names| names.forms(who.index()));
        let shorter_forms = forms.skip_while(|form| *form != name).skip(1);
        shorter_forms.fold(style(&name), Text::or)
    }

    /// The width of the consumers' custom names, shortened until all fit into `most`. It is 0 if
    /// they never do, or if there are none.
    pub(super) fn custom_names_width(&self, sketch: &Sketch, most: f32) -> f32 {
        let widest = |names: &Vec<String>| {
            names.iter().map(|name| sketch.width_of(&Text::name(name))).fold(0.0, f32::max)
        };
        let longest_first = self.custom_names.consumers.iter().flat_map(ShortNames::levels);
        longest_first.map(widest).find(|width| *width <= most).unwrap_or(0.0)
    }

    pub(super) fn topic_label(&self, sketch: &Sketch, topic: u16, width: f32) -> Text {
        match &self.custom_names.topics {
            Some(names) => sketch.name_within(names, topic.into(), width),
            None => Text::name(&self.world.naming().topic_label(topic)),
        }
    }

    pub(super) fn group_label(&self, sketch: &Sketch, index: usize, width: f32) -> Text {
        if !self.world.setup.names.has(GROUPS) {
            return Text::name(&self.world.naming().group_title(index));
        }
        let names = ShortNames::of(
            [FIRST_GROUP, SECOND_GROUP].map(|group| self.world.naming().group_title(group)).into(),
        );
        sketch.name_within(&names, index, width)
    }

    /// A partition's name within a sentence or a tag.
    pub(super) fn partition_label(&self, id: PartitionId) -> String {
        if self.world.cluster().topics.len() > 1
            && let Some(names) = &self.custom_names.topics
            && let Some(partition) = self.world.partition(id)
        {
            let topic = self.in_sentence(names, partition.tp.topic.into());
            return format!("{topic}-{}", partition.number);
        }
        self.world.naming().partition_name(id)
    }

    /// Adds shorter fallbacks to a partition's name: first with a shortened topic, if there are
    /// several topics, and at last its bare number.
    pub(super) fn or_shorter(&self, name: Text, partition: PartitionView) -> Text {
        const TOPIC_LETTERS: usize = 8;
        let topic = partition.tp.topic;
        let or_with_topic =
            |name: Text, topic: &str| name.or(&format!("{topic}-{}", partition.number));

        let name = if self.world.cluster().topics.len() == 1 {
            name
        } else if let Some(names) = &self.custom_names.topics {
            names.forms(topic.into()).fold(name, or_with_topic)
        } else {
            or_with_topic(name, &shortened(&self.world.naming().topic_label(topic), TOPIC_LETTERS))
        };
        name.or(&number(partition.number))
    }
}
