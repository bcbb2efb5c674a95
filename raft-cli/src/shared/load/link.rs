//! Decodes the scenario in a link to the page. Nothing is downloaded.
//!
//! The page parses the same formats in `storage/parse-link.ts` and `element/frame-page.ts`.

use std::collections::BTreeMap;
use std::str::FromStr;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use raft_sim::{Scenario, ScenarioFile, scenes};

type Parameters = BTreeMap<String, String>;

/// The query parameters that define a run without a scenario.
const CLUSTER_PARAMETERS: [&str; 6] = ["servers", "seed", "pre-vote", "check-quorum", "lease-reads", "snapshot-every"];
const COPY_AGAIN: &str = "copy the whole link and put it in quotes";

pub(super) fn is_link(text: &str) -> bool {
    text.contains("://")
        || is_run_fragment(text)
        || (text.contains(['#', '?']) && text.contains('='))
        || text.contains(".html?")
}

fn is_run_fragment(text: &str) -> bool {
    ["r=", "t=", "n="].iter().any(|start| text.starts_with(start))
}

/// The default cluster, which the page's element shows if it has no attributes.
pub(super) fn plain_cluster() -> ScenarioFile {
    let mut file = ScenarioFile::default();
    file.scenario.seed = 1;
    file
}

/// Returns the scenario, not yet validated, and the time at which the link opens it, in microseconds.
pub(super) fn read(link: &str) -> Result<(ScenarioFile, u64), String> {
    // The link may have been copied from HTML source.
    let link = link.replace("&amp;", "&");
    let (address, fragment) = link.split_once('#').unwrap_or((&link, &link));
    if is_run_fragment(fragment) {
        return read_fragment(fragment);
    }
    let query = address.split_once('?').map_or("", |(_, query)| query);
    let parameters: Parameters = form_urlencoded::parse(query.as_bytes()).into_owned().collect();
    let (file, moment_us) = read_query(&parameters)?;
    let Some(text) = parameters.get("start-at").filter(|text| !text.is_empty()) else { return Ok((file, moment_us)) };
    let start_ms = text.parse::<f64>().ok().filter(|ms| *ms >= 0.0);
    let start_ms = start_ms.ok_or_else(|| format!("start-at is `{text:.24}`; expected milliseconds"))?;
    // Round up to whole milliseconds, so that the run includes the requested time.
    Ok((file, (start_ms.ceil() as u64).saturating_mul(1_000)))
}

fn read_fragment(fragment: &str) -> Result<(ScenarioFile, u64), String> {
    let mut parts = Parameters::new();
    for (name, value) in form_urlencoded::parse(fragment.as_bytes()) {
        if !["r", "t", "n"].contains(&&*name) || parts.insert(name.to_string(), value.into()).is_some() {
            return Err(format!("found an extra `{name:.24}`; expected r, t and n at most once each"));
        }
    }
    let missing = |name| format!("`{name}=` is missing; {COPY_AGAIN}");
    let moment_us = number(&parts, "t")?.ok_or_else(|| missing("t"))?;
    number::<u32>(&parts, "n")?;
    let bytes = BASE64_URL_SAFE_NO_PAD
        .decode(parts.get("r").ok_or_else(|| missing("r"))?)
        .map_err(|why| format!("r is not base64url ({why}); {COPY_AGAIN}"))?;
    let mut file = ScenarioFile::default();
    file.scenario = Scenario::from_bytes(&bytes).map_err(|why| why.to_string())?;
    Ok((file, moment_us))
}

fn read_query(parameters: &Parameters) -> Result<(ScenarioFile, u64), String> {
    let has = |name: &str| parameters.contains_key(name);
    for (name, advice) in [
        ("src", "download that file and pass its path"),
        ("trace", "download the trace and pass it to `raft-sim check`"),
        ("lesson", "open the link in a browser"),
    ] {
        if has(name) {
            return Err(format!("found `{name}=`, which contains no run; {advice}"));
        }
    }
    if let Some(value) = parameters.get("scenario").filter(|value| !value.is_empty()) {
        let fragment = value.strip_prefix('#').unwrap_or(value);
        if is_run_fragment(fragment) {
            return read_fragment(fragment);
        }
        let json = scenes::json(value)
            .ok_or_else(|| format!("unknown scene `{value:.64}`; expected one of {}", super::scene_names()))?;
        return Ok((serde_json::from_str(json).map_err(|why| why.to_string())?, 0));
    }
    if !CLUSTER_PARAMETERS.into_iter().any(has) {
        return Err("found no run; expected `#r=...&t=...`, `?scenario=NAME` or `?servers=N`. \
                    Copy a link with Share on the page, or download the scenario file and pass its path"
            .to_owned());
    }
    let mut file = plain_cluster();
    let Scenario { servers, seed, options, .. } = &mut file.scenario;
    *servers = number(parameters, "servers")?.unwrap_or(*servers);
    *seed = number(parameters, "seed")?.unwrap_or(*seed);
    options.snapshot_every = number(parameters, "snapshot-every")?.unwrap_or(0);
    options.pre_vote = has("pre-vote");
    options.check_quorum = has("check-quorum");
    options.lease_reads = has("lease-reads");
    Ok((file, 0))
}

fn number<T: FromStr>(parameters: &Parameters, name: &str) -> Result<Option<T>, String> {
    let parse = |text: &String| text.parse().map_err(|_| format!("{name} is `{text:.24}`; expected a whole number"));
    parameters.get(name).map(parse).transpose()
}
