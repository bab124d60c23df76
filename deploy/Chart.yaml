# This folder is the Helm chart, so that it can read the alert rules and dashboards that compose.yaml uses too.
# docs/operations/kubernetes.md explains it.
apiVersion: v2
name: rooftally
description: Settles household rooftop-solar income. MySQL and Redis are not part of this chart.
type: application
version: 0.8.0
appVersion: "0.8.0"
kubeVersion: ">=1.27.0-0"
