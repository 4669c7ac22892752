---
outcome: "PASSED"
commit: "87c10c56"
inputs: "37bf3d655f58763f"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 478
figures:
- "in 12 hours in which all tenants hibernated, the operator sent 4.12 requests a\
  \ second, not counting watches and Leases: 172650 to read the pause annotation of\
  \ the namespaces, and 10.5 for each tenant"
- "500 tenants woke or hibernated 6000 times, as scheduled; a change was complete\
  \ after 9 s (median), and at most after 51 s"
problems: []
