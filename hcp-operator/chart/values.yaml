# The operator's image, with a tag or digest. "examples/run operator-image" builds it.
image: ""
imagePullSecrets: []

# Instances divide the tenants among themselves. More than one needs a bucket, snapshots.accessMode ReadWriteMany, or no snapshots.
replicas: 1

# The volume for snapshots. It is kept when the chart is uninstalled. With ReadWriteOnce, the operator cannot leave a lost node by itself.
snapshots:
  enabled: true
  # The name of an existing PersistentVolumeClaim. If empty, the chart creates one with the following settings.
  existingClaim: ""
  size: 10Gi
  storageClassName: ""
  accessMode: ReadWriteOnce

# An S3 bucket for snapshots instead of the volume. It requires snapshots.enabled: false.
bucket:
  # For example s3://backups/tenants.
  url: ""
  # The URL of the object store, if it is not AWS S3.
  endpoint: ""
  # Puts the bucket's name into the host name of the endpoint, instead of into the path.
  virtualHostedStyle: false
  region: ""
  # A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Without one, the IAM role of the pod is used.
  secretName: ""
  # A Secret with ca.crt, the CA certificates of a private object store.
  caSecretName: ""
  # Locks new snapshots for this number of days in compliance mode.
  lockDays: 0

# With a bucket, a snapshot is written to the node's disk before its upload. Up to eight are in progress for each namespace.
spool:
  # The request for ephemeral-storage, unless resources has one.
  request: 1Gi
  # If set, the pod is evicted when it stores more.
  sizeLimit: ""

# A shared etcd that the operator runs. It is kept when the chart is uninstalled.
defaultDataStore:
  # The namespace of the tenants that will use it. It must exist. If empty, no DataStore is created.
  namespace: ""
  name: default
  # The field spec.managedEtcd of the DataStore.
  managedEtcd: {}

monitoring:
  # Measures requests, CPU and memory of each tenant once a minute, in each instance. CPU and memory need metrics-server.
  measureTenants: true
  # The next three need the CRDs of the Prometheus Operator.
  # A ServiceMonitor for the operator's metrics.
  serviceMonitor: false
  # A PodMonitor for the components of all tenants. The operator then serves their metrics, without authentication.
  scrapeTenants: false
  # A PrometheusRule with the alerts of files/alerts.yaml.
  alerts: false
  # Labels of these three objects, by which your Prometheus selects them.
  labels: {}
  # The URL of your copy of docs/troubleshooting/alerts.md, to which the alerts link.
  runbookUrl: ""
  # A ConfigMap with two Grafana dashboards, with label grafana_dashboard.
  dashboards: false

# Takes CPU and memory from the kubelets, for clusters without metrics-server. Implies monitoring.measureTenants.
# This grants "get nodes/proxy", which also allows running commands in any pod of the cluster.
usage: false

# The control plane provider for Cluster API.
clusterApi:
  enabled: false
  # For each namespace of Clusters, the namespace of their tenants, such as {team-a: tenants-a}. Both must exist.
  namespaces: {}

# Lets the operator adopt tenants from Kamaji, in the namespaces that it manages.
kamajiAdoption: false

# Refuses to delete a namespace while a tenant in it has deletion policy Retain or Snapshot.
protectNamespaces: false

resources:
  requests: {cpu: 100m, memory: 512Mi}
  limits: {memory: 1Gi}

# Set this to null where the platform assigns user ids, as OpenShift does.
userId: 65532

env: []
podAnnotations: {}
serviceAccountAnnotations: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
