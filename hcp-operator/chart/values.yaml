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
  region: ""
  # A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Without one, the IAM role of the pod is used.
  secretName: ""
  # A Secret with ca.crt, the CA certificates of a private object store.
  caSecretName: ""
  # Locks new snapshots for this number of days in compliance mode.
  lockDays: 0

# Measures requests, CPU and memory of each tenant once a minute, in each instance.
# This grants "get nodes/proxy", which also allows running commands in any pod of the cluster.
usage: false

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
