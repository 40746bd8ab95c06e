//! `cargo xtask build`.

use std::path::PathBuf;

use anyhow::Result;

use crate::{single, site};

#[derive(clap::Parser)]
pub struct Build {
    /// The folder for the files
    #[clap(long, default_value = "dist")]
    out: PathBuf,
    /// Build as `serve` does: much sooner, but with much larger files
    #[clap(long, conflicts_with_all = ["url", "repository", "single_file"])]
    dev: bool,
    #[clap(flatten)]
    addresses: site::Addresses,
    /// Also build moving-parts.html, a single file that contains the whole app and opens from a
    /// disk
    #[clap(long)]
    single_file: bool,
    /// Fail if an embedded figure downloads more than benches/figures.txt allows
    #[clap(long)]
    limits: bool,
}

impl Build {
    pub fn run(self) -> Result<()> {
        let Build { out, dev, addresses, single_file, limits } = self;
        let profile = if dev { site::Profile::Quick } else { site::Profile::Release };
        let without_url = !dev && addresses.url.is_empty();
        let options = site::Options { addresses, single_file, ..site::Options::new(profile) };
        let (built, report) = site::build(&options, &out)?;
        if !dev {
            println!("\n{}\nThe files are in {}", report.table(), out.display());
            if limits {
                report.ensure_within_limits()?;
            }
        }
        if let Some(file) = built.files.get(single::NAME) {
            println!(
                "{} contains the whole app in {} bytes",
                out.join(single::NAME).display(),
                file.len()
            );
        }
        if without_url {
            println!(
                "Link previews have relative addresses, which many sites ignore. For full ones, \
                 pass the site's future address: --url https://…/"
            );
        }
        Ok(())
    }
}
