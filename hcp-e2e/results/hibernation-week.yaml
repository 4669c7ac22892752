---
outcome: "PASSED"
commit: "c3bee909"
inputs: "cdd246f43dee5cc2"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 1268
figures:
- "in 12 hours in which all tenants hibernated, the operator sent 4.12 requests a\
  \ second, not counting watches and Leases: 172650 to read the pause annotation of\
  \ the namespaces, and 10.9 for each tenant"
- "500 tenants woke or hibernated 6000 times, as scheduled; a change was complete\
  \ after 10 s (median), and at most after 76 s"
problems: []
