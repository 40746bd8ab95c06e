//! The ids of consumers, brokers, producers and partitions.
//!
//! Each is an index from 0 into a list that only grows during a run. They are separate types, so
//! that one cannot be passed for another. Users see consumers, brokers and producers numbered from
//! 1, as C1, B1 and P1. No id implements `Display`, so a text has to choose between `index` and
//! `number`.

/// Defines a newtype around an index.
macro_rules! index_type {
    ($(#[$doc:meta])* $name:ident($integer:ty)) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub $integer);

        impl $name {
            /// The limits of a run keep the index within the id's range.
            pub const fn from_index(index: usize) -> $name {
                $name(index as $integer)
            }

            pub const fn index(self) -> usize {
                self.0 as usize
            }

            /// The ids of a list with `count` entries, in order.
            pub fn all(count: usize) -> impl DoubleEndedIterator<Item = $name> + Clone {
                (0..count).map($name::from_index)
            }
        }
    };
}

index_type! {
    /// A consumer's index in `System::consumers`. It stays the same when the consumer restarts,
    /// unlike the member id that the group knows it by.
    ConsumerId(u16)
}

index_type! {
    /// A broker's index in `Cluster::brokers`.
    BrokerId(u8)
}

index_type! {
    /// A producer's index in `Producers::all`.
    ProducerId(u8)
}

index_type! {
    /// A partition's index in `Cluster::partitions`, which has those of all topics in the order of
    /// their creation. Its number within its topic is `Partition::number`.
    PartitionId(u16)
}

impl ConsumerId {
    /// The number that users see: 1 for C1.
    pub const fn number(self) -> u32 {
        self.0 as u32 + 1
    }
}

impl BrokerId {
    /// The number that users see: 1 for B1.
    pub const fn number(self) -> u32 {
        self.0 as u32 + 1
    }
}

impl ProducerId {
    /// The number that users see: 1 for P1.
    pub const fn number(self) -> u32 {
        self.0 as u32 + 1
    }
}
