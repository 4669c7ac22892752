---
outcome: "FAILED"
commit: "061f5a22"
inputs: "a8458a63cb759a7a"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 997
figures:
- "a node is killed: 1458 of 5742 requests failed on new connections and 208 of 957\
  \ on long-lived ones, the last in second 95; replaced after 87 s"
- "5 minutes later, the replicas have 5 to 53 % of the long-lived clients"
- "a node is cut off, with `goaway-chance` 0.01: 1367 of 5702 requests failed on new\
  \ connections and 263 of 951 on long-lived ones, the last in second 94; replaced\
  \ after 85 s"
- "long-lived clients are balanced 96 s later"
- "an API server hangs: 254 of 5305 requests failed on new connections and 96 of 885\
  \ on long-lived ones, the last in second 84; replaced after 80 s"
- "a node is drained: 5 of 3043 requests failed on new connections and 0 of 508 on\
  \ long-lived ones"
- "library gone: serves again after 52 s, whole after 83 s"
problems:
- "Failed: `nodeKilled_isSurvived`: [a node is killed: late failures] Expecting empty\
  \ but was: [\"NEW connection, second 91.2: java.io.IOException: connect: java.net.NoRouteToHostException:\
  \ No route to host\", \"NEW connection, second 91.4..."
- "Failed: `nodeKilled_isSurvived`: [largest share] Expecting actual: 0.5327231121281465\
  \ to be less than or equal to: 0.45 at PodsHaE2E.nodeKilled_isSurvived(PodsHaE2E.java:167)"
- "Failed: `nodeKilled_isSurvived`: [smallest share] Expecting actual: 0.05446224256292906\
  \ to be greater than or equal to: 0.2 at PodsHaE2E.nodeKilled_isSurvived(PodsHaE2E.java:171)"
- "Failed: `nodeCutOff_isSurvived`: [a node is cut off, with goaway-chance 0.01: late\
  \ failures] Expecting empty but was: [\"NEW connection, second 90.1: java.util.concurrent.TimeoutException\"\
  , \"NEW connection, second 90.1: java.util.conc..."
- "`pods-ha.goal-failover-seconds` is 95.00, the goal is 10.0"
- "`pods-ha.goal-failover-seconds` is 94.00, the goal is 10.0"
- "`pods-ha.goal-failover-seconds` is 84.00, the goal is 10.0"
