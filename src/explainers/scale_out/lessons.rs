//! The lessons about scaling out. The answers to their questions are computed by the sheet.

use crate::explainers::lesson::{ask, step};
use crate::explainers::{Fact, Lesson, Step};

pub static LESSONS: &[Lesson] = &[SERVERS, READS, DISTANCE, WRITES];

const SERVERS: Lesson = Lesson {
    slug: "servers",
    title: "From one server to many",
    steps: &[
        step(
            "One server",
            "DNS tells browsers the address of one machine, which runs both the [web server](part-8) and the [database](part-11). Here each user sends 100 requests a day, and the busiest hour has three times the average traffic. So 10,000 users send only {requests} requests a second, even in that hour. Monitoring watches the machine from the first day.",
            "users=10000&growth=manual",
            3.0,
        ),
        Step {
            ask: ask(
                "One machine runs the web server and the database for 10,000 daily users. In the busiest hour, it is a little over half busy. The number of users doubles. Does the machine still cope?",
                &[("yes, easily", 55.0), ("yes, just", 85.0), ("no, it is overloaded", 115.0)],
                "web",
            ),
            breaks: &["capacity"],
            ..step(
                "Twice the users",
                "The machine needs {web} of its capacity, so requests pile up in the busiest hour. A larger machine would help: that is scaling up (vertical scaling). Adding machines is scaling out (horizontal scaling).",
                "users=10000&growth=manual&do=1s:users(20000)",
                3.0,
            )
        },
        step(
            "The database moves out",
            "One machine can no longer serve all 20,000 users. So the [database](part-11) gets a machine of its own, the primary. The web server now needs only {web} of its capacity. The two can be scaled separately. But the site needs both of them to be running.",
            "users=10000&growth=manual&do=0s:users(20000);1s:add(database)",
            3.0,
        ),
        Step {
            ask: ask(
                "The site runs on two machines: a web server and a database. The web server crashes. How many of the requests fail?",
                &[("none", 0.0), ("half of them", 50.0), ("all of them", 100.0)],
                "failed",
            ),
            breaks: &["available", "sessions"],
            ..step(
                "The web server crashes",
                "Every request fails, although the database is running. A part without a substitute is a single point of failure. This system has two: the web server and the database.",
                "users=20000&growth=manual&do=1s:crash(web)",
                3.0,
            )
        },
        Step {
            ask: ask(
                "A load balancer spreads the users over four web servers. Each server keeps the sessions of its own users in memory. One server crashes. How many users are logged out?",
                &[("nobody", 0.0), ("a quarter", 25.0), ("everybody", 100.0)],
                "logged-out",
            ),
            breaks: &["sessions"],
            ..step(
                "A crash behind a load balancer",
                "The [load balancer](part-5) sends requests to the other three servers, so the site stays up. But {logged-out} of the users must log in again, because their sessions were only in the crashed server’s memory.",
                "users=60000&growth=manual&do=1s:crash(web)",
                3.0,
            )
        },
        Step {
            fact: Fact::Figure("logged-out"),
            ..step(
                "A shared session store",
                "Login sessions now live in a [store](part-7) that all web servers read, so a web server’s crash logs nobody out. The web servers are stateless: any of them can take any request, and you can add or remove them freely. The next bottleneck is the database that they all use.",
                "users=60000&growth=manual&do=0s:add(sessions);1s:crash(web)",
                3.0,
            )
        },
    ],
};

const READS: Lesson = Lesson {
    slug: "reads",
    title: "The database as the bottleneck",
    steps: &[
        Step {
            ask: ask(
                "The site grows from 50,000 to 200,000 users, and gets as many web servers as it needs. What happens to the load on the database?",
                &[("no change", 69.0), ("a twofold rise", 139.0), ("a fourfold rise", 278.0)],
                "database",
            ),
            breaks: &["capacity"],
            ..step(
                "More web servers, one database",
                "Four times the users cause four times the queries, so the [database](part-11) needs {database} of its capacity. More web servers do not help, because all of them send their queries to the same machine.",
                "users=50000&growth=manual&do=1s:users(200000)",
                3.0,
            )
        },
        step(
            "Read replicas",
            "A [read replica](part-13) is a copy of the database that answers reads. The original, called the primary, still takes all writes. With two replicas, each machine needs only {database} of its capacity. But a replica may return data that is slightly out of date.",
            "users=50000&growth=manual&do=0s:users(200000);1s:add(replicas)",
            3.0,
        ),
        Step {
            breaks: &["capacity"],
            ..step(
                "The primary crashes",
                "The primary database, which takes all writes, crashes. One of its two read replicas becomes the new primary, so the data stays available. But two machines now do the work of three, and each needs {database} of its capacity. To survive a crash at the peak, you need a spare replica.",
                "users=200000&growth=manual&do=1s:crash(database)",
                3.0,
            )
        },
        Step {
            ask: ask(
                "With 600,000 users, about 42,000 reads a second overload the database and its five replicas. You add a cache that answers 95% of the reads. How many reads a second still reach the database?",
                &[("about 200", 200.0), ("about 2,000", 2000.0), ("about 20,000", 20000.0)],
                "reads",
            ),
            ..step(
                "A cache",
                "Only {reads} reads a second miss the [cache](part-10) and reach the database. That is a twentieth of all reads, so most replicas can be switched off.",
                "users=400000&growth=manual&do=0s:users(600000);1s:add(cache)",
                3.0,
            )
        },
        Step {
            ask: ask(
                "The cache answers 95% of the reads, and the database has been scaled down to match. Then the cache restarts empty. How much does the load on the database grow?",
                &[("1.05-fold", 22.0), ("twofold", 41.0), ("twentyfold", 417.0)],
                "database",
            ),
            breaks: &["capacity"],
            ..step(
                "The cache restarts empty",
                "Until the cache has filled again, the database gets all reads instead of one in twenty, and needs {database} of its capacity. The site now depends on its cache. So cache nodes are restarted one at a time.",
                "users=600000&growth=manual&do=1s:crash(cache)",
                3.0,
            )
        },
    ],
};

const DISTANCE: Lesson = Lesson {
    slug: "distance",
    title: "Files, slow jobs and distant users",
    steps: &[
        Step {
            breaks: &["capacity"],
            ..step(
                "Pictures fill the internet link",
                "With each request, a browser also downloads 50 kB of pictures and scripts. For a million users, these static files need {link} of the data centre’s internet link. More servers behind the same link do not help.",
                "users=600000&growth=manual&do=1s:users(1000000)",
                3.0,
            )
        },
        Step {
            fact: Fact::Figure("link"),
            ..step(
                "A content delivery network",
                "A [content delivery network](part-3), or CDN, keeps copies of static files on servers near the users. It asks your data centre only for files that it does not have yet. Pages that differ for each user still come from your web servers.",
                "users=600000&growth=manual&do=0s:users(1000000);1s:add(cdn)",
                3.0,
            )
        },
        Step {
            ask: ask(
                "Slow jobs, such as resizing photos, need 18 machines in the busiest hour, when traffic is three times the average. You add a queue, so that jobs can wait. How many machines are enough to finish each day’s jobs?",
                &[("6", 6.0), ("12", 12.0), ("18", 18.0)],
                "workers",
            ),
            ..step(
                "Slow jobs go into a queue",
                "The [workers](part-12) need only {workers} machines, enough for the day’s average. The price is delay: jobs from the peak may wait in the [queue](part-9) for hours. Jobs that must finish sooner need more workers.",
                "users=1500000&growth=manual&do=0s:users(2000000);1s:add(queue)",
                3.0,
            )
        },
        Step {
            ask: ask(
                "A round trip across the ocean takes 150 ms. A browser opens a TCP connection to the data centre, sets up TLS 1.3, and asks for a page. How long does the browser wait for the network?",
                &[("0.15 seconds", 150.0), ("0.3 seconds", 300.0), ("0.45 seconds", 450.0)],
                "far",
            ),
            ..step(
                "A user on another continent",
                "TCP, TLS and the page request need one round trip each: {far} in total, not counting the server’s work. Faster machines cannot shorten this wait, because most of it is the time that light needs in the cable.",
                "users=3000000&growth=manual",
                3.0,
            )
        },
        step(
            "A second data centre",
            "[DNS](part-1) now gives each user the address of the nearest data centre, so a user on another continent waits only {far} for the network, instead of 450 ms. Both data centres need the data, so every write must still cross the ocean, before or after the user gets an answer.",
            "users=3000000&growth=manual&do=1s:add(site)",
            3.0,
        ),
        step(
            "A data centre fails",
            "The first data centre fails. DNS sends all users to the [second data centre](part-4), once the old address has expired from their caches. This works only because each data centre is large enough for all users. Together, the two have {machines} machines. [Monitoring](part-6) and automation have to notice the failure and make the switch.",
            "users=4000000&growth=manual&do=1s:crash(site)",
            3.0,
        ),
    ],
};

const WRITES: Lesson = Lesson {
    slug: "writes",
    title: "Shards and the celebrity",
    steps: &[
        Step {
            ask: ask(
                "The database has a cache and read replicas, and can commit 2,000 writes a second. The site grows until it sends about 3,500 writes a second. Do cache and replicas keep the database from being overloaded?",
                &[("yes, they share the writes", 50.0), ("no, writes are not shared", 175.0)],
                "database",
            ),
            breaks: &["capacity"],
            ..step(
                "Writes outgrow one machine",
                "The primary database needs {database} of its capacity. The cache and the replicas help only with reads. Every replica must repeat every write, so more replicas do not help.",
                "users=500000&growth=manual&do=0s:add(cdn);1s:users(10000000)",
                3.0,
            )
        },
        step(
            "Split by function",
            "One database can no longer take all the writes. So features such as accounts and messages get [separate databases](part-14), and each needs only {database} of its capacity. The price: a query or a transaction can no longer simply span two features.",
            "users=5000000&growth=manual&do=0s:users(10000000);1s:add(functions)",
            3.0,
        ),
        step(
            "Split by key",
            "With 100 million users, even a single feature is too large for one machine. So its rows are split into [shards](part-15) by a key, such as the user’s id. Each shard has its own primary database, so {primaries} machines now share the writes.",
            "users=10000000&growth=manual&do=0s:users(100000000);1s:add(shards)",
            3.0,
        ),
        Step {
            ask: ask(
                "A database is split into 18 shards, which share the writes evenly. Then a celebrity posts, and a fifth of all writes go to the row that counts the post’s likes. How does the load on that row’s shard change?",
                &[("no change", 96.0), ("a rise by a fifth", 116.0), ("a fourfold rise or more", 420.0)],
                "database",
            ),
            breaks: &["capacity"],
            ..step(
                "A celebrity posts",
                "The celebrity’s shard needs {database} of its capacity, while all other shards have less to do than before. One row lives on one shard, so more shards would not help. This is the hot key problem.",
                "users=100000000&growth=manual&do=1s:hot(20)",
                3.0,
            )
        },
        step(
            "Spreading a hot row",
            "One row counts the likes of a celebrity’s post, and overloads its shard. So the counter is split into one row per shard, and each new “like” updates a random one. The load on the busiest shard falls back to {database}. The price: reading the count means asking every shard.",
            "users=100000000&growth=manual&do=0s:hot(20);1s:hot(0)",
            3.0,
        ),
    ],
};
