//! Object storage, built on the steps kit.

mod actions;
mod listing;
pub mod model;
mod picture;
mod readouts;
mod settings;
mod store;
mod subjects;

use explainer::{Explainer, Meta, Related, Source};
use settings::Settings;
use sim::SECOND;
use store::Store;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Store>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "object-storage",
        title: "Object storage",
        question: "How do you keep a file for ever on disks that die every day?",
        claim: "No disk has to last. A file survives while its lost shards are rebuilt faster than \
                further ones die, and no single event reaches too many.",
        pace: SECOND,
        first: "do=0s:crash(3);2.5s:rebuild&t=1.6&play=1",
        opening: "do=0s:crash(3);2.5s:rebuild&t=4.9",
        sources: &[
            Source {
                what: "zfec, a Reed–Solomon library",
                url: "https://github.com/tahoe-lafs/zfec",
            },
            Source {
                what: "Backblaze: computing durability",
                url: "https://github.com/Backblaze/erasure-coding-durability",
            },
            Source {
                what: "Amazon S3: data protection",
                url: "https://docs.aws.amazon.com/AmazonS3/latest/userguide/DataDurability.html",
            },
            Source {
                what: "Amazon S3: limits of multipart uploads",
                url: "https://docs.aws.amazon.com/AmazonS3/latest/userguide/qfacts.html",
            },
            Source {
                what: "Amazon S3: presigned URLs",
                url: "https://docs.aws.amazon.com/AmazonS3/latest/userguide/using-presigned-url.html",
            },
            Source {
                what: "Amazon S3: only directory buckets can rename an object",
                url: "https://docs.aws.amazon.com/AmazonS3/latest/userguide/directory-buckets-objects-rename.html",
            },
            Source {
                what: "Amazon S3: versioning",
                url: "https://docs.aws.amazon.com/AmazonS3/latest/userguide/DeleteMarker.html",
            },
            Source {
                what: "Amazon S3: reading from an archive",
                url: "https://docs.aws.amazon.com/AmazonS3/latest/userguide/restoring-objects-retrieval-options.html",
            },
            Source {
                what: "Amazon S3: checksums",
                url: "https://docs.aws.amazon.com/AmazonS3/latest/API/API_Checksum.html",
            },
            Source {
                what: "Amazon EBS: block storage",
                url: "https://docs.aws.amazon.com/ebs/latest/userguide/what-is-ebs.html",
            },
            Source {
                what: "The Google File System (2003)",
                url: "https://static.googleusercontent.com/media/research.google.com/en//archive/gfs-sosp2003.pdf",
            },
            Source {
                what: "The architecture of HDFS",
                url: "https://hadoop.apache.org/docs/stable/hadoop-project-dist/hadoop-hdfs/HdfsDesign.html",
            },
            Source {
                what: "Hadoop: why renaming is unsafe on S3",
                url: "https://hadoop.apache.org/docs/stable/hadoop-aws/tools/hadoop-aws/committer_architecture.html",
            },
            Source {
                what: "Cost Nimbus: S3’s prices in US East, March 2026",
                url: "https://costnimbus.com/article/s3-storage-classes-cost-guide",
            },
        ],
        simplified: &[
            "The photo has 1,440 bytes, which stand for 60 MB. Every shard and download is drawn \
             from its computed bytes.",
            "A rack holds one shard, and the metadata never fails. A rebuild waits for your \
             button, reads its sources anew for each shard, and takes the spare rack if that is in \
             the same zone. Otherwise, the dead rack is replaced.",
            "The nines assume that disks die independently, at a steady rate, and that no shard \
             has rotted. They are not Amazon’s own calculation. Backblaze’s method counts only \
             failures within the same fixed period, so with two parity shards it finds a third of \
             our risk.",
            "A download skips a damaged shard, but only a scrub repairs it.",
            "The failure rate of disks and the chance of a fire are assumptions.",
            "Uploads and renames follow the manuals, and were not compared with a running S3 or \
             HDFS. Real clients send parts in parallel, list the keys first, and can delete many \
             in one request.",
            "The prices are second-hand, and Deep Archive is read at its standard speed. The bill \
             leaves out requests, network traffic, minimum sizes and durations, and the temporary \
             copy of a restored archive.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Replication: copies of data that changes", "#/replication"),
        ("Consistent hashing: finding a place without a table", "#/hash-ring"),
        ("CDN: bringing objects near their readers", "#/cdn"),
        ("Parquet: tables that are kept as objects", "#/columns?lesson=parquet.1"),
        ("Batch jobs: computing where the files are", "#/batch"),
    ];
}
