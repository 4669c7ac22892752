---
outcome: "PASSED"
commit: "5f389708"
inputs: "e5e74de96bcac5ab"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 151
figures:
- "the next JVM resumed after each of 23 kills; 3003 keys of other tenants were unchanged\
  \ after the tenant was deleted, with and without its data"
problems: []
