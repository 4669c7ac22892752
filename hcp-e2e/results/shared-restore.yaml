---
outcome: "PASSED"
commit: "7bbbfee3"
inputs: "0ca1285ef72c390b"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 30
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 7 s; 2 other\
  \ tenants made 1442 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
