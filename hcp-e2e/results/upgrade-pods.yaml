---
outcome: "PASSED"
commit: "67543850"
inputs: "f0b0a892209a19d2"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 227
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
