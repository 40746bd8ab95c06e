//! Guesses which field has the queries, and which one, if any, counts searches.

use parsers::records::{Field, Guess, Notation, Part, Place, Sample, names};

/// Words in the name of the queries' field, the surest first.
const QUERY_NAMES: [&str; 2] = [
    "query queries term terms keyword keywords phrase q searchterm searchquery searchphrase \
     suchanfrage suchanfragen suchbegriff suchbegriffe requête requêtes consulta consultas",
    "search text",
];
/// Words that make such a name mean something else, as in `query_id`.
const ABOUT_A_QUERY: &str = "id uuid hash type time date timestamp at engine source category \
                             language intent intents status volume count";
/// Words in the name of the counts' field, the surest first.
const COUNT_NAMES: [&str; 4] = [
    "searches volume suchvolumen suchen recherches búsquedas",
    "impressions impr impressionen impresiones impressioni impressões",
    "count counts cnt frequency freq popularity uses occurrences anzahl häufigkeit",
    "weight n times requests",
];
/// These words count searches in a table of totals, but describe one search in a log.
const WEAK_COUNT_NAMES: &str =
    "total score clicks click klicks clics hits hit visits sessions users user events views";
const NO_COUNT_NAMES: &str = "id ids uid userid result results found matches treffer product \
                              products item items position rank index ctr rate percent cpc cost \
                              price difficulty page status ms time timestamp ts date year latency \
                              took duration length word words error";
/// The parameters in which sites pass a query.
const PARAMETERS: [&str; 7] = ["q", "query", "search", "s", "term", "keyword", "keywords"];

pub fn is_numeric(field: &Field) -> bool {
    let number =
        |value: &str| Notation::DecimalPoint.number(value).or(Notation::DecimalComma.number(value));
    field.is_mostly(|value| {
        Notation::whole(value).is_some() || number(value.trim_end_matches(['%', ' '])).is_some()
    })
}

/// The fields that have values, and are not just words of a line.
pub fn whole<'s>(sample: &'s Sample) -> impl Iterator<Item = &'s Field> {
    let is_whole = |field: &&Field| {
        !field.name.is_empty() || matches!(field.place, Place::Column(_) | Place::Member(_))
    };
    sample.fields.iter().filter(is_whole).filter(|field| field.filled().next().is_some())
}

fn query_rank(name: &str) -> Option<usize> {
    QUERY_NAMES
        .iter()
        .position(|words| names::has_word(name, words))
        .filter(|_| !names::has_word(name, ABOUT_A_QUERY))
}

fn count_rank(name: &str) -> Option<usize> {
    let rank = COUNT_NAMES.iter().position(|words| names::has_word(name, words));
    // `click_count` counts clicks, but `total_count` is a plain count.
    let is_weak = names::has_word(name, WEAK_COUNT_NAMES)
        && (rank.is_none() || !names::has_word(name, "total"));
    let rank = if is_weak { Some(COUNT_NAMES.len()) } else { rank };
    rank.filter(|_| !names::has_word(name, NO_COUNT_NAMES))
}

/// Whether a line names the columns of queries and counts, as `Top queries,Clicks` does, or only
/// that of queries.
pub fn is_header(line: &str) -> bool {
    let cells = || line.split([',', ';', '\t', '|']);
    let is_name = |word: &str| query_rank(word).or(count_rank(word)).is_some();
    let has_columns =
        cells().count() > 1 && cells().any(is_name) && !line.contains(|c: char| c.is_ascii_digit());
    !line.starts_with(['[', '{']) && (has_columns || is_title(line))
}

/// The first records. A line that names the queries' column is the header, even below titles or
/// above no numbers.
pub fn sample<'a>(lines: &'a [&'a str]) -> Sample<'a> {
    const MOST_TITLES: usize = 5;
    let sample = Sample::of(lines);
    let format = &sample.layout.format;
    if format.is_json() || format.is_printed() || evident_query(&sample).is_some() {
        return sample;
    }
    let headers =
        lines.iter().take(MOST_TITLES + 1).enumerate().filter(|(_, line)| is_header(line));
    let mut tables = headers.filter_map(|(at, _)| Sample::with_header(&lines[at..]));
    tables.find(|table| evident_query(table).is_some()).unwrap_or(sample)
}

pub fn is_title(line: &str) -> bool {
    line.trim_start_matches("Top ").split_whitespace().all(|word| query_rank(word).is_some())
}

/// The query in an address such as `/search?q=blue+mug`.
pub fn in_address(address: &str) -> Option<String> {
    let parameters = address
        .split_once('?')
        .map_or(address, |(_, parameters)| parameters)
        .split([' ', '#'])
        .next()?;
    let value = |name: &&str| {
        parameters.split('&').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
    };
    Some(link::decode(&PARAMETERS.iter().find_map(value)?.replace('+', " ")))
}

pub fn has_addresses(field: &Field) -> bool {
    field.is_mostly(|value| value.contains(['/', '=']))
        && field.filled().any(|value| in_address(value).is_some())
}

/// The field whose name or addresses say that it has queries.
pub fn evident_query<'s>(sample: &'s Sample) -> Option<&'s Field> {
    let named = whole(sample)
        .filter(|it| !is_numeric(it))
        .filter_map(|it| Some((query_rank(&it.name)?, it)));
    let requested = sample.part(Part::Path).filter(|field| has_addresses(field));
    let is_requested =
        |field: &&Field| has_addresses(field) && !names::has_word(&field.name, "referer referrer");
    requested
        .or(named.min_by_key(|it| it.0).map(|it| it.1))
        .or_else(|| sample.fields.iter().find(is_requested))
}

pub fn query<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    const QUESTION: &str = "Is this the field with the queries?";
    let texts: Vec<_> = whole(sample).filter(|field| !is_numeric(field)).collect();
    if let Some(best) = evident_query(sample) {
        let rank = query_rank(&best.name);
        let equals =
            texts.iter().filter(|field| rank.is_some() && query_rank(&field.name) == rank).count();
        return Guess::asking_if(equals > 1, Some(best), QUESTION);
    }

    let is_worded = |field: &Field| {
        field.is_mostly(|value| !value.contains(|c: char| c.is_ascii_digit() || "/@_".contains(c)))
    };
    let rank = |field: &&Field| {
        (is_worded(field), field.filled().any(|value| value.contains(' ')), field.distinct())
    };
    Guess::asking_if(texts.len() > 1, texts.iter().copied().rev().max_by_key(rank), QUESTION)
}

/// `None` as a guess: each record is one search.
pub fn count<'s>(sample: &'s Sample, query: &Field) -> Guess<Option<&'s Field>> {
    const QUESTION: &str = "Which field counts the searches? With none, each row is one search.";
    let others = || whole(sample).filter(|field| field.place != query.place);
    let has_times = others().any(|field| {
        field.is_mostly(|value| value.contains(':') && Part::Time(0).find(value).is_some())
    });
    let repeats = query.distinct() < query.filled().count();
    let has_digits =
        |field: &&Field| field.is_mostly(|value| value.contains(|c: char| c.is_ascii_digit()));
    let named: Vec<_> = others()
        .filter(has_digits)
        .filter_map(|field| Some((count_rank(&field.name)?, field)))
        .collect();
    if let Some(&(rank, best)) =
        named.iter().min_by_key(|it| (it.0, !it.1.name.eq_ignore_ascii_case("total")))
    {
        let is_weak = rank == COUNT_NAMES.len();
        let is_log = is_weak && (repeats || has_times);
        let has_equal = named.iter().filter(|it| it.0 == rank).count() > 1;
        let is_doubtful = is_log
            || has_equal
            || (repeats && has_times)
            || (is_weak && !names::has_word(&best.name, "total score clicks"));
        return Guess::asking_if(is_doubtful, (!is_log).then_some(best), QUESTION);
    }

    let may_count = |field: &&Field| {
        field.is_mostly(|value| Notation::whole(value).is_some())
            && !names::has_word(&field.name, NO_COUNT_NAMES)
    };
    let Some(best) = others().filter(may_count).min_by_key(|field| field.is_counter()) else {
        return Guess::sure(None);
    };
    let is_log = repeats || has_times || best.is_counter();
    let is_plain = best.name.is_empty() && others().count() == 1;
    let follows_query = is_plain && query.place == Place::Column(0);
    Guess::asking_if(is_log || !is_plain, (!is_log || follows_query).then_some(best), QUESTION)
}
