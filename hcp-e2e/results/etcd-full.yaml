---
outcome: "FAILED"
commit: "6325de0c"
inputs: "ac670af130f56bfb"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 259
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 124 objects, and the status\
  \ reported it; writes succeeded again 7 s after the objects were deleted and, when\
  \ it was full again, 35 s after the quota was raised to 128 MiB; for reads, 260\
  \ of 2328 requests failed on new connections and 0 of 2328 on long-lived ones"
problems:
- "Failed: `etcdIsFull`: Expecting empty but was: [\"NEW connection, second 63.6:\
  \ java.util.concurrent.TimeoutException\", \"NEW connection, second 63.7: java.util.concurrent.TimeoutException\"\
  , \"NEW connection, second 63.8: java..."
