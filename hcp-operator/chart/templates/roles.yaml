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
{{- if .Values.kamajiAdoption }}
- apiGroups:
  - kamaji.clastix.io
  resources:
  - tenantcontrolplanes
  verbs:
  - get
  - update
  - delete
- apiGroups:
  - hcp.io
  resources:
  - tenantcontrolplanes
  verbs:
  - delete
- apiGroups:
  - ''
  resources:
  - services
  verbs:
  - update
- apiGroups:
  - networking.k8s.io
  resources:
  - ingresses
  verbs:
  - get
  - update
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - tlsroutes
  verbs:
  - update
{{- end }}
---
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
