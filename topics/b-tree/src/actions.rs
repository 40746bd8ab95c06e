//! The reader's actions and their buttons.

use crate::database::Database;
use crate::model::{Key, PageId};
use crate::settings::{Action, Settings};
use crate::store::{Store, written};
use crate::{World, subjects};
use explainer::{ActionButton, Actions, TextAction};
use sim::Micros;
use steps::Story;
use storage::workload::Operation;

/// A tree with more leaves has no buttons for single keys.
const MOST_LEAVES_WITH_BUTTONS: usize = 40;

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[
        TextAction {
            label: "Find a key",
            hint: "a whole number, such as 46",
            act: "find",
            is_main: false,
        },
        TextAction {
            label: "Insert a key",
            hint: "a whole number, such as 47",
            act: "insert",
            is_main: false,
        },
        TextAction {
            label: "Delete a key",
            hint: "a whole number, such as 46",
            act: "delete",
            is_main: false,
        },
    ];

    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        match self.latest() {
            Database::Tree(store) => store.action_buttons(),
            Database::Indexes(shop) => shop.action_buttons(),
        }
    }
}

fn perform(
    database: &mut Database,
    action: &Action,
    story: &mut Story<Database>,
) -> Result<(), String> {
    let store = match database {
        Database::Tree(store) => store,
        Database::Indexes(shop) => return shop.perform(action, story),
    };
    let operation = match *action {
        Action::Find(key) => Operation::Get(key.into()),
        Action::Insert(key) => Operation::Put(key.into()),
        Action::Delete(key) => Operation::Delete(key.into()),
        Action::Range(from, to) if from > to => {
            return Err(format!("a range begins with its smaller key; write range({to},{from})"));
        }
        Action::Range(from, to) => {
            store.animate_range(from.into(), to.into(), story);
            return Ok(());
        }
        _ => {
            return Err("this action needs the table; set “Picture” to “A table and its \
                        indexes”"
                .into());
        }
    };
    store.animate_operation(operation, operation, story);
    Ok(())
}

impl Store {
    /// A key that is not in the tree, and whose place is in this leaf.
    pub fn free_key(&self, leaf: PageId) -> Option<u32> {
        let tree = &self.main.tree;
        let neighbours =
            tree.page(leaf).keys.iter().flat_map(|key| [key + 1, key.saturating_sub(1)]);
        neighbours.filter_map(|key| u32::try_from(key).ok()).find(|key| {
            let cursor = tree.descend(Key::from(*key));
            !cursor.is_found && cursor.end().page == leaf
        })
    }

    pub fn has_buttons_for_keys(&self) -> bool {
        self.has_small_pages() && self.main.tree.leaf_count() <= MOST_LEAVES_WITH_BUTTONS
    }

    pub fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let tree = &self.main.tree;
        let leaves = self.main.tree.leaves();
        let keys_in =
            |leaf: PageId| tree.page(leaf).keys.iter().filter_map(|key| u32::try_from(*key).ok());
        let button = |verb: &str, action: fn(u32) -> Action, key: u32, shortcut| ActionButton {
            label: format!("{verb} {}", written(key.into())),
            act: action(key),
            subject: None,
            key: shortcut,
        };

        // The suggested keys start at a leaf that changes with each operation, so that pressing a
        // button again shows another part of the tree.
        let turn = sim::digest(&self.main.recent);
        let first_leaf = (turn % leaves.len().max(1) as u64) as usize;
        let from_turn = || leaves.iter().cycle().skip(first_leaf).take(leaves.len());
        let some_key = from_turn().next().and_then(|leaf| keys_in(*leaf).next());
        let new_key =
            from_turn().take(3).chain(leaves.last()).find_map(|leaf| self.free_key(*leaf));

        let mut buttons = vec![button("Insert", Action::Insert, new_key.unwrap_or(1), Some('i'))];
        if let Some(key) = some_key {
            let last = key.saturating_add(3 * tree.format.leaf.most);
            buttons.push(button("Find", Action::Find, key, Some('g')));
            buttons.push(button("Delete", Action::Delete, key, Some('d')));
            buttons.push(ActionButton::new("Scan a range", Action::Range(key, last), 'r'));
        }

        if !self.has_buttons_for_keys() {
            return buttons;
        }
        for leaf in &leaves {
            let keys = keys_in(*leaf).map(|key| button("Find", Action::Find, key, None));
            let insert =
                self.free_key(*leaf).map(|key| button("Insert", Action::Insert, key, None));
            let delete =
                keys_in(*leaf).next_back().map(|key| button("Delete", Action::Delete, key, None));
            for button in insert.into_iter().chain(delete).chain(keys) {
                buttons.push(button.about(subjects::page(*leaf)));
            }
        }
        buttons
    }
}
