{{- $clusterApi := .Values.clusterApi | default dict }}
{{- if $clusterApi.enabled }}
{{- $subjects := list (dict "kind" "ServiceAccount" "name" "hcp-operator" "namespace" .Release.Namespace) }}
{{- $namespaces := $clusterApi.namespaces | default dict }}
{{- $bindings := dict .Release.Namespace "hcp-cluster-api-settings" }}
{{- $taken := dict }}
{{- range $clusters, $tenants := $namespaces }}
{{- if or (hasKey $namespaces $tenants) (hasKey $taken $tenants) (has $.Release.Namespace (list $clusters $tenants)) }}
{{- fail (printf "clusterApi.namespaces: %s is mapped to %s, which would expose keys. Remedy: give each team a namespace for Clusters and one for tenants, and the operator another" $clusters $tenants) }}
{{- end }}
{{- $_ := set $taken $tenants true }}
{{- $_ := set $bindings $clusters "hcp-cluster-api-clusters" }}
{{- if not (contains "/" $tenants) }}
{{- $_ := set $bindings $tenants "hcp-cluster-api-tenants" }}
{{- end }}
{{- end }}
{{ .Files.Get "files/cluster-api/crds.yaml" }}
---
{{ .Files.Get "files/cluster-api/roles.yaml" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: hcp-cluster-api
  namespace: {{ .Release.Namespace | quote }}
data: {{ toJson $namespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: hcp-cluster-api
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hcp-cluster-api}
subjects: {{ toJson $subjects }}
{{- range $namespace, $role := $bindings }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $role }}
  namespace: {{ $namespace | quote }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $role -}} }
subjects: {{ toJson $subjects }}
{{- end }}
{{- end }}
