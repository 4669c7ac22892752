---
outcome: "PASSED"
commit: "d72359a8"
inputs: "a454661a55d68e6c"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 157
figures:
- "with 0 tenants already running, 10 new ones were ready and had accepted writes\
  \ after 46 s"
- "with 10 tenants already running, 10 new ones were ready and had accepted writes\
  \ after 86 s"
problems: []
