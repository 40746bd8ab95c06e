//! The commands that a page sends to its embedded figures, as messages between frames.

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::host::{Host, SCRIPT, assert_only, html, state, wait_painted};
use crate::page::{Page, equal};

crate::tests::tests![
    messages_from_strangers_and_invalid_ones_change_nothing,
    many_commands_are_painted_once_a_frame,
    calls_and_attributes_take_effect_in_their_order,
    a_figure_that_cannot_start_is_a_short_message_and_has_no_state,
];

fn calls_and_attributes_take_effect_in_their_order(page: &mut Page) -> Result<()> {
    let body = "<moving-parts explainer=hash-ring params=servers=4></moving-parts>";
    let host = Host::open(page, &html(SCRIPT, body))?;
    state(page, "moving-parts")?;
    let states = page.eval(
        "(figure => {
            figure.seek(2);
            const before = figure.state();
            figure.params = 'servers=6';
            figure.seek(5);
            return Promise.all([before, figure.state()]);
        })(document.querySelector('moving-parts'))",
    )?;
    for (index, (time, servers)) in [(2.0, "servers=4"), (5.0, "servers=6")].into_iter().enumerate()
    {
        let state = &states[index];
        let has_servers = state["link"].as_str().is_some_and(|link| link.contains(servers));
        ensure!(has_servers && state["time"].as_f64() == Some(time), "{states}");
    }
    assert_only(page, &host)
}

fn a_figure_that_cannot_start_is_a_short_message_and_has_no_state(page: &mut Page) -> Result<()> {
    let body = "<moving-parts explainer=hashring></moving-parts>";
    let _host = Host::open(page, &html(SCRIPT, body))?;
    equal("the state", state(page, "moving-parts")?, json!(null))?;
    page.wait_until("document.querySelector('moving-parts').offsetHeight < 100")?;
    page.frame(Some("moving-parts"))?;
    page.wait_text("[role=alert]", "no topic “hashring”. Did you mean “hash-ring”?")?;
    equal("other content", page.count("main, header")?, 0)?;
    page.frame(None)?;

    page.run("document.querySelector('moving-parts').explainer = 'hash-ring'", &[])?;
    equal("the corrected figure", state(page, "moving-parts")?["time"].as_f64(), Some(0.0))?;
    equal(
        "a removed figure",
        page.eval("document.createElement('moving-parts').state()")?,
        json!(null),
    )
}

fn messages_from_strangers_and_invalid_ones_change_nothing(page: &mut Page) -> Result<()> {
    let body = "<moving-parts id=a explainer=hash-ring params=\"do=1s:add\" loading=eager></moving-parts>
        <iframe id=s srcdoc=\"<script>window.say = (to, what) => to.postMessage(what, '*')</script>\" title=s></iframe>";
    let host = Host::open(page, &html(SCRIPT, body))?;
    let before = state(page, "#a")?;
    wait_painted(page, "#a")?;
    let inner = "document.querySelector('#a').shadowRoot.querySelector('iframe').contentWindow";
    page.run(
        &format!(
            "const to = {inner};
            for (const call of ['play', 'seek', 'step', 'look'])
                document
                    .querySelector('#s')
                    .contentWindow.say(to, {{ movingParts: 1, call, to: 3, theme: 'dark' }});
            for (const it of [
                null,
                7,
                'play',
                [],
                {{ movingParts: 2, call: 'play' }},
                {{ movingParts: 1 }},
                {{ movingParts: 1, call: 'eval', to: 'alert(1)' }},
                {{ movingParts: 1, call: 'seek', to: NaN }},
                {{ movingParts: 1, call: 'seek', to: '5' }},
                {{ movingParts: 1, call: 'step', to: -1 }},
                {{ movingParts: 1, call: 'step', to: {{}} }},
                {{ movingParts: 1, call: 'look', theme: '<b>', accent: 'red;}} body {{' }}
            ])
                to.postMessage(it, '*');"
        ),
        &[],
    )?;
    let after = state(page, "#a")?;
    equal("state", after, before)?;
    page.frame(Some("#a"))?;
    let looks = page.eval(
        "[
            document.documentElement.dataset.theme ?? null,
            document.documentElement.getAttribute('style') ?? ''
        ]",
    )?;
    equal("looks", looks, json!([null, ""]))?;
    page.frame(None)?;
    // Another frame sends messages that look like events of the figure. The host page must ignore
    // them.
    page.run(
        "window.heard = 0;
        document.querySelector('#a').addEventListener('statechange', () => heard++);
        document
            .querySelector('#s')
            .contentWindow.say(window, { movingParts: 1, event: 'statechange', detail: {} });
        document
            .querySelector('#s')
            .contentWindow.say(window, { movingParts: 1, event: 'height', detail: 9 });",
        &[],
    )?;
    let height = page.rect("#a")?[3];
    equal(
        "heard",
        page.eval("new Promise((done) => setTimeout(() => done(heard), 300))")?,
        json!(0),
    )?;
    ensure!(height > 300.0 && (page.rect("#a")?[3] - height).abs() < 1.0, "its height changed");
    assert_only(page, &host)
}

fn many_commands_are_painted_once_a_frame(page: &mut Page) -> Result<()> {
    // Counts how often each embedded figure is painted. One painting clears one or more areas of
    // the canvas.
    page.before_load(
        "window.painted = 0;
        let isPainting = false;
        const { clearRect } = CanvasRenderingContext2D.prototype;
        CanvasRenderingContext2D.prototype.clearRect = function (...all) {
            if (!isPainting)
                queueMicrotask(() => {
                    window.painted++;
                    isPainting = false;
                });
            isPainting = true;
            return clearRect.apply(this, all);
        };",
    );
    let body = "<moving-parts id=a explainer=hash-ring params=\"do=1s:add;5s:add;9s:leave(1)\" loading=eager></moving-parts>
        <moving-parts id=b explainer=hash-ring lesson=join-leave loading=eager></moving-parts>";
    let host = Host::open(page, &html(SCRIPT, body))?;
    state(page, "#a")?;
    state(page, "#b")?;
    let painted = |page: &Page| -> Result<u64> {
        page.frame(Some("#a"))?;
        let painted = page.eval("painted")?.as_u64();
        page.frame(None)?;
        painted.context("the number of paintings is missing")
    };
    wait_painted(page, "#a")?;
    let before = painted(page)?;
    page.run("document.querySelector('#a').seek(1.2)", &[])?;
    page.wait_until("document.querySelector('#a').state().then((it) => it.time === 1.2)")?;
    let once = painted(page)? - before;
    ensure!(once >= 1, "a seek painted nothing, or paintings are not counted");
    // A host page may seek the figure on every scroll event. Do the same, but much faster.
    page.run(
        "window.heard = []; const a = document.querySelector('#a');
         a.addEventListener('statechange', (e) => heard.push(e.detail.time));
         for (let i = 1; i <= 400; i++) a.seek(i / 100);
         a.seek(2.5)",
        &[],
    )?;
    equal("what it says at once", state(page, "#a")?["time"].clone(), json!(2.5))?;
    page.wait_until("window.heard.at(-1) === 2.5")?;
    let all = painted(page)? - before - once;
    let heard = page.eval("heard.length")?.as_u64().unwrap_or_default();
    // On a slow machine, the commands are spread over more frames. Without batching, there would be
    // 401 of each.
    ensure!(
        all <= 100 * once && heard <= 100,
        "401 commands led to {all} paintings (one seek needs {once}) and {heard} events"
    );
    // Three steps forward and one back must lead to the same run time as two steps forward. This
    // shows that the figure skips none of these commands.
    page.run(
        "const a = document.querySelector('#a');
        a.seek(0);
        for (let i = 0; i < 3; i++) a.step('next');
        a.step('back');",
        &[],
    )?;
    let second = state(page, "#a")?["time"].clone();
    page.run("document.querySelector('#a').seek(0)", &[])?;
    for _ in 0..2 {
        state(page, "#a")?;
        page.run("document.querySelector('#a').step('next')", &[])?;
    }
    equal("three on and one back", second, state(page, "#a")?["time"].clone())?;
    // In a lesson, too, the figure obeys the commands in their order and skips impossible ones.
    page.run(
        "const b = document.querySelector('#b');
        b.step(2);
        b.step('next');
        b.step(77);
        b.step('next');
        b.seek(0);",
        &[],
    )?;
    let there = state(page, "#b")?;
    equal(
        "the lesson’s step and moment",
        (&there["step"], &there["time"]),
        (&json!(4), &json!(0)),
    )?;
    page.run(
        "const b = document.querySelector('#b');
        b.seek(1);
        for (let i = 0; i < 50; i++) b.step('back');
        b.play();
        b.pause();",
        &[],
    )?;
    equal("back at the start", state(page, "#b")?["step"].clone(), json!(1))?;
    assert_only(page, &host)
}
