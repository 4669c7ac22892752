apiVersion: kamaji.clastix.io/v1alpha1
kind: TenantControlPlane
metadata:
  name: blue
  namespace: team
  labels: {team: blue, app.kubernetes.io/instance: platform}
  annotations: {kamaji.clastix.io/paused: ""}
spec:
  dataStore: main
  writePermissions: {blockCreation: true}
  kubernetes:
    version: v1.36.1
    admissionControllers: [AlwaysPullImages]
    kubelet: {preferredAddressTypes: [Hostname]}
  networkProfile:
    address: 192.0.2.20
    port: 31443
    serviceCidr: 10.20.0.0/20
  controlPlane:
    service:
      serviceType: NodePort
      additionalMetadata: {labels: {public: ""}}
    deployment:
      replicas: 0
      additionalMetadata: {labels: {cost-center: "12"}}
      registrySettings: {registry: mirror.example.com/k8s, schedulerImage: scheduler, tagSuffix: -fips}
      tolerations: [{key: dedicated, operator: Exists, effect: ""}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: example.com/rack
              labelSelector: {matchLabels: {kamaji.clastix.io/name: blue}}
      resources:
        apiServer: {requests: {cpu: 0.5, memory: 1e9, ephemeral-storage: 1Gi}}
      extraArgs:
        apiServer:
          - --service-account-issuer=https://tokens.example.com
          - --service-account-issuer=https://former.example.com
          - --disable-admission-plugins=DefaultStorageClass
        controllerManager: [--cloud-provider=external]
      additionalVolumes:
        - {name: settings, configMap: {name: settings, defaultMode: 0440}}
        - {name: token, secret: {secretName: token}}
      additionalVolumeMounts:
        apiServer: [{name: settings, mountPath: /etc/settings, readOnly: yes}]
      additionalContainers:
        - {name: kine, image: mirror.example.com/kine:v0.13.0}
        - name: exporter
          image: example.com/exporter:2
          ports: [{name: metrics, containerPort: 9100, hostPort: 9100}]
          readinessProbe: {httpGet: {path: /ready, port: metrics}}
          securityContext: {privileged: true}
          volumeMounts: [{name: token, mountPath: /token}]
  addons:
    coreDNS: {imageRepository: mirror.example.com/dns, imageTag: v1.12.1}
    kubeProxy: {imageRepository: mirror.example.com/k8s}
    konnectivity:
      server: {port: 31132, version: v0.30.0, extraArgs: [--server-count=9, --keepalive-time=30m]}
      agent: {mode: Deployment, extraArgs: [--v=2], tolerations: [{key: edge, operator: Exists}]}
