---
outcome: "PASSED"
commit: "e942df0f"
inputs: "b859e2930c623cf5"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 478
figures:
- "after 8 kills the move finished, with all 1190 acknowledged writes"
problems: []
