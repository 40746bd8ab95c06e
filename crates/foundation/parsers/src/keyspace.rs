//! Finds the replication maps of Cassandra's keyspaces, such as
//! `{'class': 'NetworkTopologyStrategy', 'eu': 3, 'us': 2}`. A map may be in CQL, in a string of a
//! program, or in a row of `system_schema`.

/// How far a map's braces, or its keyspace's name, may be from the name of its strategy.
const MOST_BYTES_AWAY: usize = 400;
/// A key that takes the place of a data centre's name. With NetworkTopologyStrategy, it applies to
/// each data centre that is not named.
pub const ANY_CENTRE: &str = "replication_factor";

/// The replication map of one keyspace.
pub struct Replication<'a> {
    /// A slice of the text, with its braces.
    pub map: &'a str,
    /// Whether the keyspace is one of Cassandra's own, such as `system_auth`.
    is_system: bool,
}

impl<'a> Replication<'a> {
    /// All maps in a text. Leaves out Cassandra's own keyspaces, unless there are no others.
    pub fn all_in(text: &'a str) -> Vec<Replication<'a>> {
        let mut maps = Vec::new();
        for (offset, _) in text.match_indices("Strategy") {
            let before = &text[..offset];
            if before.ends_with("Simple") || before.ends_with("Topology") {
                maps.extend(Replication::around(text, offset));
            }
        }

        if maps.iter().any(|map| !map.is_system) {
            maps.retain(|map| !map.is_system);
        }
        maps
    }

    /// The map whose braces enclose the strategy's name at this offset.
    fn around(text: &'a str, strategy_at: usize) -> Option<Replication<'a>> {
        let search_start = text.ceil_char_boundary(strategy_at.saturating_sub(MOST_BYTES_AWAY));
        let search_end = text.floor_char_boundary(strategy_at + MOST_BYTES_AWAY);
        let map_start = search_start + text[search_start..strategy_at].rfind(['{', '}'])?;
        let map_end = strategy_at + text[strategy_at..search_end].find('}')?;
        let map = &text[map_start..=map_end];
        if !map.starts_with('{') {
            // The nearest brace closes something else, so the name is not inside a map.
            return None;
        }

        // The keyspace's name comes before the map, in the same line and statement.
        let before_map = text[search_start..map_start].trim_end().rsplit(['\n', ';']).next()?;
        Some(Replication { map, is_system: before_map.contains("system_") })
    }

    /// Whether it uses SimpleStrategy, which knows neither data centres nor racks.
    pub fn is_simple(&self) -> bool {
        self.map.contains("SimpleStrategy")
    }

    /// Each data centre that has replicas, with their number. `None` if there is none, or if a
    /// number is a variable or includes transient replicas.
    pub fn factors(&self) -> Option<Vec<(&'a str, u8)>> {
        let mut factors = Vec::new();
        for entry in self.map.split(',') {
            if entry.contains("Strategy") || without_punctuation(entry).is_empty() {
                continue;
            }
            let (centre, factor) = entry.rsplit_once("=>").or(entry.rsplit_once(':'))?;
            let factor: u8 = without_punctuation(factor).parse().ok()?;
            if factor > 0 {
                factors.push((without_punctuation(centre), factor));
            }
        }
        if factors.is_empty() { None } else { Some(factors) }
    }
}

/// Trims braces and quotes, and the `\` and `+` with which a program escapes and joins strings.
fn without_punctuation(text: &str) -> &str {
    text.trim_matches(|letter: char| letter.is_whitespace() || "{}'\"\\+".contains(letter))
}
