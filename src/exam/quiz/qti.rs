//! A QTI 1.2 package in the dialect of Canvas. Each exercise is a group that picks one variant.

use super::{Group, Item, Quiz, html, option_html};
use crate::export::xml::document;
use crate::export::zip;
use crate::markup::{Html, fragment, tag};
use practice::{Answer, Candidate, QuestionKind, Variant, formatting};

const RESPONSE: &str = "response1";
/// Canvas knows the feedback for every answer by this name.
const EXPLANATION: &str = "general_fb";
/// Canvas replaces this with the place of the package's files.
const FILE_BASE: &str = "%24IMS-CC-FILEBASE%24/";
const SETTINGS_TYPE: &str = "associatedcontent/imscc_xmlv1p1/learning-application-resource";

pub fn write(quiz: &Quiz) -> Result<Vec<u8>, String> {
    zip::write(&files(quiz))
}

/// The path and the content of each file.
fn files(quiz: &Quiz) -> Vec<(String, Vec<u8>)> {
    let id = format!("exam_{}", quiz.code);
    let path = format!("{id}/{id}.xml");
    let settings_path = format!("{id}/assessment_meta.xml");
    let settings_id = format!("{id}_settings");
    let mut resources = tag("resources")
        .child(
            resource(&id, "imsqti_xmlv1p2", &path)
                .child(tag("dependency").attr("identifierref", &settings_id)),
        )
        .child(resource(&settings_id, SETTINGS_TYPE, &settings_path));
    let mut files = vec![
        (path, document(assessment(&id, quiz)).into()),
        (settings_path, document(settings(&id, quiz)).into()),
    ];

    for (group_id, group) in with_ids(&id, &quiz.groups) {
        for (item_id, item) in with_ids(&group_id, &group.items) {
            let Some(picture) = &item.picture else { continue };
            let path = picture_path(&item_id);
            resources =
                resources.child(resource(&format!("{item_id}_picture"), "webcontent", &path));
            files.push((path, picture.png.clone()));
        }
    }

    files.push(("imsmanifest.xml".into(), document(manifest(&id, resources)).into()));
    files
}

/// Gives each element the id of its parent with its own number appended.
fn with_ids<'a, T>(parent: &str, all: &'a [T]) -> Vec<(String, &'a T)> {
    all.iter().zip(1..).map(|(child, number)| (format!("{parent}_{number}"), child)).collect()
}

fn picture_path(item_id: &str) -> String {
    format!("pictures/{item_id}.png")
}

fn resource(id: &str, kind: &str, path: &str) -> Html {
    tag("resource")
        .attr("identifier", id)
        .attr("type", kind)
        .attr("href", path)
        .child(tag("file").attr("href", path))
}

fn manifest(id: &str, resources: Html) -> Html {
    let schema = tag("metadata")
        .child(tag("schema").text("IMS Content"))
        .child(tag("schemaversion").text("1.1.3"));
    tag("manifest")
        .attr("xmlns", "http://www.imsglobal.org/xsd/imsccv1p1/imscp_v1p1")
        .attr("identifier", &format!("{id}_manifest"))
        .children([schema, tag("organizations"), resources])
}

fn settings(id: &str, quiz: &Quiz) -> Html {
    tag("quiz")
        .attr("xmlns", "http://canvas.instructure.com/xsd/cccv1p0")
        .attr("identifier", id)
        .child(tag("title").text(&quiz.title))
        .child(tag("description").text("Made with Moving Parts."))
        .child(tag("shuffle_answers").text("false"))
        .child(tag("quiz_type").text("assignment"))
        .child(tag("points_possible").text(&quiz.groups.len().to_string()))
        .child(tag("show_correct_answers").text("true"))
}

fn assessment(id: &str, quiz: &Quiz) -> Html {
    let groups = with_ids(id, &quiz.groups).into_iter().map(|(id, exercise)| group(&id, exercise));
    let root = tag("section").attr("ident", "root_section").children(groups);
    tag("questestinterop")
        .attr("xmlns", "http://www.imsglobal.org/xsd/ims_qtiasiv1p2")
        .child(tag("assessment").attr("ident", id).attr("title", &quiz.title).child(root))
}

fn group(id: &str, group: &Group) -> Html {
    let points = tag("selection_extension").child(tag("points_per_item").text("1"));
    let selection = tag("selection").child(tag("selection_number").text("1")).child(points);
    tag("section")
        .attr("ident", id)
        .attr("title", &group.title)
        .child(tag("selection_ordering").child(selection))
        .children(
            with_ids(id, &group.items)
                .into_iter()
                .map(|(id, variant)| item(&id, variant).attr("title", &group.title)),
        )
}

fn item(id: &str, item: &Item) -> Html {
    let variant = &item.variant;
    let (kind, response) = match variant.question_kind {
        QuestionKind::Choice => ("multiple_choice_question", choice(variant)),
        _ => ("numerical_question", number_field()),
    };
    let fields = [("question_type", kind), ("points_possible", "1")].map(|(label, entry)| {
        tag("qtimetadatafield")
            .child(tag("fieldlabel").text(label))
            .child(tag("fieldentry").text(entry))
    });
    let question = material(&item.question(&[FILE_BASE, &picture_path(id)].concat()));
    let response = response.attr("ident", RESPONSE).attr("rcardinality", "Single");
    tag("item")
        .attr("ident", id)
        .child(tag("itemmetadata").child(tag("qtimetadata").children(fields)))
        .child(tag("presentation").child(question).child(response))
        .child(scoring_and_feedback(variant))
}

fn material(html: &str) -> Html {
    tag("material").child(tag("mattext").attr("texttype", "text/html").text(html))
}

/// A number, or an option's identifier.
fn value_of(answer: Answer) -> String {
    match answer {
        Answer::Number(value) => formatting::exact(value),
        Answer::Option(index) => (index + 1).to_string(),
    }
}

fn choice(variant: &Variant) -> Html {
    let option = |candidate: &Candidate| {
        tag("response_label")
            .attr("ident", &value_of(candidate.answer))
            .child(material(&option_html(&candidate.words)))
    };
    tag("response_lid").child(tag("render_choice").children(variant.candidates.iter().map(option)))
}

fn number_field() -> Html {
    let field = tag("render_fib")
        .attr("fibtype", "Decimal")
        .child(tag("response_label").attr("ident", "answer1"));
    tag("response_str").child(field)
}

/// A condition that compares the student's response with an answer.
fn compare(relation: &'static str, answer: Answer) -> Html {
    tag(relation).attr("respident", RESPONSE).text(&value_of(answer))
}

/// The condition for full marks: the right answer, or a number within the tolerance.
fn is_right(variant: &Variant) -> Html {
    let exact = compare("varequal", variant.right.answer);
    let Answer::Number(value) = variant.right.answer else { return exact };
    let bounds = [("vargte", value - variant.tolerance), ("varlte", value + variant.tolerance)];
    tag("or").child(exact).child(
        tag("and").children(bounds.map(|(name, bound)| compare(name, Answer::Number(bound)))),
    )
}

fn scoring_and_feedback(variant: &Variant) -> Html {
    // Each feedback has its condition, its id and its text. `<other>` holds for every response.
    let mut feedback = vec![(tag("other"), EXPLANATION.to_string(), variant.explanation.as_str())];
    // Canvas imports every range of numbers as a right answer, so only options get remarks.
    if variant.question_kind == QuestionKind::Choice {
        for &Candidate { answer, .. } in &variant.candidates {
            if let Some(remark) = variant.remark(answer) {
                feedback.push((compare("varequal", answer), value_of(answer) + "_fb", remark));
            }
        }
    }
    let score = tag("decvar").attr("varname", "SCORE").attr("vartype", "Decimal");
    let score = score.attr("minvalue", "0").attr("maxvalue", "100");
    let mut rules = tag("resprocessing").child(tag("outcomes").child(score));
    let mut texts = fragment();
    let rule = |test: Html, action: Html| {
        tag("respcondition").child(tag("conditionvar").child(test)).child(action)
    };
    for (test, id, text) in feedback {
        let show = tag("displayfeedback").attr("feedbacktype", "Response").attr("linkrefid", &id);
        rules = rules.child(rule(test, show).attr("continue", "Yes"));
        texts = texts.child(
            tag("itemfeedback")
                .attr("ident", &id)
                .child(tag("flow_mat").child(material(&html(text)))),
        );
    }
    let full_marks = tag("setvar").attr("action", "Set").attr("varname", "SCORE").text("100");
    fragment()
        .child(rules.child(rule(is_right(variant), full_marks).attr("continue", "No")))
        .child(texts)
}
