---
outcome: "PASSED"
commit: "ae4c9113"
inputs: "fa32251b709dd36c"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 1156
figures:
- "on real faults fired TenantDown after 202 s, TenantEtcdMemberDown after 337 s,\
  \ DataStoreDown after 339 s"
- "all 49 queries of the dashboards returned data"
- "the PodMonitor scraped all 9 components of a tenant through the operator"
- "TenantSnapshotOverdue fired too, and the alerts of the tenants ended after the\
  \ repairs; no alert fired or is pending for the healthy namespace"
problems: []
