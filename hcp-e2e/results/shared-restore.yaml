---
outcome: "PASSED"
commit: "2351be00"
inputs: "e5a55483d7c18f38"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 98
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 9 s; 2 other\
  \ tenants made 1232 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
