# A queue and its workers, see docs/guides/simulation.md.
apiVersion: v1
kind: Service
metadata: { name: dsys-queue }
spec:
  selector: { app: dsys-queue }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: dsys-queue }
spec:
  serviceName: dsys-queue
  selector: { matchLabels: { app: dsys-queue } }
  template:
    metadata: { labels: { app: dsys-queue } }
    spec:
      securityContext: { runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999 }
      containers:
        - name: valkey
          image: valkey/valkey:8
          # The password reaches the server through its standard input, so no list of processes shows it.
          command: [sh, -c]
          args:
            - |
              exec valkey-server - <<END
              requirepass $(cat /password/password)
              appendonly yes
              maxmemory 512mb
              maxmemory-policy noeviction
              dir /data
              END
          ports: [{ containerPort: 6379 }]
          readinessProbe: { tcpSocket: { port: 6379 } }
          # Twice `maxmemory`, because rewriting the append-only file forks the server, which can double its memory use.
          resources: { requests: { cpu: 500m, memory: 1Gi }, limits: { memory: 1Gi } }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: password, mountPath: /password, readOnly: true }
      volumes:
        - { name: password, secret: { secretName: dsys-queue } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 5Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: dsys-worker }
spec:
  replicas: 10
  selector: { matchLabels: { app: dsys-worker } }
  template:
    metadata: { labels: { app: dsys-worker } }
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
      containers:
        - name: worker
          image: dsys
          args: [worker, "redis://dsys-queue", --jobs, "4"]
          env: [{ name: DSYS_QUEUE_PASSWORD_FILE, value: /password/password }]
          resources: { requests: { cpu: "4", memory: 8Gi } }
          volumeMounts: [{ name: password, mountPath: /password, readOnly: true }]
      volumes:
        - { name: password, secret: { secretName: dsys-queue } }
---
# The campaign itself: it hands out the seeds and writes the report to its log.
apiVersion: batch/v1
kind: Job
metadata: { name: dsys-campaign }
spec:
  # If it is killed, the next one goes on where it stopped.
  backoffLimit: 10
  podFailurePolicy:
    rules:
      # 1: seeds fail. 2: the command is wrong, or --wait has run out. Neither is a reason to run it again.
      - { action: FailJob, onExitCodes: { containerName: dsys, operator: In, values: [1, 2] } }
  template:
    spec:
      restartPolicy: Never
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000 }
      containers:
        - name: dsys
          image: dsys
          # --wait: the queue may still be starting, and a killed pod's lock on the campaign takes a minute to expire.
          args: [run, /systems/bank.dsys, Outage, --runs, "1000000", --campaign, /results/bank.campaign,
                 --queue, "redis://dsys-queue", --wait, 1h]
          env: [{ name: DSYS_QUEUE_PASSWORD_FILE, value: /password/password }]
          resources: { requests: { cpu: "1", memory: 2Gi } }
          volumeMounts:
            - { name: systems, mountPath: /systems }
            - { name: results, mountPath: /results }
            - { name: password, mountPath: /password, readOnly: true }
      volumes:
        - { name: systems, configMap: { name: dsys-systems } }
        - { name: results, persistentVolumeClaim: { claimName: dsys-results } }
        - { name: password, secret: { secretName: dsys-queue } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: dsys-results }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 10Gi } }
