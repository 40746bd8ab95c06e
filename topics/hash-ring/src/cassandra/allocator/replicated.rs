//! Tokens on a ring with replication. The middle of each range is a candidate. One by one, the
//! newcomer takes those that bring the shares of nodes and of single tokens nearest to the ideal.
//!
//! A token's *span* is the share of all keys that have a replica at this token. It reaches back
//! over several ranges. No two replicas of a key lie in the same *group* (a rack, or a single
//! node).

use super::{Newcomer, Token, cut_range, next_node, share, splits};
use sim::order;
use std::collections::BinaryHeap;

/// `group` is the newcomer's. The ring must have at least `replicas` groups.
pub fn allocate(ring: Vec<Token>, newcomer: &Newcomer, group: usize, replicas: usize) -> Vec<i64> {
    let wanted = newcomer.token_count;
    if wanted > ring.len() {
        return splits::allocate(ring, newcomer);
    }
    let node = next_node(&ring);
    let candidates: Vec<Token> = (0..ring.len())
        .map(|index| Token { value: cut_range(&ring, index, 0.5), node, group })
        .collect();
    let mut ring = Ring::new(ring, node, wanted, replicas);

    // The candidate's gain, as an integer that sorts like it.
    let rate = |ring: &Ring, candidate: usize, tokens_so_far: usize| {
        let newcomer_weight = (tokens_so_far + 1) as f64 / wanted as f64;
        order::sort_key(ring.gain(candidates[candidate], newcomer_weight))
    };
    let mut queue: BinaryHeap<(u64, usize)> =
        (0..candidates.len()).map(|candidate| (rate(&ring, candidate, 0), candidate)).collect();

    let mut chosen = Vec::new();
    while chosen.len() < wanted
        && let Some((_, candidate)) = queue.pop()
    {
        // Only the candidate at the head of the queue is rated anew, so the choice is good, but not
        // always the best.
        let rating = rate(&ring, candidate, chosen.len());
        if queue.peek().is_some_and(|&(next_rating, _)| rating < next_rating) {
            queue.push((rating, candidate));
        } else {
            ring.insert(candidates[candidate]);
            chosen.push(candidates[candidate].value);
        }
    }
    chosen
}

struct Ring {
    /// In ascending order.
    tokens: Vec<Token>,
    /// The span of each token.
    spans: Vec<f64>,
    /// The newcomer is the last.
    nodes: Vec<Node>,
    /// The span that all tokens would have on a perfectly even ring.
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
            let span = ring.span(*token, ring.tokens_before(index));
            ring.spans.push(span);
            ring.nodes[token.node].token_count += 1.0;
            ring.nodes[token.node].owned += span;
        }
        ring
    }

    /// All tokens, anticlockwise from the one before `index`.
    fn tokens_before(&self, index: usize) -> impl Iterator<Item = Token> {
        let (earlier, later) = self.tokens.split_at(index);
        earlier.iter().rev().chain(later.iter().rev()).copied()
    }

    /// A token's span reaches back to a token of its own group, or until other groups have all
    /// replicas. `earlier_tokens` goes anticlockwise from it.
    fn span(&self, token: Token, earlier_tokens: impl Iterator<Item = Token>) -> f64 {
        let mut seen_groups = Vec::new();
        for earlier in earlier_tokens {
            if !seen_groups.contains(&earlier.group) {
                seen_groups.push(earlier.group);
            }
            if earlier.group == token.group || seen_groups.len() == self.replicas {
                return share(earlier.value, token.value);
            }
        }
        1.0
    }

    /// The index at which a new token would be inserted.
    fn place_of(&self, new: Token) -> usize {
        self.tokens.partition_point(|token| token.value < new.value)
    }

    /// The spans that a new token would change, its own first. It can shorten only the spans of the
    /// next token of each of the next `replicas` groups.
    fn effects(&self, new: Token) -> Vec<Effect> {
        let place = self.place_of(new);
        let new_span = self.span(new, self.tokens_before(place));
        let mut effects =
            vec![Effect { index: None, node: new.node, before: self.ideal_span, after: new_span }];

        let mut seen_groups = Vec::new();
        let clockwise = (place..self.tokens.len()).chain(0..place);
        for (tokens_between, index) in clockwise.enumerate() {
            let token = self.tokens[index];
            if seen_groups.contains(&token.group) {
                continue;
            }

            // The tokens anticlockwise from this one, as if the new token were inserted.
            let back_to_new = self.tokens_before(index).take(tokens_between);
            let earlier_tokens = back_to_new.chain([new]).chain(self.tokens_before(place));
            let before = self.spans[index];
            let after = self.span(token, earlier_tokens);
            effects.push(Effect { index: Some(index), node: token.node, before, after });

            seen_groups.push(token.group);
            if seen_groups.len() == self.replicas {
                break;
            }
        }
        effects
    }

    /// By how much a new token lowers the squared distances from the ideal span: the distances of
    /// single tokens' spans, and of the nodes' mean spans. The newcomer's mean counts with
    /// `newcomer_weight`, which grows to 1 with its last token.
    fn gain(&self, new: Token, newcomer_weight: f64) -> f64 {
        let error = |span: f64| (span - self.ideal_span) * (span - self.ideal_span);
        let effects = self.effects(new);

        let mut gain = 0.0;
        for (nth, effect) in effects.iter().enumerate() {
            let Node { token_count, owned } = self.nodes[effect.node];
            gain += (error(effect.before) - error(effect.after)) / (token_count * token_count);

            // A node counts once, with the effects on all its tokens together.
            let is_first_for_node =
                effects[..nth].iter().all(|earlier| earlier.node != effect.node);
            if is_first_for_node {
                let on_node = effects.iter().filter(|any| any.node == effect.node);
                let growth: f64 = on_node.map(|effect| effect.after - effect.before).sum();
                let mean_before = owned / token_count;
                let mean_after = (owned + growth) / token_count;
                let weight = if effect.node == new.node { newcomer_weight } else { 1.0 };
                gain += weight * (error(mean_before) - error(mean_after));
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
