---
outcome: "PASSED"
commit: "78e9179b"
inputs: "855329a32b4a4f6a"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 80
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
