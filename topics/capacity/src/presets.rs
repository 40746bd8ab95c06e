//! The example sheets. A `# published:` comment quotes the value given in the example's source. If
//! that value is wrong, a note explains why.

use crate::prices::PriceList;
use crate::{kafka, services};

/// A sheet with its own prices, and the same sheet with the names of list prices.
pub struct Versions {
    pub own: &'static str,
    pub listed: &'static str,
}

impl Versions {
    /// The text for this price list.
    fn at(self, prices: PriceList) -> &'static str {
        if prices == PriceList::Own { self.own } else { self.listed }
    }
}

/// Two sheets that differ in one place.
macro_rules! versions {
    ($before:literal, own: $own:literal, listed: $listed:literal, $after:literal) => {
        Versions {
            own: concat!($before, $own, $after),
            listed: concat!($before, $listed, $after, "\n", $crate::prices::list_remark!()),
        }
    };
}
pub(crate) use versions;

explainer::choice! {
    /// An example sheet.
    pub enum Preset {
        Empty = ("empty", "An empty sheet"),
        PhotoSharing = ("photo-sharing", "Photo sharing"),
        Video = ("video", "Short videos"),
        Messenger = ("messenger", "A messenger"),
        Shop = ("shop", "An online shop"),
        Files = ("files", "File storage"),
        SmallApp = ("small-app", "A small app"),
        Posts = ("posts", "300 M users who post"),
        Photos = ("photos", "A photo service, in ranges"),
        Shortener = ("shortener", "A URL shortener, base 62"),
        Comments = ("comments", "Live comments"),
        Timeline = ("timeline", "1 M timelines in memory"),
        Timelines = ("timelines", "500 M timelines in memory"),
        Events = ("events", "100 billion events a day"),
        Chat = ("chat", "Chat, 1 M connections"),
        Pastes = ("pastes", "A pastebin, disks 80% full"),
        Pastebin = ("pastebin", "Pastebin, by the primer"),
        Crawler = ("crawler", "A web crawler"),
        Sales = ("sales", "Sales rank"),
        Graph = ("graph", "A social graph"),
        Adwords = ("adwords", "Clicks and queries of ads"),
        Cassandra = ("cassandra", "Cassandra’s disks"),
        Kafka = ("kafka", "Kafka, by disk alone"),
        Fanout = ("fanout", "Fan-out of timelines"),
        Nines = ("nines", "Availability: a site"),
        Machine = ("machine", "Capacity of one machine"),
        Service = ("service", "A web service"),
        PeakLoad = ("peak-load", "A known peak load"),
        LanguageModel = ("language-model", "Serving a language model"),
        VectorIndex = ("vector-index", "A vector index"),
        KafkaCluster = ("kafka-cluster", "A Kafka cluster and its bill"),
        Metrics = ("metrics", "A metrics store’s disk"),
    }
}

impl Preset {
    /// The text of the sheet.
    pub fn text(self, prices: PriceList) -> &'static str {
        match self {
            Preset::KafkaCluster => kafka::CLUSTER.at(prices),
            Preset::Metrics => services::METRICS.at(prices),
            Preset::Service => SERVICE,
            Preset::PeakLoad => PEAK_LOAD.at(prices),
            Preset::Posts => POSTS,
            Preset::Photos => PHOTOS.at(prices),
            Preset::Shortener => SHORTENER,
            Preset::Comments => COMMENTS,
            Preset::Timeline => TIMELINE,
            Preset::Timelines => TIMELINES,
            Preset::Events => EVENTS,
            Preset::Chat => CHAT,
            Preset::Pastes => PASTES,
            Preset::Pastebin => PASTEBIN,
            Preset::Crawler => CRAWLER,
            Preset::Sales => SALES,
            Preset::Graph => GRAPH,
            Preset::Adwords => ADWORDS,
            Preset::Cassandra => CASSANDRA,
            Preset::Kafka => KAFKA,
            Preset::Fanout => FANOUT,
            Preset::Nines => NINES,
            Preset::Machine => MACHINE,
            Preset::Empty => EMPTY,
            Preset::PhotoSharing => services::PHOTO_SHARING.at(prices),
            Preset::Video => services::VIDEO.at(prices),
            Preset::Messenger => services::MESSENGER.at(prices),
            Preset::Shop => services::SHOP.at(prices),
            Preset::Files => services::FILES.at(prices),
            Preset::SmallApp => services::SMALL_APP,
            Preset::LanguageModel => services::LANGUAGE_MODEL,
            Preset::VectorIndex => services::VECTOR_INDEX.at(prices),
        }
    }

    /// Whether days go by in the picture. The worked examples stand still.
    pub fn plays(self) -> bool {
        matches!(
            self,
            Preset::PhotoSharing
                | Preset::Video
                | Preset::Messenger
                | Preset::Shop
                | Preset::Files
                | Preset::SmallApp
        )
    }

    /// Looks up a line name in the preset's text to get it as a `&'static str`, which readout keys
    /// require.
    pub fn find_name(self, prices: PriceList, name: &str) -> Option<&'static str> {
        let mut names = self
            .text(prices)
            .lines()
            .filter_map(|line| line.split_once('='))
            .map(|(name, _)| name.trim());
        names.find(|known| *known == name)
    }
}

const SERVICE: &str = "\
# A web service. The inputs are invented: put in yours
users = 10 M users
requests = users × 50 requests/user/day in requests/s
peak = requests × 3  # the peak is three times the average
capacity = 1,000 requests/s/server
servers = ceil(peak / capacity)  # fully busy at the peak, with no spares
bandwidth = peak × 20 kB/request in Gbit/s
written = requests × 200 B/request in GB/day  # as if every request stored something
stored = written × 5 years × 3 in TB  # three replicas";

const PEAK_LOAD: Versions = versions!(
    "# A measured load. The inputs are invented: put in yours
peak_load = 20,000 requests/s
server_speed = 500 requests/s/server  # the most that one server handles in a load test
server_price = ",
    own: "$300/server/month",
    listed: "8 × vcpu_price / 1 server in $/server/month",
    "
servers = ceil(peak_load / server_speed)  # fully busy at the peak, with no spares
cost = servers × server_price in $/month"
);

const POSTS: &str = "\
# 300 million monthly users who post: an interview example
# Xu, System Design Interview 1, chapter 2; the claimed peak is a reader’s mistake
users = 300 M users
daily = users × 50%  # published: 150 M users; half of them come on any one day
posts = daily × 2 posts/user/day in posts/s  # published: 3,500 posts/s
peak = 2 × posts  # published: claimed 4,000 posts/s; 2 × 3,500 is 7,000
with_media = 10%
media = posts × with_media × 1 MB/post in TB/day  # published: 30 TB/day; the text of the posts is left out
five_years = media × 5 years in PB  # published: 55 PB; no growth, and nothing is deleted
copies = 2
stored = five_years × copies in PB  # published: 110 PB";

const PHOTOS: Versions = versions!(
    "# Invented inputs: nobody knows them exactly, so they are ranges
users = 50..80 M users
views = 20..60 views/user/day
peak = 3  # the peak, divided by the average
requests = users × views × peak in views/s
picture = 80..200 kB/view
egress = requests × picture in Gbit/s

# The bottleneck is the CPU, or the network card of 10 Gbit/s, of which 60% is used
by_cpu = requests / (2..5 k views/s/server)
by_network = egress / (10 Gbit/s/server × 60%)
servers = ceil(max(by_cpu; by_network))

uploads = users × 0.1..0.4 photos/user/day in photos/s
stored = uploads × 1..3 MB/photo × 5 years",
    own: " × 1.5 in PB  # erasure-coded; that takes 1.5 times the space
storage_cost = stored × $0.02/GB/month in $/month  # an assumed price,",
    listed: " in PB  # object storage makes its own copies
storage_cost = stored × object_storage_price in $/month  #",
    " at the end of the five years"
);

const SHORTENER: &str = "\
# A URL shortener over six years: an interview estimate, with a slip
created = 100 M links/day
hourly = created in links/h  # published: 4 M links/h
writes = created in links/s  # published: 1,200 links/s; the average, not the peak
reads = 10 × writes in links/s  # each link is opened ten times
links = created × 6 years  # published: 200 billion links
letters = digits(links; 62)  # published: 7; 62^6 is 57 billion, 62^7 is 3.5 trillion
size = 100 B/link
storage = links × size in TB  # published: 20 TB; one copy, without indexes

# In memory: a Redis server holds at most 4 billion keys
full = 4 billion links/server
servers = ceil(links / full)  # published: 50 servers; without replicas
memory = full × size in GB/server  # published: 4 TB/server; a slip: 4 × 10^9 × 100 B is 400 GB";

const COMMENTS: &str = "\
# Live comments under videos: an interview estimate, with a slip
videos = 200 M videos/day
comments = videos × 10 comments/video in comments/day  # published: 2 billion comments/day
writes = comments in comments/s  # published: 12,000 comments/s; a slip: that is one billion a day, and there are two
reads = 100 × writes in comments/s  # published: 1.2 M comments/s; which follows from the slip
size = 2 kB/comment
ingress = comments × size in MB/s  # published: 40 MB/s; with a day of 10^5 s
egress = ingress × 100 in GB/s  # published: 4 GB/s; each comment is read 100 times
subscriptions = 100 M users × 16 B/user in GB  # published: 1.6 GB; each viewer follows one video";

const TIMELINE: &str = "\
# Do a million timelines fit in the memory of one machine?
timelines = 1 M timelines
each = 10 posts/timeline × 8 B/post in B/timeline  # published: 80 B/timeline; only the ids of the posts
memory = timelines × each in MB  # published: 80 MB; one copy, without the store’s overhead
usable = 50 GB/machine
share = memory / usable  # of one machine";

const TIMELINES: &str = "\
# How many machines do the timelines of a large service need? With a slip
timelines = 500 M timelines
each = 800 posts/timeline × 8 B/post in B/timeline  # published: 6,400 B/timeline; only the ids, without the store’s overhead
memory = timelines × each in TB  # published: 3 TB; 5 × 64 × 10^10 is 3.2 × 10^12, rounded to 3
copies = 3
stored = memory × copies in TB  # published: 10 TB
usable = 50 GB/machine  # of 64 GB
machines = ceil(stored / usable)  # published: 2,000 machines; a slip: divided by 5 × 10^9, and 50 GB is 5 × 10^10";

const EVENTS: &str = "\
# Logging 100 billion events a day
events = 100 billion events/day
rate = events in events/s  # published: 1.2 M events/s; with a day of 80,000 s
one_machine = 10..50 k events/s/machine
machines = ceil(rate / one_machine)  # for the average, not the peak
size = 200..500 B/event
ingress = rate × size in Gbit/s  # without replication
kept = 30 days
stored = events × size × kept × 3 in PB  # three replicas, uncompressed
brokers = ceil(stored / (16 TB/broker × 75%))  # a disk is never fuller than 75%";

const CHAT: &str = "\
# A million open connections
connections = 1 M connections
each = 10 kB/connection
memory = connections × each in GB  # published: 10 GB
usable = 50 GB/server
by_memory = memory / usable
most = 50..200 k connections/server  # open files, and the time to connect again after a crash
by_sockets = connections / most
servers = ceil(max(by_memory; by_sockets)) + 1 server  # one may fail
sent = connections × 1 message/connection / 30 s in messages/s  # each client sends a message every 30 s
bandwidth = sent × 300 B/message in MB/s  # incoming only: each recipient adds as much";

const PASTES: &str = "\
# Storage over five years, and a cache
writes = 400 M pastes/day
size = 300 B/paste
daily = writes × size in GB/day  # published: 120 GB/day
five_years = daily × 5 years in TB  # published: 200 TB; 219 rounded
fill = 80%  # the rest of each disk stays free
disks = five_years / fill in TB  # published: 250 TB
stored = disks × 2 in TB  # published: 500 TB; two copies
servers = ceil(stored / 4 TB/server)  # published: 125 servers

# 80-20: a fifth of the pastes gets four fifths of the reads
reads = 5 × writes in pastes/s  # each paste is read five times
hot = 20%
cache = reads × hot × size × 1 day in GB  # an upper limit: a paste that is read twice counts twice
caught = 80%  # of the reads
misses = reads × (1 − caught) in pastes/s";

const PASTEBIN: &str = "\
# donnemartin/system-design-primer, Pastebin.com
a_month = 2.5 M s  # as the primer has a month; it is 2.63 M s
size = 1 kB/paste + 7 B/paste + 4 B/paste + 5 B/paste + 255 B/paste  # published: 1.27 kB/paste; content, link, expiry, date and path
pastes = 10 M pastes/month
monthly = pastes × size in GB/month  # published: 12.7 GB/month
three_years = monthly × 36 months in GB  # published: 450 GB; one copy, and nothing expires
links = pastes × 36 months  # published: 360 M pastes
writes = 10 M pastes / a_month in pastes/s  # published: 4 pastes/s
reads = 10 × writes in pastes/s  # published: 40 pastes/s; ten reads for each write, on average";

const CRAWLER: &str = "\
# donnemartin/system-design-primer, a web crawler
a_month = 2.5 M s  # as the primer has a month; it is 2.63 M s
pages = 4 billion pages/month
size = 500 kB/page
monthly = pages × size in PB/month  # published: 2 PB/month
three_years = monthly × 36 months in PB  # published: 72 PB; one copy of every crawl, uncompressed
writes = 4 billion pages / a_month in pages/s  # published: 1,600 pages/s
searches = 100 billion queries / a_month in queries/s  # published: 40,000 queries/s; the average, not the peak";

const SALES: &str = "\
# donnemartin/system-design-primer, Amazon’s sales rank
a_month = 2.5 M s  # as the primer has a month; it is 2.63 M s
fields = 42 B/sale  # published: 40 B/sale
rounded = 40 B/sale  # the primer goes on with this size
sales = 1 billion sales/month
monthly = sales × rounded in GB/month  # published: 40 GB/month
three_years = monthly × 36 months in TB  # published: 1.44 TB; one copy
writes = 1 billion sales / a_month in sales/s  # published: 400 sales/s
reads = 100 billion reads / a_month in reads/s  # published: 40,000 reads/s; 100 reads for each sale, on average";

const GRAPH: &str = "\
# donnemartin/system-design-primer, a social graph
a_month = 2.5 M s  # as the primer has a month; it is 2.63 M s
users = 100 M users
edges = users × 50 friends/user in friends  # published: 5 billion friends
size = 16 B/friend  # two ids of 8 bytes
memory = edges × size in GB  # one copy, without the store’s overhead
searches = 1 billion queries / a_month in queries/s  # published: 400 queries/s; the average, not the peak";

const ADWORDS: &str = "\
# Google, The Site Reliability Workbook, chapter 12
queries = 500,000 queries/s
one_disk = 200 queries/s/disk  # a hard disk seeks that often
disks = queries / one_disk  # published: 2,500 disks; one seek for each query, and one copy
logs = 100 TB  # a day of queries at 2 kB each, rounded up
one_machine = 64 GB/machine
machines = ceil(logs / one_machine)  # published: 1,563 machines; one copy, which fills all their memory
clicks = 10,000 clicks/s
click_map = clicks × 16 B/click in GB/day  # published: 14 GB/day
query_map = queries × 3 entries/query × 16 B/entry in TB/day  # published: 2 TB/day; three ads for each query";

const CASSANDRA: &str = "\
# Storage of a Cassandra table, by the formula of the Packt guide
columns = 100 columns/row
bytes_a_column = 20 B/column + 10 B/column + 23 B/column  # name, value, overhead
data = columns × bytes_a_column + 23 B/row in B/row  # with the overhead of a row
key = 32 B/row + 10 B/row in B/row  # its entry in the index: overhead and key
rows = 10,000 rows/s × 30 days  # published: 25.92 billion rows; every write is a new row, kept for 30 days
copies = 3
compaction = 1.5  # by the guide; at worst, a size-tiered compaction needs as much space again
storage = rows × (data + key) × copies × compaction in TiB  # published: 569 TiB; printed as TB
# By DataStax, a node holds 1 to 2 TB of data at most, and has more room for compaction
held = storage / compaction in TiB
nodes = ceil(held / (1..2 TB/node))";

const KAFKA: &str = "\
# Retention (arika.dev), replication (petascalelabs.com), failover (Rao, confluent.io)
writes = 200 MB/s  # of all producers, after compression
copies = 3
kept = 7 days
stored = writes × copies × kept in TB  # published: 362.88 TB
one_broker = 2 TB/broker × 70%  # its disk is never fuller than 70%
brokers = stored / one_broker  # published: 259 brokers; the formula has ceil(), which makes it 260
whole = ceil(brokers)
incoming = writes × 100%  # the share of the writes that goes to replicated topics
replication = incoming × (copies − 1) in MB/s  # in the whole cluster: each follower fetches every write
partitions = 2,000 partitions  # replicas on one broker
leaders = partitions / copies  # one replica of each partition leads
unavailable = leaders × 5 ms/partition in s  # after that broker crashes; Rao’s time for one election, with ZooKeeper in 2015";

const FANOUT: &str = "\
# Kleppmann, Designing Data-Intensive Applications, 2nd edition, chapter 2
online = 10 M users
polls = online × 1 query/user / 5 s in queries/s  # published: 2 M queries/s; each client polls every 5 s
lookups = polls × 200 lookups/query in lookups/s  # published: 400 M lookups/s; a user follows 200 others
posts = 5,800 posts/s
fan_out = posts × 200 writes/post in writes/s  # published: 1.16 M writes/s; 200 followers on average
saved = lookups × 1 write/lookup / fan_out  # how many times less work it is to write each post into timelines; as if a write cost as much as a lookup";

const NINES: &str = "\
# series: all parts are needed; parallel: one is enough; of(2; …): at least two of them are needed
balancer = 99.99%
app = 99.5%
apps = parallel(app; app)  # they fail independently, and one can carry the whole load
node = up(1000 h; 5 h)  # the mean time to a failure, and to its repair
database = of(2; node; node; node)  # a failover takes no time
site = series(balancer; apps; database)
how_many = nines(site)
a_month = downtime(site) in min/month
a_year = downtime(site) in h/year

# donnemartin/system-design-primer: two parts of 99.9%
in_series = series(99.9%; 99.9%)  # published: 99.8%
in_parallel = parallel(99.9%; 99.9%)  # published: 99.9999%";

const MACHINE: &str = "\
# Facts to calculate with, and their sources, for a machine of this decade that is not the largest
network = 1 Gbit/s in MB/s  # published: 125 MB/s; 8 bits to a byte, in any network’s data sheet
card = 10 Gbit/s in GB/s  # published: 1.25 GB/s
memory = 64 GB
usable = 50 GB  # of 64, as a rule of thumb: the rest is for the system and for peaks
share = usable / memory
seeks = 200 seeks/s  # a hard disk; The Site Reliability Workbook, chapter 12
random = seeks × 4 KiB/seek in kB/s  # a hard disk, read at random
cassandra = 1..2 TB  # data of one node, at most: DataStax, capacity planning
with_compaction = cassandra / 50..80%  # its disk: compaction needs the rest free, by DataStax
connections = 2 M connections  # one of WhatsApp’s servers with 24 cores, in 2012
sockets = connections × 10 kB/connection in GB  # the memory that these connections need; 10 kB each is assumed";

const EMPTY: &str = "\
# Write one quantity on each line: name = value unit
users = 1 M users
requests = users × 10 requests/user/day in requests/s";
