---
outcome: "PASSED"
commit: "990d79ed"
inputs: "a74669d76a6a0a7b"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 606
figures:
- "the API was down for 12 s from DedicatedEtcd to databases, 14 s from databases\
  \ to shared, 17 s from shared to DedicatedEtcd, 12 s from DedicatedEtcd to shared,\
  \ 17 s from shared to databases, 14 s from databases to DedicatedEtcd; none of 1118\
  \ acknowledged Secrets was lost, revisions only rose, and each time a new pod ran\
  \ without a restart of the kubelet"
- "with 1,000 more objects and a 64 MB heap, the API was down for 20 s, and the plan\
  \ predicted 19 s"
- "with 50,000 more objects and a 64 MB heap, the API was down for 77 s, and the plan\
  \ predicted 63 s"
- "the verified copy ran at 817 keys/s, 2.0 times the speed of `etcdctl make-mirror`"
problems: []
