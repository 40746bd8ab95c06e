//! The tabs of one browser, each of which wants a stream from the same host.

use super::{Acted, Followable, Stage, caption, in_other_scene, micros};
use crate::model::Ms;
use crate::model::pool::{HTTP1_CONNECTIONS, Pool, Transport};
use crate::readouts::Invariant;
use crate::settings::{Action, MOST_TABS, Settings, TabLink};
use crate::subjects::SubjectKind;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::{ActionButton, Check, Event, Readout, Tone, View};
use sketch::Sketch;
use std::rc::Rc;

const TAB_GAP: Ms = 1_000;

#[derive(Clone, Copy)]
enum Change {
    Open,
    Close(u32),
}

#[derive(Clone)]
pub struct Browser {
    /// The numbers of the open tabs.
    pub tabs: Vec<u32>,
    pub pool: Pool,
    pub link: TabLink,
    /// How many tabs have ever been opened.
    opened: u32,
}

impl Browser {
    /// Opens or closes a tab, and returns the caption for that.
    fn change(&mut self, at: Ms, change: Change) -> Event {
        // `served` is the tab whose access to events changes as a result.
        let (tab, verb, served) = match change {
            Change::Open if self.tabs.len() == MOST_TABS => {
                return caption(at, Tone::Minor, "No further tab opens", "The picture is full.");
            }
            Change::Open => {
                self.opened += 1;
                self.tabs.push(self.opened);
                if self.link != TabLink::Shared || self.pool.streams() == 0 {
                    self.pool.open(self.opened);
                }
                (self.opened, "opens", Some(self.opened))
            }
            Change::Close(tab) => {
                self.tabs.retain(|open| *open != tab);
                let mut heir = self.pool.close(tab);
                // If the tab held the stream that all share, the oldest tab opens a new one.
                if self.pool.streams() == 0
                    && let Some(&first) = self.tabs.first()
                {
                    self.pool.open(first);
                    heir = Some(first);
                }
                (tab, "closes", heir)
            }
        };

        let text = match (served, change) {
            (None, _) => "No other tab is affected.".into(),
            (Some(_), Change::Open) => format!("It {}.", self.state(tab)),
            (Some(heir), _) if self.link == TabLink::Shared => {
                format!("Tab {heir} now holds the stream for all.")
            }
            (Some(heir), _) => format!("Tab {heir} gets the free connection."),
        };
        let tone = if self.pool.waiting.contains(&tab) { Tone::Bad } else { Tone::Plain };
        caption(at, tone, format!("Tab {tab} {verb}"), text)
    }

    pub fn state(&self, tab: u32) -> &'static str {
        match (self.pool.slot_of(tab), self.link) {
            (None, TabLink::Shared) => "gets its events from the tab that has the stream",
            (None, _) => "waits for a free connection",
            (_, TabLink::Http2) => "has a stream on the shared connection",
            _ => "holds a connection",
        }
    }
}

/// A whole run: the browser before any tab is open, and the changes in order of time.
pub struct Tabs {
    first: Browser,
    changes: Vec<(Ms, Change)>,
}

pub fn subject(tab: u32) -> Subject {
    SubjectKind::Tab.subject(tab)
}

impl Tabs {
    pub fn new(settings: &Settings) -> Tabs {
        let pool = Pool::new(match settings.transport {
            TabLink::Http1 | TabLink::Shared => Transport::Http1,
            TabLink::Http2 => Transport::Http2,
            TabLink::Ws => Transport::WebSocket,
        });
        let first = Browser { tabs: Vec::new(), pool, link: settings.transport, opened: 0 };
        Tabs {
            first,
            changes: (0..settings.tabs).map(|index| (index * TAB_GAP, Change::Open)).collect(),
        }
    }

    fn replay(&self, now: Ms) -> (Browser, Vec<Event>) {
        let mut browser = self.first.clone();
        let past = self.changes.iter().take_while(|(at, _)| *at <= now);
        let captions = past.map(|&(at, change)| browser.change(at, change)).collect();
        (browser, captions)
    }

    fn browser(&self, now: Ms) -> Browser {
        self.replay(now).0
    }
}

impl Stage for Tabs {
    fn after(&self, at: Ms, action: Action) -> Acted {
        let mut browser = self.browser(at);
        let change = match action {
            Action::Open if browser.tabs.len() < MOST_TABS => Change::Open,
            Action::Open => {
                return Err(format!("at most {MOST_TABS} tabs can be open; close one first"));
            }
            Action::Close(tab) if browser.tabs.contains(&tab) => Change::Close(tab),
            Action::Close(tab) => {
                return Err(format!("tab {tab} is not open; choose one in the picture"));
            }
            _ => return in_other_scene(action),
        };
        let mut changes = self.changes.clone();
        changes.insert(changes.partition_point(|(earlier, _)| *earlier <= at), (at, change));
        Ok((Rc::new(Tabs { first: self.first.clone(), changes }), browser.change(at, change)))
    }

    fn captions(&self) -> Vec<Event> {
        self.replay(Ms::MAX).1
    }

    fn settled(&self) -> Ms {
        self.changes.last().map_or(0, |(at, _)| at + 2 * TAB_GAP)
    }

    fn followables(&self, now: Ms) -> Vec<Followable> {
        let browser = self.browser(now);
        let followable = |&tab| Followable {
            subject: subject(tab),
            name: format!("Tab {tab}"),
            state: browser.state(tab).into(),
        };
        browser.tabs.iter().map(followable).collect()
    }

    fn checks(&self, now: Ms) -> Vec<Check> {
        let mut violations = Violations::default();
        let mut browser = self.first.clone();
        for &(at, change) in self.changes.iter().take_while(|(at, _)| *at <= now) {
            browser.change(at, change);
            if let Some(tab) = browser.pool.waiting.first() {
                let why = format!(
                    "Tab {tab} hangs: other tabs hold all {HTTP1_CONNECTIONS} connections to the \
                     host."
                );
                violations.add_with(Invariant::Loads, micros(at), || why);
            }
        }
        violations.check_each(&[Invariant::Loads])
    }

    fn readouts(&self, now: Ms) -> Vec<Readout> {
        let Browser { tabs, pool, .. } = self.browser(now);
        vec![
            Readout::count("live", tabs.len() - pool.waiting.len(), "tabs are live"),
            Readout::count("hanging", pool.waiting.len(), "tabs wait for a connection"),
            Readout::count("sockets", pool.connections(), "connections are open"),
        ]
    }

    fn action_buttons(&self, now: Ms) -> Vec<ActionButton<Action>> {
        let tabs = self.browser(now).tabs;
        let close = |label, tab: &u32, key| ActionButton::new(label, Action::Close(*tab), key);
        let mut buttons = Vec::new();
        if tabs.len() < MOST_TABS {
            buttons.push(ActionButton::new("Open a tab", Action::Open, 'o'));
        }
        buttons.extend(tabs.first().map(|tab| close("Close the oldest tab", tab, 'c')));
        buttons
            .extend(tabs.iter().map(|tab| close("Close this tab", tab, 'x').about(subject(*tab))));
        buttons
    }

    fn draw(&self, sketch: &mut Sketch, _view: &View, now: Ms) {
        crate::picture::tabs::draw(sketch, &self.browser(now), now);
    }
}
