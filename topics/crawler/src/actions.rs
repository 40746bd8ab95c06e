//! Carries out the reader's actions, and lists their buttons. Most actions belong to one of the
//! topic's pictures (a `Mechanism`), and are refused in the others.

use crate::model::web::{CALENDAR, HOME, Host, Link, Page};
use crate::settings::{Action, MOST_WORKERS, Queues, Setting, Settings};
use crate::subjects::host_subject;
use crate::world::crawl::Submission;
use crate::world::{AFTER_ACTION, Mechanism, World};
use explainer::words::{duration, no_such, shortened};
use explainer::{ActionButton, Actions, Assignment, TextAction};
use sim::{Micros, SECOND};

/// How long a host that is too busy asks the crawler to wait.
const RETRY_AFTER: Micros = 6 * SECOND;

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] =
        &[TextAction { label: "Try a URL", hint: "/cart/help", act: "try", is_main: true }];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        // Each action yields the headline of its entry in the event log.
        let head = match (&mut self.mechanism, action) {
            (_, Action::Again) => {
                self.seed = self.seed.wrapping_add(1);
                self.mechanism = Mechanism::new(&self.settings, self.seed, &self.pasted, at);
                "The crawler starts anew".into()
            }
            (_, Action::Slow(host) | Action::Limit(host))
                if !self.settings.hosts().contains(host) =>
            {
                return Err("this web has no calendar; set trap=on".into());
            }
            (Mechanism::Crawl(crawl), Action::Submit(number)) => {
                let page = number.checked_sub(1).filter(|page| *page < CALENDAR);
                let page = page.ok_or_else(|| no_such("page", *number, CALENDAR as usize))?;
                crawl.wake(at);
                crawl.found.push((page, Link::to(page)));
                crawl.submission = Some(Submission { page, at, fate: None });
                format!("You submit {}", Link::to(page).address())
            }
            (Mechanism::Crawl(_), Action::Slow(_)) if self.settings.queues == Queues::One => {
                return Err("a single queue has no timers; set frontier=hosts".into());
            }
            (Mechanism::Crawl(crawl), Action::Slow(host)) => {
                crawl.wake(at);
                crawl.pause(*host, RETRY_AFTER);
                crawl.restricted = Some((*host, crawl.host(*host).ready_at));
                format!("The host {} asks for a delay of {}", host.name(), duration(RETRY_AFTER))
            }
            (Mechanism::Crawl(crawl), Action::Limit(host)) => {
                crawl.wake(at);
                crawl.limit(*host);
                crawl.restricted = Some((*host, at + AFTER_ACTION));
                format!("The crawler gives up on the host {}", host.name())
            }
            (Mechanism::Robots(trials) | Mechanism::Addresses(trials), Action::Try(typed)) => {
                trials.add(typed.trim())?;
                format!("You try {}", shortened(typed, 40))
            }
            (Mechanism::Workers(workers), Action::Join | Action::Leave) => {
                let (count, verb) = if *action == Action::Join {
                    (workers.count + 1, "joins")
                } else {
                    (workers.count - 1, "leaves")
                };
                if !(1..=MOST_WORKERS).contains(&count) {
                    return Err(format!("there must be from 1 to {MOST_WORKERS} workers"));
                }
                workers.resize(count, self.settings.split, self.seed);
                format!("A worker {verb}")
            }
            (_, Action::Try(_)) => {
                return Err("this picture takes no URL; set show=robots or show=addresses".into());
            }
            (_, Action::Join | Action::Leave) => {
                return Err("this picture has no workers; set show=workers".into());
            }
            _ => return Err("this picture has no frontier; set show=web".into()),
        };
        self.begin(at, head);
        Ok(())
    }

    fn present_values(&self) -> Vec<Assignment> {
        match &self.mechanism {
            Mechanism::Workers(workers) => vec![Setting::Workers.to(workers.count)],
            _ => Vec::new(),
        }
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let again = |label| ActionButton::new(label, Action::Again, 'a');
        match &self.mechanism {
            Mechanism::Crawl(_) => {
                let mut buttons = crawl_buttons(&self.settings);
                buttons.push(again("Crawl anew"));
                buttons
            }
            Mechanism::Robots(_) | Mechanism::Addresses(_) => vec![again("Start anew")],
            Mechanism::Copies(_) => vec![again("Another page")],
            Mechanism::Revisits(_) => vec![again("Another month")],
            Mechanism::Workers(workers) => {
                let mut buttons = Vec::new();
                if workers.count < MOST_WORKERS {
                    buttons.push(ActionButton::new("Add a worker", Action::Join, 'w'));
                }
                if workers.count > 1 {
                    buttons.push(ActionButton::new("Remove a worker", Action::Leave, 'x'));
                }
                buttons.push(again("Another ring"));
                buttons
            }
        }
    }

    fn latest(_settings: &Settings) -> Micros {
        600 * SECOND
    }
}

/// The button that hands the crawler a link to this page.
pub fn submit(page: Page) -> ActionButton<Action> {
    let label = format!("Submit {}", Link::to(page).address().trim_start_matches("https://"));
    ActionButton {
        label,
        act: Action::Submit(page + 1),
        subject: Some(host_subject(Host::of(page))),
        key: None,
    }
}

pub fn slow(host: Host, key: char) -> ActionButton<Action> {
    ActionButton::new(&format!("Let {} ask for a delay", host.name()), Action::Slow(host), key)
}

pub fn limit(host: Host, key: char) -> ActionButton<Action> {
    ActionButton::new(&format!("Give up on {}", host.name()), Action::Limit(host), key)
}

fn crawl_buttons(settings: &Settings) -> Vec<ActionButton<Action>> {
    let mut buttons = vec![ActionButton::new("Submit the home page", Action::Submit(1), 'u')];
    // Delaying the news site and giving up on the calendar are general buttons. For other hosts,
    // the button belongs to that host in the picture.
    for &host in settings.hosts() {
        let subject = host_subject(host);
        if settings.queues == Queues::Hosts {
            buttons.push(if host == Host::News {
                slow(host, 'w')
            } else {
                slow(host, 'b').about(subject)
            });
        }
        buttons.push(if host == Host::Calendar {
            limit(host, 'c')
        } else {
            limit(host, 'x').about(subject)
        });
    }
    buttons.extend((HOME + 1..CALENDAR).map(submit));
    buttons
}
