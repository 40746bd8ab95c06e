//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Designs,
    map_link: None,
    thumbnail: Thumbnail {
        run: "do=0s:say(1);1s:say(2);1.9s:offline(2);2s:say(3);3s:say(1)&t=3.4",
        parts: &[],
        edges: [0, 8, 100, 100],
    },
    terms: "design a chat system, design WhatsApp, Messenger, Slack, Discord, Telegram, Matrix, \
            instant messaging, group chat, online presence, read receipts, offline messages, live \
            comments, system design interview",
};
