# The templates of the infrastructure provider and the KubeadmConfigTemplate must exist.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: hcp
spec:
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1alpha1, kind: HcpControlPlaneTemplate, name: hcp}
  infrastructure:
    templateRef: {apiVersion: "${INFRASTRUCTURE_API_VERSION}", kind: "${CLUSTER_TEMPLATE_KIND}", name: "${CLUSTER_TEMPLATE_NAME}"}
  workers:
    machineDeployments:
      - class: worker
        bootstrap:
          templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: "${KUBEADM_TEMPLATE_NAME}"}
        infrastructure:
          templateRef: {apiVersion: "${INFRASTRUCTURE_API_VERSION}", kind: "${MACHINE_TEMPLATE_KIND}", name: "${MACHINE_TEMPLATE_NAME}"}
        healthCheck:
          checks:
            unhealthyNodeConditions:
              - type: Ready
                status: Unknown
                timeoutSeconds: ${UNHEALTHY_SECONDS:=300}
              - {type: Ready, status: "False", timeoutSeconds: 300}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: HcpControlPlaneTemplate
metadata:
  name: hcp
spec:
  template:
    spec:
      tenant:
        addons: {coreDNS: {enabled: true}, kubeProxy: {enabled: true}, konnectivity: {enabled: true}}
