---
outcome: "PASSED"
commit: "de9bf1dc"
inputs: "811642b5fbeb7609"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 843
figures:
- "the tenants of the stopped instance were taken over within 9.8 s; the tenants of\
  \ the killed instance were taken over within 13.9 s; 197 deleted or edited objects\
  \ were each repaired with exactly one write"
- "during 540 reconciles of unchanged tenants, the earlier version repeated 5 status\
  \ updates for newer tenants that it rejects, and the two versions made 0 other writes;\
  \ 110 deleted or edited objects were each repaired with exactly one write"
problems: []
