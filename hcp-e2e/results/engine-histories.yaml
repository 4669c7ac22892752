---
outcome: "PASSED"
commit: "31ac2533"
inputs: "88b3c3f357cb1bfb"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 95
figures:
- "1767 runs, each killed at a different write, reached the same state as a run without\
  \ a kill"
- "560 random histories with 559 killed JVMs reached the expected state"
- "2203 runs, each with one injected fault, reached the same state as a run without\
  \ faults"
problems: []
