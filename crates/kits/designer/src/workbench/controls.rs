//! The form controls that change a design: the list of parts, the goals and faults, and the options
//! of the selected part. Each control has the key of a command (see `commands`).
//!
//! In a challenge, the run has a *brief*, which locks the load, the hardware, the goals and the
//! faults.

use super::arranging::note_key;
use super::commands::{WIRE_MODES, key};
use super::palette::palette;
use super::run::Run;
use crate::model::{Design, Fault, Goal, Key, Kind, Metric, Part, Spec, Unit, Wire, WireMode};
use draw::scene::Subject;
use explainer::form::{Board, Button, Control, Input, TextStyle};

/// How many of a part's options are listed above its wires.
const FIRST_OPTIONS: usize = 3;

/// The palette, and the options of the selected part, note or wire.
pub fn board(run: &Run, follow: Option<Subject>) -> Board {
    let (options, removal) = match (run.part(follow), run.note(follow)) {
        (Some(part), _) => {
            let Part { name, kind, .. } = &run.written().parts[part];
            let is_given = run.brief().is_some() && *kind == Kind::Clients;
            (inspector(run, part), (!is_given).then(|| key(&["remove", name])))
        }
        (_, Some(note)) => {
            let field = Input::field(
                &note_key("write-note", note),
                "Words",
                &run.arrangement().notes[note].words,
            );
            (vec![Control::Inputs(vec![field])], Some(note_key("remove-note", note)))
        }
        _ => run.wire(follow).map_or((Vec::new(), None), |wire| {
            let removal = key(&["unjoin", run.part_name(wire.from), run.part_name(wire.to)]);
            (vec![Control::Inputs(vec![mode_choice(run.written(), wire)])], Some(removal))
        }),
    };
    Board { palette: palette(run), options, removal }
}

/// The list of parts and notes, the goals and the faults.
pub fn overview(run: &Run, follow: Option<Subject>) -> Vec<Control> {
    let select = |(index, part): (usize, &Part)| {
        Button::new(&key(&["select", &part.name]), &part.name)
            .switch(run.part(follow) == Some(index))
    };
    let open = |note| Button::new(&note_key("open-note", note), &format!("Note {}", note + 1));
    let notes = (0..run.arrangement().notes.len()).map(open);
    let mut controls = vec![
        Control::Heading("On the board".into()),
        Control::Buttons(run.written().parts.iter().enumerate().map(select).chain(notes).collect()),
    ];
    if !run.arrangement().spots.is_empty() {
        controls.push(Control::Buttons(vec![Button::new(
            &key(&["board", "tidy"]),
            "Tidy up the layout",
        )]));
    }
    controls.extend(goals_and_faults(run, run.brief().is_some()));
    controls
}

fn goals_and_faults(run: &Run, is_locked: bool) -> Vec<Control> {
    if is_locked {
        return Vec::new();
    }
    let goals = run.written().goals_or_usual();
    let faults = run.faults();
    let field = |&Goal { metric, most }: &Goal| {
        Input::field(&key(&["goal", metric.word()]), metric.label(), &metric.unit().write(most))
    };
    let others =
        Metric::ALL.into_iter().filter(|metric| goals.iter().all(|goal| goal.metric != *metric));
    let options =
        [("", "Choose…")].into_iter().chain(others.map(|metric| (metric.word(), metric.label())));
    let another = Input {
        options: options.map(|(word, label)| (word.into(), label.into())).collect(),
        hint: "An empty field removes its goal.".into(),
        ..Input::field(&key(&["new-goal"]), "Add a goal", "")
    };
    let mut controls = vec![
        Control::Heading("Goals: at most".into()),
        Control::Inputs(goals.iter().map(field).collect()),
        Control::Inputs(vec![another]),
    ];
    if !faults.is_empty() {
        controls.push(Control::Heading("Faults".into()));
        let remove = |(number, fault): (usize, &Fault)| {
            Button::new(
                &key(&["no-fault", &number.to_string()]),
                &format!("Remove: {}", fault.describe()),
            )
        };
        controls.push(Control::Menu(faults.iter().enumerate().map(remove).collect()));
        controls
            .push(Control::Buttons(vec![Button::new(&key(&["no-faults"]), "Remove the faults")]));
    }
    controls
}

fn option(part: &Part, spec: &Spec) -> Input {
    let value = spec.unit.write(part.get(spec.key));
    let words = if let Unit::Choice(words) = spec.unit { words } else { &[] };
    Input {
        options: words.iter().map(|word| (word.to_string(), word.to_string())).collect(),
        hint: spec.help.into(),
        ..Input::field(&key(&["set", &part.name, spec.word]), spec.label, &value)
    }
}

/// The controls of the selected part.
fn inspector(run: &Run, index: usize) -> Vec<Control> {
    let design = run.written();
    let is_locked = run.brief().is_some();
    let part = &design.parts[index];
    let is_clients = part.kind == Kind::Clients;
    let mut controls =
        vec![TextStyle::Soft.text(&format!("{}. {}", part.kind.label(), part.kind.help()))];

    // The load is what matters most about clients, and the size about a cache. Other hardware
    // matters least.
    let specs = || part.kind.options().iter();
    let is_editable = |spec: &&Spec| !(is_locked && spec.is_given);
    let matters = |spec: &&Spec| is_clients || !spec.is_given || spec.key == Key::Size;
    let (mut editable, hardware): (Vec<&Spec>, Vec<&Spec>) =
        specs().filter(is_editable).partition(matters);
    editable.extend(hardware);
    let inputs =
        |specs: &[&Spec]| Control::Inputs(specs.iter().map(|spec| option(part, spec)).collect());
    let (first, more) = editable.split_at(FIRST_OPTIONS.min(editable.len()));
    if !first.is_empty() {
        controls.push(inputs(first));
    }
    controls.extend(joins(design, index));
    let can_rename = !(is_locked && is_clients);
    if can_rename {
        controls.push(Control::Inputs(vec![Input::field(
            &key(&["name", &part.name]),
            "Name",
            &part.name,
        )]));
    }
    if !more.is_empty() {
        controls.extend([Control::Heading(format!("More about {}", part.name)), inputs(more)]);
    }
    let given = |spec: &Spec| format!("{}: {}.", spec.label, spec.unit.show(part.get(spec.key)));
    let fixed: Vec<_> = specs().filter(|spec| !is_editable(spec)).map(given).collect();
    if !fixed.is_empty() {
        controls.push(TextStyle::Soft.text(&format!("Fixed by the task. {}", fixed.join(" "))));
    }
    let link = |link: crate::model::ExplainerLink| {
        let remark = if link.is_scaled { " (scaled down)" } else { "" };
        (format!("How it works: {}{remark}", link.label), format!("#/{}", link.link))
    };
    let links: Vec<_> = run.explainer_links(index).into_iter().map(link).collect();
    if !links.is_empty() {
        controls.push(Control::Links(links));
    }
    controls
}

/// A tick box for each part that this one could send to. With several targets, each has a choice of
/// what it gets.
fn joins(design: &Design, index: usize) -> Vec<Control> {
    let part = &design.parts[index];
    let others = design
        .parts
        .iter()
        .enumerate()
        .filter(|(to, other)| *to != index && part.kind.may_join(other.kind));
    let tick = |(to, other): (usize, &Part)| {
        let is_joined = design.wires_from(index).any(|wire| wire.to == to);
        Button::new(&key(&["join", &part.name, &other.name]), &other.name).switch(is_joined)
    };
    let ticks: Vec<_> = others.map(tick).collect();
    let mut controls = Vec::new();
    if !ticks.is_empty() {
        controls.push(Control::Ticks("Sends to".into(), ticks));
    }

    let has_choice = design.wires_from(index).count() > 1
        || design.wires_from(index).any(|wire| wire.mode != WireMode::Usual);
    if !has_choice {
        return controls;
    }
    let choices = design.wires_from(index).map(|wire| mode_choice(design, wire));
    controls.push(Control::Inputs(choices.collect()));

    let treats_all_alike = matches!(part.kind, Kind::Clients | Kind::Cache | Kind::Queue);
    if treats_all_alike || design.clients().count() <= 1 {
        return controls;
    }
    for clients in design.clients() {
        let name = &design.parts[clients].name;
        let tick = |wire: &Wire| {
            let to = &design.parts[wire.to].name;
            Button::new(&key(&["for", name, &part.name, to]), to).switch(wire.is_named_for(clients))
        };
        controls.push(Control::Ticks(
            format!("Requests of {name} go only to"),
            design.wires_from(index).map(tick).collect(),
        ));
    }
    controls
}

/// The choice of what a wire carries.
fn mode_choice(design: &Design, wire: &Wire) -> Input {
    let to = &design.parts[wire.to].name;
    let current = WIRE_MODES.iter().find(|(mode, ..)| *mode == wire.mode);
    let value = current.map_or("", |(_, word, _)| word);
    let available =
        WIRE_MODES.iter().filter(|(mode, ..)| *mode != WireMode::Named || wire.named != 0);
    Input {
        options: available.map(|&(_, word, label)| (word.into(), label.into())).collect(),
        ..Input::field(
            &key(&["way", &design.parts[wire.from].name, to]),
            &format!("{to} gets"),
            value,
        )
    }
}
