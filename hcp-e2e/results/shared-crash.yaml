---
outcome: "PASSED"
commit: "3bdd2f66"
inputs: "7235540fa99a9e7f"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 76
figures:
- "the next JVM resumed after each of 22 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
