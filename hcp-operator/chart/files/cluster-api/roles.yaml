# Bound in the whole management cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-cluster-api
rules:
  - {apiGroups: [controlplane.cluster.x-k8s.io], resources: [hcpcontrolplanes], verbs: [get, list, watch, update]}
  - {apiGroups: [controlplane.cluster.x-k8s.io], resources: [hcpcontrolplanes/status], verbs: [update]}
  - {apiGroups: [cluster.x-k8s.io], resources: [clusters], verbs: [get, list, watch]}
  - {apiGroups: [cluster.x-k8s.io], resources: [machines], verbs: [list]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get]}
---
# Bound in the provider's own namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-cluster-api-settings
rules:
  - {apiGroups: [""], resources: [configmaps, secrets], verbs: [get]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, patch]}
---
# Bound in each namespace of Clusters.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-cluster-api-clusters
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [get, create, patch]}
  - {apiGroups: [infrastructure.cluster.x-k8s.io], resources: ["*"], verbs: [get, patch]}
---
# Bound in each namespace of tenants.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-cluster-api-tenants
rules:
  - {apiGroups: [hcp.io], resources: [tenantcontrolplanes], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [""], resources: [secrets], verbs: [get]}
---
# The kubeadm bootstrap provider reads the control plane for each join.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: hcp-cluster-api-bootstrap
rules:
  - {apiGroups: [controlplane.cluster.x-k8s.io], resources: [hcpcontrolplanes], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: hcp-cluster-api-bootstrap
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hcp-cluster-api-bootstrap}
subjects:
  # Named as a user, because clusterctl moves subjects of kind ServiceAccount into the provider's namespace.
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: "system:serviceaccount:capi-kubeadm-bootstrap-system:capi-kubeadm-bootstrap-manager"}
