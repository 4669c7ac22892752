---
outcome: "PASSED"
commit: "eea145aa"
inputs: "4ee9fbdd8f74d9f8"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1459
figures:
- "with its own etcd and a sleep of 675 s, the API answered after 10 s, a new pod\
  \ ran after 10 s, and `exec` worked after 44 s; no pod was replaced, no node is\
  \ tainted, and none of 192 writes was lost"
- "for six minutes after that wake, no pod was replaced, no node was tainted, and\
  \ `exec` worked on both nodes"
- "with a shared etcd and a sleep of 75 s, the API answered after 7 s, a new pod ran\
  \ after 8 s, and `exec` worked after 8 s; no pod was replaced, no node is tainted,\
  \ and none of 58 writes was lost"
- "with PostgreSQL and a sleep of 75 s, the API answered after 9 s, a new pod ran\
  \ after 10 s, and `exec` worked after 13 s; no pod was replaced, no node is tainted,\
  \ and none of 57 writes was lost"
problems: []
