//! A *lane* is one policy's simulation: its clients, balancers and servers. `Lane` joins its state
//! with its layout, and answers the questions that several parts of the picture share.

use super::Shown;
use super::layout::{Form, Housing, LanePlan};
use crate::fleet::Role;
use crate::pool::Pool;
use crate::trail::Decision;
use draw::scene::Token;
use flow::{Distribution, System};
use sim::Micros;
use sketch::{Area, Look, Path, Place, Point, Sketch, Text, hue};

pub struct Lane<'a> {
    pub pool: &'a Pool,
    pub system: &'a System,
    pub plan: &'a LanePlan,
    pub shown: Shown,
    /// The longest queue of all lanes so far, which gives them one scale.
    pub longest_queue: usize,
}

impl Lane<'_> {
    pub fn now(&self) -> Micros {
        self.system.now
    }

    /// The housing of the machine that has a balancer's address. The first balancer and its standby
    /// change places at each takeover.
    pub fn housing_of(&self, balancer_id: usize) -> Housing {
        let crashes = self.pool.trail.balancer_crashes.len();
        let is_takeover_pending = !self.pool.is_balancer_up(0, self.now());
        let takeovers = if is_takeover_pending { crashes.saturating_sub(1) } else { crashes };
        match self.plan.standby {
            Some(standby) if balancer_id == 0 && takeovers % 2 == 1 => standby,
            _ => self.plan.housings[balancer_id],
        }
    }

    /// The housing of the first balancer's other machine, which stands by or has been replaced.
    pub fn spare_housing(&self) -> Option<Housing> {
        let standby = self.plan.standby?;
        Some(if self.housing_of(0).area == standby.area { self.plan.housings[0] } else { standby })
    }

    /// A balancer's latest decision, as long as it would send a request that way.
    pub fn decision(&self, balancer_id: usize) -> Option<&Decision> {
        let decision = self.pool.trail.decisions[balancer_id].as_ref()?;
        let is_reserved = decision.server == 0 && self.pool.routes_by_path();
        let is_open = is_reserved || self.pool.balancers[balancer_id].uses(decision.server);
        (is_open && self.pool.is_balancer_up(balancer_id, self.now())).then_some(decision)
    }

    pub fn is_chosen(&self, server: usize) -> bool {
        (0..self.pool.balancers.len()).any(|balancer_id| {
            self.decision(balancer_id).is_some_and(|decision| decision.server == server)
        })
    }

    /// The path from a balancer to the entrance of a server's queue.
    pub fn route(&self, balancer_id: usize, server: usize) -> Path {
        let from = self.housing_of(balancer_id).area.right_middle();
        let to = self.plan.server_places[server].entrance;
        match self.plan.form {
            Form::Rows => Path::at(from).sweep_to(to),
            Form::Columns { rail } => {
                let corner = Point { y: rail.y, ..to };
                Path::at(from)
                    .sweep_to(rail)
                    .line_to(corner.left(to.y - rail.y))
                    .bend_to(corner, to)
            }
        }
    }

    /// The radius of a request, whose area is its work. `largest` is the most that there is room
    /// for.
    pub fn radius_of(&self, work: Micros, largest: f32) -> f32 {
        const MIN_REQUEST_SIZE_PX: f32 = 2.0;
        (largest * self.share_of(work).sqrt()).max(MIN_REQUEST_SIZE_PX).min(largest)
    }

    /// A request's work, as a share of the work that fills its room.
    pub fn share_of(&self, work: Micros) -> f32 {
        let settings = &self.pool.settings;
        // The work that fills the room, as a multiple of the mean.
        let most_work = match settings.distribution {
            Distribution::Constant => 2.2,
            Distribution::Exponential => 3.0,
            Distribution::LongTail | Distribution::Bimodal => 6.9,
        };
        (work as f32 / settings.service_time.micros().max(1) as f32 / most_work).min(1.0)
    }

    /// Whether a column has a mark at the queue length that its server last reported. With two
    /// lanes, only an unusually long queue has one.
    pub fn marks_report(&self, server: usize) -> bool {
        let is_alone = self.pool.settings.beside.policy().is_none();
        self.report_age().is_some() && (is_alone || self.pool.trail.jam == Some(server))
    }

    /// How old the servers' latest load report is, if they send any.
    pub fn report_age(&self) -> Option<Micros> {
        self.now().checked_rem(self.pool.settings.report_interval.micros())
    }
}

/// Why the policy passes a server over, and the colour in which to say it.
pub fn exclusion(pool: &Pool, server: usize) -> Option<(&'static str, Token)> {
    if pool.balancers[0].uses(server) {
        None
    } else if server == 0 && pool.routes_by_path() {
        Some(("/reports", Token::Ink))
    } else if pool.draining == Some(server) {
        Some(("draining", Token::Orange))
    } else if pool.servers[server].spec.role == Role::Disabled {
        Some(("disabled", Token::Soft))
    } else if pool.balancers[0].weight(server) > 0 {
        Some(("backup", Token::Soft))
    } else {
        Some(("taken out", Token::Red))
    }
}

pub fn letter(server: usize) -> String {
    flow::Place::letter(server).to_string()
}

/// A small square with a server's letter, which is left out if it does not fit.
pub fn draw_chip(sketch: &mut Sketch, area: Area, server: usize, look: Look) {
    sketch.rect(area, area.shorter_side() / 4.0, look.style());
    sketch.label(
        Text::name(&letter(server)).small().ink(look.text()).optional(),
        Place::inside(area),
    );
}

/// How a server is drawn inside a balancer: solid if chosen, tinted if in use, and otherwise as a
/// ghost.
pub fn look_of(server: usize, is_chosen: bool, is_used: bool) -> Look {
    match (is_chosen, is_used) {
        (true, _) => Look::Solid(hue(server)),
        (false, true) => Look::Tinted(hue(server)),
        (false, false) => Look::Ghost(Token::Soft),
    }
}
