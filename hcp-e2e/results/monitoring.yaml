---
outcome: "PASSED"
commit: "496757f4"
inputs: "2abf4089c082faf2"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1247
figures:
- "on real faults fired TenantDown after 207 s, TenantEtcdMemberDown after 341 s,\
  \ DataStoreDown after 343 s"
- "all 49 queries of the dashboards returned data"
- "the PodMonitor scraped all 9 components of a tenant through the operator"
- "TenantSnapshotOverdue fired too, and the alerts of the tenants ended after the\
  \ repairs; no alert fired or is pending for the healthy namespace"
problems: []
