---
outcome: "FAILED"
commit: "5e9322d0"
inputs: "4f9a86f7908e6a80"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 3601
figures: []
problems:
- "Failed: `histories_random_keepTheInvariants`: StatefulSet.apps \"acme-etcd\" is\
  \ invalid: spec: Forbidden: updates to statefulset spec for fields other than [minReadySeconds,\
  \ ordinals, persistentVolumeClaimRetentionPolicy, replicas, revisionHistoryL..."
