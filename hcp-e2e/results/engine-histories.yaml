---
outcome: "PASSED"
commit: "e2ede5b6"
inputs: "ca80642fd3938642"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 101
figures:
- "1767 runs, each killed at a different write, reached the same state as a run without\
  \ a kill"
- "560 random histories with 581 killed JVMs reached the expected state"
- "2241 runs, each with one injected fault, reached the same state as a run without\
  \ faults"
problems: []
