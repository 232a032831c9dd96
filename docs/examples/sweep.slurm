#!/bin/bash
# Runs a sweep as a Slurm job array, one shard per job. A final job merges the shards.
#
#   sbatch sweep.slurm study.yaml
#
# LOCKSTEP is the command that starts Lockstep on the compute nodes. Results are written under the submission directory.
# A job that is preempted or runs out of time resumes when it is requeued or submitted again.
#SBATCH --job-name=lockstep-sweep
#SBATCH --array=0-15
#SBATCH --cpus-per-task=8
#SBATCH --time=04:00:00
#SBATCH --requeue
#SBATCH --output=sweep-%A-%a.log
set -euo pipefail

sweep=$1
lockstep=${LOCKSTEP:-java -jar $HOME/lockstep.jar}
shards=$((SLURM_ARRAY_TASK_MAX + 1))
out=$(basename "$sweep" .yaml)

if [[ ${SLURM_ARRAY_TASK_ID} == 0 && ${SLURM_RESTART_COUNT:-0} == 0 ]]; then
  # starts after all shards have succeeded
  sbatch --dependency=afterok:"$SLURM_ARRAY_JOB_ID" --job-name=lockstep-merge --time=01:00:00 \
    --wrap "$lockstep merge $out-shards/* --out $out"
fi

exec $lockstep sweep "$sweep" --shard "$((SLURM_ARRAY_TASK_ID + 1))/$shards" \
  --out "$out-shards/$SLURM_ARRAY_TASK_ID" --resume --parallel "${SLURM_CPUS_PER_TASK:-1}" --history none
