---
outcome: "PASSED"
commit: "4a87308a"
inputs: "96fa06d019eef16e"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 82
figures:
- "the next JVM resumed after each of 23 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
