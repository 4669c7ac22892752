---
outcome: "PASSED"
commit: "141bae7d"
inputs: "a200d6276acedc2f"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 1228
figures:
- "on real faults fired TenantDown after 196 s, TenantEtcdMemberDown after 315 s,\
  \ DataStoreDown after 325 s"
- "all 49 queries of the dashboards returned data"
- "the PodMonitor scraped all 9 components of a tenant through the operator"
- "TenantSnapshotOverdue fired too, and the alerts of the tenants ended after the\
  \ repairs; no alert fired or is pending for the healthy namespace"
problems: []
