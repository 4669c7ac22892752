---
outcome: "PASSED"
commit: "40d9f877"
inputs: "e8f360354eb72d9f"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 525
figures:
- "the API was down for 13 s from DedicatedEtcd to databases, 10 s from databases\
  \ to shared, 12 s from shared to DedicatedEtcd, 8 s from DedicatedEtcd to shared,\
  \ 11 s from shared to databases, 13 s from databases to DedicatedEtcd; none of 1067\
  \ acknowledged Secrets was lost, revisions only rose, and each time a new pod ran\
  \ without a restart of the kubelet"
- "with 1,000 more objects and a 64 MB heap, the API was down for 12 s, and the plan\
  \ predicted 19 s"
- "with 50,000 more objects and a 64 MB heap, the API was down for 53 s, and the plan\
  \ predicted 63 s"
- "the verified copy ran at 1099 keys/s, 1.4 times the speed of `etcdctl make-mirror`"
problems: []
