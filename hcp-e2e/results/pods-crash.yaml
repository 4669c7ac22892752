---
outcome: "PASSED"
commit: "5f389708"
inputs: "90ca5ab7f657eb6b"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 771
figures:
- "the JVM was killed at 22 kinds of step; the next JVM always resumed with the same\
  \ CA and data, and deletion left nothing behind; 3003 keys of other tenants in a\
  \ shared etcd were unchanged"
problems: []
