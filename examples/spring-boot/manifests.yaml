# The application runs in a namespace of its own, and may use only hcp's custom resources in namespace "tenants".
apiVersion: v1
kind: Namespace
metadata:
  name: platform
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: tenants-page, namespace: platform}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: tenants-page, namespace: tenants}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hcp-operator-client}
subjects: [{kind: ServiceAccount, name: tenants-page, namespace: platform}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: tenants-page, namespace: platform}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: tenants-page}
  template:
    metadata:
      labels: {app.kubernetes.io/name: tenants-page}
    spec:
      serviceAccountName: tenants-page
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: page
          image: IMAGE
          imagePullPolicy: IfNotPresent
          ports: [{name: management, containerPort: 8081}]
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: management}
            periodSeconds: 2
          resources:
            requests: {cpu: 100m, memory: 384Mi}
            limits: {memory: 768Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
