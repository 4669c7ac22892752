---
outcome: "PASSED"
commit: "dc8c5bb4"
inputs: "805c07a156f9c40d"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 79
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 8 s; 2 other\
  \ tenants made 1711 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
