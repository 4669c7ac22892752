---
outcome: "MISSED_GOAL"
commit: "1ec125de"
inputs: "9809657fe64d844a"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 662
figures:
- "1000 idle tenants caused 0.46 requests/s to the under cluster in total, and used\
  \ 0.171 MiB of heap each"
- "each of 3 real tenants received at most 24 requests per probe, and one probe every\
  \ 10 to 15 min"
problems:
- "`fleet-rest.goal-requests-per-probe` is 24.00, the goal is 10.0"
