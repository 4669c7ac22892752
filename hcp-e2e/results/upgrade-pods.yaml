---
outcome: "PASSED"
commit: "2d1ec183"
inputs: "99498c7b50a6c57a"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 154
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
