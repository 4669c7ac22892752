---
outcome: "PASSED"
commit: "0afced10"
inputs: "e808539dfae90d90"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 824
figures:
- "624 reconciles of unchanged tenants by two library versions caused 0 writes; 108\
  \ deleted or edited objects were each repaired with exactly one write"
- "the tenants of the stopped instance were taken over within 10.9 s; the tenants\
  \ of the killed instance were taken over within 10.1 s; 197 deleted or edited objects\
  \ were each repaired with exactly one write"
problems: []
