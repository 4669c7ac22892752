---
outcome: "PASSED"
commit: "4a87308a"
inputs: "84caa3372c047ebd"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 81
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 7 s; 2 other\
  \ tenants made 1276 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
