---
outcome: "PASSED"
commit: "eb21a099"
inputs: "1988c0dd1a2ff7b8"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1058
figures:
- "on real faults fired TenantDown after 209 s, TenantEtcdMemberDown after 330 s,\
  \ DataStoreDown after 332 s"
- "all 49 queries of the dashboards returned data"
- "the PodMonitor scraped all 9 components of a tenant through the operator"
- "TenantSnapshotOverdue fired too, and the alerts of the tenants ended after the\
  \ repairs; no alert fired or is pending for the healthy namespace"
problems: []
