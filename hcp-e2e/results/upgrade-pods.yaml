---
outcome: "PASSED"
commit: "7ac31909"
inputs: "94ba99cb3af58212"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 81
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
