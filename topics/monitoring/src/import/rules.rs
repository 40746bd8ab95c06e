//! Diagnoses a pasted Prometheus histogram. People paste one because its percentile is NaN, flat or
//! implausible, or because its counts puzzle them.
//!
//! Each rule returns one finding, or `None` if it has nothing to say. A "set" is the buckets that
//! share their other labels, and `combined` is the sum of all sets. `on` and `quoting` point a
//! finding at places in the paste.

use super::buckets;
use super::metric::{Metric, Set};
use crate::experiment::P99;
use crate::model::histogram::{Histogram, exceeds};
use crate::words::{figure, true_range};
use explainer::own_data::{Finding, Rule};
use explainer::words::{measured_time, shortened};

pub const RULES: &[Rule<Metric>] = &[
    query_drops_le,
    is_not_cumulative,
    lacks_open_bucket,
    cannot_be_added,
    count_differs,
    mean_is_impossible,
    bounds_too_high,
    bounds_too_low,
    bucket_too_wide,
    hides_slow_set,
    between_scrapes,
    // If all values are in one bucket, that matters more than the estimate, and so comes first.
    |metric| if is_spread(metric) { None } else { fullest_bucket(metric) },
    estimate,
    |metric| if is_spread(metric) { fullest_bucket(metric) } else { None },
    assumptions,
];

const MAX_LABELS_LENGTH: usize = 160;
/// How OpenTelemetry's default bounds begin. They are meant for milliseconds.
const OPENTELEMETRY_BOUNDS: [f64; 5] = [5.0, 10.0, 25.0, 50.0, 75.0];

const CHECK_EXPORTER: &str = "`curl -s HOST:PORT/metrics` shows one whole scrape. If it has this \
                              fault too, the exporter is the cause; otherwise the query, \
                              relabelling or the paste is.";
const CHECK_UNIT: &str =
    "The code that records the values shows whether they have the unit of the buckets.";

/// Adds the advice that comes with every proposal to change the buckets.
fn changing_buckets(finding: Finding, choice: &str) -> Finding {
    let risk = "Percentiles are wrong while old and new buckets mix, and an alert on a removed \
                “le” falls silent. Each bucket adds a series for every set of labels.";
    finding.check(CHECK_UNIT).decision(
        choice,
        risk,
        "https://prometheus.io/docs/practices/histograms/",
    )
}

/// The faults that the paste has enough facts to be checked for.
pub fn checkable_faults(metric: &Metric) -> impl Iterator<Item = &'static str> {
    let all = [
        (true, "buckets that are not cumulative"),
        (true, "a missing bucket +Inf"),
        (metric.combined.is_some(), "bounds that are too high or too low"),
        (metric.mean().is_some(), "a _sum that does not fit"),
    ];
    all.into_iter().filter_map(|(has_facts, fault)| has_facts.then_some(fault))
}

/// The labels, the count and the reported p99 of each set, the largest count first.
pub fn totals(metric: &Metric) -> Vec<Vec<String>> {
    let mut sets: Vec<_> =
        metric.sets.iter().filter_map(|set| Some((&set.labels, set.histogram()?))).collect();
    sets.retain(|(_, histogram)| !histogram.upper_bounds.is_empty());
    sets.sort_by(|(_, a), (_, b)| b.total().total_cmp(&a.total()));
    sets.iter()
        .map(|(labels, histogram)| {
            let labels = shortened(labels, MAX_LABELS_LENGTH);
            vec![labels, figure(histogram.total()), reported_quantile(histogram, P99)]
        })
        .collect()
}

fn query_drops_le(metric: &Metric) -> Option<Finding> {
    let finding =
        Finding::fault("The query drops the label “le”, so histogram_quantile finds no buckets.");
    Some(finding.remedy("Keep the label: `sum by (le) (rate(…))`.").on([metric.query_without_le?]))
}

fn is_not_cumulative(metric: &Metric) -> Option<Finding> {
    let mut pairs = metric
        .all_sets()
        .flat_map(|set| set.buckets.windows(2).map(move |pair| (set, pair[0], pair[1])));
    let (set, (bound, count), (next_bound, next)) =
        pairs.find(|(_, (_, count), (_, next))| exceeds(*count, *next))?;
    let is_nan = set.buckets.last() == Some(&(f64::INFINITY, 0.0));
    let result = if is_nan {
        "+Inf is 0, so percentiles are NaN or wrong"
    } else {
        "their percentiles are wrong"
    };
    let finding = Finding::fault(format!("The buckets are not cumulative: {result}."))
        .because(format!(
            "After le={}, the count falls from {} to {}.",
            figure(bound),
            figure(count),
            figure(next)
        ))
        .check(CHECK_EXPORTER);
    Some(
        finding
            .quoting(set.place(bound)?)
            .quoting(set.place(next_bound)?)
            .on(set.place(f64::INFINITY)),
    )
}

fn lacks_open_bucket(metric: &Metric) -> Option<Finding> {
    let set = metric.incomplete.first()?;
    let (bound, count) = *set.buckets.last()?;
    let finding = Finding::risk(
        "The bucket le=\"+Inf\" is missing, and without it histogram_quantile gives NaN.",
    )
    .because(format!(
        "Buckets are cumulative, so {} values were at most {}, but the total is unknown. Such \
         sets of labels were left out.",
        figure(count),
        figure(bound)
    ))
    .check(CHECK_EXPORTER);
    Some(finding.quoting(set.place(bound)?))
}

fn cannot_be_added(metric: &Metric) -> Option<Finding> {
    let parts: Vec<_> = metric.sets.iter().map(Set::histogram).collect::<Option<_>>()?;
    if parts.is_empty() {
        return None;
    }
    let why = buckets::sum(parts.iter()).err()?;
    let finding = Finding::risk("This histogram gives no usable percentile.");
    Some(finding.because(format!("The answer is NaN or wrong, because {why}.")).on_field("le"))
}

fn count_differs(metric: &Metric) -> Option<Finding> {
    let mut totals =
        metric.sets.iter().filter_map(|set| Some((set.count?, set.histogram()?.total())));
    let (count, total) = totals
        .find(|(count, total)| exceeds(count.value, *total) || exceeds(*total, count.value))?;
    let reason = format!("They are {} and {}.", figure(count.value), figure(total));
    let finding = Finding::risk("_count and the bucket +Inf should be equal.").because(reason);
    Some(finding.check(CHECK_EXPORTER).quoting(count.at))
}

fn mean_is_impossible(metric: &Metric) -> Option<Finding> {
    let histogram = metric.combined.as_ref()?;
    let mean = metric.mean()?;
    let lowest = histogram.cumulative.iter().position(|count| *count > 0.0)?;
    let is_below = lowest > 0 && mean < histogram.lower_bound(lowest);
    let is_above = histogram
        .upper_bounds
        .get(histogram.bucket_at(1.0))
        .is_some_and(|bound| *bound >= 0.0 && exceeds(mean, *bound));
    if !is_below && !is_above {
        return None;
    }

    let finding = Finding::fault("_sum does not fit the buckets.").because(format!(
        "It gives a mean of {}, which lies beyond every bucket with values.",
        figure(mean)
    ));
    Some(finding.check(CHECK_UNIT).on_field("_sum"))
}

/// Finds a p99 in the first bucket above zero.
fn bounds_too_high(metric: &Metric) -> Option<Finding> {
    let histogram = metric.combined.as_ref()?;
    let bucket = histogram.bucket_at(P99);
    let bound = histogram
        .upper_bounds
        .get(bucket)
        .filter(|bound| **bound > 0.0 && histogram.lower_bound(bucket) <= 0.0)?;
    let is_default = histogram.upper_bounds[bucket..].starts_with(&OPENTELEMETRY_BOUNDS);
    let finding = if is_default && metric.name.contains("_seconds") {
        Finding::fault("Seconds are recorded into OpenTelemetry’s buckets for milliseconds.")
    } else if metric.mean().is_some_and(|mean| (bound / 2.0..=*bound).contains(&mean)) {
        return None;
    } else {
        Finding::risk("The buckets are too large for these values.")
    };

    let bound = figure(*bound);
    let p99 = reported_quantile(histogram, P99);
    let reason = format!(
        "At least 99% of the values are at most {bound}, so the p99 of {p99} is an artefact."
    );
    let finding = finding.because(reason + &about_mean(metric)).on(metric.places(bucket));
    Some(changing_buckets(finding, "Whether to add lower buckets."))
}

/// Finds a percentile in the bucket +Inf, for which Prometheus reports the highest finite bound.
fn bounds_too_low(metric: &Metric) -> Option<Finding> {
    let histogram = metric.combined.as_ref()?;
    let open = histogram.upper_bounds.len();
    let mean = metric.mean().unwrap_or(0.0);
    let stuck = [0.5, 0.9, 0.95, P99, metric.quantile]
        .into_iter()
        .find(|quantile| histogram.bucket_at(*quantile) == open)?;
    let [above, total, highest] =
        [histogram.count_in(open), histogram.total(), histogram.lower_bound(open)].map(figure);
    let is_far_off =
        metric.name.contains("_seconds") && stuck == 0.5 && mean > histogram.lower_bound(open);
    let cause =
        if is_far_off { " Milliseconds or a smaller unit may be recorded as seconds." } else { "" };
    let head = format!(
        "The {} and all above it are stuck at {highest}, the highest bound.",
        percentile(stuck)
    );
    let reason = format!(
        "{above} of the {total} values are larger, by an unknown amount.{}",
        about_mean(metric)
    );
    let finding = Finding::fault(head).because(reason + cause).summing(metric.places(open));
    Some(changing_buckets(finding, "Whether to add higher buckets."))
}

/// Finds an interpolated percentile that is more than twice what `_sum` allows for its bucket.
fn bucket_too_wide(metric: &Metric) -> Option<Finding> {
    let histogram = metric.combined.as_ref().filter(|histogram| histogram.lower_bound(0) == 0.0)?;
    let bucket = histogram.bucket_at(metric.quantile);
    let lower = histogram.lower_bound(bucket);
    let upper = *histogram.upper_bounds.get(bucket)?;

    // The values of this bucket are largest if all others lie on their lower bounds.
    let least_sum: f64 = (0..=histogram.upper_bounds.len())
        .map(|bucket| histogram.lower_bound(bucket) * histogram.count_in(bucket))
        .sum();
    let highest_mean =
        lower + (metric.mean()? * histogram.total() - least_sum) / histogram.count_in(bucket);
    let is_inflated =
        lower > 0.0 && (lower..histogram.quantile(metric.quantile)? / 2.0).contains(&highest_mean);
    if !is_inflated {
        return None;
    }

    let [lower, upper, mean] = [lower, upper, highest_mean].map(figure);
    let name = percentile(metric.quantile);
    let value = reported_quantile(histogram, metric.quantile);
    let finding = Finding::risk(format!(
        "The {name} of {value} is only interpolated, and probably too high."
    ))
    .because(format!(
        "Its bucket reaches from {lower} to {upper}, but by _sum its values average at most \
         {mean}."
    ));
    let choice = "Whether to add bounds in between, unless you left lines out.";
    Some(changing_buckets(finding, choice).on(metric.places(bucket)))
}

fn hides_slow_set(metric: &Metric) -> Option<Finding> {
    let buckets_above_p99 =
        |histogram: &Histogram| histogram.upper_bounds.len() - histogram.bucket_at(P99);
    let used = metric.sets.iter().filter_map(|set| {
        Some((set, set.histogram().filter(|histogram| histogram.total() > 0.0)?))
    });
    let (set, highest) = used.min_by_key(|(_, histogram)| buckets_above_p99(histogram))?;
    if buckets_above_p99(&highest) >= buckets_above_p99(metric.combined.as_ref()?) {
        return None;
    }

    let labels = shortened(&set.labels, MAX_LABELS_LENGTH);
    let total = figure(highest.total());
    let finding = Finding::risk("The sum of all labels hides a higher p99.")
        .because(format!(
            "That of {{{labels}}}, with a count of {total}, is {}.",
            true_range(&highest, P99)
        ))
        .quoting(set.place(f64::INFINITY)?);
    Some(finding)
}

fn between_scrapes(metric: &Metric) -> Option<Finding> {
    let repeated: Vec<_> = metric.sets.iter().filter(|set| !set.earlier.is_empty()).collect();
    let at = repeated.first()?.place(f64::INFINITY);
    let growths: Option<Vec<_>> = repeated.into_iter().map(growth).collect();
    let finding = match growths.map(|parts| buckets::sum(parts.iter())) {
        None => Finding::risk("Counts fall or buckets change between the last two scrapes.")
            .because(
                "The program has restarted, another process has answered, or these are rates.",
            ),
        Some(Err(_)) => Finding::note(
            "The last two scrapes show no new values, so a percentile of their rate is NaN.",
        ),
        Some(Ok(new)) => Finding::note(format!(
            "Between the last two scrapes, the count grew by {}.",
            figure(new.total())
        ))
        .because(format!("The p99 of the new values is {}.", true_range(&new, P99))),
    };
    Some(finding.on(at))
}

/// The values that are new in the last scrape, or `None` if counts fell or buckets changed.
fn growth(set: &Set) -> Option<Histogram> {
    let pairs = set.buckets.iter().zip(&set.earlier);
    let growths = pairs.map(|((bound, now), (old_bound, old))| {
        (bound == old_bound && now >= old).then(|| (*bound, now - old))
    });
    buckets::histogram(&growths.collect::<Option<Vec<_>>>()?).ok()
}

/// Whether the values lie in more than one bucket.
fn is_spread(metric: &Metric) -> bool {
    let Some(histogram) = &metric.combined else { return false };
    histogram.count_in(histogram.bucket_at(P99)) < histogram.total()
}

fn fullest_bucket(metric: &Metric) -> Option<Finding> {
    let histogram = metric.combined.as_ref()?;
    let bucket = (0..=histogram.upper_bounds.len())
        .max_by(|a, b| histogram.count_in(*a).total_cmp(&histogram.count_in(*b)))?;
    let inside = figure(histogram.count_in(bucket));
    let total = figure(histogram.total());
    let lower = figure(histogram.lower_bound(bucket));
    let upper = figure(*histogram.upper_bounds.get(bucket)?);

    let share = if inside != total {
        format!("{inside} of the {total} values lie")
    } else if total == "1" {
        "the only value lies".into()
    } else {
        format!("all {total} values lie")
    };
    let range = if bucket == 0 {
        format!("at or below {upper}")
    } else {
        format!("between {lower} and {upper}")
    };
    let finding = Finding::note(format!("The buckets are cumulative: {share} {range}."))
        .because("A value counts in every bucket whose “le” is at least as large.");
    Some(finding.on(metric.places(bucket)))
}

fn estimate(metric: &Metric) -> Option<Finding> {
    let histogram = metric.combined.as_ref()?;
    let median_is_beyond_bounds = histogram.bucket_at(0.5) >= histogram.upper_bounds.len();
    if median_is_beyond_bounds {
        return None;
    }
    let [median, value] =
        [0.5, metric.quantile].map(|quantile| reported_quantile(histogram, quantile));
    let name = percentile(metric.quantile);
    let range = true_range(histogram, metric.quantile);
    let head =
        format!("Prometheus would report a {name} of {value}, but the true one may be {range}.");
    let reason = format!(
        "It assumes that values are spread evenly within a bucket. It reports a median of \
         {median}."
    );
    let cells = metric.places(histogram.bucket_at(metric.quantile));
    Some(Finding::note(head).because(reason + &about_mean(metric)).on(cells))
}

fn assumptions(metric: &Metric) -> Option<Finding> {
    let histogram = metric.combined.as_ref()?;
    let lacks_lowest =
        metric.sets.iter().any(|set| set.buckets.len() <= histogram.upper_bounds.len());
    let all = [
        (metric.sets.len() > 1, "All sets of labels were added up."),
        (
            metric.sets.iter().any(|set| !set.earlier.is_empty()),
            "Repeated labels were taken as a later scrape, and only the last is judged. That is \
             wrong for different hosts or masked labels.",
        ),
        (lacks_lowest, "Some sets lack the lowest buckets, which were taken as empty."),
        (
            metric.is_scrape() && histogram.total() < 100.0,
            "Of fewer than 100 values, the true p99 is the largest.",
        ),
        (
            metric.is_scrape(),
            "A scrape counts everything since the program started, so it can hide a recent fault.",
        ),
    ];
    let sentences: Vec<_> =
        all.into_iter().filter_map(|(holds, sentence)| holds.then_some(sentence)).collect();
    Some(Finding::limit("Values are in the metric’s own unit.").because(sentences.join(" ")))
}

fn percentile(quantile: f64) -> String {
    format!("p{}", figure(100.0 * quantile))
}

fn reported_quantile(histogram: &Histogram, quantile: f64) -> String {
    histogram.quantile(quantile).map_or("NaN".into(), figure)
}

/// A further sentence, if the paste has `_sum`.
fn about_mean(metric: &Metric) -> String {
    let Some(mean) = metric.mean() else { return String::new() };
    let is_under_a_second = metric.name.contains("_seconds") && (0.0..1.0).contains(&mean);
    let mean = if is_under_a_second { measured_time(mean * 1e6) } else { figure(mean) };
    format!(" By _sum, the mean is {mean}.")
}
