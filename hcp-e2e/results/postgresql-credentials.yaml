---
outcome: "PASSED"
commit: "3089e341"
inputs: "6061e967ca8b10f9"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 946
figures:
- "standalone PostgreSQL 15: during the credential changes, 0 of 4809 requests failed\
  \ on new connections and 0 of 962 on long-lived ones; during the failover, 35 of\
  \ 1043 requests failed on new connections and 10 of 209 on long-lived ones, and\
  \ clients waited at most 1 s"
- "standalone PostgreSQL 18: during the credential changes, 0 of 4768 requests failed\
  \ on new connections and 0 of 954 on long-lived ones (2 declined and sent again);\
  \ during the failover, 27 of 1026 requests failed on new connections and 5 of 205\
  \ on long-lived ones, and clients waited at most 1 s"
- "CloudNativePG with PostgreSQL 15: during the credential changes, 0 of 5360 requests\
  \ failed on new connections and 0 of 1073 on long-lived ones (3 declined and sent\
  \ again); during the failover, 1000 of 2154 requests failed on new connections and\
  \ 154 of 430 on long-lived ones, and clients waited at most 26 s"
- "CloudNativePG with PostgreSQL 18: during the credential changes, 0 of 5578 requests\
  \ failed on new connections and 0 of 1116 on long-lived ones (3 declined and sent\
  \ again); during the failover, 972 of 2116 requests failed on new connections and\
  \ 153 of 423 on long-lived ones, and clients waited at most 24 s"
problems: []
