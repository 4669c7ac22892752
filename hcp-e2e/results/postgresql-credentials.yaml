---
outcome: "PASSED"
commit: "f157f0ed"
inputs: "40b1393ad829b5eb"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 1027
figures:
- "standalone PostgreSQL 15: during the credential changes, 0 of 5656 requests failed\
  \ on new connections and 0 of 1129 on long-lived ones (1 declined and sent again);\
  \ during the failover, 57 of 1079 requests failed on new connections and 4 of 218\
  \ on long-lived ones, and clients waited at most 2 s"
- "standalone PostgreSQL 18: during the credential changes, 0 of 5768 requests failed\
  \ on new connections and 0 of 1154 on long-lived ones (1 declined and sent again);\
  \ during the failover, 35 of 1037 requests failed on new connections and 13 of 207\
  \ on long-lived ones, and clients waited at most 1 s"
- "CloudNativePG with PostgreSQL 15: during the credential changes, 0 of 7236 requests\
  \ failed on new connections and 0 of 1448 on long-lived ones (2 declined and sent\
  \ again); during the failover, 1301 of 2707 requests failed on new connections and\
  \ 197 of 541 on long-lived ones, and clients waited at most 24 s"
- "CloudNativePG with PostgreSQL 18: during the credential changes, 0 of 5379 requests\
  \ failed on new connections and 0 of 1076 on long-lived ones (2 declined and sent\
  \ again); during the failover, 904 of 2075 requests failed on new connections and\
  \ 128 of 415 on long-lived ones, and clients waited at most 22 s"
problems: []
