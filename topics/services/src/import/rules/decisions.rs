//! The advice that goes with a proposed change to an nginx configuration: what to check first, and
//! what the change could expose. Each `change` completes a sentence that begins with “Whether to”.

use explainer::own_data::Advice;

const LOCATION_MANUAL: &str = "https://nginx.org/en/docs/http/ngx_http_core_module.html#location";

fn decision(check: &str, change: &str, risk: &str, procedure: &'static str) -> [Advice; 2] {
    let choice = format!("Whether to {change}.");
    [Advice::Check(check.into()), Advice::Decision { choice, risk: risk.into(), procedure }]
}

pub fn rerouting(change: &str) -> [Advice; 2] {
    let check = "`nginx -T` prints all locations, with included ones. Look for those that protect \
                 these paths.";
    let risk = "Requests then skip the passwords, deny rules, redirects and PHP handler of the \
                blocks that take them now. That can expose private pages or source code.";
    decision(check, change, risk, LOCATION_MANUAL)
}

pub fn serving_files(change: &str) -> [Advice; 2] {
    let check =
        "`ls -A FOLDER` shows whether the files are where you expect them, and what else is there.";
    let risk = "Other files there can become public, such as .env or source code. Paths that work \
                now may break.";
    decision(check, change, risk, "https://nginx.org/en/docs/http/ngx_http_core_module.html#alias")
}

pub fn passing_paths(change: &str) -> [Advice; 2] {
    let check = "The service’s access log shows which paths arrive, and which of them fail.";
    let risk =
        "Clients may then reach the service’s internal pages, too. Paths that work now may break.";
    decision(
        check,
        change,
        risk,
        "https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_pass",
    )
}
