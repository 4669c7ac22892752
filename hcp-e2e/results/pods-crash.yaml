---
outcome: "PASSED"
commit: "62a48666"
inputs: "e26b28edf3625c0d"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 821
figures:
- "the JVM was killed at 29 kinds of step; the next JVM always resumed with the same\
  \ CA and data, and deletion left nothing behind; 3003 keys of other tenants in a\
  \ shared etcd were unchanged"
problems: []
