---
outcome: "PASSED"
commit: "3791d3c8"
inputs: "d92ba8a5f84c3182"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 677
figures:
- "in 12 hours in which all tenants hibernated, the operator sent 4.12 requests a\
  \ second, not counting watches and Leases: 172650 to read the pause annotation of\
  \ the namespaces, and 10.7 for each tenant"
- "500 tenants woke or hibernated 6000 times, as scheduled; a change was complete\
  \ after 9 s (median), and at most after 75 s"
problems: []
