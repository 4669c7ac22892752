{{- $exclusive := and .Values.snapshots.enabled (ne .Values.snapshots.accessMode "ReadWriteMany") }}
{{- if and $exclusive (gt (int .Values.replicas) 1) }}
{{- fail "replicas: all instances need the volume for snapshots. Remedy: set snapshots.accessMode=ReadWriteMany (with snapshots.existingClaim if the chart is installed already), or snapshots.enabled=false" }}
{{- end }}
{{- $bucket := .Values.bucket | default dict }}
{{- if and $bucket.url .Values.snapshots.enabled }}
{{- fail "bucket.url: snapshots are kept either in a bucket or on a volume. Remedy: set snapshots.enabled=false; the volume is kept" }}
{{- end }}
{{- /* "helm upgrade --reuse-values" from an earlier chart has neither of these. */}}
{{- $monitoring := .Values.monitoring | default dict }}
{{- $spool := .Values.spool | default dict }}
{{- $resources := .Values.resources | default dict | deepCopy }}
{{- if and $bucket.url $spool.request (not (contains "ephemeral-storage" (toJson $resources))) }}
{{- $resources = merge $resources (dict "requests" (dict "ephemeral-storage" $spool.request)) }}
{{- end }}
{{- $env := .Values.env | default list }}
{{- with $bucket.region }}
{{- $env = append $env (dict "name" "AWS_REGION" "value" .) }}
{{- end }}
{{- /* Leave a lost node after 30 s instead of 5 minutes, unless the user has a toleration for the same taint. */}}
{{- $tolerations := .Values.tolerations | default list }}
{{- range $key := list "node.kubernetes.io/not-ready" "node.kubernetes.io/unreachable" }}
{{- if not (contains (quote $key) (toJson $.Values.tolerations)) }}
{{- $tolerations = append $tolerations (dict "key" $key "operator" "Exists" "effect" "NoExecute" "tolerationSeconds" 30) }}
{{- end }}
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
      annotations: {{ merge (dict) (.Values.podAnnotations | default dict) (dict "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" "tmp") | toJson }}
    spec:
      serviceAccountName: hcp-operator
      {{- range $field := list "imagePullSecrets" "nodeSelector" "priorityClassName" }}
      {{- with get $.Values $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      tolerations: {{ toJson $tolerations }}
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
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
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
            {{- with $bucket.url }}
            - {{ printf "--bucket=%s" . | quote }}
            {{- end }}
            {{- with $bucket.endpoint }}
            - {{ printf "--bucket-endpoint=%s" . | quote }}
            {{- end }}
            {{- if $bucket.virtualHostedStyle }}
            - --bucket-virtual-hosted
            {{- end }}
            {{- if $bucket.caSecretName }}
            - --bucket-ca=/bucket-ca/ca.crt
            {{- end }}
            {{- with $bucket.lockDays }}
            - --bucket-lock-days={{ int . }}
            {{- end }}
            {{- if or .Values.usage (dig "measureTenants" true $monitoring) }}
            - --usage
            {{- end }}
            {{- if $monitoring.scrapeTenants }}
            - --component-metrics
            {{- end }}
            {{- if dig "enabled" false (.Values.clusterApi | default dict) }}
            - --cluster-api
            {{- end }}
          {{- with $bucket.secretName }}
          envFrom:
            - secretRef: {name: {{ . | quote -}} }
          {{- end }}
          {{- with $env }}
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
          resources: {{- toYaml $resources | nindent 12 }}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if $bucket.caSecretName }}
            - {name: bucket-ca, mountPath: /bucket-ca}
            {{- end }}
            {{- if .Values.snapshots.enabled }}
            - {name: snapshots, mountPath: /snapshots}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: { {{- with $spool.sizeLimit }}sizeLimit: {{ . | quote }}{{ end -}} }
        {{- with $bucket.caSecretName }}
        - name: bucket-ca
          secret: {secretName: {{ . | quote -}} }
        {{- end }}
        {{- if .Values.snapshots.enabled }}
        - name: snapshots
          persistentVolumeClaim:
            claimName: {{ .Values.snapshots.existingClaim | default "hcp-snapshots" | quote }}
        {{- end }}
