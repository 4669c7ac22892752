---
outcome: "FAILED"
commit: "524eb4b2"
inputs: "3024b997483afbbb"
date: "2027-01-03"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 5246
figures: []
problems:
- "Failed: `tenants_underRandomFaults_loseNoAcknowledgedWrite`: Assertion condition\
  \ defined as a Lambda expression in io.hcp.e2e.nightly.soak.SoakE2E [ready PostgreSQL\
  \ instances] Expected size: 3 but was: 2 in: [Pod(apiVersion=v1, kind=Pod, metadata=ObjectMeta(ann..."
