//! A branching log of the user's actions. Acting after a rewind starts a new branch and keeps the
//! old one.

use super::Micros;
use super::order;

/// One complete sequence of actions.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch<A> {
    /// The actions in the order of their times, including those copied from the parent.
    pub actions: Vec<(Micros, A)>,
    /// The branch from which this branch started, and the time at which it started.
    pub parent: Option<(usize, Micros)>,
}

/// All branches, of which there is at least one. `A` is the type of an action.
#[derive(Clone, Debug, PartialEq)]
pub struct History<A> {
    branches: Vec<Branch<A>>,
    /// The index of the branch that the user is on.
    current: usize,
}

impl<A> Default for History<A> {
    fn default() -> Self {
        History { branches: vec![Branch { actions: Vec::new(), parent: None }], current: 0 }
    }
}

impl<A: Clone> History<A> {
    /// A history with a single branch. Its actions are sorted by time.
    pub fn of(actions: Vec<(Micros, A)>) -> Self {
        let actions = order::sorted_by_key(actions, |(at, _)| *at);
        History { branches: vec![Branch { actions, parent: None }], current: 0 }
    }

    /// The actions of the current branch.
    pub fn actions(&self) -> &[(Micros, A)] {
        self.branches.get(self.current).map_or(&[], |branch| &branch.actions)
    }

    pub fn branches(&self) -> &[Branch<A>] {
        &self.branches
    }

    /// The index of the current branch.
    pub fn current(&self) -> usize {
        self.current
    }

    /// Adds an action. If the current branch has later actions, that branch is kept and a new one
    /// begins. Returns whether a new branch began.
    pub fn act(&mut self, at: Micros, action: A) -> bool {
        let Some(branch) = self.branches.get_mut(self.current) else { return false };
        let earlier_actions = branch.actions.partition_point(|(time, _)| *time <= at);
        if earlier_actions == branch.actions.len() {
            branch.actions.push((at, action));
            return false;
        }

        let mut actions = branch.actions[..earlier_actions].to_vec();
        actions.push((at, action));
        self.branches.push(Branch { actions, parent: Some((self.current, at)) });
        self.current = self.branches.len() - 1;
        true
    }

    /// Removes the latest action of the current branch and returns it.
    pub fn undo(&mut self) -> Option<(Micros, A)> {
        self.branches.get_mut(self.current)?.actions.pop()
    }

    /// Replaces the current branch's actions. Used to drop actions that a replay found to be
    /// invalid.
    pub fn replace_actions(&mut self, actions: Vec<(Micros, A)>) {
        if let Some(branch) = self.branches.get_mut(self.current) {
            branch.actions = actions;
        }
    }

    /// Makes the branch with this index the current one. Returns whether it exists.
    pub fn switch(&mut self, branch: usize) -> bool {
        let exists = branch < self.branches.len();
        if exists {
            self.current = branch;
        }
        exists
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn acting_in_the_past_keeps_the_old_branch() {
        let mut history = History::of(vec![(5, 'b'), (2, 'a')]);
        assert!(!history.act(7, 'c'), "an action after all others needs no new branch");
        assert!(history.act(3, 'x'), "an earlier action begins a new branch");
        assert_eq!(history.actions(), [(2, 'a'), (3, 'x')]);
        assert_eq!(history.branches()[1].parent, Some((0, 3)));

        assert!(history.switch(0));
        assert_eq!(history.actions(), [(2, 'a'), (5, 'b'), (7, 'c')]);
        assert!(!history.switch(2));
    }
}
