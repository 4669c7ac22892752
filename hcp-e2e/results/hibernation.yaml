---
outcome: "PASSED"
commit: "14690382"
inputs: "00382919ed317eeb"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 1740
figures:
- "with its own etcd and a sleep of 675 s, the API answered after 12 s, a new pod\
  \ ran after 33 s, and `exec` worked after 13 s; no pod was replaced, no node is\
  \ tainted, and none of 150 writes was lost"
- "for six minutes after that wake, no pod was replaced, no node was tainted, and\
  \ `exec` worked on both nodes"
- "with a shared etcd and a sleep of 75 s, the API answered after 11 s, a new pod\
  \ ran after 17 s, and `exec` worked after 13 s; no pod was replaced, no node is\
  \ tainted, and none of 82 writes was lost"
- "with PostgreSQL and a sleep of 75 s, the API answered after 11 s, a new pod ran\
  \ after 21 s, and `exec` worked after 13 s; no pod was replaced, no node is tainted,\
  \ and none of 94 writes was lost"
problems: []
