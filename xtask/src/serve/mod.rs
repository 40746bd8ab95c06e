//! `cargo xtask serve`: the app on 127.0.0.1. The server listens at once, and shows each build when
//! it is ready.

mod status;
mod terminal;
mod watch;

use std::io;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use static_server::{Server, Site};

use crate::prebuilt::Prebuilt;
use crate::progress::{Count, Progress};
use crate::site::{self, Options, Profile};
use crate::stopwatch::Stopwatch;
use crate::{sources, toolchain};
use status::Status;
use terminal::ProgressLine;

#[derive(clap::Parser)]
pub struct Serve {
    /// Rebuild when a source changes, and reload the page
    #[clap(long)]
    watch: bool,
    /// Open the page in the default browser
    #[clap(long)]
    open: bool,
    /// The port to listen on (default: 8000, or the next free one)
    #[clap(long)]
    port: Option<u16>,
    /// Serve the small files that `cargo xtask build` makes. They take much longer to build
    #[clap(long)]
    release: bool,
    #[clap(flatten)]
    addresses: site::Addresses,
}

impl Serve {
    pub fn run(self) -> Result<()> {
        let stopwatch = Stopwatch::since_the_command();
        let site::Addresses { url, repository } = &self.addresses;
        let has_addresses = !url.is_empty() || !repository.is_empty();
        ensure!(self.release || !has_addresses, "--url and --repository need --release");
        let profile = if self.release { Profile::Release } else { Profile::Quick };
        let out: PathBuf = toolchain::metadata().target_directory.join("serve").into();
        let status = Arc::new(Status::new(self.watch, Prebuilt::read()));
        let server = self.listen(status::site(&out, status.clone()))?;
        let url = server.url();
        println!("\nMoving Parts is at {url}   (stop with Ctrl-C)");
        println!(
            "You can open that address now: the page waits for the build, and offers the latest \
             release meanwhile.\n"
        );
        if self.open {
            open_in_browser(&url);
        }
        let options = Options {
            addresses: self.addresses.clone(),
            works_offline: false,
            ..Options::new(profile)
        };
        let builder = Builder { options, out, status };
        // The file times are read before the build, so that a file saved during the build triggers
        // the next one.
        let seen = sources::below(watch::WATCHED);
        let built = builder.build(Vec::new());
        if built.is_ok() {
            println!("\nAll topics are ready after {}:\n    {url}", stopwatch.in_words());
        }
        if self.watch {
            if let Err(error) = &built {
                eprintln!("\nerror: {error:#}");
            }
            println!("Watching {}", watch::WATCHED.join(", "));
            watch::watch(seen, &builder)
        }
        built?;

        // The server has threads of its own.
        loop {
            thread::park();
        }
    }

    fn listen(&self, site: Site) -> Result<Server> {
        let first = self.port.unwrap_or(8000);
        // If --port names a port, no other port is tried.
        let last = if self.port.is_some() { first } else { first + 50 };
        let free = (first..=last).find(|port| *port == 0 || port_is_free(*port)).unwrap_or(first);
        Server::start(site, free).with_context(|| match free {
            0 => "could not listen on 127.0.0.1".into(),
            _ => format!("could not listen on 127.0.0.1:{free}; choose another port with --port"),
        })
    }
}

fn port_is_free(port: u16) -> bool {
    match std::net::TcpListener::bind(("127.0.0.1", port)) {
        Ok(_) => true,
        Err(error) => {
            error.kind() != io::ErrorKind::AddrInUse
                && error.kind() != io::ErrorKind::PermissionDenied
        }
    }
}

/// Builds the served folder, and tells the terminal and the open pages how far it is.
struct Builder {
    options: Options,
    out: PathBuf,
    status: Arc<Status>,
}

impl Builder {
    fn build(&self, changed_texts: Vec<String>) -> Result<()> {
        let count = Arc::new(Count::default());
        let options =
            Options { progress: Progress::Counted(count.clone()), ..self.options.clone() };
        let what = format!("all {} topics", toolchain::topics().len());
        let built = thread::scope(|scope| {
            let building = scope.spawn(|| site::build(&options, &self.out));
            let mut line = ProgressLine::new();
            while !building.is_finished() {
                let text = match count.done_of_all() {
                    (0, _) => format!("Building {what}: fetching libraries"),
                    (done, all) if done < all => {
                        format!("Building {what}: {done} of {all} crates are compiled")
                    }
                    _ => format!("Building {what}: putting the page together"),
                };
                line.show(&text);
                self.status.set_activity(&text);
                thread::sleep(Duration::from_millis(200));
            }
            building.join().map_err(|_| anyhow!("the build panicked"))?
        });
        match built {
            // Only the development build can check texts in the page.
            Ok(_) if options.profile == Profile::Release => self.status.set_built(Vec::new()),
            Ok(_) => self.status.set_built(changed_texts),
            Err(_) => self.status.set_activity("The build has failed. The terminal says why."),
        }
        built.map(drop)
    }
}

fn open_in_browser(url: &str) {
    let (program, arguments): (&str, &[&str]) = match std::env::consts::OS {
        "macos" => ("open", &[]),
        "windows" => ("cmd", &["/C", "start", ""]),
        _ => ("xdg-open", &[]),
    };
    let started = Command::new(program)
        .args(arguments)
        .arg(url)
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn();
    if started.is_err() {
        println!(
            "Could not open a browser, because {program} is missing; open the address yourself"
        );
    }
}
