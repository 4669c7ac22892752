---
outcome: "PASSED"
commit: "a23dd7f9"
inputs: "fa7e84f4af7a917d"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 120
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
