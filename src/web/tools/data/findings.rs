//! Shows the result of analysing text that the user has pasted. From top to bottom: the findings
//! (faults, risks and notes, most severe first), tables of totals, the annotated paste itself, and
//! small print on the limits of the analysis.

use super::advice::AdviceList;
use super::echo::{LessonLink, PasteEcho};
use crate::web::dom::browser;
use crate::web::dom::owned::Timer;
use crate::web::dom::signal::State;
use crate::web::widgets::copy_button::CopyButton;
use explainer::own_data::{Finding, Imported, Rank, Totals};
use explainer::words::count;
use leptos::html;
use leptos::prelude::*;
use parsers::paste::Answer;
use parsers::paste::echo::{Echo, Shown};

/// Notes beyond this many findings are folded away, so that the paste stays in sight. Faults and
/// risks are always shown.
const OPEN_FINDINGS: usize = 3;

/// A snapshot of what is shown of an `Answer`, which itself changes while it is analysed.
pub struct Report {
    title: String,
    summary: String,
    /// Each has the lesson to which it links, if any.
    findings: Vec<Finding>,
    rejected: Option<Rejected>,
    caveat: Option<String>,
    totals: Vec<Totals>,
    paste: Option<Vec<Shown>>,
    limits: Vec<String>,
    as_text: String,
}

impl Report {
    pub fn new(answer: &Answer, imported: &Imported) -> Report {
        let findings = answer.findings();
        // Findings are sorted by rank, and the limits of the analysis come last.
        let first_limit = findings.partition_point(|finding| finding.rank < Rank::Limit);
        let (ranked, limits) = findings.split_at(first_limit);

        let with_lesson = |finding: &Finding| {
            let is_warning = finding.rank <= Rank::Risk;
            let needs_lesson = is_warning || !finding.advice.is_empty() || finding.lesson.is_some();
            let lesson = if needs_lesson { answer.lesson(finding) } else { None };
            Finding { lesson, ..finding.clone() }
        };
        Report {
            title: imported.title.clone(),
            summary: imported.summary.clone(),
            findings: ranked.iter().map(with_lesson).collect(),
            rejected: Rejected::of(answer),
            caveat: answer.caveat(ranked),
            totals: imported.totals.clone(),
            paste: (answer.lines > 0).then(|| Echo::new(answer, ranked).shown()),
            limits: limits.iter().map(Finding::words).collect(),
            as_text: answer.words(),
        }
    }
}

/// The lines that could not be used.
pub struct Rejected {
    summary: String,
    reasons: Vec<String>,
}

impl Rejected {
    pub fn of(answer: &Answer) -> Option<Rejected> {
        let rejected = answer.text.rejected();
        let lines = rejected.lines.len() as u64 + rejected.more;
        let rest = if answer.result.is_ok() { "; the findings are about the rest" } else { "" };
        let summary = format!("{} could not be used{rest}.", count(lines, "line"));
        (lines > 0).then(|| Rejected { summary, reasons: answer.rejections() })
    }
}

#[component]
pub fn Findings(
    report: Report,
    /// Leads back to the text.
    on_edit: impl Fn() + 'static,
    /// What is shown next to the findings.
    children: Children,
) -> impl IntoView {
    let chosen = State::new(0);
    let ranks = report.findings.iter().map(|finding| rank_name(finding.rank)).collect();
    let heading = NodeRef::<html::H3>::new();
    // The heading takes the focus, because the form that had it is hidden now.
    Timer::new().start(0, move || {
        if browser::focused_within(".outcome *").is_none()
            && let Some(heading) = heading.get_untracked()
        {
            let _ = heading.focus();
        }
    });
    let tables =
        report.totals.into_iter().map(|totals| view! { <TotalsTable totals /> }).collect_view();
    view! {
        <div class="found" aria-live="off">
            <div class="found-head">
                <h3 tabindex="-1" node_ref=heading>{report.title}</h3>
                <p class="soft">{report.summary}</p>
            </div>
            <FindingList findings=report.findings chosen />
            {report.rejected.map(|rejected| view! { <Rejections rejected /> })}
            {report.caveat.map(|caveat| view! { <p class="soft no-all-clear">{caveat}</p> })}
            <div class="totals">{tables}</div>
        </div>
        {children()}
        {report.paste.map(|lines| view! { <PasteEcho lines chosen ranks /> })}
        <div class="small-print" aria-live="off">
            {report.limits.into_iter().map(|limit| view! { <p>{limit}</p> }).collect_view()}
            <p>"Your paste stays in this browser."</p>
            <div class="row">
                <button type="button" class="linkish edit-paste" on:click=move |_| on_edit()>
                    "Edit the paste"
                </button>
                <CopyButton label="Copy the findings" text=report.as_text />
            </div>
        </div>
    }
}

fn rank_name(rank: Rank) -> &'static str {
    match rank {
        Rank::Fault => "fault",
        Rank::Risk => "risk",
        Rank::Note | Rank::Limit => "note",
    }
}

#[component]
fn FindingList(findings: Vec<Finding>, chosen: State<usize>) -> impl IntoView {
    let warnings = findings.iter().filter(|finding| finding.rank <= Rank::Risk).count();
    let open = warnings.max(OPEN_FINDINGS);
    let card = |(index, finding)| view! { <FindingCard index finding chosen /> };
    let mut cards: Vec<_> = findings.into_iter().enumerate().map(card).collect();
    // Folding away a single card would save no room.
    if cards.len() <= open + 1 {
        return cards.into_any();
    }
    let folded = cards.split_off(open);
    view! {
        {cards}
        <details>
            <summary>{count(folded.len(), "more finding")}</summary>
            {folded}
        </details>
    }
    .into_any()
}

#[component]
fn FindingCard(index: usize, finding: Finding, chosen: State<usize>) -> impl IntoView {
    let rank = rank_name(finding.rank);
    let pressed = move || (chosen.get() == index).to_string();
    let choose = move |_| _ = chosen.set(index);
    view! {
        <div class="finding-card" data-rank=rank>
            <button
                type="button"
                class="finding"
                data-rank=rank
                aria-pressed=pressed
                on:click=choose
            >
                <i>{index + 1} <span class="heard">{format!(", {rank}: ")}</span></i>
                <span><b>{finding.head}</b> " " {finding.reason}</span>
            </button>
            <AdviceList advice=finding.advice />
            {finding.lesson.map(|step| view! { <LessonLink step /> })}
        </div>
    }
}

#[component]
fn TotalsTable(totals: Totals) -> impl IntoView {
    let heading = |name: &'static str| view! { <th scope="col">{name}</th> };
    let cell = |text: String| view! { <td>{text}</td> };
    let row = |cells: Vec<String>| view! { <tr>{cells.into_iter().map(cell).collect_view()}</tr> };
    view! {
        // It may scroll, so a keyboard has to reach it.
        <div tabindex="0" role="group" aria-label="Totals">
            <table>
                <thead>
                    <tr>{totals.headings.into_iter().map(heading).collect_view()}</tr>
                </thead>
                <tbody>{totals.rows.into_iter().map(row).collect_view()}</tbody>
            </table>
            {(totals.omitted > 0).then(|| view! {
                <p class="soft">{count(totals.omitted, "more row")}</p>
            })}
        </div>
    }
}

#[component]
pub fn Rejections(rejected: Rejected) -> impl IntoView {
    view! {
        <div class="note inside">
            <div>
                <p>{rejected.summary}</p>
                <ul>
                    {rejected.reasons.into_iter().map(|reason| view! {
                        <li>{reason}</li>
                    }).collect_view()}
                </ul>
            </div>
        </div>
    }
}
