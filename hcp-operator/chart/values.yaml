# The name that was given to "examples/run operator-image", with its tag or digest.
image: ""
imagePullSecrets: []

# Instances divide the tenants among themselves. More than one needs a bucket, snapshots.accessMode ReadWriteMany, or no snapshots.
replicas: 1

# The volume for snapshots. It is kept when the chart is uninstalled.
snapshots:
  enabled: true
  # A claim of your own, instead of a new one of this size and class.
  existingClaim: ""
  size: 10Gi
  storageClassName: ""
  accessMode: ReadWriteOnce

# A bucket for snapshots instead of that volume. Set snapshots.enabled to false with it.
bucket:
  # For example s3://backups/tenants.
  url: ""
  # The URL of an object store other than that of AWS.
  endpoint: ""
  region: ""
  # A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Without one, the IAM role of the pod is used.
  secretName: ""
  # A Secret with ca.crt, the authorities of a private object store.
  caSecretName: ""
  # Locks new snapshots for so many days in compliance mode.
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
