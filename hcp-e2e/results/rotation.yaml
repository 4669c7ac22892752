---
outcome: "FAILED"
commit: "409b84af"
inputs: "2bd3d038a3f2751e"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1702
figures:
- "0 of 15996 requests failed on new connections and 1 of 84777 on long-lived ones\
  \ (41 declined and sent again); of 2067 `exec` calls, 10 failed during kubelet restarts\
  \ and 0 at other times"
- "no node had to rejoin and no workload pod restarted; 3 of 3 replicas rejected the\
  \ old certificates and tokens"
problems:
- "Failed: `everything_rotatedTwiceUnderLoad_losesNoRequest`: [failed execs during\
  \ kubelet restarts] Expecting actual: 10 to be less than or equal to: 4 at RotationE2E.everything_rotatedTwiceUnderLoad_losesNoRequest(RotationE2E.java:92)"
- "Failed: `everything_rotatedTwiceUnderLoad_losesNoRequest`: Expecting empty but\
  \ was: [\"LONG_LIVED connection, second 77.7: java.io.IOException: status 500: {\"\
  kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Failure\",\"\
  message\":\"rpc error: code = Unknown..."
