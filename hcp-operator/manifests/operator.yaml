---
# Source: hcp-operator/templates/account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: hcp-operator
  namespace: "hcp-system"
---
# Source: hcp-operator/templates/snapshots.yaml
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: hcp-snapshots
  namespace: "hcp-system"
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 10Gi

---
# Source: hcp-operator/templates/roles.yaml
# Generated from the library by ChartTest. Do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-operator
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '18'
rules:
- apiGroups:
  - ''
  resources:
  - nodes
  verbs:
  - list
- apiGroups:
  - metrics.k8s.io
  resources:
  - nodes
  verbs:
  - list
- apiGroups:
  - ''
  resources:
  - persistentvolumes
  verbs:
  - get
- apiGroups:
  - ''
  resources:
  - namespaces
  verbs:
  - list
  - watch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  resourceNames:
  - tenantcontrolplanes.hcp.io
  - datastores.hcp.io
  - tenantsnapshots.hcp.io
  - tenantoperations.hcp.io
  - tenantsnapshotschedules.hcp.io
  - tenantjointokens.hcp.io
  - tenantkubeconfigs.hcp.io
  verbs:
  - get
---
# Source: hcp-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-operator-tenants
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '18'
rules:
- apiGroups:
  - hcp.io
  resources:
  - tenantcontrolplanes
  verbs:
  - get
  - list
  - watch
  - create
  - update
- apiGroups:
  - hcp.io
  resources:
  - datastores
  verbs:
  - get
  - list
  - watch
  - update
- apiGroups:
  - hcp.io
  resources:
  - tenantcontrolplanes/status
  - datastores/status
  - tenantsnapshotschedules/status
  - tenantsnapshots/status
  - tenantoperations/status
  - tenantjointokens/status
  - tenantkubeconfigs/status
  verbs:
  - update
- apiGroups:
  - hcp.io
  resources:
  - tenantsnapshots
  - tenantoperations
  verbs:
  - get
  - list
  - watch
  - update
- apiGroups:
  - hcp.io
  resources:
  - tenantsnapshots
  verbs:
  - create
  - delete
- apiGroups:
  - hcp.io
  resources:
  - tenantoperations
  verbs:
  - create
- apiGroups:
  - metrics.k8s.io
  resources:
  - pods
  verbs:
  - list
- apiGroups:
  - hcp.io
  resources:
  - tenantsnapshotschedules
  verbs:
  - list
  - watch
- apiGroups:
  - hcp.io
  resources:
  - tenantjointokens
  - tenantkubeconfigs
  verbs:
  - get
  - list
  - watch
  - update
  - delete
- apiGroups:
  - ''
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - ''
  resources:
  - secrets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - update
  - delete
  - deletecollection
- apiGroups:
  - ''
  resources:
  - services
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - ''
  resources:
  - serviceaccounts
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - deletecollection
- apiGroups:
  - ''
  resources:
  - persistentvolumeclaims
  verbs:
  - list
  - watch
  - patch
  - delete
- apiGroups:
  - ''
  resources:
  - pods
  verbs:
  - get
  - list
  - watch
  - delete
- apiGroups:
  - ''
  resources:
  - pods/eviction
  verbs:
  - create
- apiGroups:
  - ''
  resources:
  - pods/status
  verbs:
  - update
- apiGroups:
  - ''
  resources:
  - pods/portforward
  verbs:
  - get
  - create
- apiGroups:
  - apps
  resources:
  - deployments
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
  - deletecollection
- apiGroups:
  - apps
  resources:
  - statefulsets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - deletecollection
- apiGroups:
  - apps
  resources:
  - replicasets
  verbs:
  - deletecollection
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - deletecollection
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - deletecollection
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - tlsroutes
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
  - deletecollection
- apiGroups:
  - ''
  resources:
  - events
  verbs:
  - get
  - list
  - create
  - update
- apiGroups:
  - ''
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - get
  - list
  - watch
  - create
  - update
  - delete
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - clusters
  verbs:
  - get
  - create
  - patch
  - deletecollection
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - scheduledbackups
  verbs:
  - get
  - create
  - patch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  verbs:
  - get
  - create
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - create
  - patch
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - rolebindings
  resourceNames:
  - hcp-operator
  verbs:
  - get
  - update
---
# Source: hcp-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-operator-usage
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '18'
rules:
- apiGroups:
  - ''
  resources:
  - nodes/proxy
  verbs:
  - get
---
# Source: hcp-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-operator-client
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '18'
rules:
- apiGroups:
  - hcp.io
  resources:
  - tenantcontrolplanes
  verbs:
  - get
  - list
  - watch
  - create
  - update
  - delete
- apiGroups:
  - hcp.io
  resources:
  - tenantsnapshots
  - tenantoperations
  verbs:
  - get
  - list
  - create
- apiGroups:
  - hcp.io
  resources:
  - tenantjointokens
  - tenantkubeconfigs
  verbs:
  - get
  - list
  - create
  - delete
---
# Source: hcp-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-operator-view
  labels:
    app.kubernetes.io/managed-by: hcp
    rbac.authorization.k8s.io/aggregate-to-view: 'true'
  annotations:
    hcp.io/crd-revision: '18'
rules:
- apiGroups:
  - hcp.io
  resources:
  - tenantcontrolplanes
  - datastores
  - tenantsnapshotschedules
  - tenantsnapshots
  - tenantoperations
  - tenantjointokens
  - tenantkubeconfigs
  verbs:
  - get
  - list
  - watch
---
# Source: hcp-operator/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-operator-edit
  labels:
    app.kubernetes.io/managed-by: hcp
    rbac.authorization.k8s.io/aggregate-to-edit: 'true'
  annotations:
    hcp.io/crd-revision: '18'
rules:
- apiGroups:
  - hcp.io
  resources:
  - tenantcontrolplanes
  - datastores
  - tenantsnapshotschedules
  - tenantsnapshots
  - tenantoperations
  - tenantjointokens
  - tenantkubeconfigs
  verbs:
  - create
  - update
  - patch
  - delete
  - deletecollection
- apiGroups:
  - hcp.io
  resources:
  - tenantcontrolplanes/scale
  verbs:
  - get
  - update
  - patch

---
# Source: hcp-operator/templates/account.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: hcp-operator-hcp-system
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hcp-operator}
subjects:
  - {kind: ServiceAccount, name: hcp-operator, namespace: "hcp-system"}

---
# Source: hcp-operator/templates/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: hcp-operator
  namespace: "hcp-system"
  labels: {app.kubernetes.io/name: hcp-operator}
spec:
  selector: {app.kubernetes.io/name: hcp-operator}
  ports:
    - {name: metrics, port: 8080, targetPort: metrics}

---
# Source: hcp-operator/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hcp-operator
  namespace: "hcp-system"
  labels: {app.kubernetes.io/name: hcp-operator}
spec:
  replicas: 1
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: hcp-operator}
  template:
    metadata:
      labels: {app.kubernetes.io/name: hcp-operator}
      annotations: {"cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes":"tmp"}
    spec:
      serviceAccountName: hcp-operator
      tolerations: [{"effect":"NoExecute","key":"node.kubernetes.io/not-ready","operator":"Exists","tolerationSeconds":30},{"effect":"NoExecute","key":"node.kubernetes.io/unreachable","operator":"Exists","tolerationSeconds":30}]
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
        fsGroupChangePolicy: OnRootMismatch
        runAsUser: 65532
        fsGroup: 65532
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
          image: "hcp-operator:0.1.0-SNAPSHOT"
          args:
            - run
            - --snapshots=/snapshots
            - --usage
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
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 100m
              memory: 512Mi
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: snapshots, mountPath: /snapshots}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: snapshots
          persistentVolumeClaim:
            claimName: "hcp-snapshots"
