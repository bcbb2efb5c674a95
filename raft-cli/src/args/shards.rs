//! Help texts for running shards on Slurm and Kubernetes.

/// The examples for a subcommand. `options` select the work, and `merge` is the command that takes the result files.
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
