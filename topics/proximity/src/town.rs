//! The state of a run: the places with their index, and the reader's position. Its three animations
//! are a search, a drive in which all places move and the index is rewritten, and a ray that tests
//! whether the reader is in a zone. Each records its steps in a `Story`, which the page plays.

use crate::import::OwnPlaces;
use crate::model::{Circle, Grid, Index, Method, Position, zone};
use crate::readouts::Invariant;
use crate::search::Search;
use crate::settings::{Action, CellSize, Settings, Sharding, Show};
use crate::{subjects, terrain};
use explainer::Tone;
use explainer::words::{count, number, quantity};
use sim::{MS, Micros};
use std::rc::Rc;
use steps::{Step, Story, Structure, Touch};

pub const SHARDS: usize = 4;
/// The reader's position is given in this many parts of the map's width and height.
pub const MAP_PARTS: u32 = 1_000;
const FIRST_SPOT: (u32, u32) = (485, 375);
/// The first radius, and the way between two reports of a driver, as shares of the map's height.
const FIRST_RADIUS: f64 = 0.1475;
const STRIDE: f64 = 0.02;
const MOST_REPORTS: u32 = 10;
/// The time for all reads of a search, which are shown in at most `MOST_BATCHES` batches.
const READING: Micros = 2_400 * MS;
const MOST_BATCHES: usize = 12;
const BRIEF: Micros = 400 * MS;

/// What a story has reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    Idle,
    /// Of a search's reads, `opened` have begun, and `measured` have had their places measured.
    Reading {
        opened: u32,
        measured: u32,
    },
    Driving,
    /// The index follows the drivers’ reports.
    Rewriting,
    /// The ray has crossed this many edges.
    Casting(u32),
    Answered,
}

#[derive(Clone, Hash)]
pub struct Town {
    pub settings: Settings,
    pub is_own: bool,
    pub index: Rc<Index>,
    /// The reader's position, in `MAP_PARTS`.
    pub spot: (u32, u32),
    pub radius: u32,
    pub stage: Stage,
    pub search: Option<Rc<Search>>,
    /// The drivers whose entries the latest report has rewritten.
    pub rewritten: Rc<[u32]>,
    /// The rounds of reports so far.
    pub rounds: u64,
    seed: u64,
}

/// “90 m”, “2.5 km”.
pub fn length(metres: f64) -> String {
    if metres < 2_000.0 {
        format!("{}\u{a0}m", number((metres + 0.5) as usize))
    } else {
        format!("{}\u{a0}km", quantity(metres / 1_000.0))
    }
}

impl Structure for Town {
    type Settings = Settings;
    type Operation = Action;
    type Detail = ();
    type Data = OwnPlaces;

    fn new(settings: &Settings, seed: u64, own: &OwnPlaces) -> Town {
        let own = if settings.show == Show::Search { own.positions() } else { None };
        let is_own = own.is_some();
        let grid = own.as_deref().map_or_else(terrain::grid, Grid::around);
        let places =
            own.unwrap_or_else(|| terrain::places(settings.terrain, settings.places, seed));
        let splits = match settings.cell {
            CellSize::Large => 0,
            CellSize::Medium => 1,
            CellSize::Small => 2,
        };
        Town {
            settings: settings.clone(),
            is_own,
            index: Index::new(
                settings.method,
                grid.finer(splits),
                &places,
                settings.capacity as usize,
            )
            .into(),
            spot: FIRST_SPOT,
            radius: (FIRST_RADIUS * grid.height_metres()) as u32,
            stage: Stage::Idle,
            search: None,
            rewritten: Rc::default(),
            seed,
            rounds: 0,
        }
    }

    fn introduction(&self) -> (String, String) {
        match self.settings.show {
            Show::Zone => ("A delivery zone".into(), "Its outline is a list of corners.".into()),
            Show::Search => {
                ("Places on a map".into(), format!("They are stored {}.", subjects::order(self)))
            }
        }
    }

    fn bytes(&self, earlier: &Town) -> usize {
        let places = self.index.places.len();
        let index = 24 * places + size_of_val(&self.index.nodes[..]);
        let is_same_search =
            self.search.as_ref().map(Rc::as_ptr) == earlier.search.as_ref().map(Rc::as_ptr);
        let search = if is_same_search { 0 } else { 8 * places + 8 * self.index.nodes.len() };
        size_of::<Town>() + search + if Rc::ptr_eq(&self.index, &earlier.index) { 0 } else { index }
    }
}

impl Town {
    pub fn circle(&self) -> Circle {
        let share = |parts: u32| f64::from(parts) / f64::from(MAP_PARTS);
        Circle {
            centre: self.index.grid.area.at(share(self.spot.0), share(self.spot.1)),
            metres: self.radius,
        }
    }

    pub fn largest_radius(&self) -> u32 {
        self.index.grid.height_metres() as u32
    }

    pub fn crossings(&self) -> Vec<f64> {
        zone::crossings(terrain::ZONE, (self.spot.0.into(), self.spot.1.into()))
    }

    pub fn is_driving(&self) -> bool {
        matches!(self.stage, Stage::Driving | Stage::Rewriting)
    }

    /// The search, once it has ended.
    pub fn answer(&self) -> Option<&Search> {
        if self.stage == Stage::Answered { self.search.as_deref() } else { None }
    }

    /// The reads that have begun.
    pub fn opened(&self) -> &[crate::model::Read] {
        let reads = self.search.as_ref().map_or(&[][..], |search| &search.reads);
        if let Stage::Reading { opened, .. } = self.stage {
            reads.get(..opened as usize).unwrap_or(reads)
        } else {
            reads
        }
    }

    pub fn shard_of(&self, id: u32) -> usize {
        let at = self.index.position(id);
        let middle = self.index.grid.area.middle();
        match self.settings.sharding {
            Sharding::None => 0,
            // The quarters are numbered south-west, north-west, south-east, north-east.
            Sharding::Region => 2 * usize::from(at.x >= middle.x) + usize::from(at.y >= middle.y),
            Sharding::Id => id as usize % SHARDS,
        }
    }

    pub fn shard_sizes(&self) -> [usize; SHARDS] {
        let mut sizes = [0; SHARDS];
        for id in &self.index.order {
            sizes[self.shard_of(*id)] += 1;
        }
        sizes
    }

    /// Whether the search goes to a shard. A region's shard is asked only if the circle's box
    /// reaches into it.
    pub fn asks(&self, shard: usize) -> bool {
        let east = (shard / 2) as f64 / 2.0;
        let north = (shard % 2) as f64 / 2.0;
        let corners =
            [(east, north), (east + 0.5, north + 0.5)].map(|(x, y)| self.index.grid.area.at(x, y));
        let is_reached =
            crate::model::Rect::around(corners.into_iter()).overlaps(self.circle().bounds());
        let has_begun = self.answer().is_some() || !self.opened().is_empty();
        has_begun && (self.settings.sharding == Sharding::Id || is_reached)
    }

    /// Applies the reader's new position or radius.
    pub fn aim(&mut self, action: &Action) -> Result<(), String> {
        match *action {
            Action::Near(east, north) if east.max(north) > MAP_PARTS => {
                return Err(format!(
                    "this point is outside the map; write two numbers from 0 to {MAP_PARTS}"
                ));
            }
            Action::Near(east, north) => self.spot = (east, north),
            _ if self.settings.show == Show::Zone => {
                return Err("this action needs places; set “Picture” to “Places near you”".into());
            }
            Action::Radius(metres) if (1..=self.largest_radius()).contains(&metres) => {
                self.radius = metres
            }
            Action::Radius(_) => {
                return Err(format!("the radius must be from 1 to {} m", self.largest_radius()));
            }
            Action::Search(east, north, metres) => {
                self.aim(&Action::Near(east, north))?;
                self.aim(&Action::Radius(metres))?;
            }
            Action::Drive(1..=MOST_REPORTS) => {}
            Action::Drive(_) => {
                return Err(format!("the number of reports must be from 1 to {MOST_REPORTS}"));
            }
        }
        Ok(())
    }

    /// Answers at once, without a story.
    pub fn answer_now(&mut self) {
        let search = || Search::new(&self.index, self.circle(), self.settings.cover).into();
        self.search = (self.settings.show == Show::Search).then(search);
        self.stage = Stage::Answered;
        self.rewritten = Rc::default();
    }

    /// Cells and nodes are recorded as `Visited`, and places as `Compared`.
    pub fn animate_search(&mut self, story: &mut Story<Town>) {
        self.answer_now();
        let Some(search) = self.search.clone() else { return };
        let step = |touch, times: usize, duration| {
            Step::new(touch, ()).times(times as u32).lasting(duration)
        };
        let within = length(self.radius.into());
        self.stage = Stage::Reading { opened: 0, measured: 0 };
        story.record(
            self,
            step(Touch::Visited, 0, BRIEF).saying(format!("Searches within {within}"), self.plan()),
        );

        let batches = search.reads.chunks(search.reads.len().div_ceil(MOST_BATCHES).max(1));
        let each = READING / batches.len().max(1) as Micros;
        let mut measured = 0;
        for batch in batches {
            let opened = measured + batch.len() as u32;
            self.stage = Stage::Reading { opened, measured };
            story.record(
                self,
                step(Touch::Visited, batch.iter().map(|read| read.nodes.len()).sum(), each / 3),
            );
            measured = opened;
            self.stage = Stage::Reading { opened, measured };
            story.record(
                self,
                step(
                    Touch::Compared,
                    batch.iter().map(|read| read.slots.len()).sum(),
                    each - each / 3,
                ),
            );
        }

        self.stage = Stage::Answered;
        self.check(&search, story);
        let (text, tone) = match search.missed.len() {
            0 if self.settings.method == Method::Scan => {
                ("It has measured the distance to every place.".into(), Tone::Plain)
            }
            0 => ("A scan of all places finds the same.".into(), Tone::Plain),
            missed => (format!("A scan of all places finds {} more.", number(missed)), Tone::Bad),
        };
        let head = format!("Finds {} within {within}", count(search.found.len(), "place"));
        story.record(self, step(Touch::Visited, 0, BRIEF).saying(head, text).in_tone(tone));
    }

    fn plan(&self) -> &'static str {
        match self.settings.method {
            Method::Scan => "Without an index, it measures the distance to place after place.",
            Method::Latitude => "It reads the places between the circle’s south and north ends.",
            Method::Grid | Method::Geohash | Method::Hilbert => {
                "Cells with consecutive keys share a range scan."
            }
            Method::Quadtree | Method::RTree => {
                "It descends into each node that overlaps the dashed box."
            }
        }
    }

    fn check(&self, search: &Search, story: &mut Story<Town>) {
        let places = self.index.places.len();
        if !search.missed.is_empty() {
            story.violate(
                Invariant::Complete,
                format!("The search missed {} in its circle.", count(search.missed.len(), "place")),
            );
        }

        let wasted =
            search.reads.iter().map(|read| read.slots.len()).sum::<usize>() - search.found.len();
        if 2 * wasted > places {
            story.violate(
                Invariant::Selective,
                format!("It read {} outside its circle.", count(wasted, "place")),
            );
        }

        let fullest = self.shard_sizes().into_iter().max().unwrap_or(0);
        if self.settings.sharding != Sharding::None && 2 * fullest > places {
            story.violate(
                Invariant::Even,
                format!("One shard holds {} of {}.", number(fullest), count(places, "place")),
            );
        }
    }

    /// Reports are recorded as `Moved`, and rewritten index entries as `Written`.
    pub fn animate_drive(&mut self, reports: u32, story: &mut Story<Town>) {
        self.search = None;
        let grid = self.index.grid;
        let drivers = self.index.places.len();
        let stride = STRIDE * grid.height_metres();
        for _ in 0..reports {
            // A driver keeps its heading for several reports.
            let mut headings =
                sim::random::stream(self.seed.wrapping_add(self.rounds / 8), "headings");
            self.rounds += 1;
            let drive = |from: &Position| {
                // A driver turns round at the sea or the edge of the map.
                let heading = headings.unit();
                let ends = [heading, heading + 0.5]
                    .into_iter()
                    .map(|heading| from.walked(stride, heading));
                let is_open = |to: &Position| {
                    grid.area.contains(*to)
                        && (self.is_own || terrain::is_land(grid.area.shares(*to)))
                };
                ends.into_iter().find(is_open).unwrap_or(*from)
            };

            let moved: Vec<Position> = self.index.places.iter().map(drive).collect();
            let rewritten = self.index.rewritten_by(&moved);
            self.stage = Stage::Driving;
            self.rewritten = Rc::default();
            self.index =
                Index::new(self.settings.method, grid, &moved, self.settings.capacity as usize)
                    .into();
            let step = Step::new(Touch::Moved, ()).times(drivers as u32).lasting(BRIEF);
            story.record(
                self,
                step.saying(
                    "The drivers report",
                    format!("Each moves {} in a round.", length(stride)),
                ),
            );
            self.stage = Stage::Rewriting;
            self.rewritten = rewritten.into();
            story.record(
                self,
                Step::new(Touch::Written, ()).times(self.rewritten.len() as u32).lasting(BRIEF),
            );
        }
    }

    /// Crossed edges are recorded as `Compared`.
    pub fn animate_ray(&mut self, story: &mut Story<Town>) {
        let crossings = self.crossings().len() as u32;
        self.stage = Stage::Casting(0);
        let begin = Step::new(Touch::Visited, ()).times(0).lasting(BRIEF);
        story.record(
            self,
            begin
                .clone()
                .saying("Casts a ray to the east", "Each edge leads into the zone or out of it."),
        );
        for crossed in 1..=crossings {
            self.stage = Stage::Casting(crossed);
            story.record(
                self,
                Step::new(Touch::Compared, ()).lasting(READING / Micros::from(crossings)),
            );
        }

        self.stage = Stage::Answered;
        let head = if crossings % 2 == 1 { "Inside the zone" } else { "Outside the zone" };
        story.record(
            self,
            begin.saying(head, format!("The ray crosses {}.", count(crossings as usize, "edge"))),
        );
    }
}
