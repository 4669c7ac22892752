---
outcome: "PASSED"
commit: "35e8f309"
inputs: "c077d6742d576ce5"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 78
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
