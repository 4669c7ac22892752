---
outcome: "PASSED"
commit: "4e4ebda4"
inputs: "aad37daf4582b943"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 114
figures:
- "the next JVM resumed after each of 23 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
