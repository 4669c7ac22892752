---
outcome: "PASSED"
commit: "a6eedf3e"
inputs: "5b257c9e462c04e1"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 26
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 7 s; 2 other\
  \ tenants made 1732 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
