---
outcome: "PASSED"
commit: "2d76fde8"
inputs: "8c9cae22930f9d64"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 136
figures:
- "the next JVM resumed after each of 23 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
