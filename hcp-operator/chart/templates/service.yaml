apiVersion: v1
kind: Service
metadata:
  name: hcp-operator
  namespace: {{ .Release.Namespace | quote }}
  labels: {app.kubernetes.io/name: hcp-operator}
spec:
  selector: {app.kubernetes.io/name: hcp-operator}
  ports:
    - {name: metrics, port: 8080, targetPort: metrics}
