---
outcome: "PASSED"
commit: "141d5110"
inputs: "9e10a3841d5b6a0d"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 1020
figures:
- "the JVM was killed at 29 kinds of step; the next JVM always resumed with the same\
  \ CA and data, and deletion left nothing behind; 3003 keys of other tenants in a\
  \ shared etcd were unchanged"
problems: []
