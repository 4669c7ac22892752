---
outcome: "PASSED"
commit: "c479568b"
inputs: "eed866319ed4c3e8"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 29
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 7 s; 2 other\
  \ tenants made 1615 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
