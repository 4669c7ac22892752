---
outcome: "PASSED"
commit: "67224b85"
inputs: "9e0d44067d99743a"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 598
figures:
- "the API was down for 16 s from DedicatedEtcd to databases, 13 s from databases\
  \ to shared, 12 s from shared to DedicatedEtcd, 11 s from DedicatedEtcd to shared,\
  \ 14 s from shared to databases, 17 s from databases to DedicatedEtcd; none of 1225\
  \ acknowledged Secrets was lost, revisions only rose, and each time a new pod ran\
  \ without a restart of the kubelet"
- "with 1,000 more objects and a 64 MB heap, the API was down for 20 s, and the plan\
  \ predicted 20 s"
- "with 50,000 more objects and a 64 MB heap, the API was down for 67 s, and the plan\
  \ predicted 63 s"
- "the verified copy ran at 937 keys/s, 2.1 times the speed of `etcdctl make-mirror`"
problems: []
