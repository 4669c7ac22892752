---
outcome: "PASSED"
commit: "9e102a48"
inputs: "04057e76b0d7bac9"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1658
figures:
- "with its own etcd and a sleep of 675 s, the API answered after 10 s, a new pod\
  \ ran after 31 s, and `exec` worked after 42 s; no pod was replaced, no node is\
  \ tainted, and none of 186 writes was lost"
- "for six minutes after that wake, no pod was replaced, no node was tainted, and\
  \ `exec` worked on both nodes"
- "with a shared etcd and a sleep of 75 s, the API answered after 8 s, a new pod ran\
  \ after 26 s, and `exec` worked after 13 s; no pod was replaced, no node is tainted,\
  \ and none of 128 writes was lost"
- "with PostgreSQL and a sleep of 75 s, the API answered after 11 s, a new pod ran\
  \ after 19 s, and `exec` worked after 14 s; no pod was replaced, no node is tainted,\
  \ and none of 82 writes was lost"
problems: []
