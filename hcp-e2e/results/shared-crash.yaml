---
outcome: "PASSED"
commit: "9c33585e"
inputs: "9e7b0ce0a4620600"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 82
figures:
- "the next JVM resumed after each of 22 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
