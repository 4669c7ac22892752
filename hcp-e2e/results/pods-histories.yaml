---
outcome: "PASSED"
commit: "0754a6f0"
inputs: "3cce9b05fb528928"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 174
figures:
- "finishing and rolling back a rotation were both checked after a kill at each of\
  \ 136 writes"
- "196 runs, each with a delayed response to a different write, reached the same state\
  \ as a run without delays"
- "309 runs, each killed at a different write, reached the same state as a run without\
  \ a kill"
- "85 upgrades, each killed at one write, were finished or rolled back"
problems: []
