---
outcome: "FAILED"
commit: "170f9c44"
inputs: "5e67f22ca1977a69"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 340
figures: []
problems:
- "Failed: `maintain_oneStoppedAndOneKilled_everyTenantIsRepairedOnceByOneInstance`:\
  \ Expecting empty but was: [\"Drift[tenant=t8, object=deployments/t8, at=2026-12-29T21:14:34.944130264Z,\
  \ mended=2026-12-29T21:14:36.466417271Z] by [AuditedWrite[at=2026-12-29T21:14:35.998443Z,\
  \ agent=othe..."
- "Failed: `maintain_twoVersions_doNotRevertEachOther`: [Plan to reconcile tenant\
  \ \"old-postgresql\", Kubernetes 1.36.3: 3 steps; touches no component Steps: 1\
  \ admit to datastore the tenant's table was created by an earlier version of this\
  \ library 2 await ro..."
