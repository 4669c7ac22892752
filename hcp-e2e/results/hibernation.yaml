---
outcome: "PASSED"
commit: "09d8a5b0"
inputs: "660554f8bc0be7cf"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1536
figures:
- "with its own etcd and a sleep of 675 s, the API answered after 13 s, a new pod\
  \ ran after 39 s, and `exec` worked after 75 s; no pod was replaced, no node is\
  \ tainted, and none of 308 writes was lost"
- "for six minutes after that wake, no pod was replaced, no node was tainted, and\
  \ `exec` worked on both nodes"
- "with a shared etcd and a sleep of 75 s, the API answered after 11 s, a new pod\
  \ ran after 41 s, and `exec` worked after 11 s; no pod was replaced, no node is\
  \ tainted, and none of 184 writes was lost"
- "with PostgreSQL and a sleep of 75 s, the API answered after 8 s, a new pod ran\
  \ after 39 s, and `exec` worked after 9 s; no pod was replaced, no node is tainted,\
  \ and none of 176 writes was lost"
problems: []
