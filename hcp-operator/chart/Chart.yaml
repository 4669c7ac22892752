apiVersion: v2
name: hcp-operator
description: Hosted Kubernetes control planes for tenants, as pods of this cluster
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.31.0-0"
