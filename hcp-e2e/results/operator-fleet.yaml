---
outcome: "FAILED"
commit: "1c6a7398"
inputs: "fe4c3b8f1ac44eb3"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 356
figures:
- "with 300 idle tenants without pods in 3 namespaces, the operator sent 2.0 requests/s\
  \ and used at most 589 MiB of resident memory; after it was killed, a second instance\
  \ repaired 15 tenants within 12 s"
problems:
- "Failed: `operator_300Tenants_idlesAndFailsOver`: [peak resident MiB, which must\
  \ fit the chart's memory request] Expecting actual: 589L to be less than: 512L"
