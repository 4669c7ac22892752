---
outcome: "FAILED"
commit: "ea3ea42f"
inputs: "fa9e87a052810afd"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 1178
figures:
- "a node is killed: 665 of 3710 requests failed on new connections and 155 of 1047\
  \ on long-lived ones, the last in second 99; replaced after 95 s"
- "5 minutes later, the replicas have 6 to 54 % of the long-lived clients"
- "a node is cut off: 1735 of 7060 requests failed on new connections and 269 of 1191\
  \ on long-lived ones, the last in second 118; replaced after 110 s"
- "with `goaway-chance` 0.01, long-lived clients are balanced 132 s later"
- "an API server hangs: 187 of 6505 requests failed on new connections and 119 of\
  \ 1084 on long-lived ones, the last in second 77; replaced after 100 s"
- "a node is drained: 0 of 3811 requests failed on new connections and 0 of 636 on\
  \ long-lived ones (2 declined and sent again)"
- "library gone: serves again after 49 s, whole after 81 s"
problems:
- "Failed: `nodeKilled_isSurvived`: Multiple Failures (1 failure) -- failure 1 --\
  \ [a node is killed: last failure] Expecting actual: 1M39.246702264S to be less\
  \ than or equal to: 1M30S at PodsHaE2E.disturb(PodsHaE2E.java:335)"
- "Failed: `nodeCutOff_isSurvived`: Multiple Failures (1 failure) -- failure 1 --\
  \ [a node is cut off: last failure] Expecting actual: 1M58.384497162S to be less\
  \ than or equal to: 1M30S at PodsHaE2E.disturb(PodsHaE2E.java:335)"
- "`pods-ha.goal-failover-seconds` is 99.00, the goal is 10.0"
- "`pods-ha.goal-largest-to-smallest-share` is 9.70, the goal is 2.25"
- "`pods-ha.goal-failover-seconds` is 118.00, the goal is 10.0"
- "`pods-ha.goal-failover-seconds` is 77.00, the goal is 10.0"
