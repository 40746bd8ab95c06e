//! Amazon S3's list prices in US East (N. Virginia) in March 2026, as quoted by
//! <https://costnimbus.com/article/s3-storage-classes-cost-guide>.

pub const STORED_GB: u32 = 1_000;

pub struct Class {
    pub name: &'static str,
    pub remark: &'static str,
    dollars_per_gb_month: f64,
    dollars_per_gb_read: f64,
}

pub const CLASSES: [Class; 4] = [
    Class {
        name: "Standard",
        remark: "hot",
        dollars_per_gb_month: 0.023,
        dollars_per_gb_read: 0.0,
    },
    Class {
        name: "Infrequent Access",
        remark: "cool",
        dollars_per_gb_month: 0.0125,
        dollars_per_gb_read: 0.01,
    },
    Class {
        name: "Glacier Instant",
        remark: "cold",
        dollars_per_gb_month: 0.004,
        dollars_per_gb_read: 0.03,
    },
    Class {
        name: "Deep Archive",
        remark: "cold, hours to read",
        dollars_per_gb_month: 0.00099,
        dollars_per_gb_read: 0.02,
    },
];

impl Class {
    /// In dollars.
    pub fn monthly_bill(&self, read_gb: u32) -> f64 {
        self.dollars_per_gb_month * f64::from(STORED_GB)
            + self.dollars_per_gb_read * f64::from(read_gb)
    }
}

/// An index into `CLASSES`.
pub fn cheapest(read_gb: u32) -> usize {
    let bill = |class: &usize| CLASSES[*class].monthly_bill(read_gb);
    (0..CLASSES.len()).min_by(|one, other| bill(one).total_cmp(&bill(other))).unwrap_or(0)
}
