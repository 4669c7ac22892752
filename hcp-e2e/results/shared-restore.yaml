---
outcome: "PASSED"
commit: "12fe41f9"
inputs: "8b4dcb63a42cf759"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 41
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 9 s; 2 other\
  \ tenants made 1153 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
