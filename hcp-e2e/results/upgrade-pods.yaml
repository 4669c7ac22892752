---
outcome: "PASSED"
commit: "911661ff"
inputs: "654d1ecdf5a99f9b"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 93
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
