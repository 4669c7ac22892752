# The part of control-plane-components.yaml that the chart does not have. "examples/run release" adds the CRDs and roles.
apiVersion: v1
kind: Namespace
metadata:
  name: hcp-cluster-api-system
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: hcp-cluster-api, namespace: hcp-cluster-api-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: hcp-cluster-api}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hcp-cluster-api}
subjects:
  - {kind: ServiceAccount, name: hcp-cluster-api, namespace: hcp-cluster-api-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: hcp-cluster-api-settings, namespace: hcp-cluster-api-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hcp-cluster-api-settings}
subjects:
  - {kind: ServiceAccount, name: hcp-cluster-api, namespace: hcp-cluster-api-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: hcp-cluster-api, namespace: hcp-cluster-api-system}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: hcp-cluster-api}
  template:
    metadata:
      labels: {app.kubernetes.io/name: hcp-cluster-api}
    spec:
      serviceAccountName: hcp-cluster-api
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: manager
          image: ${HCP_IMAGE}
          args: [cluster-api]
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 512Mi}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
