//! What a reader does with mouse, finger and keyboard.

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::Page;
use crate::browser::Browser;
use crate::keys::key_value;

impl Page<'_> {
    /// Clicks an element as a reader does: scrolls it into view, and fails if something covers it.
    pub fn click(&self, css: &str) -> Result<()> {
        // Waits first, because the element may be in a part of the page that is still loading.
        self.wait_for(css)?;
        let element = self.session.element(css)?;
        let click = || self.session.post(&format!("{element}/click"), &json!({}));
        let clicked = match click() {
            // WebKit's driver does not scroll to an element of which an edge is in view.
            Err(error)
                if self.browser() == Browser::Webkit
                    && format!("{error:#}").contains("not interactable") =>
            {
                self.scroll_to(css)?;
                self.settle()?;
                click()
            }
            first => first,
        };
        clicked.with_context(|| format!("could not click {css}")).map(drop)
    }

    /// Clicks the first visible button in `within` whose text contains `says`.
    pub fn press(&self, within: &str, says: &str) -> Result<()> {
        // A script marks the button with `data-pressed`, so that the driver can find it.
        let find = format!(
            "[...document.querySelectorAll({})].find(
                it => it.textContent.includes({}) && it.checkVisibility()
            )",
            json!(format!("{within} button")),
            json!(says)
        );
        self.run(
            "document
                .querySelectorAll('[data-pressed]')
                .forEach(it => it.removeAttribute('data-pressed'))",
            &[],
        )?;
        self.wait_until(&format!("{find}?.toggleAttribute('data-pressed', true)"))
            .with_context(|| format!("no button in {within} says “{says}”"))?;
        self.click("[data-pressed]")
    }

    pub fn scroll_to(&self, css: &str) -> Result<()> {
        self.wait_for(css)?;
        self.run(
            "document.querySelector(arguments[0]).scrollIntoView({ block: 'center' })",
            &[json!(css)],
        )
        .map(drop)
    }

    /// Types into a field. For a file input, the text is the absolute path of a file.
    pub fn type_into(&self, css: &str, text: &str) -> Result<()> {
        // Waits first, because the field may be in a part of the page that is still loading.
        self.wait_for(css)?;
        let element = self.session.element(css)?;
        // WebKit's driver does not accept line breaks, but it accepts the Enter key.
        let keys = text.replace('\n', &key_value("Enter")?);
        self.session.post(&format!("{element}/value"), &json!({ "text": keys })).map(drop)
    }

    pub fn clear(&self, css: &str) -> Result<()> {
        self.wait_for(css)?;
        let element = self.session.element(css)?;
        self.session.post(&format!("{element}/clear"), &json!({})).map(drop)
    }

    /// Presses a key by its `KeyboardEvent.key` name, with modifiers before it: "ArrowRight", "?",
    /// "Shift+Tab".
    pub fn key(&self, combination: &str) -> Result<()> {
        self.keys(combination, 1)
    }

    /// Presses a key several times.
    pub fn keys(&self, combination: &str, times: usize) -> Result<()> {
        let names: Vec<&str> = match combination {
            "+" => vec!["+"],
            combination => combination.split('+').collect(),
        };
        let keys = names.iter().map(|name| key_value(name)).collect::<Result<Vec<String>>>()?;
        let down = keys.iter().map(|key| json!({ "type": "keyDown", "value": key }));
        let up = keys.iter().rev().map(|key| json!({ "type": "keyUp", "value": key }));
        let once: Vec<Value> = down.chain(up).collect();
        let all: Vec<Value> = (0..times).flat_map(|_| once.clone()).collect();
        self.act(json!({ "type": "key", "id": "keyboard", "actions": all }))
    }

    pub fn click_at(&self, x: f64, y: f64) -> Result<()> {
        self.drag((x, y), (x, y))
    }

    pub fn move_to(&self, x: f64, y: f64) -> Result<()> {
        self.pointer(&[moved((x, y), 0)])
    }

    /// Finds a point of a picture at which the tooltip contains the text `names`, and moves the
    /// pointer there. A script searches for the point, because a thousand moves by the driver take
    /// a minute.
    pub fn find(&self, picture: &str, names: &str) -> Result<(f64, f64)> {
        self.wait_for(picture)?;
        let script = "const [picture, names] = arguments;
            const box = document.querySelector(picture).getBoundingClientRect();
            const tooltip = () => {
                const tip = document.querySelector(`${picture} .tip`);
                return tip.hidden ? '' : tip.textContent;
            };
            return (async () => {
                for (let row = 1; row < 30; row++) for (let column = 1; column < 36; column++) {
                    const clientX = box.x + box.width * column / 36;
                    const clientY = box.y + box.height * row / 30;
                    const move = { clientX, clientY, pointerType: 'mouse', bubbles: true };
                    document.elementFromPoint(clientX, clientY)
                        ?.dispatchEvent(new PointerEvent('pointermove', move));
                    await new Promise(done => setTimeout(done));
                    if (tooltip().includes(names)) return [clientX, clientY];
                }
            })();";
        let at: Option<(f64, f64)> =
            serde_json::from_value(self.run(script, &[json!(picture), json!(names)])?)?;
        let at =
            at.with_context(|| format!("no point of {picture} has a tooltip with “{names}”"))?;
        self.move_to(at.0, at.1)?;
        Ok(at)
    }

    /// Drags from one point of the viewport to another, with several moves between, as a hand does.
    pub fn drag(&self, from: (f64, f64), to: (f64, f64)) -> Result<()> {
        let mut actions = vec![moved(from, 0), json!({ "type": "pointerDown", "button": 0 })];
        if from != to {
            let along =
                |part: f64| (from.0 + (to.0 - from.0) * part, from.1 + (to.1 - from.1) * part);
            actions.extend([0.1, 0.4, 0.7, 1.0].map(|part| moved(along(part), 30)));
        }
        actions.push(json!({ "type": "pointerUp", "button": 0 }));
        self.pointer(&actions)
    }

    /// Moves a finger from one point of the viewport to another, after it has rested for `rest_ms`.
    pub fn swipe(&self, from: (f64, f64), to: (f64, f64), rest_ms: u32) -> Result<()> {
        let along = |part: f64| {
            moved((from.0 + (to.0 - from.0) * part, from.1 + (to.1 - from.1) * part), 0)
        };
        let mut actions = vec![moved(from, 0), json!({ "type": "pointerDown", "button": 0 })];
        actions.push(json!({ "type": "pause", "duration": rest_ms }));
        actions.extend([0.2, 0.4, 0.7, 1.0].map(along));
        actions.push(json!({ "type": "pointerUp", "button": 0 }));
        let finger = json!({ "pointerType": "touch" });
        self.act(
            json!({ "type": "pointer", "id": "finger", "parameters": finger, "actions": actions }),
        )
    }

    fn pointer(&self, actions: &[Value]) -> Result<()> {
        let mouse = json!({ "pointerType": "mouse" });
        self.act(
            json!({ "type": "pointer", "id": "mouse", "parameters": mouse, "actions": actions }),
        )
    }

    fn act(&self, source: Value) -> Result<()> {
        self.session.post("actions", &json!({ "actions": [source] })).map(drop)
    }
}

fn moved((x, y): (f64, f64), milliseconds: u32) -> Value {
    // Older drivers accept only whole pixels as the position of the pointer.
    json!({
        "type": "pointerMove",
        "duration": milliseconds,
        "x": x.round(),
        "y": y.round(),
        "origin": "viewport",
    })
}
