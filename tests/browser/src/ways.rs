//! The ways to the parts of a topic's screens, as a reader takes them.

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::page::Page;

/// Lists each new caption from now on.
const NOTE_CAPTIONS: &str = "\
    const now = () => document.querySelector('.caption')?.textContent;
    let last = now();
    window.captions = [];
    window.captionObserver?.disconnect();
    window.captionObserver = new MutationObserver(() => {
        if (now() !== last) captions.push((last = now()));
    });
    captionObserver.observe(document.body, {
        subtree: true,
        childList: true,
        characterData: true
    });";

impl Page<'_> {
    /// Chooses a line of the top bar's menu.
    pub fn menu(&self, says: &str) -> Result<()> {
        self.click(".more-menu summary")?;
        self.press(".more-menu", says)
    }

    /// Opens one of the tabs beside the picture.
    pub fn tab(&self, name: &str) -> Result<()> {
        self.press(".tabs", name)
    }

    fn main_tab(&self) -> Result<()> {
        let tab =
            ".tabs:not([hidden]) :is([data-tab=Settings], [data-tab=Readouts], [data-tab=Sliders])";
        if self.count(tab)? > 0 {
            self.click(tab)?;
        }
        Ok(())
    }

    /// Goes on with the same run in “Your simulation”, if a question is open.
    pub fn own_simulation(&self) -> Result<()> {
        self.wait_for(".to-own, .numbers")?;
        if self.count(".to-own")? > 0 {
            self.main_tab()?;
            self.click(".to-own")?;
        }
        self.wait_for(".numbers")
    }

    /// Returns to the question from which “Your simulation” has come.
    pub fn back_to_question(&self) -> Result<()> {
        self.click(".to-question")?;
        self.wait_for(".to-own")
    }

    /// Opens a fold of “Your simulation”, unless it is open.
    pub fn unfold(&self, css: &str) -> Result<()> {
        self.own_simulation()?;
        self.wait_for(css)?;
        self.main_tab()?;
        if self.attribute(css, "open")?.is_none() {
            // The driver does not scroll to a fold that the column's edge cuts in half.
            self.run(
                "document.querySelector(arguments[0]).scrollIntoView({ block: 'nearest' })",
                &[css.into()],
            )?;
            self.click(&format!("{css} > summary"))?;
        }
        Ok(())
    }

    /// Brings a setting of “Your simulation” into sight, and returns the selector of its control.
    pub fn setting(&self, key: &str) -> Result<String> {
        let control = format!("#knob-{key}");
        self.own_simulation()?;
        self.wait_for(&control)?;
        let closed_group = format!(".setting-group:not([open]):has({control})");
        if self.count(&closed_group)? > 0 {
            self.unfold(&closed_group)?;
        }
        Ok(control)
    }

    /// Opens “More” among the actions of “Your simulation”, unless it is open.
    pub fn more_actions(&self) -> Result<()> {
        self.own_simulation()?;
        if self.text(".actions .more")? == "More" {
            self.click(".actions .more")?;
        }
        self.wait_for(".more-actions:not([hidden])")
    }

    /// Chooses one of Explore's questions by its name in links.
    pub fn ask(&self, name: &str) -> Result<()> {
        let link = format!(".questions a[href$='explore={name}']");
        self.click(&link)?;
        self.wait_for(&format!("{link}[aria-current=true]"))
    }

    /// Waits until Explore shows the topic that has these words in its title.
    pub fn wait_explore(&self, title: &str) -> Result<()> {
        self.wait_text("[data-screen=explore] header .topic", title)
    }

    /// Opens the fold with numbers, checks and log.
    pub fn numbers(&self) -> Result<()> {
        self.unfold(".numbers")?;
        self.wait_for(".numbers .figures")
    }

    /// Waits for words in the caption. If the picture has a note, Explore keeps the caption in a
    /// fold. A caption that has come and gone since the previous call counts, because a run does
    /// not wait for the driver.
    pub fn wait_caption(&self, words: &str) -> Result<()> {
        self.wait_for(".stage canvas")?;
        if self.count(".caption")? == 0 {
            self.numbers()?;
        }
        let shown = "[...window.captions ?? [], document.querySelector('.caption')?.textContent]";
        self.wait_until(&format!(
            "{shown}.some(it => it?.replace(/\\s+/g, ' ').includes({}))",
            json!(words)
        ))
        .with_context(|| format!("the captions were {}", self.eval(shown).unwrap_or_default()))?;
        self.run(NOTE_CAPTIONS, &[]).map(drop)
    }

    /// Opens the fold with the charts, and scrolls to them, so that they are loaded.
    pub fn charts(&self) -> Result<()> {
        // The explainer's screen may still be loading, and its run computing.
        self.wait_for("main .stage")?;
        // While two runs are compared, the column may be hidden.
        if self.eval("!!document.querySelector('.side')?.checkVisibility()")? == Value::Bool(true) {
            self.numbers()?;
        }
        self.run("document.querySelector('.charts-place')?.scrollIntoView()", &[]).map(drop)
    }

    /// Waits until the lesson is at a step, counted from 1.
    pub fn wait_step(&self, step: usize) -> Result<()> {
        self.wait_until(&format!(
            "document.querySelector('.dots')?.ariaLabel.startsWith('Step {step} of')"
        ))
        .with_context(|| format!("the lesson is not at step {step}"))
    }
}
