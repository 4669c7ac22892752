---
outcome: "PASSED"
commit: "a8a811b1"
inputs: "3045ec8830a3a8e5"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1402
figures:
- "with its own etcd and a sleep of 675 s, the API answered after 10 s, a new pod\
  \ ran after 12 s, and `exec` worked after 19 s; no pod was replaced, no node is\
  \ tainted, and none of 86 writes was lost"
- "for six minutes after that wake, no pod was replaced, no node was tainted, and\
  \ `exec` worked on both nodes"
- "with a shared etcd and a sleep of 75 s, the API answered after 5 s, a new pod ran\
  \ after 17 s, and `exec` worked after 6 s; no pod was replaced, no node is tainted,\
  \ and none of 104 writes was lost"
- "with PostgreSQL and a sleep of 75 s, the API answered after 9 s, a new pod ran\
  \ after 29 s, and `exec` worked after 9 s; no pod was replaced, no node is tainted,\
  \ and none of 136 writes was lost"
problems: []
