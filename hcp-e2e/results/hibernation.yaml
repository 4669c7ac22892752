---
outcome: "PASSED"
commit: "9c04b676"
inputs: "84be906eecf44674"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 520
figures:
- "with its own etcd, the API answered after 15 s, a new pod ran after 16 s, and `exec`\
  \ worked after 17 s; no pod was replaced, no node is tainted, and none of 74 writes\
  \ was lost"
- "with a shared etcd, the API answered after 9 s, a new pod ran after 18 s, and `exec`\
  \ worked after 19 s; no pod was replaced, no node is tainted, and none of 98 writes\
  \ was lost"
- "with PostgreSQL, the API answered after 12 s, a new pod ran after 17 s, and `exec`\
  \ worked after 18 s; no pod was replaced, no node is tainted, and none of 78 writes\
  \ was lost"
problems: []
