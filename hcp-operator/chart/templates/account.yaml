apiVersion: v1
kind: ServiceAccount
metadata:
  name: hcp-operator
  namespace: {{ .Release.Namespace | quote }}
  {{- with .Values.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
{{- range ternary (list "hcp-operator" "hcp-operator-usage") (list "hcp-operator") .Values.usage }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ . }}-{{ $.Release.Namespace }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ . -}} }
subjects:
  - {kind: ServiceAccount, name: hcp-operator, namespace: {{ $.Release.Namespace | quote -}} }
{{- end }}
