//! The model against the recorded answers of SQLite's FTS5.

use super::runs;
use search::model::{Expression, Options, Query, Segment, Tokenizer, best, search};
use testkit::{Json, Value};

fn tokenizer(case: &Value) -> Tokenizer {
    if case["tokenizer"] == "porter" { Tokenizer::Porter } else { Tokenizer::Unicode61 }
}

/// Whether a NOT whose left side matches no document stands in a branch that can fail while the
/// query matches. FTS5 may then score the words of its right side: in the one document “a c”,
/// `a OR (b NOT c)` scores both words.
fn has_empty_optional_not(
    expression: &Expression,
    is_optional: bool,
    is_empty: &dyn Fn(&Expression) -> bool,
) -> bool {
    let within = |part, is_optional| has_empty_optional_not(part, is_optional, is_empty);
    match expression {
        Expression::Phrase(_) => false,
        Expression::And(left, right) => within(left, is_optional) || within(right, is_optional),
        Expression::Or(left, right) => within(left, true) || within(right, true),
        Expression::Not(left, right) => {
            (is_optional && is_empty(left)) || within(left, is_optional) || within(right, true)
        }
    }
}

/// Whether an expression, or a part of it, passes a test.
fn any_part(expression: &Expression, test: &dyn Fn(&Expression) -> bool) -> bool {
    test(expression)
        || match expression {
            Expression::Phrase(_) => false,
            Expression::And(left, right)
            | Expression::Or(left, right)
            | Expression::Not(left, right) => any_part(left, test) || any_part(right, test),
        }
}

/// Whether an AND inside an OR or a NOT holds an OR and a phrase of several words. FTS5 may then
/// leave a word out of a score: after the document “b q p”, `a OR b AND ("p q" OR c)` scores only
/// the b of “b c”.
fn has_inner_and_with_phrase(query: &Query) -> bool {
    let is_long = |part: &Expression| match part {
        Expression::Phrase(phrase) => query.phrases[*phrase].len() > 1,
        _ => false,
    };
    let is_or = |part: &Expression| matches!(part, Expression::Or(..));
    let is_such_and = |part: &Expression| {
        matches!(part, Expression::And(..)) && any_part(part, &is_or) && any_part(part, &is_long)
    };
    any_part(&query.expression, &|part| {
        matches!(part, Expression::Or(..) | Expression::Not(..)) && any_part(part, &is_such_and)
    })
}

#[test]
fn documents_have_the_recorded_terms() {
    let mut documents = 0;
    for case in &runs::vectors("sqlite_fts5") {
        for (document, recorded) in case.list("documents").iter().zip(case.list("terms")) {
            let terms: Vec<_> = tokenizer(case)
                .tokens(document.to::<&str>())
                .into_iter()
                .map(|token| token.term)
                .collect();
            assert_eq!(terms.join(" "), recorded.to::<&str>(), "{document}");
            documents += 1;
        }
    }

    runs::agrees(
        "documents: FTS5 of SQLite 3.40, on their terms with the tokenizers unicode61 and porter",
        documents,
    );
}

#[test]
fn queries_have_the_recorded_matches_scores_and_order() {
    let mut matched = 0;
    let mut ranked = 0;
    for case in &runs::vectors("sqlite_fts5") {
        let documents: Vec<_> =
            (1..).zip(case.list("documents").iter().map(Value::to::<&str>)).collect();
        let segments: Vec<_> =
            documents.chunks(17).map(|part| Segment::of(0, part, tokenizer(case))).collect();
        let segments: Vec<_> = segments.iter().collect();

        // A record is the query's text, and its rows of document and score, or null for an error.
        for asked in case.list("queries") {
            let query = Query::parse(asked.text(0), tokenizer(case));
            let is_beyond_model =
                |why: &String| why.contains("no letters") || why.contains("at most");
            if query.as_ref().is_err_and(is_beyond_model) {
                continue;
            }

            matched += 1;
            assert_eq!(query.is_err(), asked[1].is_null(), "{asked}: {query:?}");
            let Ok(query) = query else { continue };
            let hits = search(&query, &segments, &Options { skip: 3, ..Options::default() }).hits;

            let rows = asked.list(1).iter().map(|row| (row.u32(0), row.f64(1)));
            let mut documents: Vec<_> = rows.clone().map(|(document, _)| document).collect();
            documents.sort_unstable();
            assert_eq!(
                hits.iter().map(|hit| hit.document).collect::<Vec<_>>(),
                documents,
                "{asked}"
            );

            // Scores are compared too, except in the two forms that SQLite scores differently.
            let is_empty = |part: &Expression| {
                let part = Query { expression: part.clone(), ..query.clone() };
                search(&part, &segments, &Options::default()).hits.is_empty()
            };
            if has_empty_optional_not(&query.expression, false, &is_empty)
                || has_inner_and_with_phrase(&query)
            {
                continue;
            }

            for (hit, (document, score)) in best(&hits, hits.len()).into_iter().zip(rows) {
                assert!(
                    hit.document == document && (hit.score / score - 1.0).abs() < 1e-8,
                    "{asked}: {hit:?}"
                );
            }
            ranked += 1;
        }
    }

    runs::agrees(
        "queries: FTS5 of SQLite 3.40, on which documents match, or that the query is invalid; \
         without queries that are too long for this model, or have a phrase without letters",
        matched,
    );
    runs::agrees(
        "rankings of those queries: FTS5 of SQLite 3.40, on the scores and their order; the other \
         queries are invalid, or have one of two nested forms that SQLite can score differently",
        ranked,
    );
}
