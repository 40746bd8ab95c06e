//! The state of the picture of several workers: pages are assigned to them by consistent hashing of
//! the URL or of the host. The first host is the news site, which the picture highlights.

use crate::settings::Split;
use placement::{HashFn, Method, Placement, Point, Server};

pub const HOSTS: usize = 12;
pub const PAGES_OF_HOST: usize = 4;
const POINTS_OF_WORKER: u32 = 6;

#[derive(Clone, Copy, Hash)]
pub struct Placed {
    pub position: u64,
    pub worker: u32,
    /// Its worker before the latest one joined or left.
    pub before: Option<u32>,
}

impl Placed {
    pub fn has_moved(&self) -> bool {
        self.before.is_some_and(|before| before != self.worker)
    }
}

#[derive(Clone, Hash)]
pub struct Workers {
    pub count: u32,
    pub points: Vec<Point>,
    /// Host by host, beginning with news.
    pub pages: Vec<Placed>,
}

impl Workers {
    pub fn new(count: u32, split: Split, seed: u64) -> Workers {
        let server = |worker| Server {
            name: format!("worker-{seed}-{worker}"),
            weight: 100,
            tokens: Vec::new(),
        };
        let method = Method::Ring { hash: HashFn::Md5, vnodes: POINTS_OF_WORKER };
        let ring = Placement::build(&method, &(0..count).map(server).collect::<Vec<_>>());
        let pages = (0..HOSTS * PAGES_OF_HOST).map(|page| {
            let host = format!("www.site-{}.example.org", page / PAGES_OF_HOST);
            let key = if split == Split::Host { host } else { format!("{host}/{page}") };
            let position = ring.position(key.as_bytes());
            Placed { position, worker: ring.owner_at(position).unwrap_or(0), before: None }
        });
        Workers { count, pages: pages.collect(), points: ring.points().to_vec() }
    }

    pub fn resize(&mut self, count: u32, split: Split, seed: u64) {
        let earlier = std::mem::replace(self, Workers::new(count, split, seed));
        for (page, earlier) in self.pages.iter_mut().zip(earlier.pages) {
            page.before = Some(earlier.worker);
        }
    }

    pub fn has_news_pages(&self, worker: u32) -> bool {
        self.pages.iter().take(PAGES_OF_HOST).any(|page| page.worker == worker)
    }

    pub fn workers_with_news(&self) -> usize {
        (0..self.count).filter(|worker| self.has_news_pages(*worker)).count()
    }

    /// How many hosts have a page that has changed its worker.
    pub fn moved_hosts(&self) -> usize {
        self.pages.chunks(PAGES_OF_HOST).filter(|pages| pages.iter().any(Placed::has_moved)).count()
    }
}
