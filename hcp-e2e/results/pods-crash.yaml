---
outcome: "PASSED"
commit: "679d7582"
inputs: "f6badcf2b2a73e46"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 530
figures:
- "the JVM was killed at 22 kinds of step; the next JVM always resumed with the same\
  \ CA and data, and deletion left nothing behind; 3003 keys of other tenants in a\
  \ shared etcd were unchanged"
problems: []
