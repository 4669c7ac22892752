---
outcome: "PASSED"
commit: "c5698660"
inputs: "85560543de0bfc4c"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 1877
figures:
- "with its own etcd and a sleep of 675 s, the API answered after 14 s, a new pod\
  \ ran after 42 s, and `exec` worked after 56 s; no pod was replaced, no node is\
  \ tainted, and none of 234 writes was lost"
- "for six minutes after that wake, no pod was replaced, no node was tainted, and\
  \ `exec` worked on both nodes"
- "with a shared etcd and a sleep of 75 s, the API answered after 11 s, a new pod\
  \ ran after 54 s, and `exec` worked after 12 s; no pod was replaced, no node is\
  \ tainted, and none of 230 writes was lost"
- "with PostgreSQL and a sleep of 75 s, the API answered after 13 s, a new pod ran\
  \ after 59 s, and `exec` worked after 14 s; no pod was replaced, no node is tainted,\
  \ and none of 242 writes was lost"
problems: []
