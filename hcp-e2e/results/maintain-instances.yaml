---
outcome: "PASSED"
commit: "b26ef0e7"
inputs: "b04ff1d73f1487fa"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 628
figures:
- "the tenants of the stopped instance were taken over within 10.0 s; the tenants\
  \ of the killed instance were taken over within 8.8 s; 196 deleted or edited objects\
  \ were each repaired with exactly one write"
- "during 1008 reconciles of unchanged tenants, the earlier version repeated 12 status\
  \ updates for newer tenants that it rejects, and the two versions made 0 other writes;\
  \ 106 deleted or edited objects were each repaired with exactly one write"
problems: []
