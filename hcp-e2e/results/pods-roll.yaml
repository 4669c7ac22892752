---
outcome: "FAILED"
commit: "5a8de80c"
inputs: "b39d35a22f7f8ebf"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 735
figures:
- "2 replicas, during a flag change and an upgrade to 1.37.2: 1 of 13311 requests\
  \ failed on new connections and 0 of 2219 on long-lived ones (4 declined and sent\
  \ again)"
- "3 replicas, during a flag change and an upgrade to 1.37.2: 0 of 19329 requests\
  \ failed on new connections and 0 of 3222 on long-lived ones (10 declined and sent\
  \ again)"
- "while scaling from 1 replica to 3 and back: 0 of 2896 requests failed on new connections\
  \ and 0 of 483 on long-lived ones"
problems:
- "Failed: `[1] replicas=2`: Expecting empty but was: [\"NEW connection, second 213.7:\
  \ java.io.IOException: status 500: {\"kind\":\"Status\",\"apiVersion\":\"v1\",\"\
  metadata\":{},\"status\":\"Failure\",\"message\":\"etcdserver: request timed out\"\
  ,..."
