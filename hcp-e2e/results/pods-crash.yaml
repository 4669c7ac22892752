---
outcome: "PASSED"
commit: "e700423c"
inputs: "884b5b6b64af3c16"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 696
figures:
- "the JVM was killed at 29 kinds of step; the next JVM always resumed with the same\
  \ CA and data, and deletion left nothing behind; 3003 keys of other tenants in a\
  \ shared etcd were unchanged"
problems: []
