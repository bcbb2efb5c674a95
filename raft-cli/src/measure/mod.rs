//! The group "Measure those searches": `rules` and `explore-rules`.

pub(crate) mod cpu_time;
pub(crate) mod explore_rules;
pub(crate) mod rule_searches;
pub(crate) mod rules;
