//! Tokens on a ring with replication. The middle of each range is a candidate. One by one, the
//! newcomer takes those that bring the shares of nodes and of single tokens nearest to the ideal.

use super::{Newcomer, Token, part_way, previous, share, splits};
use sim::order;
use std::collections::BinaryHeap;

/// The ring must have at least `replicas` groups.
pub fn allocate(ring: Vec<Token>, newcomer: &Newcomer, group: usize, replicas: usize) -> Vec<i64> {
    let wanted = newcomer.token_count;
    if wanted > ring.len() {
        return splits::allocate(ring, newcomer);
    }
    let node = ring.iter().map(|token| token.node + 1).max().unwrap_or(0);
    let middle = |index: usize| part_way(previous(&ring, index).value, ring[index].value, 0.5);
    let candidates: Vec<_> =
        (0..ring.len()).map(|index| Token { value: middle(index), node, group }).collect();
    let mut ring = Ring::new(ring, node, wanted, replicas);

    let rate = |ring: &Ring, candidate: usize, taken: usize| {
        (
            order::sort_key(ring.gain(candidates[candidate], (taken + 1) as f64 / wanted as f64)),
            candidate,
        )
    };
    let mut queue: BinaryHeap<_> =
        (0..candidates.len()).map(|candidate| rate(&ring, candidate, 0)).collect();
    let mut chosen = Vec::new();
    while chosen.len() < wanted
        && let Some((_, candidate)) = queue.pop()
    {
        // Only the candidate at the head of the queue is rated anew, so the choice is good, but not
        // always the best.
        let rated = rate(&ring, candidate, chosen.len());
        if queue.peek().is_some_and(|next| rated.0 < next.0) {
            queue.push(rated);
        } else {
            ring.insert(candidates[candidate]);
            chosen.push(candidates[candidate].value);
        }
    }
    chosen
}

struct Ring {
    tokens: Vec<Token>,
    /// For each token: the share of all keys that have a replica there.
    spans: Vec<f64>,
    nodes: Vec<Node>,
    ideal_span: f64,
    replicas: usize,
}

#[derive(Clone, Copy, Default)]
struct Node {
    token_count: f64,
    /// The sum of its tokens' spans. A token that the newcomer has yet to choose counts as ideal.
    owned: f64,
}

/// What a new token does to the span of a token.
struct Effect {
    /// `None` for the new token itself.
    index: Option<usize>,
    node: usize,
    before: f64,
    after: f64,
}

impl Ring {
    fn new(tokens: Vec<Token>, newcomer: usize, wanted: usize, replicas: usize) -> Ring {
        let ideal_span = replicas as f64 / (tokens.len() + wanted) as f64;
        let mut nodes = vec![Node::default(); newcomer];
        nodes.push(Node { token_count: wanted as f64, owned: wanted as f64 * ideal_span });
        let mut ring = Ring { tokens, spans: Vec::new(), nodes, ideal_span, replicas };
        for (index, token) in ring.tokens.iter().enumerate() {
            let span = ring.span(*token, ring.before(index));
            ring.spans.push(span);
            ring.nodes[token.node].token_count += 1.0;
            ring.nodes[token.node].owned += span;
        }
        ring
    }

    /// All tokens, anticlockwise from the one before `index`.
    fn before(&self, index: usize) -> impl Iterator<Item = Token> {
        let (earlier, later) = self.tokens.split_at(index);
        earlier.iter().rev().chain(later.iter().rev()).copied()
    }

    /// A token's span reaches back to a token of its own group, or until other groups have all
    /// replicas.
    fn span(&self, token: Token, before: impl Iterator<Item = Token>) -> f64 {
        let mut groups = Vec::new();
        for other in before {
            if !groups.contains(&other.group) {
                groups.push(other.group);
            }
            if other.group == token.group || groups.len() == self.replicas {
                return share(other.value, token.value);
            }
        }
        1.0
    }

    fn place_of(&self, new: Token) -> usize {
        self.tokens.partition_point(|token| token.value < new.value)
    }

    /// A new token can shorten only the spans of the next token of each of the next `replicas`
    /// groups.
    fn effects(&self, new: Token) -> Vec<Effect> {
        let place = self.place_of(new);
        let after = self.span(new, self.before(place));
        let mut effects =
            vec![Effect { index: None, node: new.node, before: self.ideal_span, after }];
        let mut groups = Vec::new();
        for (passed, index) in (place..self.tokens.len()).chain(0..place).enumerate() {
            let token = self.tokens[index];
            if groups.contains(&token.group) {
                continue;
            }
            let after = self.span(
                token,
                self.before(index).take(passed).chain([new]).chain(self.before(place)),
            );
            effects.push(Effect {
                index: Some(index),
                node: token.node,
                before: self.spans[index],
                after,
            });
            groups.push(token.group);
            if groups.len() == self.replicas {
                break;
            }
        }
        effects
    }

    /// By how much a new token lowers the squared distances from the ideal. The newcomer's own
    /// share counts with `own_weight`, which grows to 1 with its last token.
    fn gain(&self, new: Token, own_weight: f64) -> f64 {
        let error = |span: f64| (span - self.ideal_span) * (span - self.ideal_span);
        let effects = self.effects(new);
        let mut gain = 0.0;
        for (nth, effect) in effects.iter().enumerate() {
            let Node { token_count, owned } = self.nodes[effect.node];
            gain += (error(effect.before) - error(effect.after)) / (token_count * token_count);
            let is_same_node = |other: &&Effect| other.node == effect.node;
            if effects[..nth].iter().all(|other| other.node != effect.node) {
                let growth: f64 =
                    effects.iter().filter(is_same_node).map(|it| it.after - it.before).sum();
                let weight = if effect.node == new.node { own_weight } else { 1.0 };
                gain +=
                    weight * (error(owned / token_count) - error((owned + growth) / token_count));
            }
        }
        gain
    }

    fn insert(&mut self, new: Token) {
        let place = self.place_of(new);
        // The new token comes last, because it shifts the indices of the others.
        for effect in self.effects(new).into_iter().rev() {
            self.nodes[effect.node].owned += effect.after - effect.before;
            match effect.index {
                Some(index) => self.spans[index] = effect.after,
                None => self.spans.insert(place, effect.after),
            }
        }
        self.tokens.insert(place, new);
    }
}
