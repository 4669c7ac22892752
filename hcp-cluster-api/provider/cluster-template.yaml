# The infrastructure cluster, its machine template and the KubeadmConfigTemplate must exist.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: ${CLUSTER_NAME}
spec:
  clusterNetwork:
    pods: {cidrBlocks: ["${POD_CIDR:=10.244.0.0/16}"]}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: "${INFRASTRUCTURE_CLUSTER_KIND}", name: "${CLUSTER_NAME}"}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: HcpControlPlane, name: "${CLUSTER_NAME}"}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: HcpControlPlane
metadata:
  name: ${CLUSTER_NAME}
spec:
  version: ${KUBERNETES_VERSION}
  replicas: ${CONTROL_PLANE_MACHINE_COUNT}
  tenant:
    addons: {coreDNS: {enabled: true}, kubeProxy: {enabled: true}, konnectivity: {enabled: true}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: ${CLUSTER_NAME}
spec:
  clusterName: ${CLUSTER_NAME}
  replicas: ${WORKER_MACHINE_COUNT}
  selector: {matchLabels: {}}
  template:
    spec:
      clusterName: ${CLUSTER_NAME}
      version: ${KUBERNETES_VERSION}
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: "${KUBEADM_TEMPLATE_NAME}"}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: "${MACHINE_TEMPLATE_KIND}", name: "${MACHINE_TEMPLATE_NAME}"}
