---
outcome: "PASSED"
commit: "0c3ef405"
inputs: "c5d84feda201aa99"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 55
figures:
- "the next JVM resumed after each of 23 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
