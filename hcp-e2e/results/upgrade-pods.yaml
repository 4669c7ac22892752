---
outcome: "PASSED"
commit: "648dac93"
inputs: "1fc519887d7ff29d"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 203
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
