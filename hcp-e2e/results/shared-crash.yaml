---
outcome: "PASSED"
commit: "b754b223"
inputs: "90f34750b1f89e11"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 52
figures:
- "the next JVM resumed after each of 23 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
