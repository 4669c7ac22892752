---
outcome: "PASSED"
commit: "06296a0a"
inputs: "e0ff93c1418bda0a"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 48
figures:
- "restoring one tenant's 1000 objects in an etcd with 3 members took 11 s; 2 other\
  \ tenants made 1308 writes meanwhile, and none failed or was lost; a snapshot of\
  \ the whole etcd was uploaded, downloaded and verified"
problems: []
