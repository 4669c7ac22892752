---
outcome: "PASSED"
commit: "376ec8c9"
inputs: "9a366259067d4c4b"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 139
figures:
- "1767 runs, each killed at a different write, reached the same state as a run without\
  \ a kill"
- "560 random histories with 565 killed JVMs reached the expected state"
- "2217 runs, each with one injected fault, reached the same state as a run without\
  \ faults"
problems: []
