---
outcome: "PASSED"
commit: "290c13b7"
inputs: "fd7936d0fd571282"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 77
figures:
- "the next JVM resumed after each of 22 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
