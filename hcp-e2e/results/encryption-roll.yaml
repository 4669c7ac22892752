---
outcome: "FAILED"
commit: "e218aae1"
inputs: "63a71fcef1c7994a"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 118
figures:
- "0 of 2354 requests failed on new connections and 10 of 785 on long-lived ones"
problems:
- "Failed: `encryption_changedUnderLoad_losesNothing`: Expecting empty but was: [\"\
  LONG_LIVED connection, second 25.0: java.io.IOException: status 500: {\"kind\":\"\
  Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Failure\",\"message\"\
  :\"Internal error occurred: ..."
