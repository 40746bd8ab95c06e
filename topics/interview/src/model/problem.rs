//! The problems that an interview can pose, each with the answers that its interviewer may give. A
//! variant of a problem draws one value from each list.

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Problem {
    Shortener,
    Feed,
    Chat,
    Notifications,
    Photos,
    Tickets,
    Payments,
    Rides,
    Video,
}

/// A problem's words and possible answers. Released variants draw from these lists, so they must
/// not change.
pub struct Profile {
    pub key: &'static str,
    pub title: &'static str,
    /// All that the interviewer says without being asked.
    pub prompt: &'static str,
    /// What a write stores, in the singular.
    pub item: &'static str,
    /// What users do, in the plural.
    pub writes: &'static str,
    pub reads: &'static str,
    /// What one user does, after “How many”.
    pub user_writes: &'static str,
    pub user_reads: &'static str,
    pub daily_users: &'static [u64],
    pub daily_writes_per_100_users: &'static [u64],
    pub daily_reads_per_user: &'static [u64],
    pub peak_factor: &'static [u64],
    pub item_bytes: &'static [u64],
    pub years_kept: &'static [u64],
    /// The exponent of Zipf's law, in hundredths.
    pub skew: &'static [u64],
    pub p99_ms: &'static [u64],
    pub failed_percent: &'static [u64],
    /// 1 if a read may return an old value.
    pub may_be_stale: &'static [u64],
    /// 1 if a crash may lose confirmed writes.
    pub may_lose_writes: &'static [u64],
    /// The machines that the budget has beyond those of the reference design, in per cent.
    pub spare_percent: &'static [u64],
}

const MILLION: u64 = 1_000_000;

const SHORTENER: Profile = Profile {
    key: "shortener",
    title: "URL shortener",
    prompt: "Design a service that turns long links into short ones, and redirects whoever opens \
             them.",
    item: "link",
    writes: "new links",
    reads: "redirects",
    user_writes: "links does a user shorten",
    user_reads: "short links does a user open",
    daily_users: &[2 * MILLION, 5 * MILLION, 10 * MILLION, 20 * MILLION],
    daily_writes_per_100_users: &[10, 20, 50],
    daily_reads_per_user: &[5, 10, 20],
    peak_factor: &[2, 3, 4],
    item_bytes: &[200, 500, 1_000],
    years_kept: &[2, 5, 10],
    skew: &[90, 110],
    p99_ms: &[150, 250],
    failed_percent: &[5, 10],
    may_be_stale: &[1],
    may_lose_writes: &[0, 1],
    spare_percent: &[20, 50],
};

const FEED: Profile = Profile {
    key: "feed",
    title: "News feed",
    prompt: "Design a news feed. Users post, and workers copy each post into the feeds of the \
             author’s followers.",
    item: "post",
    writes: "posts",
    reads: "posts read",
    user_writes: "posts does a user write",
    user_reads: "posts does a user read",
    daily_users: &[MILLION, 2 * MILLION, 5 * MILLION, 10 * MILLION],
    daily_writes_per_100_users: &[20, 50, 100],
    daily_reads_per_user: &[10, 20, 30],
    peak_factor: &[2, 3],
    item_bytes: &[500, 1_000, 2_000],
    p99_ms: &[300, 500],
    ..SHORTENER
};

const CHAT: Profile = Profile {
    key: "chat",
    title: "Chat",
    prompt: "Design the back end of a chat, which stores the messages that users send until \
             others fetch them.",
    item: "message",
    writes: "messages sent",
    reads: "messages read",
    user_writes: "messages does a user send",
    user_reads: "messages does a user read",
    daily_users: &[MILLION / 2, MILLION, 2 * MILLION, 5 * MILLION],
    daily_writes_per_100_users: &[1_000, 2_000, 4_000],
    daily_reads_per_user: &[40, 60],
    peak_factor: &[2, 3],
    item_bytes: &[100, 200, 500],
    years_kept: &[1, 3, 5],
    skew: &[0, 50],
    may_be_stale: &[0, 1],
    may_lose_writes: &[0],
    ..SHORTENER
};

const NOTIFICATIONS: Profile = Profile {
    key: "notifications",
    title: "Notifications",
    prompt: "Design a service that sends notifications through an outside provider, and lists \
             them in an inbox.",
    item: "notification",
    writes: "notifications",
    reads: "inbox views",
    user_writes: "notifications does a user get",
    user_reads: "times does a user open the inbox",
    daily_users: &[MILLION / 2, MILLION, 2 * MILLION, 5 * MILLION],
    daily_writes_per_100_users: &[200, 300, 500],
    daily_reads_per_user: &[2, 5, 10],
    peak_factor: &[3, 5],
    years_kept: &[1, 2],
    skew: &[0, 50],
    ..SHORTENER
};

const PHOTOS: Profile = Profile {
    key: "photos",
    title: "Photo service",
    prompt: "Design a service to which users upload photos, and from which everybody can view \
             them.",
    item: "photo",
    writes: "uploads",
    reads: "photo views",
    user_writes: "photos does a user upload",
    user_reads: "photos does a user view",
    daily_users: &[MILLION, 2 * MILLION, 5 * MILLION, 10 * MILLION],
    daily_reads_per_user: &[10, 20, 40],
    peak_factor: &[2, 3],
    item_bytes: &[200_000, 500_000, 2 * MILLION],
    p99_ms: &[500, 800],
    may_lose_writes: &[0],
    ..SHORTENER
};

const TICKETS: Profile = Profile {
    key: "tickets",
    title: "Ticket shop",
    prompt: "Design a shop in which users look at free seats, and pay for a ticket through an \
             outside provider.",
    item: "ticket",
    writes: "purchases",
    reads: "seat views",
    user_writes: "tickets does a user buy",
    user_reads: "seats does a user look at",
    daily_users: &[100_000, 200_000, 500_000, MILLION],
    daily_writes_per_100_users: &[5, 10, 20],
    daily_reads_per_user: &[10, 20],
    peak_factor: &[10, 20, 50],
    item_bytes: &[1_000, 2_000],
    years_kept: &[5, 10],
    p99_ms: &[1_000],
    may_be_stale: &[0, 1],
    may_lose_writes: &[0],
    ..SHORTENER
};

const PAYMENTS: Profile = Profile {
    key: "payments",
    title: "Payments",
    prompt: "Design a service that charges cards through an outside bank, and records each \
             payment exactly once.",
    item: "payment",
    writes: "payments",
    reads: "status views",
    user_writes: "payments does a user make",
    user_reads: "times does a user look at a payment",
    daily_users: &[MILLION / 2, MILLION, 2 * MILLION, 5 * MILLION],
    daily_writes_per_100_users: &[50, 100, 200],
    daily_reads_per_user: &[4, 6, 10],
    peak_factor: &[3, 5],
    skew: &[0, 50],
    may_be_stale: &[0],
    ..TICKETS
};

const RIDES: Profile = Profile {
    key: "rides",
    title: "Ride hailing",
    prompt: "Design a service to which phones report their positions, so that riders can find a \
             car nearby.",
    item: "position",
    writes: "positions",
    reads: "searches",
    user_writes: "positions does a user report",
    user_reads: "times does a user search for cars",
    daily_users: &[100_000, 200_000, 500_000, MILLION],
    daily_writes_per_100_users: &[5_000, 10_000],
    peak_factor: &[2, 3],
    item_bytes: &[50, 100, 200],
    years_kept: &[1, 2],
    skew: &[0, 50],
    may_lose_writes: &[1],
    ..SHORTENER
};

const VIDEO: Profile = Profile {
    key: "video",
    title: "Video",
    prompt: "Design a service for short videos. Users upload clips, workers encode them, and \
             everybody can watch.",
    item: "clip",
    reads: "clip views",
    user_writes: "clips does a user upload",
    user_reads: "clips does a user watch",
    daily_users: &[200_000, 500_000, MILLION, 2 * MILLION],
    daily_writes_per_100_users: &[10, 20],
    item_bytes: &[2 * MILLION, 3 * MILLION, 5 * MILLION],
    p99_ms: &[800, 1_000],
    ..PHOTOS
};

impl Problem {
    pub const ALL: [Problem; 9] = [
        Problem::Shortener,
        Problem::Feed,
        Problem::Chat,
        Problem::Notifications,
        Problem::Photos,
        Problem::Tickets,
        Problem::Payments,
        Problem::Rides,
        Problem::Video,
    ];

    pub fn profile(self) -> &'static Profile {
        match self {
            Problem::Shortener => &SHORTENER,
            Problem::Feed => &FEED,
            Problem::Chat => &CHAT,
            Problem::Notifications => &NOTIFICATIONS,
            Problem::Photos => &PHOTOS,
            Problem::Tickets => &TICKETS,
            Problem::Payments => &PAYMENTS,
            Problem::Rides => &RIDES,
            Problem::Video => &VIDEO,
        }
    }

    pub fn read(key: &str) -> Result<Problem, String> {
        super::named(key, &Problem::ALL, |problem| problem.profile().key)
    }
}
