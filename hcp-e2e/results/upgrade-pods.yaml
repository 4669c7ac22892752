---
outcome: "PASSED"
commit: "c40d4d85"
inputs: "6dad0fd59bd9a7fe"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 162
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
