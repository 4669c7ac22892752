---
outcome: "PASSED"
commit: "06296a0a"
inputs: "ab2f6e9f54b20136"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 238
figures:
- "1767 runs, each killed at a different write, reached the same state as a run without\
  \ a kill"
- "560 random histories with 546 killed JVMs reached the expected state"
- "2209 runs, each with one injected fault, reached the same state as a run without\
  \ faults"
problems: []
