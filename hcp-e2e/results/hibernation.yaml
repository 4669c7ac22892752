---
outcome: "PASSED"
commit: "c49a83b9"
inputs: "bc3567c8f994ce4a"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1370
figures:
- "with its own etcd and a sleep of 675 s, the API answered after 10 s, a new pod\
  \ ran after 11 s, and `exec` worked after 15 s; no pod was replaced, no node is\
  \ tainted, and none of 78 writes was lost"
- "for six minutes after that wake, no pod was replaced, no node was tainted, and\
  \ `exec` worked on both nodes"
- "with a shared etcd and a sleep of 75 s, the API answered after 7 s, a new pod ran\
  \ after 8 s, and `exec` worked after 8 s; no pod was replaced, no node is tainted,\
  \ and none of 64 writes was lost"
- "with PostgreSQL and a sleep of 75 s, the API answered after 6 s, a new pod ran\
  \ after 7 s, and `exec` worked after 8 s; no pod was replaced, no node is tainted,\
  \ and none of 48 writes was lost"
problems: []
