---
outcome: "FAILED"
commit: "29bed093"
inputs: "4d2d3eabf05e1e05"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1338
figures:
- "standalone PostgreSQL 15: during the credential changes, 0 of 5119 requests failed\
  \ on new connections and 0 of 1022 on long-lived ones (2 declined and sent again);\
  \ during the failover, 75 of 1095 requests failed on new connections and 17 of 221\
  \ on long-lived ones, and clients waited at most 3 s"
- "standalone PostgreSQL 18: during the credential changes, 0 of 5437 requests failed\
  \ on new connections and 0 of 1088 on long-lived ones (1 declined and sent again);\
  \ during the failover, 44 of 1047 requests failed on new connections and 9 of 209\
  \ on long-lived ones, and clients waited at most 1 s"
- "CloudNativePG with PostgreSQL 18: during the credential changes, 0 of 3968 requests\
  \ failed on new connections and 0 of 794 on long-lived ones (3 declined and sent\
  \ again); during the failover, 913 of 2086 requests failed on new connections and\
  \ 136 of 417 on long-lived ones, and clients waited at most 23 s"
problems:
- "Failed: `[1] major=15`: Expecting empty but was: [\"NEW connection, second 21.8:\
  \ java.util.concurrent.TimeoutException\", \"NEW connection, second 52.8: java.io.IOException:\
  \ status 500: {\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metad..."
