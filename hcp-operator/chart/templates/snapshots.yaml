{{- if and .Values.snapshots.enabled (not .Values.snapshots.existingClaim) }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: hcp-snapshots
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [{{ .Values.snapshots.accessMode }}]
  {{- with .Values.snapshots.storageClassName }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.snapshots.size }}
{{- end }}
