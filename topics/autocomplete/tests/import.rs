//! The import of pasted queries: which column is taken as the count, and which texts are accepted.

use crate::REGISTRATION;
use explainer::Fit;

#[test]
fn only_a_column_that_counts_searches_is_added_up() {
    // "Searches: 2." means that the numbers were ignored, and each row was taken as one search.
    for (text, expected) in [
        ("query,userId\nfig,40\npear,7", "Searches: 2."),
        ("query,num_results\nfig,40\npear,7", "Searches: 2."),
        ("query,position\nfig,40\npear,7", "Searches: 2."),
        ("query,took_ms\nfig,40\npear,7", "Searches: 2."),
        ("query,cnt\nfig,40\npear,7", "Searches: 47."),
        ("query,Total Unique Searches\nfig,40\npear,7", "Searches: 47."),
        ("query,Clicks\nfig,40\npear,7", "Searches: 47."),
        ("query;count\nfig;12.400\npear;7", "Searches: 12,407."),
        ("query;count\nfig;12,400\npear;7", "Searches: 12,407."),
        ("query;count\nfig;12 400\npear;7", "Searches: 12,407."),
        ("query,shelf\nfig,40\npear,7", "? Which"),
        ("fig,4\npear,7\nfig,2", "Searches: 13."),
    ] {
        let (answer, _) = parsers::paste::import_report(&REGISTRATION, "queries", text.as_bytes());
        assert!(answer.contains(expected), "{text}: {answer}");
    }
}

#[test]
fn only_suitable_texts_fit() {
    for (text, expected) in [
        ("query,count\nfig,4", Fit::Likely),
        ("fig\npear", Fit::Possible),
        ("HTTP/1.1 200 OK\nAge: 4\nVary: *", Fit::No),
        ("time,latency\n1.5,20\n2.5,31", Fit::No),
    ] {
        assert_eq!((REGISTRATION.imports[0].fit)(text), expected, "{text}");
    }
}
