//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Coordination,
    map_link: Some((Component::SecondSite, "Paxos")),
    thumbnail: Thumbnail {
        run: "network=hand&do=0:propose(1);1s:only(1,12);3s:only(1,12);5s:propose(2);6s:only(2,\
              23);9s:only(2,23)&t=8.5",
        parts: &["hide-waiting"],
        edges: WHOLE,
    },
    terms: "paxos, basic paxos, single-decree paxos, synod, Lamport, proposer, acceptor, learner, \
            ballot, proposal number, Chubby",
};
