{{- if .Values.protectNamespaces }}
{{ .Files.Get "files/namespace-policy.yaml" }}
{{- end }}
