---
outcome: "PASSED"
commit: "cbc8a9ad"
inputs: "4d3963cfc6123bc2"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 672
figures:
- "the tenants of the stopped instance were taken over within 11.0 s; the tenants\
  \ of the killed instance were taken over within 9.0 s; 202 deleted or edited objects\
  \ were each repaired with exactly one write"
- "during 708 reconciles of unchanged tenants, the earlier version repeated 10 status\
  \ updates for newer tenants that it rejects, and the two versions made 0 other writes;\
  \ 107 deleted or edited objects were each repaired with exactly one write"
problems: []
