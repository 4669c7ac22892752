---
outcome: "MISSED_GOAL"
commit: "ed55dfbd"
inputs: "1401126a69990409"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 1262
figures:
- "a node is killed: 1349 of 6317 requests failed on new connections and 272 of 1053\
  \ on long-lived ones, the last in second 50; replaced after 95 s"
- "5 minutes later, the replicas have 8 to 60 % of the long-lived clients"
- "a node is cut off, with `goaway-chance` 0.01: 1186 of 6708 requests failed on new\
  \ connections and 187 of 1106 on long-lived ones (1 declined and sent again), the\
  \ last in second 67; replaced after 103 s"
- "long-lived clients are balanced 214 s later"
- "an API server hangs: 179 of 6747 requests failed on new connections and 118 of\
  \ 1125 on long-lived ones, the last in second 76; replaced after 104 s"
- "a node is drained: 0 of 3355 requests failed on new connections and 0 of 560 on\
  \ long-lived ones (3 declined and sent again)"
- "library gone: serves again after 57 s, whole after 90 s"
problems:
- "`pods-ha.goal-failover-seconds` is 50.00, the goal is 10.0"
- "`pods-ha.goal-largest-to-smallest-share` is 7.63, the goal is 2.25"
- "`pods-ha.goal-failover-seconds` is 48.00, the goal is 10.0"
- "`pods-ha.goal-failover-seconds` is 76.00, the goal is 10.0"
