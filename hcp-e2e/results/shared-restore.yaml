---
outcome: "PASSED"
commit: "b5d4d8ce"
inputs: "49946a1b8187f541"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 108
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 10 s; 2 other\
  \ tenants made 1345 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
