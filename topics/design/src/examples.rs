//! Designs to start from. Their texts are in `examples/` of this folder. Links name them, so a
//! released one stays as it is.

pub mod shop;

pub struct Example {
    pub slug: &'static str,
    pub title: &'static str,
    /// Whether it is a stage of scaling out, and not a whole design. Its slug is then the key of
    /// that stage.
    pub is_stage: bool,
    pub text: &'static str,
}

/// An example whose text is in the file named after its slug. The last argument is `is_stage`.
macro_rules! example {
    ($slug:literal, $title:literal, $is_stage:literal) => {
        Example {
            slug: $slug,
            title: $title,
            is_stage: $is_stage,
            text: include_str!(concat!("examples/", $slug, ".txt")),
        }
    };
}

/// The first is what a link without a design opens.
pub const EXAMPLES: &[Example] = &[
    example!("web-site", "A web site", false),
    example!("url-shortener", "URL shortener", false),
    example!("news-feed", "News feed", false),
    example!("chat", "Chat", false),
    example!("notifications", "Notifications", false),
    example!("crawler", "Web crawler", false),
    example!("file-sync", "File sync", false),
    example!("video", "Video streaming", false),
    example!("marketplace", "A marketplace of 30 parts", false),
    example!("database", "1. Server and database", true),
    example!("balancer", "2. Load balancer", true),
    example!("replicas", "3. Read replicas", true),
    example!("cache", "4. Cache", true),
    example!("cdn", "5. CDN", true),
    example!("sessions", "6. Session store", true),
    example!("queue", "7. Queue and workers", true),
    example!("site", "8. Second data centre", true),
    example!("functions", "9. A database for each feature", true),
    example!("shards", "10. Shards", true),
];

impl Example {
    pub fn find(slug: &str) -> Option<&'static Example> {
        EXAMPLES.iter().find(|example| example.slug == slug)
    }
}
