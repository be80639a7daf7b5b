# A campaign in 100 shards, without a queue, see docs/guides/simulation.md.
apiVersion: batch/v1
kind: Job
metadata: { name: dsys-shards }
spec:
  completionMode: Indexed
  completions: 100
  parallelism: 100
  backoffLimitPerIndex: 5
  template:
    spec:
      restartPolicy: Never
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
      containers:
        - name: dsys
          image: dsys
          command: [sh, -c]
          args:
            # Exit code 1 says that seeds fail: a result, not a reason to run the shard again.
            - |
              dsys run /systems/bank.dsys Outage --runs 1000000 --jobs 4 --no-shrink --quiet --wait 2min \
                --shard $((JOB_COMPLETION_INDEX + 1))/100 --campaign /results/$JOB_COMPLETION_INDEX.campaign
              [ $? -le 1 ]
          resources: { requests: { cpu: "4", memory: 8Gi } }
          volumeMounts:
            - { name: systems, mountPath: /systems }
            - { name: results, mountPath: /results }
      volumes:
        - { name: systems, configMap: { name: dsys-systems } }
        - { name: results, persistentVolumeClaim: { claimName: dsys-shards } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: dsys-shards }
spec:
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 10Gi } }
