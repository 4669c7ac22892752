---
outcome: "FAILED"
commit: "35bff953"
inputs: "2b232558f6dd1291"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 300
figures:
- "2 nodes started, joined and became ready in 26.1 s"
- "during a rollout of 3 replicas, 198 calls to the nodes failed"
- "0 packets to the nodes bypassed Konnectivity"
problems:
- "Failed: `controlPlaneRolled_callsToNodes_succeed`: Expected size: 0 but was: 198\
  \ in: [\"exec after 8.2 s: java.util.concurrent.TimeoutException\", \"exec after\
  \ 6.8 s: java.util.concurrent.TimeoutException\", \"exec after 6.6 s: java.util.concurrent.Timeout..."
