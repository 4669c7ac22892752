---
outcome: "PASSED"
commit: "43cbb525"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "1000 objects of one tenant of 3 members back after 13 s; its 2 neighbours made 1447 writes meanwhile, 0 failed, 0 lost; the whole etcd went to the bucket and back"
problems: []
