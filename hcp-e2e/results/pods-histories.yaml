---
outcome: "PASSED"
commit: "06296a0a"
inputs: "0e273a740ec2eeb5"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 292
figures:
- "finishing and rolling back a rotation were both checked after a kill at each of\
  \ 132 writes"
- "196 runs, each with a delayed response to a different write, reached the same state\
  \ as a run without delays"
- "309 runs, each killed at a different write, reached the same state as a run without\
  \ a kill"
- "85 upgrades, each killed at one write, were finished or rolled back"
problems: []
