{{- with .Values.defaultDataStore }}
{{- if .namespace }}
apiVersion: hcp.io/v1alpha1
kind: DataStore
metadata:
  name: {{ .name | quote }}
  namespace: {{ .namespace | quote }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  managedEtcd: {{ .managedEtcd | default dict | toJson }}
{{- end }}
{{- end }}
