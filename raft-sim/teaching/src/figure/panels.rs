//! The attribute `step`: one step, or several as panels.

use super::mistake::{Expected, Mistake, number};
use super::outline::{Interest, Outline, Step};
use super::spelling::{after_prefix, any_of, keyword};
use super::tag::{Tag, View};

const PANELS_MAX: usize = 12;

/// Selects the steps that the tag asks for. `starts_blank` means that the first step has nothing to show.
pub(super) fn choose_steps(tag: &Tag, outline: &mut Outline, starts_blank: bool) -> Result<(), Mistake> {
    let starts_blank = starts_blank && outline.marks.iter().all(|mark| mark.from_us > outline.first_us);
    let Some(text) = tag.get("step") else {
        outline.panels = default_panels(outline, starts_blank);
        outline.omits_steps = outline.panels.windows(2).any(|pair| pair[1] > pair[0] + 1);
        return Ok(());
    };
    let steps = &outline.steps;
    if steps.is_empty() {
        return Err(Mistake::new("step", text, Expected::Steps, ""));
    }
    let mut chosen = Vec::new();
    for word in tag.words("step") {
        let (first, last) = match (step_of(word, steps), word.split_once(any_of("-–"))) {
            _ if keyword(word) == "all" => (usize::from(starts_blank && steps.len() > 1), steps.len() - 1),
            (Ok(step), _) => (step, step),
            (_, Some((first, last))) => (step_of(first, steps)?, step_of(last, steps)?),
            (Err(mistake), None) => return Err(mistake),
        };
        if first > last || chosen.last() >= Some(&first) {
            chosen.clear();
            break;
        }
        chosen.extend(first..last + 1);
    }
    if chosen.len() > PANELS_MAX {
        return Err(Mistake::new("step", text, Expected::FewerPanels, &PANELS_MAX.to_string()));
    }
    outline.telling_step = *chosen.last().ok_or_else(|| Mistake::new("step", text, Expected::Like, "1 3 5-7"))?;
    let runs_freely = outline.is_live || outline.controls.time;
    outline.moves &= runs_freely;
    match chosen[..] {
        [only] => outline.first_step = Some(only),
        _ if runs_freely => return Err(Mistake::new("step", text, Expected::Without, "controls")),
        _ => outline.panels = chosen,
    }
    Ok(())
}

/// Chooses panels for a tag without `step`, where a single picture would not show the course of events. Only the views
/// `logs` and `cluster` need panels, because the other views draw history.
fn default_panels(outline: &Outline, starts_blank: bool) -> Vec<usize> {
    let has_earlier_marks = !outline.moves && outline.marks.iter().any(|mark| mark.until_us.is_some());
    let needs_panels = outline.controls.steps || outline.is_by_hand || has_earlier_marks;
    let (first, end) = (usize::from(starts_blank), outline.steps.len());
    if !needs_panels || end < first + 2 || !matches!(outline.view, View::Logs | View::Cluster) {
        return Vec::new();
    }
    let interest_of = |step: &Step| {
        if outline.marks.iter().any(|mark| mark.from_us == step.at_us) { Interest::Words } else { step.interest }
    };
    // Fill the panels by priority. If the steps of one priority do not all fit, pick evenly spaced ones.
    let mut chosen = vec![first, end - 1];
    for interest in [Interest::Words, Interest::NewEntries, Interest::Nothing] {
        let steps: Vec<usize> =
            (first + 1..end - 1).filter(|&at| interest_of(&outline.steps[at]) == interest).collect();
        let count = steps.len().min(PANELS_MAX - chosen.len());
        chosen.extend((1..=count).map(|place| steps[place * (steps.len() + 1) / (count + 1) - 1]));
    }
    (first..end).filter(|step| chosen.contains(step)).collect()
}

/// Finds a step by its number, or else by its name. If steps are named `b1` and `b2`, then `b` means the last of them.
fn step_of(word: &str, steps: &[Step]) -> Result<usize, Mistake> {
    let by_number = number("step", word, 1, steps.len() as u64).map(|number| number as usize - 1);
    let is_part = |step: &Step| after_prefix(&step.name, word).is_some_and(|rest| rest.parse::<u32>().is_ok());
    let by_name = steps.iter().position(|step| step.name.eq_ignore_ascii_case(word));
    let with_names = |mistake| {
        if word.parse::<u32>().is_ok() {
            return mistake;
        }
        let numbers = (1..steps.len() + 1).map(|number| number.to_string());
        let names = steps.iter().map(|step| step.name.clone()).filter(|name| name.split_whitespace().count() == 1);
        Mistake::new("step", word, Expected::OneOf, &numbers.chain(names).collect::<Vec<_>>().join(", "))
    };
    by_number.or_else(|mistake| by_name.or(steps.iter().rposition(is_part)).ok_or_else(|| with_names(mistake)))
}
