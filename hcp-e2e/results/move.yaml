---
outcome: "PASSED"
commit: "4358f2fd"
inputs: "35b25228e0d0c169"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 585
figures:
- "the API was down for 9 s from DedicatedEtcd to databases, 9 s from databases to\
  \ shared, 9 s from shared to DedicatedEtcd, 7 s from DedicatedEtcd to shared, 11\
  \ s from shared to databases, 8 s from databases to DedicatedEtcd; none of 966 acknowledged\
  \ Secrets was lost, revisions only rose, and each time a new pod ran without a restart\
  \ of the kubelet"
- "with 1,000 more objects and a 64 MB heap, the API was down for 12 s, and the plan\
  \ predicted 19 s"
- "with 50,000 more objects and a 64 MB heap, the API was down for 46 s, and the plan\
  \ predicted 63 s"
- "the verified copy ran at 1294 keys/s, 1.1 times the speed of `etcdctl make-mirror`"
problems: []
