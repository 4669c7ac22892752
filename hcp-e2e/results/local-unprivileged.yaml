---
outcome: "PASSED"
commit: "06296a0a"
inputs: "e1613e0c31ed7c19"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 15
figures:
- "a tenant became ready as uid 65534, and left no process behind"
problems: []
