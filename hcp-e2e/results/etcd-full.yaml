---
outcome: "FAILED"
commit: "dd15d26e"
inputs: "b1f64f80aa128155"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 209
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 121 objects, and the status\
  \ reported it; writes succeeded again 6 s after the objects were deleted and, when\
  \ it was full again, 31 s after the quota was raised to 128 MiB; for reads, 47 of\
  \ 1849 requests failed on new connections and 0 of 1850 on long-lived ones"
problems:
- "Failed: `etcdIsFull`: Expecting empty but was: [\"NEW connection, second 104.9:\
  \ java.util.concurrent.TimeoutException\", \"NEW connection, second 105.0: java.util.concurrent.TimeoutException\"\
  , \"NEW connection, second 105.1: j..."
