//! Finds the replication maps of Cassandra's keyspaces: in CQL, in strings of a program, and in
//! `system_schema`.

/// How far a map's braces, or its keyspace's name, may be from its class.
const MOST_BYTES: usize = 400;
/// In place of a data centre's name. With NetworkTopologyStrategy, it stands for each data centre
/// that is not named.
pub const ANY_CENTRE: &str = "replication_factor";

pub struct Replication<'a> {
    /// A slice of the text, with its braces.
    pub map: &'a str,
    is_system: bool,
}

impl<'a> Replication<'a> {
    /// Leaves out Cassandra's own keyspaces, unless there are no others.
    pub fn all_in(text: &'a str) -> Vec<Replication<'a>> {
        let is_class =
            |at: &usize| text[..*at].ends_with("Simple") || text[..*at].ends_with("Topology");
        let classes = text.match_indices("Strategy").map(|(at, _)| at).filter(is_class);
        let mut all: Vec<_> = classes.filter_map(|at| Replication::around(text, at)).collect();
        if all.iter().any(|it| !it.is_system) {
            all.retain(|it| !it.is_system);
        }
        all
    }

    fn around(text: &'a str, class_at: usize) -> Option<Replication<'a>> {
        let from = text.ceil_char_boundary(class_at.saturating_sub(MOST_BYTES));
        let to = text.floor_char_boundary(class_at + MOST_BYTES);
        let start = from + text[from..class_at].rfind(['{', '}'])?;
        let end = class_at + text[class_at..to].find('}')?;
        let heading = text[from..start].trim_end().rsplit(['\n', ';']).next()?;
        let map = Some(&text[start..=end]).filter(|map| map.starts_with('{'))?;
        Some(Replication { map, is_system: heading.contains("system_") })
    }

    /// SimpleStrategy knows neither data centres nor racks.
    pub fn is_simple(&self) -> bool {
        self.map.contains("SimpleStrategy")
    }

    /// Each data centre that has replicas, with their number. `None` if one is a variable, or has
    /// transient replicas.
    pub fn factors(&self) -> Option<Vec<(&'a str, u8)>> {
        let bare = |cell: &'a str| {
            cell.trim_matches(|it: char| it.is_whitespace() || "{}'\"\\+".contains(it))
        };
        let factor = |pair: &'a str| {
            let (centre, factor) = pair.rsplit_once("=>").or(pair.rsplit_once(':'))?;
            Some((bare(centre), bare(factor).parse().ok()?))
        };
        let pairs =
            self.map.split(',').filter(|pair| !pair.contains("Strategy") && !bare(pair).is_empty());
        let mut all: Vec<(&str, u8)> = pairs.map(factor).collect::<Option<_>>()?;
        all.retain(|(_, factor)| *factor > 0);
        Some(all).filter(|all| !all.is_empty())
    }
}
