---
outcome: "PASSED"
commit: "3766d5ab"
inputs: "b391de6252647c97"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 669
figures:
- "the tenants of the stopped instance were taken over within 10.8 s; the tenants\
  \ of the killed instance were taken over within 11.6 s; 193 deleted or edited objects\
  \ were each repaired with exactly one write"
- "during 576 reconciles of unchanged tenants, the earlier version repeated 10 status\
  \ updates for newer tenants that it rejects, and the two versions made 0 other writes;\
  \ 106 deleted or edited objects were each repaired with exactly one write"
problems: []
