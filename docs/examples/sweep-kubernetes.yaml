# Runs a sweep as a Kubernetes indexed Job, one shard per index. The claim "sweep" must be writable by all pods
# (ReadWriteMany) and contain lockstep.jar and study.yaml. When the Job completes, merge the shards where the
# volume is mounted:
#
#   java -jar lockstep.jar merge shards/* --out study
#
# The replacement for an evicted or failed pod has the same index and directory, so it resumes the shard.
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
          image: eclipse-temurin:17-jre
          workingDir: /sweep
          env:
            - name: SHARDS # must equal completions
              value: "16"
          command: [/bin/bash, -c]
          args:
            - exec java -jar lockstep.jar sweep study.yaml --shard "$((JOB_COMPLETION_INDEX + 1))/$SHARDS"
              --out "shards/$JOB_COMPLETION_INDEX" --resume --history none
          resources:
            requests: {cpu: "4", memory: 4Gi}
            limits: {cpu: "4", memory: 4Gi}
          volumeMounts:
            - {name: sweep, mountPath: /sweep}
      volumes:
        - name: sweep
          persistentVolumeClaim: {claimName: sweep}
