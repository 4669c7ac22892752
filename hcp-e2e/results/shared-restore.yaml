---
outcome: "PASSED"
commit: "a23dd7f9"
inputs: "faeb7acab92902ae"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 35
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 8 s; 2 other\
  \ tenants made 1187 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
