//! The requests and faults from which the search draws its runs. All concern the first key, whose
//! replicas are the first N nodes.

use crate::naming::Naming;
use crate::protocol::HOP;
use crate::settings::{Action, Settings};
use crate::subjects::{client, key_name, node};
use crate::types::{ClientId, NodeId};
use cluster::side::side_of;
use explainer::Names;
use explainer::faults::{Episode, FaultKind, Move};
use sim::{MS, Micros};
use std::ops::Range;

/// The usual duration of a request within one data centre.
const LOCAL_REQUEST: Micros = 30 * MS;
const REQUESTS_IN_WINDOW: Micros = 16;
const SLOWDOWN: u32 = 100;
const CLOCK_ERROR_MS: u32 = 500;

pub struct Episodes<'a> {
    settings: &'a Settings,
    naming: Naming,
    /// The usual duration of a request that waits for the farthest replica.
    request: Micros,
}

impl<'a> Episodes<'a> {
    pub fn new(settings: &'a Settings, names: &Names) -> Self {
        let far = if settings.data_centres > 1 { settings.data_centre_delay.micros() } else { 0 };
        let request = LOCAL_REQUEST + 2 * (far + settings.extra_delay());
        Episodes { settings, naming: Naming::new(settings, names), request }
    }

    pub fn window(&self) -> Range<Micros> {
        0..REQUESTS_IN_WINDOW * self.request
    }

    pub fn workload(&self) -> Vec<Episode> {
        let mut all = Vec::new();
        for who in self.clients() {
            let early_read = self.read(who).after(HOP..self.request);
            all.push(vec![self.write(0), early_read.clone()]);
            all.push(vec![self.write(who), self.write(0), early_read]);
        }
        all
    }

    pub fn faults(&self) -> Vec<FaultKind> {
        let crashes = self.on_each_replica(&|id| {
            self.around(
                self.fault(id, &Action::Crash, "crashes"),
                self.recovery(id, &Action::Restart, "restarts"),
            )
        });
        let slow_nodes = self.on_each_replica(&|id| {
            let fault = self.fault(id, &|it| Action::Slow(it, SLOWDOWN), "slows down");
            self.around(fault, self.recovery(id, &|it| Action::Slow(it, 1), "recovers"))
        });
        let wrong_clocks = self.on_each_replica(&|id| {
            let fault = self.fault(id, &|it| Action::Skew(it, CLOCK_ERROR_MS), "runs ahead");
            self.around(fault, self.recovery(id, &|it| Action::Skew(it, 0), "is on time"))
        });
        let delayed_writes = self.on_each_replica(&|id| {
            self.after_write(&[self.fault(id, &Action::Hold, "must wait").after(HOP..HOP)])
        });
        let lost_disks = self.on_each_replica(&|id| {
            let wipe = |id| self.fault(id, &Action::Wipe, "loses disk").after(HOP..self.request);
            [
                self.after_write(&[wipe(id)]),
                self.after_write(&(0..=id).map(wipe).collect::<Vec<_>>()),
            ]
            .concat()
        });
        let kind = |name, is_default, episodes| FaultKind { name, is_default, episodes };
        vec![
            kind("crashes", true, crashes),
            kind("network cuts", true, self.cuts()),
            kind("slow nodes", true, slow_nodes),
            kind("delayed writes", true, delayed_writes),
            kind("lost disks", false, lost_disks),
            kind("wrong clocks", false, wrong_clocks),
        ]
    }

    /// Requests before, during and after a fault. Some wait until the fault is detected, or a write
    /// has timed out.
    fn around(&self, fault: Move, recovery: Move) -> Vec<Episode> {
        let fault = fault.after(self.pause());
        let recovery = recovery.after(self.pause());
        let just_after = |wait: Micros, what: Move| what.after(wait + 2 * HOP..wait + 4 * HOP);
        // A read that finds different digests needs a second round.
        let relapse = fault.clone().after(2 * self.request..3 * self.request);
        let detection = self.settings.dead_after.micros();
        let mut all = Vec::new();
        for who in self.clients() {
            for wait in [0, detection] {
                let begin = [fault.clone(), just_after(wait, self.write(0))];
                let late_recovery = just_after(self.settings.timeout.micros(), recovery.clone());
                let endings = [
                    vec![self.read(who), recovery.clone(), self.read(who)],
                    vec![self.read(who), self.reconnect(), self.read(0)],
                    vec![late_recovery, just_after(0, self.read(who))],
                    vec![
                        recovery.clone(),
                        self.read(0),
                        relapse.clone(),
                        self.reconnect(),
                        self.read(0),
                    ],
                ];
                all.extend(endings.map(|ending| [&begin[..], &ending].concat()));
            }
            all.push(vec![
                self.write(0),
                self.read(who),
                fault.clone(),
                just_after(detection, self.read(who)),
            ]);
            if self.settings.deletes {
                let delete = self.request_of(0, Action::Delete, "deletes");
                let days = Move::ordinary(Action::Wait(self.settings.grace_days + 1), "Days pass")
                    .after(self.pause());
                all.push(vec![
                    self.write(0),
                    fault.clone(),
                    delete,
                    days,
                    recovery.clone(),
                    self.read(who),
                ]);
            }
        }
        all
    }

    fn after_write(&self, faults: &[Move]) -> Vec<Episode> {
        self.clients()
            .map(|who| [&[self.write(0)], faults, &[self.read(who), self.read(who)]].concat())
            .collect()
    }

    /// Sides for a partition: Ann's node, a write quorum around it, a read quorum without it, and
    /// each data centre.
    fn sides(&self) -> Vec<Vec<NodeId>> {
        let nodes = self.settings.node_count() as NodeId;
        let centres = self.settings.data_centres;
        let [w, r] = super::quorum_sizes(self.settings);
        let centre = |first: NodeId| (first..nodes).step_by(centres);
        let row = |skipped, length: u8| {
            let by_centre = (0..centres as NodeId).flat_map(centre);
            by_centre
                .skip(skipped)
                .take(NodeId::from(length).min(nodes - 1).into())
                .collect::<Vec<_>>()
        };
        let mut all = vec![row(0, 1), row(0, w), row(1, r)];
        if centres > 1 {
            all.extend((0..centres as NodeId).map(|first| centre(first).collect()));
        }
        all.iter_mut().for_each(|side| side.sort_unstable());
        all
    }

    fn cuts(&self) -> Vec<Episode> {
        let cuts: Vec<_> =
            self.sides().iter().map(|side| self.cut(side).after(self.pause())).collect();
        let mut all = Vec::new();
        for cut in &cuts {
            all.extend(self.around(cut.clone(), Move::ordinary(Action::Heal, "Network heals")));
            // The partition shifts, and shifts back.
            for other in cuts.iter().filter(|other| *other != cut) {
                let shifts = |who| {
                    vec![
                        cut.clone(),
                        self.write(0),
                        other.clone(),
                        self.read(who),
                        cut.clone(),
                        self.read(who),
                    ]
                };
                all.extend(self.clients().map(shifts));
            }
        }
        all
    }

    fn cut(&self, side: &[NodeId]) -> Move {
        let action = Action::Cut(side_of(side, self.settings.node_count()));
        let cut = Move::fault(action, "Network cut");
        Move { subject: side.first().copied().map(node), ..cut }
    }

    fn on_each_replica(&self, episodes: &dyn Fn(NodeId) -> Vec<Episode>) -> Vec<Episode> {
        (0..self.settings.replication_factor() as NodeId).flat_map(episodes).collect()
    }

    /// Ann and Ben.
    fn clients(&self) -> Range<ClientId> {
        0..self.settings.clients.min(2) as ClientId
    }

    /// Usually long enough for the request before it to end.
    fn pause(&self) -> Range<Micros> {
        self.request..self.request * 3 / 2
    }

    fn write(&self, who: ClientId) -> Move {
        self.request_of(who, Action::Write, "writes")
    }

    fn read(&self, who: ClientId) -> Move {
        self.request_of(who, Action::Read, "reads")
    }

    /// Ann turns to the next coordinator in her data centre.
    fn reconnect(&self) -> Move {
        let action = Action::Via(1, 1 + self.settings.data_centres as u32);
        Move::ordinary(action, format!("{} moves", self.naming.client(0)))
            .about(client(0))
            .after(self.pause())
    }

    fn request_of(&self, who: ClientId, action: fn(u32, String) -> Action, verb: &str) -> Move {
        let label = format!("{} {verb}", self.naming.client(who));
        Move::ordinary(action(u32::from(who) + 1, key_name(0)), label)
            .about(client(who))
            .after(self.pause())
    }

    fn fault(&self, id: NodeId, action: &dyn Fn(u32) -> Action, verb: &str) -> Move {
        Move::fault(action(u32::from(id) + 1), format!("{} {verb}", self.naming.node(id)))
            .about(node(id))
    }

    fn recovery(&self, id: NodeId, action: &dyn Fn(u32) -> Action, verb: &str) -> Move {
        Move { is_fault: false, ..self.fault(id, action, verb) }
    }
}
