---
outcome: "FAILED"
commit: "8f3ea7c3"
inputs: "cd9b25afe1cbb88e"
date: "2027-01-03"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 3100
figures: []
problems:
- "Failed: `tenants_underRandomFaults_loseNoAcknowledgedWrite`: Assertion condition\
  \ defined as a Lambda expression in io.hcp.e2e.nightly.soak.SoakE2E [ready PostgreSQL\
  \ instances] Expected size: 3 but was: 2 in: [Pod(apiVersion=v1, kind=Pod, metadata=ObjectMeta(ann..."
