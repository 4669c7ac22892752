---
outcome: "PASSED"
commit: "568dfd61"
inputs: "2b6944b3818c8ae6"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 1862
figures:
- "with its own etcd and a sleep of 675 s, the API answered after 9 s, a new pod ran\
  \ after 10 s, and `exec` worked after 27 s; no pod was replaced, no node is tainted,\
  \ and none of 128 writes was lost"
- "for six minutes after that wake, no pod was replaced, no node was tainted, and\
  \ `exec` worked on both nodes"
- "with a shared etcd and a sleep of 75 s, the API answered after 9 s, a new pod ran\
  \ after 13 s, and `exec` worked after 10 s; no pod was replaced, no node is tainted,\
  \ and none of 76 writes was lost"
- "with PostgreSQL and a sleep of 75 s, the API answered after 10 s, a new pod ran\
  \ after 44 s, and `exec` worked after 12 s; no pod was replaced, no node is tainted,\
  \ and none of 192 writes was lost"
problems: []
