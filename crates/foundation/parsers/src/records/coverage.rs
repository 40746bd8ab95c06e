//! What a reply says about the records that it lacks.

pub const PART: &str = "The tool has returned only a part of the result, which may not be typical.";
const TIMED_OUT: &str =
    "The query timed out or ended early, so records may be missing: run it again.";
const FAILED: &str = "A part of the query failed, so records may be missing: run it again.";

#[derive(Default)]
pub struct Coverage {
    /// How many records were read.
    pub read: u64,
    /// How many records match the query.
    matching: u64,
    has_more: bool,
    failure: Option<&'static str>,
}

impl Coverage {
    /// Notes a member of the envelope around the records at the path `records`.
    pub fn note(&mut self, path: &str, value: &str, records: &str) {
        let number = value.parse().unwrap_or(0);
        let is_set = number > 0 || value.eq_ignore_ascii_case("true");
        let path = path
            .trim_start_matches(".responses[]")
            .trim_start_matches(".body")
            .trim_start_matches('.');
        let name = path.rsplit('.').next().unwrap_or_default();
        let are_groups = records.contains(".aggregations.") || records.contains(".facet");
        match (path, name) {
            (
                _,
                "timed_out" | "terminated_early" | "partialResults" | "search_cutoff"
                | "incomplete_results",
            ) if is_set => {
                self.failure = Some(TIMED_OUT);
            }
            ("_shards.failed", _) if is_set => self.failure = Some(FAILED),
            ("errors[].message", _) => self.failure = Some(FAILED),
            ("hits.total" | "hits.total.value" | "found" | "total_count" | "totalRows", _)
            | (_, "numFound" | "nbHits" | "estimatedTotalHits" | "rows_before_limit_at_least")
                if !are_groups =>
            {
                self.matching = self.matching.max(number)
            }
            (_, "sum_other_doc_count") => self.has_more |= is_set && are_groups,
            (_, "has_more" | "hasNextPage" | "IsTruncated") => self.has_more |= is_set,
            (_, "NextToken" | "nextToken" | "nextPageToken" | "next_page_token") => {
                self.has_more |= !value.is_empty()
            }
            _ => self.has_more |= path.starts_with("LastEvaluatedKey."),
        }
    }

    /// A sentence, or nothing if no record is missing.
    pub fn remark(&self) -> &'static str {
        self.failure.unwrap_or(if self.has_more || self.matching > self.read { PART } else { "" })
    }
}
