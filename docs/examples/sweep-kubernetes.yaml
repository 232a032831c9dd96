# Runs a sweep as a Kubernetes indexed Job, one shard per index. The claim "sweep" must be writable by all pods
# (ReadWriteMany) and contain lockstep.jar and study.yaml. When the Job completes, merge the shards where the
# volume is mounted. The second command repeats no run, and reports the measures of study.yaml. Each exits with 1
# for a violation:
#
#   java -jar lockstep.jar merge shards/*/ --out study
#   java -jar lockstep.jar sweep study.yaml --out study --resume
#
# A shard that finds a violation succeeds. One that crashes or is killed is retried: the replacement pod has the same
# index and directory, so it resumes the shard. If the retries run out, the Job fails and merge names the shard.
#
# For an exploration, replace "sweep study.yaml" with "explore scenario.yaml --budget 3h", and remove --resume and
# --history none. Then merge alone gives the verdict.
apiVersion: batch/v1
kind: Job
metadata:
  name: lockstep-sweep
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimitPerIndex: 5
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: shard
          image: eclipse-temurin:25-jre
          workingDir: /sweep
          env:
            - name: SHARDS # must equal completions
              value: "16"
          command: [/bin/bash, -c]
          args:
            - |
              out=shards/$JOB_COMPLETION_INDEX
              java -jar lockstep.jar sweep study.yaml --shard "$((JOB_COMPLETION_INDEX + 1))/$SHARDS" \
                --out "$out" --resume --history none &
              trap 'kill $!; wait $!; exit 143' TERM
              wait $!
              code=$?
              # A JVM that cannot start or crashes may also exit with 1, but leaves the shard incomplete.
              if [[ $code == [14] && $(cat "$out"/sweep.json "$out"/hunt-*.json 2>/dev/null) =~ \"complete\":\ *([a-z]+) &&
                ${BASH_REMATCH[1]} == true ]]; then
                echo "$out is complete and has a violation or an undecided run" >&2
                exit 0
              fi
              exit $code
          resources:
            requests: {cpu: "4", memory: 4Gi}
            limits: {cpu: "4", memory: 4Gi}
          volumeMounts:
            - {name: sweep, mountPath: /sweep}
      volumes:
        - name: sweep
          persistentVolumeClaim: {claimName: sweep}
