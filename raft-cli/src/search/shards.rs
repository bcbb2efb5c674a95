//! Shards, and the help texts for running them on Slurm and Kubernetes.

use std::iter::StepBy;
use std::ops::Range;
use std::str::FromStr;

/// A subset of the seeds: those with `seed % of == at`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Shard {
    at: u64,
    of: u64,
}

impl Shard {
    pub(crate) const fn holds(self, seed: u64) -> bool {
        seed % self.of == self.at
    }

    /// The seeds or epochs in `range` that belong to this shard.
    pub(crate) fn within(self, range: &Range<u64>) -> StepBy<Range<u64>> {
        let remainder = range.start % self.of;
        let skipped = if remainder <= self.at { self.at - remainder } else { self.of - remainder + self.at };
        (range.start.saturating_add(skipped)..range.end).step_by(usize::try_from(self.of).unwrap_or(usize::MAX))
    }
}

impl FromStr for Shard {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parse = || {
            let (at, of) = text.split_once('/')?;
            Some(Self { at: at.parse().ok()?, of: of.parse().ok()? })
        };
        let shard = parse().filter(|shard| shard.at < shard.of);
        shard.ok_or_else(|| "expected I/N with I from 0 to N - 1, such as 0/8".to_owned())
    }
}

/// Help text that shows how to run the subcommand `name` in shards on Slurm and Kubernetes. `options` select the work,
/// and `merge` is the command that takes the result files.
///
/// Lines have at most 80 characters, because clap wraps longer ones. Slurm reads only unindented directives.
pub(super) fn examples(name: &str, options: &str, merge: &str) -> String {
    format!(
        "\
Slurm: save this script as {name}.sh and run `sbatch {name}.sh`.

#!/bin/sh
#SBATCH --array=0-99
#SBATCH --cpus-per-task=4
raft-sim {name} {options} \\
  --shard $SLURM_ARRAY_TASK_ID/100 --jobs ${{SLURM_CPUS_PER_TASK:-1}} \\
  --out {name}-$SLURM_ARRAY_TASK_ID.jsonl || [ $? -eq 1 ]

Kubernetes: save this Job as {name}.yaml and run `kubectl apply -f {name}.yaml`. Replace IMAGE by an image with sh and \
raft-sim. The volume claim `results` must exist and allow ReadWriteMany.

apiVersion: batch/v1
kind: Job
metadata: {{name: raft-{name}}}
spec:
  completionMode: Indexed
  completions: 100
  parallelism: 10
  template:
    spec:
      restartPolicy: Never
      volumes: [{{name: data, persistentVolumeClaim: {{claimName: results}}}}]
      containers:
      - name: {name}
        image: IMAGE
        resources: {{requests: {{cpu: 1}}}}
        volumeMounts: [{{name: data, mountPath: /data}}]
        workingDir: /data
        command: [sh, -c]
        args:
        - |
          raft-sim {name} {options} \\
            --shard $JOB_COMPLETION_INDEX/100 --jobs 1 \\
            --out {name}-$JOB_COMPLETION_INDEX.jsonl || [ $? -eq 1 ]

A shard with a finding (exit code 1) counts as completed. Merge the files to get the verdict and to see whether results \
are missing:

raft-sim {merge} {name}-*.jsonl"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shards_are_read_strictly_and_hold_each_seed_once() {
        let shards: Vec<Shard> = ["0/3", "1/3", "2/3"].iter().map(|text| text.parse().unwrap()).collect();
        for seed in 0..20 {
            assert_eq!(shards.iter().filter(|shard| shard.holds(seed)).count(), 1, "{seed}");
        }
        for shard in shards.into_iter().chain([format!("1/{}", u64::MAX).parse().unwrap()]) {
            for range in [0..9, 1..2, 5..20] {
                assert!(shard.within(&range).eq(range.filter(|&seed| shard.holds(seed))), "{shard:?}");
            }
        }
        for text in ["", "3/3", "0/0", "1", "-1/3", "1/3/5"] {
            assert!(text.parse::<Shard>().is_err(), "{text}");
        }
    }
}
