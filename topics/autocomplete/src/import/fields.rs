//! Guesses which field has the queries, and which one, if any, counts searches.
//!
//! The input is a table of totals (`Top queries,Clicks` above `refund,61`) or a log with one search
//! in each record (`GET /search?q=refund`). The guesses go by the fields' names first, and then by
//! their values. A doubtful guess comes with a question for the user.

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
/// Words in the names of numeric fields that never count searches.
const NO_COUNT_NAMES: &str = "id ids uid userid result results found matches treffer product \
                              products item items position rank index ctr rate percent cpc cost \
                              price difficulty page status ms time timestamp ts date year latency \
                              took duration length word words error";
/// The parameters in which sites pass a query.
const PARAMETERS: [&str; 7] = ["q", "query", "search", "s", "term", "keyword", "keywords"];

/// The `count_rank` of a name in `WEAK_COUNT_NAMES`: worse than all of `COUNT_NAMES`.
const WEAK_RANK: usize = COUNT_NAMES.len();

/// Whether most values of a field are numbers or percentages.
pub fn is_numeric(field: &Field) -> bool {
    let number =
        |value: &str| Notation::DecimalPoint.number(value).or(Notation::DecimalComma.number(value));
    field.is_mostly(|value| {
        Notation::whole(value).is_some() || number(value.trim_end_matches(['%', ' '])).is_some()
    })
}

/// The fields that have values, and are not just words of a line.
pub fn columns<'s>(sample: &'s Sample) -> impl Iterator<Item = &'s Field> {
    let is_column = |field: &&Field| {
        !field.name.is_empty() || matches!(field.place, Place::Column(_) | Place::Member(_))
    };
    sample.fields.iter().filter(is_column).filter(|field| field.filled().next().is_some())
}

/// How surely a field of this name holds the queries. 0 is the surest, and `None` is not at all.
fn query_rank(name: &str) -> Option<usize> {
    if names::has_word(name, ABOUT_A_QUERY) {
        return None;
    }
    QUERY_NAMES.iter().position(|words| names::has_word(name, words))
}

/// How surely a field of this name counts searches. 0 is the surest, and `None` is not at all.
fn count_rank(name: &str) -> Option<usize> {
    if names::has_word(name, NO_COUNT_NAMES) {
        return None;
    }
    let rank = COUNT_NAMES.iter().position(|words| names::has_word(name, words));
    // `click_count` counts clicks, but `total_count` is a plain count.
    let is_plain_total = rank.is_some() && names::has_word(name, "total");
    let is_weak = names::has_word(name, WEAK_COUNT_NAMES) && !is_plain_total;
    if is_weak { Some(WEAK_RANK) } else { rank }
}

/// Whether a line names the columns of queries and counts, as `Top queries,Clicks` does, or only
/// the column of queries.
pub fn is_header(line: &str) -> bool {
    let cells = || line.split([',', ';', '\t', '|']);
    let is_name = |word: &str| query_rank(word).or(count_rank(word)).is_some();
    let has_columns =
        cells().count() > 1 && cells().any(is_name) && !line.contains(|c: char| c.is_ascii_digit());
    !line.starts_with(['[', '{']) && (has_columns || is_title(line))
}

/// Parses the first lines into records. A line that names the queries' column is taken as the
/// header, even if titles come before it or no row below it has a number.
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

/// Whether a line is only a heading for queries, such as `Top queries` or `keyword`.
pub fn is_title(line: &str) -> bool {
    line.trim_start_matches("Top ").split_whitespace().all(|word| query_rank(word).is_some())
}

/// The query in an address such as `/search?q=blue+mug`.
pub fn in_address(address: &str) -> Option<String> {
    let after_path = address.split_once('?').map_or(address, |(_, rest)| rest);
    let parameters = after_path.split([' ', '#']).next()?;
    let value_of = |name: &&str| {
        parameters.split('&').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
    };
    let encoded = PARAMETERS.iter().find_map(value_of)?;
    Some(link::decode(&encoded.replace('+', " ")))
}

/// Whether a field holds URLs, at least one of which has a query as a parameter.
pub fn has_addresses(field: &Field) -> bool {
    field.is_mostly(|value| value.contains(['/', '=']))
        && field.filled().any(|value| in_address(value).is_some())
}

/// The field whose name or addresses say that it has queries.
pub fn evident_query<'s>(sample: &'s Sample) -> Option<&'s Field> {
    let request_path = sample.part(Part::Path).filter(|field| has_addresses(field));
    let best_named = columns(sample)
        .filter(|field| !is_numeric(field))
        .filter_map(|field| Some((query_rank(&field.name)?, field)))
        .min_by_key(|(rank, _)| *rank)
        .map(|(_, field)| field);
    let has_requested_urls =
        |field: &&Field| has_addresses(field) && !names::has_word(&field.name, "referer referrer");
    request_path.or(best_named).or_else(|| sample.fields.iter().find(has_requested_urls))
}

/// Guesses the field with the queries.
pub fn query<'s>(sample: &'s Sample) -> Guess<Option<&'s Field>> {
    const QUESTION: &str = "Is this the field with the queries?";
    let texts: Vec<_> = columns(sample).filter(|field| !is_numeric(field)).collect();
    if let Some(best) = evident_query(sample) {
        let rank = query_rank(&best.name);
        let equals =
            texts.iter().filter(|field| rank.is_some() && query_rank(&field.name) == rank).count();
        return Guess::asking_if(equals > 1, Some(best), QUESTION);
    }

    // No name helps, so take the first of the fields that look most like typed text.
    let is_worded = |field: &Field| {
        field.is_mostly(|value| !value.contains(|c: char| c.is_ascii_digit() || "/@_".contains(c)))
    };
    let rank = |field: &&Field| {
        (is_worded(field), field.filled().any(|value| value.contains(' ')), field.distinct())
    };
    Guess::asking_if(texts.len() > 1, texts.iter().copied().rev().max_by_key(rank), QUESTION)
}

/// Guesses the field that counts the searches. A guess of `None` means that each record is one
/// search, as in a log. Times and repeated queries are the signs of a log.
pub fn count<'s>(sample: &'s Sample, query: &Field) -> Guess<Option<&'s Field>> {
    const QUESTION: &str = "Which field counts the searches? With none, each row is one search.";
    let others = || columns(sample).filter(|field| field.place != query.place);
    let has_times = others().any(|field| {
        field.is_mostly(|value| value.contains(':') && Part::Time(0).find(value).is_some())
    });
    let repeats = query.distinct() < query.filled().count();

    // First try the fields whose names suggest a count.
    let has_digits =
        |field: &&Field| field.is_mostly(|value| value.contains(|c: char| c.is_ascii_digit()));
    let named: Vec<_> = others()
        .filter(has_digits)
        .filter_map(|field| Some((count_rank(&field.name)?, field)))
        .collect();
    let best_named =
        named.iter().min_by_key(|(rank, field)| (*rank, !field.name.eq_ignore_ascii_case("total")));
    if let Some(&(rank, best)) = best_named {
        let is_weak = rank == WEAK_RANK;
        let is_log = is_weak && (repeats || has_times);
        let is_tied = named.iter().filter(|(other_rank, _)| *other_rank == rank).count() > 1;
        let has_vague_name = is_weak && !names::has_word(&best.name, "total score clicks");
        let is_doubtful = is_log || is_tied || (repeats && has_times) || has_vague_name;
        let guess = if is_log { None } else { Some(best) };
        return Guess::asking_if(is_doubtful, guess, QUESTION);
    }

    // Otherwise take a field of whole numbers, preferably one that does not just number the rows.
    let may_count = |field: &&Field| {
        field.is_mostly(|value| Notation::whole(value).is_some())
            && !names::has_word(&field.name, NO_COUNT_NAMES)
    };
    let Some(best) = others().filter(may_count).min_by_key(|field| field.is_counter()) else {
        return Guess::sure(None);
    };
    let is_log = repeats || has_times || best.is_counter();
    let is_unnamed_pair = best.name.is_empty() && others().count() == 1;
    // In rows such as `fig,4`, the number is a count even if queries repeat.
    let follows_query = is_unnamed_pair && query.place == Place::Column(0);
    let guess = if is_log && !follows_query { None } else { Some(best) };
    Guess::asking_if(is_log || !is_unnamed_pair, guess, QUESTION)
}
