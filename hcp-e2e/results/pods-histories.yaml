---
outcome: "PASSED"
commit: "df2b6515"
inputs: "9a354c45d4a43bc4"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 111
figures:
- "finishing and rolling back a rotation were both checked after a kill at each of\
  \ 136 writes"
- "196 runs, each with a delayed response to a different write, reached the same state\
  \ as a run without delays"
- "309 runs, each killed at a different write, reached the same state as a run without\
  \ a kill"
- "85 upgrades, each killed at one write, were finished or rolled back"
problems: []
