//! Notifications: a whole design, in which a campaign and a login code share queues, workers and
//! providers.
//!
//! A campaign sends a marketing message (an *offer*) to millions of users, while one of them, user
//! A, waits for a login code. `model` has the rate limits and the autoscaler, `world` runs the
//! service in simulated time, and `picture` draws it.

mod actions;
mod listing;
pub mod model;
pub mod picture;
mod readouts;
pub mod settings;
mod subjects;
pub mod world;

use explainer::{Diagram, Explainer, Meta, RelatedLink, Source};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "notifications",
        title: "Notifications",
        question: "How do ten million messages go out without delaying the one that matters?",
        claim: "The provider’s limit sets the speed. An urgent message needs priority in your \
                queue, and a share of that limit left free.",
        pace: 2 * SECOND,
        first: "do=0s:campaign;200s:code&t=204&play=1",
        opening: "do=0s:campaign;200s:code&t=212",
        sources: &[
            Source {
                what: "Firebase Cloud Messaging: throttling and quotas",
                url: "https://firebase.google.com/docs/cloud-messaging/throttling-and-quotas",
            },
            Source {
                what: "Twilio: queueing and latency",
                url: "https://twilio.com/docs/messaging/guides/scaling-queueing-latency",
            },
            Source {
                what: "Twilio: queue overflow",
                url: "https://twilio.com/docs/api/errors/30001",
            },
            Source {
                what: "Amazon SES: the maximum sending rate",
                url: "https://aws.amazon.com/blogs/messaging-and-targeting/tag/throttling/",
            },
            Source {
                what: "Kubernetes: Horizontal Pod Autoscaling",
                url: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/",
            },
        ],
        simplified: &[
            "No real provider was run. The push and SMS limits follow the manuals of FCM and \
             Twilio; the email limit and its burst are assumed.",
            "Offers travel in batches of one second of the provider’s limit. The messages of a \
             batch share one call and one fate. This batch call is invented: FCM’s sendEach makes \
             one call for each message, so a worker here stands for many calls at once.",
            "The app sees every push before it is shown. On Android, that needs data messages; on \
             iOS, hiding a push needs an entitlement from Apple.",
            "The autoscaler grows as the manual of Kubernetes says: 2, 6, 12, 16. Without a \
             behavior block, the real controller goes 2, 4, 8, 16.",
            "Every call takes the same time. Queueing a campaign and looking up a user take none.",
            "A refusal for the limit always says when to come back, and uses up no retry.",
            "Dead tokens are spread evenly. The shares of messages that arrive and are opened are \
             assumptions; user A gets every message.",
            "A new worker starts at once. The autoscaler sees our queue, but not the batches that \
             wait for a retry.",
            "Messages never expire, workers never crash, and there is no second provider to fall \
             back on.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const DIAGRAM: Option<&'static dyn Diagram<Self>> =
        Some(&blueprint::PlanPicture(picture::plan::plan));

    fn related(&self) -> Vec<RelatedLink> {
        let link = |text: &str, url: String| RelatedLink::Link(text.into(), url);
        let design = "#/design?example=notifications&play=1";
        let mut links = vec![
            link("Open the estimate as a sheet", picture::plan::ESTIMATE.link()),
            link("Change this design and load-test it", design.into()),
            link("Queues: priorities and backlogs", picture::plan::queue_link(&self.settings)),
            link("Retries: backoff and jitter", picture::plan::retries_link(&self.settings)),
        ];

        for channel in self.lanes().map(|lane| lane.channel) {
            let text = format!("Rate limiting: the limit of the {} provider", channel.noun());
            links.push(RelatedLink::Link(text, picture::plan::limit_link(channel)));
        }

        if self.cap.is_some() {
            links.push(RelatedLink::Link(
                "Rate limiting: the frequency cap".into(),
                picture::plan::cap_link(&self.settings),
            ));
        }
        links
    }
}
