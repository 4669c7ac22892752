---
outcome: "FAILED"
commit: "75ea99e1"
inputs: "93791e0ba332240b"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 1336
figures:
- "a node is killed: 1108 of 5969 requests failed on new connections and 262 of 1533\
  \ on long-lived ones (2 declined and sent again), the last in second 150; replaced\
  \ after 144 s"
- "5 minutes later, the replicas have 11 to 46 % of the long-lived clients"
- "a node is cut off, with `goaway-chance` 0.01: 1987 of 8677 requests failed on new\
  \ connections and 435 of 1445 on long-lived ones (7 declined and sent again), the\
  \ last in second 143; replaced after 135 s"
- "long-lived clients are balanced 134 s later"
- "an API server hangs: 217 of 6810 requests failed on new connections and 166 of\
  \ 1136 on long-lived ones, the last in second 49; replaced after 105 s"
- "a node is drained: 0 of 5135 requests failed on new connections and 0 of 856 on\
  \ long-lived ones"
- "library gone: serves again after 50 s, whole after 80 s"
problems:
- "Failed: `nodeKilled_isSurvived`: Multiple Failures (4 failures) -- failure 1 --\
  \ [a node is killed: seconds until the replica was replaced] Expecting actual: 143.612804952\
  \ to be less than or equal to: 120.0 at PodsHaE2E.disturb(PodsHa..."
- "Failed: `nodeCutOff_isSurvived`: Multiple Failures (2 failures) -- failure 1 --\
  \ [a node is cut off, with goaway-chance 0.01: seconds until the replica was replaced]\
  \ Expecting actual: 135.120780478 to be less than or equal to: 120.0 a..."
- "`pods-ha.goal-failover-seconds` is 150.00, the goal is 10.0"
- "`pods-ha.goal-failover-seconds` is 143.00, the goal is 10.0"
- "`pods-ha.goal-failover-seconds` is 49.00, the goal is 10.0"
