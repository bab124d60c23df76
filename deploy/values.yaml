# Three values are required: image.repository, existingSecret and mysql.maxConnections.

image:
  # The image that you built from the Dockerfile, in your own registry.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# The name of a Secret with DATABASE_URL, REDIS_URL and ROOFTALLY_SECRET_KEYS. Each of its keys becomes a variable, so
# the other secret settings belong there too, such as ROOFTALLY_ADMIN_TOKEN and ROOFTALLY_WEBHOOKS.
existingSecret: ""

# The name of a Secret whose files appear in /etc/rooftally/certificates, for ROOFTALLY_DATABASE_CA_FILE and
# ROOFTALLY_REDIS_CA_FILE.
certificatesSecret: ""

# Variables for all pods that are not secret, such as `ROOFTALLY_LOG_LEVEL: warn`.
settings: {}

mysql:
  # The server's max_connections, or the limit of Rooftally's user if that is lower. The chart refuses pods that
  # could need more.
  maxConnections: null
  # Left for backups, people and other programs.
  reservedConnections: 20

# The beginning of all names. Default: the release's name, with "-rooftally" unless it contains this word.
fullnameOverride: ""

shutdown:
  # An API pod keeps serving for this time after SIGTERM, until no proxy sends requests to it.
  drainSeconds: 10
  # The time for open requests and transactions after that. The pods' grace period follows from these two.
  timeoutSeconds: 20

api:
  replicas: 2
  # The most connections to MySQL that a pod opens for its work. It opens 3 more for its metrics.
  databasePool: 32
  resources:
    requests: { cpu: 500m, memory: 512Mi }
    limits: { memory: 1Gi }
  # `enabled` adds an autoscaler, which needs the cluster's metrics server. `external` leaves the number of pods to an
  # autoscaler of your own, such as KEDA; give its limit as maxReplicas. With either, `replicas` is not used.
  # Turning an autoscaler on in a running release stops all its pods but one, once.
  autoscaling: { enabled: false, external: false, minReplicas: 2, maxReplicas: 4, cpuPercent: 70 }

# Runs every stage that no entry of workerGroups has.
worker:
  replicas: 2
  databasePool: 32
  resources:
    requests: { cpu: 500m, memory: 512Mi }
    limits: { memory: 1Gi }
  autoscaling: { enabled: false, external: false, minReplicas: 2, maxReplicas: 4, cpuPercent: 70 }

# Workers for some stages only. A group takes the values of `worker` unless it has its own.
#   imports: { stages: [import, mapping-import], replicas: 1, databasePool: 10 }
#   payments: { stages: [payment-submit, lock-release, session-cleanup] }
workerGroups: {}

# One pod leads. The other takes over within seconds.
scheduler:
  replicas: 2
  databasePool: 10
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }

# A Job that updates the schema before each install and upgrade.
migration:
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }

# A CronJob that makes one backup a day, if it gets a volume.
backup:
  # The name of a PersistentVolumeClaim, on other storage than the database.
  existingClaim: ""
  # A backup is stopped after this time, because a hanging one would block all later ones.
  deadlineSeconds: 21600
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }

# For all pods.
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}

service:
  type: ClusterIP
  port: 80
  annotations: {}

# Also sets ROOFTALLY_PUBLIC_URL, and ROOFTALLY_TRUST_PROXY to 1, unless `settings` has them.
ingress:
  enabled: false
  className: ""
  host: ""
  # The name of a Secret with the certificate of the host. Without it, the address begins with http://.
  tlsSecret: ""
  annotations: {}

# These two need the Prometheus Operator. `labels` must match the selectors of your Prometheus.
serviceMonitor:
  enabled: false
  labels: {}
alerts:
  enabled: false
  labels: {}

# A ConfigMap for the sidecar of Grafana's chart.
dashboards:
  enabled: false
  labels: { grafana_dashboard: "1" }
