//! The explainer of metrics, alerts and traces.

mod actions;
mod experiment;
mod import;
mod listing;
pub mod model;
mod picture;
mod readouts;
pub mod settings;
mod subjects;
mod words;
mod world;

use explainer::{Explainer, Meta, Related, Source, Strokes};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "monitoring",
        title: "Monitoring",
        question: "How do you know that it is broken before your users tell you?",
        claim: "Measure what users feel, alert on how fast the error budget burns, and follow a \
                trace to the cause.",
        pace: SECOND,
        first: "t=2&play=1",
        opening: "t=5",
        sources: &[
            Source {
                what: "Prometheus: query functions",
                url: "https://prometheus.io/docs/prometheus/latest/querying/functions/",
            },
            Source {
                what: "Prometheus: histograms and summaries",
                url: "https://prometheus.io/docs/practices/histograms/",
            },
            Source {
                what: "Prometheus 3.0 migration guide",
                url: "https://prometheus.io/docs/prometheus/3.0/migration/",
            },
            Source {
                what: "The Site Reliability Workbook: alerting on SLOs",
                url: "https://sre.google/workbook/alerting-on-slos/",
            },
            Source {
                what: "Masson, Rim and Lee: DDSketch (2019)",
                url: "https://arxiv.org/abs/1908.10693",
            },
            Source {
                what: "OpenTelemetry: sampling",
                url: "https://opentelemetry.io/docs/concepts/sampling/",
            },
            Source {
                what: "New Relic: Apdex",
                url: "https://docs.newrelic.com/docs/apm/new-relic-apm/apdex/apdex-measuring-user-satisfaction",
            },
            Source {
                what: "Sentry: issue grouping",
                url: "https://docs.sentry.io/concepts/data-management/event-grouping/",
            },
        ],
        simplified: &[
            "The model is Prometheus 3.5. Version 2 also counts a sample on the left edge of a \
             window.",
            "Histograms are classic ones. Native histograms and staleness markers are left out.",
            "The DDSketch takes only positive whole numbers, and never collapses buckets.",
            "The shop, its incidents, traces and log lines are made up. Sampling and the count of \
             series were not compared with a real system.",
            "An incident counts as serious if it lasts 15 minutes, so that a person could help. A \
             team may also want to hear of short, deep faults. One made-up day cannot rank the \
             rules.",
            "Traffic is steady, the budget begins full, and nothing fails between incidents. For \
             the alerts, scrapes and rules run once a minute, and notifications take no time.",
            "Every combination of label values occurs. A real system stores only those that it has \
             seen.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Latency: where a request spends its time", "#/latency"),
        ("Sketches: percentiles in little memory", "#/sketches?lesson=percentiles.1"),
        ("Services: releasing without an outage", "#/services"),
        ("Outages: how real systems failed", "#/outages"),
    ];
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::Handles);
}
