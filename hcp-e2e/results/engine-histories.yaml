---
outcome: "PASSED"
commit: "485a0cbd"
inputs: "cbd5f994a811db89"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 67
figures:
- "1767 runs, each killed at a different write, reached the same state as a run without\
  \ a kill"
- "560 random histories with 573 killed JVMs reached the expected state"
- "2207 runs, each with one injected fault, reached the same state as a run without\
  \ faults"
problems: []
