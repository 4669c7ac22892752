---
outcome: "PASSED"
commit: "3ee37a23"
inputs: "ce12b3a3f27b3af2"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 696
figures:
- "the API was down for 14 s from DedicatedEtcd to databases, 14 s from databases\
  \ to shared, 11 s from shared to DedicatedEtcd, 15 s from DedicatedEtcd to shared,\
  \ 12 s from shared to databases, 15 s from databases to DedicatedEtcd; none of 1279\
  \ acknowledged Secrets was lost, revisions only rose, and each time a new pod ran\
  \ without a restart of the kubelet"
- "with 1,000 more objects and a 64 MB heap, the API was down for 20 s, and the plan\
  \ predicted 20 s"
- "with 50,000 more objects and a 64 MB heap, the API was down for 62 s, and the plan\
  \ predicted 63 s"
- "the verified copy ran at 959 keys/s, 1.7 times the speed of `etcdctl make-mirror`"
problems: []
