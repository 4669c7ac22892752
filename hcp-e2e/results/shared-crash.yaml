---
outcome: "PASSED"
commit: "c368a5b7"
inputs: "b51fced24dc5773a"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 89
figures:
- "the next JVM resumed after each of 22 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
