//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Designs,
    map_link: None,
    thumbnail: Thumbnail { run: "do=0s:campaign;200s:code&t=212", parts: &["line"], edges: WHOLE },
    terms: "design a notification system, notification service, push notifications, SMS, email, \
            FCM, Firebase Cloud Messaging, APNs, Twilio, Amazon SES, OTP delayed, transactional \
            and marketing messages, bulk send, system design interview",
};
