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
    let mut files = vec![(path, document(assessment(&id, quiz)).into())];
    files.push((settings_path, document(settings(&id, quiz)).into()));
    for (id, item) in
        with_ids(&id, &quiz.groups).into_iter().flat_map(|(id, group)| with_ids(&id, &group.items))
    {
        if let Some(picture) = &item.picture {
            resources = resources.child(resource(
                &format!("{id}_picture"),
                "webcontent",
                &picture_path(&id),
            ));
            files.push((picture_path(&id), picture.png.clone()));
        }
    }
    files.push(("imsmanifest.xml".into(), document(manifest(&id, resources)).into()));
    files
}

fn with_ids<'a, T>(parent: &str, all: &'a [T]) -> Vec<(String, &'a T)> {
    all.iter().zip(1..).map(|(one, number)| (format!("{parent}_{number}"), one)).collect()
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
    let groups = with_ids(id, &quiz.groups).into_iter().map(|(id, it)| group(&id, it));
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
                .map(|(id, it)| item(&id, it).attr("title", &group.title)),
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
    let option = |it: &Candidate| {
        tag("response_label")
            .attr("ident", &value_of(it.answer))
            .child(material(&option_html(&it.words)))
    };
    tag("response_lid").child(tag("render_choice").children(variant.candidates.iter().map(option)))
}

fn number_field() -> Html {
    let field = tag("render_fib")
        .attr("fibtype", "Decimal")
        .child(tag("response_label").attr("ident", "answer1"));
    tag("response_str").child(field)
}

fn compare(relation: &'static str, answer: Answer) -> Html {
    tag(relation).attr("respident", RESPONSE).text(&value_of(answer))
}

fn is_right(variant: &Variant) -> Html {
    let exact = compare("varequal", variant.right.answer);
    let Answer::Number(value) = variant.right.answer else { return exact };
    let bounds = [("vargte", value - variant.tolerance), ("varlte", value + variant.tolerance)];
    tag("or").child(exact).child(
        tag("and").children(bounds.map(|(name, bound)| compare(name, Answer::Number(bound)))),
    )
}

fn scoring_and_feedback(variant: &Variant) -> Html {
    let mut feedback = vec![(tag("other"), EXPLANATION.to_string(), variant.explanation.as_str())];
    // Canvas imports every range of numbers as a right answer, so only options get remarks.
    for answer in variant
        .candidates
        .iter()
        .map(|it| it.answer)
        .filter(|_| variant.question_kind == QuestionKind::Choice)
    {
        feedback.extend(
            variant
                .remark(answer)
                .map(|it| (compare("varequal", answer), value_of(answer) + "_fb", it)),
        );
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
