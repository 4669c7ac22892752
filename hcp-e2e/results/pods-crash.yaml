---
outcome: "FAILED"
commit: "c6fd9d4b"
inputs: "e8662ed5142c89ac"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 672
figures: []
problems:
- "Failed: `everyStepClass`: Expected size: 30 but was: 22 in: [\"record description\"\
  , \"create authorities\", \"create encryption key\", \"expose\", \"issue certificates\"\
  , \"start datastore\", \"start control plane\", \"await rollout\", \"bind..."
