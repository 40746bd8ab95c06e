//! The example sheets for kinds of service, such as photo sharing. The first five inputs of each
//! are those that readers change most.
//!
//! The sheets share most of their lines, so macros join them from pieces at compile time. Each has
//! two `Versions`: with prices of its own, and with the names of list prices.

use crate::presets::{Versions, versions};
use crate::prices::list_remark;

/// Builds both versions of a service's sheet from:
///
/// - `$inputs`, its first lines. Each `own: …, listed: …, $more` continues them with a piece that
///   differs between the versions, and a piece that does not.
/// - `$database`, what one request asks of the database.
/// - `$each` and `$size`, the names of the lines for the requests of one user, and for the size of
///   one answer.
/// - `$limits`, the lines that calculate `servers`.
/// - `$design`, the macro for the version with list prices: `on_disks` or `behind_cdn`. The other
///   version always uses `on_disks`.
macro_rules! service {
    (
        $inputs:literal, $(own: $own:literal, listed: $listed:literal, $more:literal,)*
        database: $database:literal, each: $each:literal, size: $size:literal,
        $limits:literal, $design:ident
    ) => {
        Versions {
            own: concat!(
                $inputs, $($own, $more,)* shared_inputs!(), "
# Prices are assumptions, too: put in those of your provider
server_price = $300/server/month  # assumed
traffic_price = $0.01/GB  # assumed
disk_price = $0.01/GB/month  # assumed, for each copy
memory_price = $3/GB/month  # assumed
",
                on_disks!($each, $size, $limits, "traffic_price", "disk_price"),
                database!($database, "$900/server/month")
            ),
            listed: concat!(
                $inputs, $($listed, $more,)* shared_inputs!(), "\n", list_remark!(), "
server_price = 8 × vcpu_price / 1 server in $/server/month
",
                $design!($each, $size, $limits),
                database!(
                    $database,
                    "2 × server_price + database_disk × ssd_price in $/server/month"
                )
            ),
        }
    };
}

macro_rules! shared_inputs {
    () => {
        "
server_network = 6 Gbit/s/server  # assumed: what a server sustains with a 10 Gbit/s card
cached_for = 1 day  # the newest data is also kept in memory
"
    };
}

/// The servers store and send everything.
#[rustfmt::skip]
macro_rules! on_disks {
    ($each:literal, $size:literal, $limits:literal) => {
        on_disks!($each, $size, $limits, "egress_price", "ssd_price")
    };
    ($each:literal, $size:literal, $limits:literal, $traffic_price:literal, $disk_price:literal) => {
        concat!("
# What the service needs
average = daily_users × ", $each, "
peak = average × peak_factor
bandwidth = peak × ", $size, " in Gbit/s
stored = average × write_share × ", $size, " × kept_for × copies  # no growth, and no compression
cache = average × write_share × ", $size, " × cached_for  # one copy
by_cpu = peak / server_speed
by_network = bandwidth / server_network  # the servers send everything themselves: there is no CDN
", $limits, "

# The bill, once the disks are full. It has no spares and no database
servers_cost = servers × server_price in $/month
traffic_cost = average × ", $size, " × ", $traffic_price, " in $/month
disks_cost = stored × ", $disk_price, " in $/month
cache_cost = cache × memory_price in $/month
cost = servers_cost + traffic_cost + disks_cost + cache_cost in $/month")
    };
}

/// The data is in object storage, and reaches its users through a CDN. No disk limits the servers.
#[rustfmt::skip]
macro_rules! behind_cdn {
    ($each:literal, $size:literal, $limits:literal) => {
        concat!("
# What the service needs
average = daily_users × ", $each, "
peak = average × peak_factor
CDN_misses = peak × (1 − CDN_hit_ratio) × ", $size, " in Gbit/s
stored = average × write_share × ", $size, " × kept_for  # object storage makes its own copies
cache = average × write_share × ", $size, " × cached_for  # one copy
by_cpu = peak / server_speed  # each view also calls the API
by_network = CDN_misses / server_network
servers = ceil(max(by_cpu; by_network))

# The bill, once the storage is full. It has no spares and no database, and no fee for filling the CDN
servers_cost = servers × server_price in $/month
CDN_cost = average × ", $size, " × cdn_price + average × cdn_request_price in $/month
storage_cost = stored × object_storage_price + average × ((1 − CDN_hit_ratio) × get_price + write_share × put_price) \
in $/month
cache_cost = cache × memory_price in $/month
cost = servers_cost + CDN_cost + storage_cost + cache_cost in $/month")
    };
}

/// The lines from which an order of machines sizes the database.
#[rustfmt::skip]
macro_rules! database {
    ($demands:literal, $price:literal) => {
        concat!("

# The database, which counts only in an order of machines. Its inputs are assumptions, too
", $demands, "
database_disk = 4 TB/server
database_read_speed = 20,000 reads/s/server
database_write_speed = 5,000 writes/s/server
database_price = ", $price, "
database_reads = peak × database_reads_each in reads/s
database_writes = peak × write_share × database_writes_each in writes/s
database_size = average × write_share × database_writes_each × database_row × kept_for  # one copy")
    };
}

pub const PHOTO_SHARING: Versions = service!(
    "# Photo sharing. All inputs are assumptions: put in yours
daily_users = 30 M users
pictures_viewed = 50 pictures/user/day
picture_size = 1 MB/picture
kept_for = 5 years
",
    own: "copies = 3",
    listed: "CDN_hit_ratio = 90%",
    "

peak_factor = 2  # the peak, divided by the average
write_share = 0.1%  # one upload for 1,000 views
server_speed = 2,000 pictures/s/server",
    database: "database_reads_each = 0.5 reads/picture  # a cache answers the rest
database_writes_each = 10 writes/picture  # for an upload, with its likes and comments
database_row = 500 B/write",
    each: "pictures_viewed",
    size: "picture_size",
    "servers = ceil(max(by_cpu; by_network))",
    behind_cdn
);

pub const VIDEO: Versions = service!(
    "# Short videos. All inputs are assumptions: put in yours
daily_users = 10 M users
videos_watched = 30 videos/user/day
video_size = 10 MB/video
kept_for = 3 years
",
    own: "copies = 3",
    listed: "CDN_hit_ratio = 90%",
    "

peak_factor = 3  # the peak, divided by the average
write_share = 0.1%  # one upload for 1,000 views
server_speed = 500 videos/s/server",
    database: "database_reads_each = 2 reads/video
database_writes_each = 50 writes/video  # for an upload, with its likes and comments
database_row = 500 B/write",
    each: "videos_watched",
    size: "video_size",
    "servers = ceil(max(by_cpu; by_network))",
    behind_cdn
);

pub const MESSENGER: Versions = service!(
    "# A messenger. All inputs are assumptions: put in yours
daily_users = 50 M users
messages_received = 100 messages/user/day
message_size = 300 B/message
kept_for = 2 years
copies = 3

peak_factor = 2  # the peak, divided by the average
write_share = 25%  # a message has four readers
online_at_peak = 20%
server_connections = 200,000 users/server
server_speed = 10,000 messages/s/server",
    database: "database_reads_each = 0.2 reads/message  # a cache answers the rest
database_writes_each = 1 write/message
database_row = message_size × 1 message/write",
    each: "messages_received",
    size: "message_size",
    "by_connections = daily_users × online_at_peak / server_connections
servers = ceil(max(by_cpu; by_network; by_connections))",
    on_disks
);

pub const SHOP: Versions = service!(
    "# An online shop. All inputs are assumptions: put in yours
daily_users = 5 M users
pages_viewed = 20 pages/user/day
page_size = 100 kB/page
peak_factor = 5  # on the day of a sale
server_speed = 200 pages/s/server

kept_for = 7 years
copies = 3
write_share = 0.1%  # bytes stored for each byte sent",
    database: "database_reads_each = 5 reads/page
database_writes_each = 100 writes/page  # for as many stored bytes as a page has
database_row = page_size × 0.01 pages/write  # a hundredth of a page",
    each: "pages_viewed",
    size: "page_size",
    "servers = ceil(max(by_cpu; by_network))",
    on_disks
);

pub const FILES: Versions = service!(
    "# File storage. All inputs are assumptions: put in yours
daily_users = 2 M users
files_opened = 10 files/user/day
file_size = 2 MB/file
kept_for = 5 years
",
    own: "copies = 3",
    listed: "CDN_hit_ratio = 10%  # most files are private",
    "

peak_factor = 2  # the peak, divided by the average
write_share = 10%  # one upload for ten downloads
",
    own: "server_disks = 200 TB/server\n",
    listed: "",
    "server_speed = 100 files/s/server",
    database: "database_reads_each = 3 reads/file
database_writes_each = 2 writes/file  # for an upload
database_row = 500 B/write",
    each: "files_opened",
    size: "file_size",
    "by_disks = stored / server_disks
servers = ceil(max(by_cpu; by_network; by_disks))",
    behind_cdn
);

pub const SMALL_APP: &str = "\
# A small app that sharpens photos. All inputs are assumptions
users = 50,000 users
photos_sent = 20 photos/user/day
peak_factor = 3  # the peak, divided by the average
server_speed = 5 photos/s/server
average = users × photos_sent in photos/s
peak = average × peak_factor in photos/s
servers = ceil(peak / server_speed)  # fully busy at the peak, with no spares";

pub const LANGUAGE_MODEL: &str = "\
# Serving Llama 3 70B. Its sizes are from How To Scale Your Model, part 8; the other inputs are assumptions
peak_load = 50 requests/s
prompt_length = 3,500 tokens/request
answer_length = 500 tokens/request
parameters = 70 billion
weight_size = 2 B  # 16 bits; 1 B if quantised to 8 bits

token_time = 40 ms/token  # between two tokens of one answer
server_memory = 640 GB/server  # eight GPUs of 80 GB
prefill_speed = 25,000 tokens/s/server  # reading prompts; measure both speeds anew for another model
decode_speed = 5,000 tokens/s/server  # writing answers, in batches
server_price = $24/server/h
kv_size = 2 × 80 × 8 × 128 × 2 B/token  # key and value × layers × KV heads × head size × 16 bits

weights_memory = parameters × weight_size  # published: 140 GB; on every server
in_flight = peak_load × answer_length × token_time × 1 request  # Little’s law
kv_cache = in_flight × (prompt_length + answer_length) × kv_size  # at full length, with no shared prefixes
by_memory = kv_cache / max(server_memory − weights_memory / 1 server; 0 B/server)  # the weights must fit
by_throughput = peak_load × (prompt_length / prefill_speed + answer_length / decode_speed)
servers = ceil(max(by_memory; by_throughput))  # no spares, and no memory for activations
cost = servers × server_price in $/month";

pub const VECTOR_INDEX: Versions = versions!(
    "# An HNSW index in memory, by the formula in OpenSearch’s manual. The inputs are assumptions
embeddings = 100 M vectors
dimensions = 768
dimension_size = 4 B/vector  # 32-bit floats; 1 B if quantised to 8 bits
copies = 2  # a primary and one replica
peak_load = 1,000 queries/s

neighbours = 16  # HNSW’s parameter m
server_memory = 112 GB/server  # of 256 GB: by default, half of what a heap of 32 GB leaves
server_speed = 250 queries/s/server  # a cluster’s throughput ÷ its servers: measure it at your size and recall
server_price = ",
    own: "$1,500/server/month",
    listed: "(32 × vcpu_price + 128 GiB × memory_price) / 1 server in $/server/month",
    "

index_memory = embeddings × 1.1 × (dimensions × dimension_size + neighbours × 8 B/vector)  # one copy
total_memory = index_memory × copies
by_memory = total_memory / server_memory
by_cpu = peak_load / server_speed
servers = ceil(max(by_memory; by_cpu))  # no spares
cost = servers × server_price in $/month"
);

pub const METRICS: Versions = versions!(
    "# A metrics store’s disk, by the formula in Prometheus’s manual. The inputs are assumptions
active_series = 1 M
scrape_interval = 15 s
kept_for = 15 days
sample_size = 1.5 B/sample  # 1 to 2 B after compression
copies = 1
disk_fill = 80%  # the rest is for the write-ahead log and compaction
",
    own: "ssd_price = $0.08/GB/month  # assumed\n",
    listed: "",
    "
ingested = active_series × 1 sample / scrape_interval in samples/s
stored = ingested × sample_size × kept_for  # one copy
disks = stored × copies / disk_fill
disks_cost = disks × ssd_price in $/month"
);
