---
outcome: "MISSED_GOAL"
commit: "434da07c"
inputs: "d6706cb9223f7270"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 686
figures:
- "the API was down for 20 s from DedicatedEtcd to databases, 22 s from databases\
  \ to shared, 18 s from shared to DedicatedEtcd, 17 s from DedicatedEtcd to shared,\
  \ 17 s from shared to databases, 19 s from databases to DedicatedEtcd; none of 1139\
  \ acknowledged Secrets was lost, revisions only rose, and each time a new pod ran\
  \ without a restart of the kubelet"
- "with 1,000 more objects and a 64 MB heap, the API was down for 20 s, and the plan\
  \ predicted 18 s"
- "with 50,000 more objects and a 64 MB heap, the API was down for 86 s, and the plan\
  \ predicted 41 s"
- "the verified copy ran at 711 keys/s, 3.1 times the speed of `etcdctl make-mirror`"
problems:
- "`move.prediction-factor` is 2.10, the goal is 2.0"
