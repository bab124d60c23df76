{{- /* For the API, the scheduler and each group of workers: a Deployment, its disruption budget and its autoscaler. */ -}}
{{- range $component, $values := include "rooftally.components" . | fromYaml }}
{{- $name := printf "%s-%s" (include "rooftally.fullname" $) $component }}
{{- $selector := set (include "rooftally.selector" $ | fromYaml) "app.kubernetes.io/component" $component }}
{{- $labels := merge (include "rooftally.labels" $ | fromYaml) $selector }}
{{- $shutdown := $.Values.shutdown }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  {{- if not (or $values.autoscaling.enabled $values.autoscaling.external) }}
  replicas: {{ $values.replicas }}
  {{- end }}
  selector:
    matchLabels: {{ toJson $selector }}
  strategy:
    # checks.yaml counts the connections of this one further pod.
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels: {{ merge (dict "rooftally/metrics" "true") $selector | toJson }}
      {{- with $.Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- include "rooftally.pod" $ | nindent 6 }}
      # Five more seconds, in which the process closes its connections.
      terminationGracePeriodSeconds: {{ add $shutdown.drainSeconds $shutdown.timeoutSeconds 5 }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{ toJson $selector }}
      containers:
        - {{ include "rooftally.container" $ | indent 10 | trim }}
            - { name: ROOFTALLY_HOST, value: "0.0.0.0" }
            - { name: ROOFTALLY_PORT, value: "8080" }
            - { name: ROOFTALLY_METRICS_PORT, value: "9464" }
            - { name: ROOFTALLY_DATABASE_POOL, value: "{{ int $values.databasePool }}" }
            - { name: ROOFTALLY_DRAIN_MS, value: "{{ mul $shutdown.drainSeconds 1000 }}" }
            - { name: ROOFTALLY_SHUTDOWN_TIMEOUT_MS, value: "{{ mul $shutdown.timeoutSeconds 1000 }}" }
          args: {{ toJson $values.args }}
          ports:
            - { name: http, containerPort: 8080 }
            - { name: metrics, containerPort: 9464 }
          resources: {{ toJson $values.resources }}
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          # Does not ask MySQL or Redis: a restart would not bring them back.
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # The checks of /readyz take up to two seconds.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 2
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  maxUnavailable: 1
  # While MySQL is down no pod is ready, and nodes must still be drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{ toJson $selector }}
{{- if $values.autoscaling.enabled }}
---
# Waiting tasks are no signal: a partner has few slots, so its backlog would add pods that get no work.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: {{ $name }} }
  minReplicas: {{ $values.autoscaling.minReplicas }}
  maxReplicas: {{ $values.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: {{ $values.autoscaling.cpuPercent }} }
{{- end }}
{{- end }}
