---
outcome: "PASSED"
commit: "d9d53607"
inputs: "3790119d2d22a312"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 24
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 6 s; 2 other\
  \ tenants made 2207 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
