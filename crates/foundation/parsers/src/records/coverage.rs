//! Finds out whether a JSON reply lacks some of the records that were asked for.
//!
//! Search engines and APIs say that in the *envelope*, the members around the records, as in
//! `{"timed_out": true, "numFound": 950, "docs": […]}`.

pub const PARTIAL_RESULT: &str =
    "The tool has returned only a part of the result, which may not be typical.";
const TIMED_OUT: &str =
    "The query timed out or ended early, so records may be missing: run it again.";
const FAILED: &str = "A part of the query failed, so records may be missing: run it again.";

/// The names of flags which say that the query has not run to its end.
const TIMEOUT_FLAGS: [&str; 5] =
    ["timed_out", "terminated_early", "partialResults", "search_cutoff", "incomplete_results"];
/// The whole paths of members that count the matching records.
const TOTAL_PATHS: [&str; 5] =
    ["hits.total", "hits.total.value", "found", "total_count", "totalRows"];
/// The names of members that count the matching records, at any depth.
const TOTAL_NAMES: [&str; 4] =
    ["numFound", "nbHits", "estimatedTotalHits", "rows_before_limit_at_least"];

/// What the envelope of a reply has said so far.
#[derive(Default)]
pub struct Coverage {
    pub records_read: u64,
    /// How many records match the query.
    records_matching: u64,
    /// Whether there is a further page.
    has_more: bool,
    failure: Option<&'static str>,
}

impl Coverage {
    /// Notes a member of the envelope around the records at `records_path`.
    pub fn note(&mut self, path: &str, value: &str, records_path: &str) {
        let number = value.parse().unwrap_or(0);
        let is_set = number > 0 || value.eq_ignore_ascii_case("true");
        // A reply may itself be wrapped, in a list of replies or by a client library.
        let path = path
            .trim_start_matches(".responses[]")
            .trim_start_matches(".body")
            .trim_start_matches('.');
        let name = path.rsplit('.').next().unwrap_or_default();
        // A count of documents says nothing about the groups that were formed from them.
        let are_groups = records_path.contains(".aggregations.") || records_path.contains(".facet");

        if is_set && TIMEOUT_FLAGS.contains(&name) {
            self.failure = Some(TIMED_OUT);
        } else if (is_set && path == "_shards.failed") || path == "errors[].message" {
            self.failure = Some(FAILED);
        } else if !are_groups && (TOTAL_PATHS.contains(&path) || TOTAL_NAMES.contains(&name)) {
            self.records_matching = self.records_matching.max(number);
        } else {
            self.has_more |= match name {
                "sum_other_doc_count" => is_set && are_groups,
                "has_more" | "hasNextPage" | "IsTruncated" => is_set,
                "NextToken" | "nextToken" | "nextPageToken" | "next_page_token" => {
                    !value.is_empty()
                }
                _ => path.starts_with("LastEvaluatedKey."),
            };
        }
    }

    /// A sentence for the user, if records are missing.
    pub fn warning(&self) -> Option<&'static str> {
        let is_partial = self.has_more || self.records_matching > self.records_read;
        self.failure.or(is_partial.then_some(PARTIAL_RESULT))
    }
}
