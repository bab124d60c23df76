{{/* The parts that all pods share. They meet the Pod Security Standard "restricted". With `claim`, they mount it in /backups. */}}

{{- define "rooftally.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  # The user "node" of the image. Kubernetes can only check a number.
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  seccompProfile: { type: RuntimeDefault }
  {{- if .claim }}
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  {{- end }}
volumes:
  {{- with .claim }}
  - { name: backups, persistentVolumeClaim: { claimName: {{ quote . }} } }
  {{- end }}
  - { name: tmp, emptyDir: {} }
  {{- with .Values.certificatesSecret }}
  - { name: certificates, secret: { secretName: {{ quote . }} } }
  {{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $field := list "nodeSelector" "tolerations" "affinity" }}
{{- with get $.Values $field }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{/* Ends with the list `env`, so that the caller can add variables. */}}
{{- define "rooftally.container" -}}
name: rooftally
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
volumeMounts:
  # Pushes and uploads are stored here while they arrive.
  - { name: tmp, mountPath: /tmp }
  {{- if .claim }}
  - { name: backups, mountPath: /backups }
  {{- end }}
  {{- if .Values.certificatesSecret }}
  - { name: certificates, mountPath: /etc/rooftally/certificates, readOnly: true }
  {{- end }}
envFrom:
  - secretRef: { name: {{ quote .Values.existingSecret }} }
env:
  # The default has only 40 characters of the host's name, which several pods may have in common.
  - name: ROOFTALLY_WORKER_NAME
    valueFrom: { fieldRef: { fieldPath: metadata.name } }
  {{- range $name, $value := include "rooftally.settings" . | fromYaml }}
  - { name: {{ quote $name }}, value: {{ quote $value }} }
  {{- end }}
{{- end }}

{{/* The variables of `settings` and those that follow from the ingress, as YAML with texts. */}}
{{- define "rooftally.settings" -}}
{{- $all := dict -}}
{{- with .Values.ingress -}}
  {{- if .enabled -}}
    {{- $_ := set $all "ROOFTALLY_PUBLIC_URL" (printf "%s://%s" (ternary "http" "https" (empty .tlsSecret)) .host) -}}
    {{- $_ := set $all "ROOFTALLY_TRUST_PROXY" "1" -}}
  {{- end -}}
{{- end -}}
{{- range $name, $value := .Values.settings -}}
  {{- /* Without toJson, a large number would be written with an exponent. */ -}}
  {{- $_ := set $all $name (ternary $value (toJson $value) (kindIs "string" $value)) -}}
{{- end -}}
{{- toYaml $all -}}
{{- end }}
