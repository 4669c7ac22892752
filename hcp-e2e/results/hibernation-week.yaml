---
outcome: "PASSED"
commit: "21ece287"
inputs: "8234d8e42f4135a9"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 1542
figures:
- "in 12 hours in which all tenants hibernated, the operator sent 4.12 requests a\
  \ second, not counting watches and Leases: 172650 to read the pause annotation of\
  \ the namespaces, and 10.8 for each tenant"
- "500 tenants woke or hibernated 6000 times, as scheduled; a change was complete\
  \ after 10 s (median), and at most after 66 s"
problems: []
