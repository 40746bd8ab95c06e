//! Chooses the machine that gets a call. A balancer follows its policy, a database and a cache go
//! by the key, and other parts are chosen at random.

use super::State;
use super::calls::Call;
use super::spread;
use crate::model::choices::Balancing;

use super::node::Node;
use super::plan::{Plan, Step};
use crate::model::kinds::Kind;
use crate::model::options::Key;

use sim::random::Stream;
use traffic_control::balancing::best_of;
use traffic_control::balancing::nginx::{Method, Peer, Upstream};

/// The model of nginx chooses among at most this many machines.
const GROUP: usize = 32;

/// A machine that can be called, with the wire that leads to it.
#[derive(Clone, Copy, Default, Hash)]
pub struct Member {
    pub wire: usize,
    pub part: usize,
    pub machine: usize,
}

/// The machines behind a balancer. It skips a crashed one at once, as nginx tries the next when a
/// connection fails.
#[derive(Clone, Hash)]
pub struct Pool {
    members: Vec<Member>,
    running: Vec<Member>,
    groups: Vec<Upstream>,
    policy: Balancing,
    turn: usize,
}

impl Pool {
    fn new(plan: &Plan, nodes: &[Node], policy: Balancing, steps: &[Step]) -> Pool {
        let mut members = Vec::new();
        let wires = if let [Step::Forward(wires)] = steps { &wires[..] } else { &[] };
        for &wire in wires {
            let part = plan.design.wires[wire].to;
            members.extend((0..nodes[part].machines.len()).map(|machine| Member {
                wire,
                part,
                machine,
            }));
        }
        let method = if policy == Balancing::LeastConnections {
            Method::LeastConn
        } else {
            Method::RoundRobin
        };
        let group = |members: &[Member]| {
            Upstream::new(method, vec![Peer::new(1); members.len()], &|_| String::new())
        };
        let mut pool = Pool {
            groups: members.chunks(GROUP).map(group).collect(),
            running: Vec::new(),
            members,
            policy,
            turn: 0,
        };
        pool.find_running(nodes);
        pool
    }

    pub fn find_running(&mut self, nodes: &[Node]) {
        self.running.clone_from(&self.members);
        self.running.retain(|member| nodes[member.part].machines[member.machine].is_running());
    }

    pub fn looks_at_load(&self) -> bool {
        matches!(self.policy, Balancing::LeastConnections | Balancing::Two)
    }

    /// The machine for the next request. If none runs, it returns a crashed one, and the call
    /// fails.
    pub fn choose(&mut self, nodes: &[Node], random: &mut Stream) -> Option<Member> {
        let machine = |member: &Member| &nodes[member.part].machines[member.machine];
        if matches!(self.policy, Balancing::Random | Balancing::Two) {
            let running = &self.running;
            let draws = if self.policy == Balancing::Two { 2 } else { 1 };
            let chosen =
                best_of(draws, running.len(), random, |index| machine(&running[index]).open.into());
            return chosen.map(|index| running[index]).or(self.members.first().copied());
        }
        // Round robin and least connections use the model of nginx. First choose one of its groups:
        // each has as many turns as it has running machines.
        let count = self.members.len();
        let mut turns = (1..=count).map(|ahead| (self.turn + ahead) % count);
        self.turn = turns.find(|turn| machine(&self.members[*turn]).is_running()).unwrap_or(0);
        let members = self.members.chunks(GROUP).nth(self.turn / GROUP)?;
        let group = &mut self.groups[self.turn / GROUP];
        for (peer, member) in group.peers.iter_mut().zip(members) {
            peer.is_down = !machine(member).is_running();
            peer.connections = machine(member).open.into();
        }
        Some(members[group.choose(&[], 0, 0).unwrap_or(0)])
    }
}

impl State {
    /// Tells all balancers which machines there are.
    pub(super) fn build_pools(&mut self, plan: &Plan) {
        for (index, part) in
            plan.design.parts.iter().enumerate().filter(|(_, part)| part.kind == Kind::Balancer)
        {
            let pool = |steps: &Vec<Step>| Pool::new(plan, &self.nodes, part.chosen(), steps);
            self.nodes[index].pools =
                plan.parts[index].routes.iter().map(|route| route.each_ref().map(pool)).collect();
        }
    }

    /// Chooses among `wires` where a call is passed on to. The flag says whether the machine was
    /// chosen by its load.
    pub(super) fn forward(&mut self, plan: &Plan, id: u32, wires: &[usize]) -> (Member, bool) {
        let Call { part, request, .. } = self.calls[id as usize];
        let route = plan.parts[part].route(&request);
        let op = request.op as usize;

        // Only balancers have pools. They are taken out so that they can look at the nodes.
        let mut pools = std::mem::take(&mut self.nodes[part].pools);
        let chosen = pools.get_mut(route).and_then(|pools| {
            let member = pools[op].choose(&self.nodes, &mut self.random)?;
            Some((member, pools[op].looks_at_load()))
        });
        self.nodes[part].pools = pools;
        if let Some(chosen) = chosen {
            return chosen;
        }

        // Other parts take their targets in turn. As with DNS, a crashed target stays listed for
        // the time `reroute`, or for ever if `reroute` is 0.
        let reroute = plan.design.parts[part].get(Key::Reroute);
        let is_listed = |turn: &usize| {
            let target = &self.nodes[plan.design.wires[wires[*turn]].to];
            let mut crashes = target.machines.iter().map(|machine| machine.crashed_at);
            reroute == 0 || crashes.any(|crash| crash.is_none_or(|at| self.now < at + reroute))
        };
        let last = self.nodes[part].target_turns[route][op] as usize;
        let mut turns = (1..=wires.len()).map(|ahead| (last + ahead) % wires.len());
        let turn = turns.find(is_listed).unwrap_or(0);
        self.nodes[part].target_turns[route][op] = turn as u32;
        (self.member_at(plan, id, wires[turn]), false)
    }

    /// The machine that a caller other than a balancer reaches over a wire.
    pub(super) fn member_at(&mut self, plan: &Plan, id: u32, wire: usize) -> Member {
        let part = plan.design.wires[wire].to;
        Member { wire, part, machine: self.machine_for(plan, id, part) }
    }

    /// The machine of `part` that the call `id` goes to.
    fn machine_for(&mut self, plan: &Plan, id: u32, part: usize) -> usize {
        let call = &self.calls[id as usize];
        let part_plan = &plan.parts[part];
        let request = call.request;
        let region = plan.parts[call.part].regions[call.machine];
        let node = &mut self.nodes[part];
        let now = self.now;
        let count = node.machines.len();
        if count == 1 {
            return 0;
        }
        if let Some(data) = &mut node.data {
            let shard = data.shard_of(request.key, plan.keys);
            let nth = if plan.scale == 1 {
                data.next_turn(shard, request.op)
            } else {
                self.random.next_u32()
            };
            let is_near =
                |machine: usize| !part_plan.spans_regions() || part_plan.regions[machine] == region;
            return data.machine(shard, request.op, nth, |machine| {
                is_near(machine) && node.machines[machine].seems_running(now)
            });
        }
        let random_machine = self.random.below(count as u32) as usize;
        match plan.parts[part].kind {
            Kind::Cache => spread::holder(part_plan, request.record, |machine| {
                node.machines[machine].is_running()
            }),
            // Without a balancer, nobody checks the machines of a service.
            Kind::Service => random_machine,
            _ => {
                if node.machines[random_machine].seems_running(now) {
                    return random_machine;
                }
                let mut usable =
                    (0..count).filter(|machine| node.machines[*machine].seems_running(now));
                usable
                    .nth(self.random.below(usable.clone().count() as u32) as usize)
                    .unwrap_or(random_machine)
            }
        }
    }
}
