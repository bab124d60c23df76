{{- /* Refuses values that cannot work, and says what to change. This file creates nothing. */ -}}

{{- $_ := required "Set image.repository to the image that you built from the Dockerfile" .Values.image.repository -}}
{{- $_ := required "Set existingSecret to the name of a Secret with DATABASE_URL, REDIS_URL and ROOFTALLY_SECRET_KEYS" .Values.existingSecret -}}
{{- $_ := required "Set mysql.maxConnections to the max_connections of your MySQL" .Values.mysql.maxConnections -}}
{{- if .Values.ingress.enabled -}}
  {{- $_ := required "Set ingress.host to the name under which people open Rooftally" .Values.ingress.host -}}
{{- end -}}

{{- $secrets := list "DATABASE_URL" "REDIS_URL" "ROOFTALLY_REDIS_SENTINEL_PASSWORD" "ROOFTALLY_ADMIN_TOKEN"
  "ROOFTALLY_OIDC_CLIENT_SECRET"
  "ROOFTALLY_SECRET_KEYS" "ROOFTALLY_WEBHOOKS" "ROOFTALLY_WEBHOOK_SECRETS" "OTEL_EXPORTER_OTLP_HEADERS" -}}
{{- $managed := dict "ROOFTALLY_DATABASE_POOL" "use databasePool" "ROOFTALLY_DRAIN_MS" "use shutdown.drainSeconds"
  "ROOFTALLY_SHUTDOWN_TIMEOUT_MS" "use shutdown.timeoutSeconds" "ROOFTALLY_PORT" "use service.port"
  "ROOFTALLY_HOST" "remove it" "ROOFTALLY_METRICS_PORT" "remove it" "ROOFTALLY_WORKER_NAME" "remove it" -}}
{{- range $name, $_ := .Values.settings -}}
  {{- if has $name $secrets -}}
    {{- fail (printf "settings.%s is secret; move it to the Secret %s" $name $.Values.existingSecret) -}}
  {{- else if hasKey $managed $name -}}
    {{- fail (printf "settings.%s is set by the chart; %s" $name (get $managed $name)) -}}
  {{- end -}}
{{- end -}}

{{- $metricsConnections := 3 -}}
{{- $migrationConnections := 4 -}}
{{- $needed := add $migrationConnections .Values.mysql.reservedConnections -}}
{{- $parts := list -}}
{{- range $component, $values := include "rooftally.components" . | fromYaml -}}
  {{- /* Kubernetes adds 17 characters for a pod, and the name of a worker can have 60. */ -}}
  {{- $name := printf "%s-%s" (include "rooftally.fullname" $) $component -}}
  {{- if gt (len $name) 43 -}}
    {{- fail (printf "The name %s has more than 43 characters; shorten it with fullnameOverride" $name) -}}
  {{- end -}}
  {{- $replicas := $values.replicas -}}
  {{- if and $values.autoscaling.enabled $values.autoscaling.external -}}
    {{- fail (printf "%s would have two autoscalers; set autoscaling.enabled or autoscaling.external to false" $component) -}}
  {{- else if $values.autoscaling.external -}}
    {{- $replicas = $values.autoscaling.maxReplicas -}}
  {{- else if $values.autoscaling.enabled -}}
    {{- $_ := required (printf "The autoscaler of %s needs resources.requests.cpu" $component) (dig "resources" "requests" "cpu" "" $values) -}}
    {{- $replicas = $values.autoscaling.maxReplicas -}}
  {{- end -}}
  {{- /* In an upgrade, all new pods may run while the old ones are still finishing their work. */ -}}
  {{- $pods := mul 2 $replicas -}}
  {{- $each := add $values.databasePool $metricsConnections -}}
  {{- $needed = add $needed (mul $pods $each) -}}
  {{- $parts = append $parts (printf "%s %d x %d" $component $pods $each) -}}
{{- end -}}
{{- if gt $needed (int64 .Values.mysql.maxConnections) -}}
  {{- fail (printf "The pods can need %d connections to MySQL, but mysql.maxConnections is %d. During an upgrade, pods x connections are: %s; the migration needs %d, and %d are reserved. Lower replicas, maxReplicas or databasePool, or raise max_connections in MySQL and here"
    $needed (int64 .Values.mysql.maxConnections) (join ", " $parts) $migrationConnections (int64 .Values.mysql.reservedConnections)) -}}
{{- end -}}
