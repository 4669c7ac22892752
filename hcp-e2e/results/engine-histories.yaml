---
outcome: "PASSED"
commit: "60d03947"
inputs: "aa037540c419370c"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 103
figures:
- "1767 runs, each killed at a different write, reached the same state as a run without\
  \ a kill"
- "560 random histories with 557 killed JVMs reached the expected state"
- "2221 runs, each with one injected fault, reached the same state as a run without\
  \ faults"
problems: []
