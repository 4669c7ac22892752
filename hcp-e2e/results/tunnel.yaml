---
outcome: "FAILED"
commit: "d8676543"
inputs: "2b232558f6dd1291"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 289
figures:
- "2 nodes started, joined and became ready in 23.9 s"
- "during a rollout of 3 replicas, 288 calls to the nodes failed"
- "0 packets to the nodes bypassed Konnectivity"
problems:
- "Failed: `controlPlaneRolled_callsToNodes_succeed`: Expected size: 0 but was: 288\
  \ in: [\"exec after 3.5 s: java.util.concurrent.TimeoutException\", \"exec after\
  \ 3.7 s: java.util.concurrent.TimeoutException\", \"exec after 4.1 s: java.util.concurrent.Timeout..."
