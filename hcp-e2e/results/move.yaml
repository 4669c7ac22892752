---
outcome: "PASSED"
commit: "d174bf8b"
inputs: "081066fae1eaa9b9"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 488
figures:
- "the API was down for 11 s from DedicatedEtcd to databases, 10 s from databases\
  \ to shared, 7 s from shared to DedicatedEtcd, 10 s from DedicatedEtcd to shared,\
  \ 11 s from shared to databases, 12 s from databases to DedicatedEtcd; none of 1074\
  \ acknowledged Secrets was lost, revisions only rose, and each time a new pod ran\
  \ without a restart of the kubelet"
- "with 1,000 more objects and a 64 MB heap, the API was down for 12 s, and the plan\
  \ predicted 19 s"
- "with 50,000 more objects and a 64 MB heap, the API was down for 46 s, and the plan\
  \ predicted 63 s"
- "the verified copy ran at 1318 keys/s, 1.4 times the speed of `etcdctl make-mirror`"
problems: []
