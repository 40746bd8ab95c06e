//! Outages, replayed: incidents from public post-mortems, as designs for the engine of `designer`.
//!
//! `model` writes the chosen incident as the text of a design, and `world` runs it. `picture` has
//! one drawing for each incident.

mod actions;
mod listing;
pub mod model;
mod picture;
mod readouts;
pub mod settings;
mod subjects;
mod world;

use explainer::{Explainer, Meta, Related, RelatedLink, Source};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "outages",
        title: "Outages, replayed",
        question: "How does a small fault become hours of outage, and what ends it?",
        claim: "The trigger is often small. The system’s own reaction spreads the outage, and \
                keeps it going.",
        pace: SECOND,
        first: "t=2.5&play=1",
        opening: "t=6",
        sources: &[
            Source {
                what: "Twilio’s post-mortem of 18 July 2013",
                url: "https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html",
            },
            Source {
                what: "Amazon’s post-mortem of EBS, 21 April 2011",
                url: "https://aws.amazon.com/message/65648/",
            },
            Source {
                what: "Amazon’s post-mortem of DynamoDB, 20 September 2015",
                url: "https://aws.amazon.com/message/5467D2/",
            },
            Source {
                what: "Slack’s post-mortem of 22 February 2022",
                url: "https://slack.engineering/slacks-incident-on-2-22-22/",
            },
            Source {
                what: "GitHub’s post-mortem of 21 October 2018",
                url: "https://github.blog/2018-10-30-oct21-post-incident-analysis/",
            },
            Source {
                what: "Netflix’s post-mortem of 24 December 2012",
                url: "https://techblog.netflix.com/2012/12/a-closer-look-at-christmas-eve-outage.html",
            },
            Source {
                what: "How Netflix does failovers in 7 minutes flat",
                url: "https://opensource.com/article/18/4/how-netflix-does-failovers-7-minutes-flat",
            },
        ],
        simplified: &[
            "All rates, sizes and times are ours, chosen so that one mechanism of each outage \
             shows within seconds. No run is compared with a company’s measurements. The engine is \
             that of “Your own design”.",
            "The pictures estimate what the engine does not count: each zone’s threads, each cache \
             machine’s content, the answers of Slack’s database, and the retries in a queue.",
            "Twilio: the real balances were lost and read-only, and each use of an account set off \
             a new charge. Here the database is down, and a top-up is retried. The order of the \
             calls stands for Twilio’s safeguards.",
            "EBS: the zone is simply 100 times slower. The storm of copying that made it so is \
             left out.",
            "DynamoDB: a spike of one second stands for the network fault, and retries have a \
             limit. Customers’ requests are left out. A pause alone ends our storm, while Amazon \
             also had to add capacity.",
            "Slack: the cache machines are emptied at once, all keys are equally popular, and one \
             machine stands for all shards. The throttle ends at once, and requests that it holds \
             back do not count as failed.",
            "GitHub: there is one replica, all requests are writes, and users reach the east \
             during the partition. Eight threads stand for whatever kept the real apps from coping \
             with the distance. The restore is left out.",
            "Netflix: one load balancer stands for the few that failed among hundreds. Our servers \
             keep no data. The overloaded west is what an unprepared evacuation would do, and did \
             not happen that night.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Retry storms, step by step", "#/retries?lesson=storm.1"),
        ("The cache stampede", "#/cache?lesson=stampede.1"),
        ("A failover that loses writes", "#/replication?lesson=failover.1"),
    ];

    fn related(&self) -> Vec<RelatedLink> {
        let mut links = vec![RelatedLink::Link(
            "Open this design in the studio".into(),
            model::studio_link(self.run.text()),
        )];
        links.extend(self.run.related());
        links.extend(RelatedLink::links(Self::RELATED));
        links
    }
}
