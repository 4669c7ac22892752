---
outcome: "PASSED"
commit: "25af07e3"
inputs: "44c169529b776e5b"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 2242
figures:
- "with its own etcd and a sleep of 675 s, the API answered after 10 s, a new pod\
  \ ran after 50 s, and `exec` worked after 13 s; no pod was replaced, no node is\
  \ tainted, and none of 214 writes was lost"
- "for six minutes after that wake, no pod was replaced, no node was tainted, and\
  \ `exec` worked on both nodes"
- "with a shared etcd and a sleep of 75 s, the API answered after 9 s, a new pod ran\
  \ after 17 s, and `exec` worked after 9 s; no pod was replaced, no node is tainted,\
  \ and none of 86 writes was lost"
- "with PostgreSQL and a sleep of 75 s, the API answered after 7 s, a new pod ran\
  \ after 10 s, and `exec` worked after 8 s; no pod was replaced, no node is tainted,\
  \ and none of 64 writes was lost"
problems: []
