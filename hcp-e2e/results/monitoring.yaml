---
outcome: "PASSED"
commit: "0431cf88"
inputs: "70caaf3695eed956"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1033
figures:
- "on real faults fired TenantDown after 197 s, TenantEtcdMemberDown after 317 s,\
  \ DataStoreDown after 323 s"
- "all 49 queries of the dashboards returned data"
- "the PodMonitor scraped all 9 components of a tenant through the operator"
- "TenantSnapshotOverdue fired too, and the alerts of the tenants ended after the\
  \ repairs; no alert fired or is pending for the healthy namespace"
problems: []
