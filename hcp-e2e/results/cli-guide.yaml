---
outcome: "PASSED"
commit: "8465b9a2"
inputs: "c24dfd02c0efc25a"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 699
figures:
- "all commands worked; the 66 files of two support bundles have none of the run's\
  \ 675 secrets"
problems: []
