{{- $exclusive := and .Values.snapshots.enabled (ne .Values.snapshots.accessMode "ReadWriteMany") }}
{{- if and $exclusive (gt (int .Values.replicas) 1) }}
{{- fail "replicas: all instances need the volume for snapshots. Remedy: set snapshots.accessMode=ReadWriteMany (with snapshots.existingClaim if the chart is installed already), or snapshots.enabled=false" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hcp-operator
  namespace: {{ .Release.Namespace | quote }}
  labels: {app.kubernetes.io/name: hcp-operator}
spec:
  replicas: {{ .Values.replicas }}
  strategy:
    rollingUpdate:
      maxSurge: {{ ternary 0 1 $exclusive }}
      maxUnavailable: {{ ternary 1 0 $exclusive }}
  selector:
    matchLabels: {app.kubernetes.io/name: hcp-operator}
  template:
    metadata:
      labels: {app.kubernetes.io/name: hcp-operator}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      serviceAccountName: hcp-operator
      {{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
      {{- with get $.Values $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
        fsGroupChangePolicy: OnRootMismatch
        {{- with .Values.userId }}
        runAsUser: {{ int64 . }}
        fsGroup: {{ int64 . }}
        {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: hcp-operator}
      containers:
        - name: operator
          image: {{ required "image: there is no default. Remedy: --set image=NAME, with the name that was given to examples/run operator-image" .Values.image | quote }}
          args:
            - run
            {{- if .Values.snapshots.enabled }}
            - --snapshots=/snapshots
            {{- end }}
            {{- if .Values.usage }}
            - --usage
            {{- end }}
          {{- with .Values.env }}
          env: {{ toJson . }}
          {{- end }}
          ports:
            - {name: metrics, containerPort: 8080}
          startupProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            timeoutSeconds: 10
            failureThreshold: 6
          resources: {{- toYaml .Values.resources | nindent 12 }}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.snapshots.enabled }}
            - {name: snapshots, mountPath: /snapshots}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if .Values.snapshots.enabled }}
        - name: snapshots
          persistentVolumeClaim:
            claimName: {{ .Values.snapshots.existingClaim | default "hcp-snapshots" | quote }}
        {{- end }}
