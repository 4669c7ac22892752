# operator.yaml is the chart with its default values. Apply ../chart/crds first.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [operator.yaml]
