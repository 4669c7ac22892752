---
outcome: "PASSED"
commit: "6617aa6e"
inputs: "75d4efa892960fdc"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 75
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
