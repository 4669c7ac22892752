---
outcome: "PASSED"
commit: "a23dd7f9"
inputs: "cc956812098f4767"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 80
figures:
- "the next JVM resumed after each of 22 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
