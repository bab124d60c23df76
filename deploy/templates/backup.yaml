{{- if .Values.backup.existingClaim }}
# Runs each hour, so that a failed backup is tried again. It does nothing if today has one.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "rooftally.fullname" . }}-backup
  labels:
    {{- include "rooftally.labels" . | nindent 4 }}
spec:
  schedule: "5 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      # The default is for "helm upgrade --reuse-values", which does not read new values.
      activeDeadlineSeconds: {{ .Values.backup.deadlineSeconds | default 21600 | int }}
      template:
        metadata:
          labels:
            {{- include "rooftally.selector" . | nindent 12 }}
            app.kubernetes.io/component: backup
          {{- with .Values.podAnnotations }}
          annotations: {{ toJson . }}
          {{- end }}
        spec:
          {{- $withClaim := merge (dict "claim" .Values.backup.existingClaim) (pick . "Values" "Chart") }}
          {{- include "rooftally.pod" $withClaim | nindent 10 }}
          restartPolicy: Never
          containers:
            - {{ include "rooftally.container" $withClaim | indent 14 | trim }}
              args: [backup, --daily, --to, /backups]
              resources: {{ toJson .Values.backup.resources }}
{{- end }}
