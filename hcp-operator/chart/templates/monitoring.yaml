{{- $monitoring := .Values.monitoring | default dict }}
{{- $labels := merge (dict) ($monitoring.labels | default dict) (dict "app.kubernetes.io/name" "hcp-operator") }}
{{- if $monitoring.serviceMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: hcp-operator
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ toJson $labels }}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: hcp-operator}
  endpoints:
    - {port: metrics}
{{- end }}
{{- if $monitoring.scrapeTenants }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: hcp-tenants
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ toJson $labels }}
spec:
  namespaceSelector: {any: true}
  selector:
    matchExpressions:
      - {key: hcp.io/tenant, operator: Exists}
      - {key: app.kubernetes.io/component, operator: In, values: [control-plane, etcd]}
  podMetricsEndpoints:
    # Each tenant has its own CA, so Prometheus asks the operator, which has the credentials.
    - interval: 60s
      scrapeTimeout: 45s
      relabelings:
        # A managed etcd belongs to no tenant.
        - {action: drop, sourceLabels: [__meta_kubernetes_pod_label_hcp_io_tenant], regex: '.+\.datastore'}
        - action: keep
          sourceLabels: [__meta_kubernetes_pod_container_name]
          regex: kube-apiserver|kube-controller-manager|kube-scheduler|etcd|kine|konnectivity-server
        - sourceLabels: [__meta_kubernetes_namespace, __meta_kubernetes_pod_name, __meta_kubernetes_pod_container_name]
          separator: /
          targetLabel: instance
        - {sourceLabels: [instance], targetLabel: __metrics_path__, replacement: /components/$1}
        - {targetLabel: __address__, replacement: "hcp-operator.{{ .Release.Namespace }}.svc:8080"}
        - {sourceLabels: [__meta_kubernetes_namespace], targetLabel: tenant_namespace}
        - {sourceLabels: [__meta_kubernetes_pod_label_hcp_io_tenant], targetLabel: tenant}
{{- end }}
{{- if $monitoring.alerts }}
{{- $runbooks := "docs/troubleshooting/alerts.md" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: hcp-operator
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ toJson $labels }}
spec: {{- .Files.Get "files/alerts.yaml" | replace $runbooks ($monitoring.runbookUrl | default $runbooks) | trim | nindent 2 }}
{{- end }}
{{- if $monitoring.dashboards }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: hcp-dashboards
  namespace: {{ .Release.Namespace | quote }}
  labels: {app.kubernetes.io/name: hcp-operator, grafana_dashboard: "1"}
data: {{- (.Files.Glob "files/dashboards/*.json").AsConfig | nindent 2 }}
{{- end }}
