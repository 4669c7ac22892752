---
outcome: "MISSED_GOAL"
commit: "f04a724c"
inputs: "d74932b280d063b3"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 505
figures:
- "1000 idle tenants caused 0.44 requests/s to the under cluster in total, and used\
  \ 0.171 MiB of heap each"
- "each of 3 real tenants received at most 24 requests per probe, and one probe every\
  \ 10 to 15 min"
problems:
- "`fleet-rest.goal-requests-per-probe` is 24.00, the goal is 10.0"
