---
outcome: "PASSED"
commit: "72a362d8"
inputs: "4d2d3eabf05e1e05"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 963
figures:
- "standalone PostgreSQL 15: during the credential changes, 0 of 5286 requests failed\
  \ on new connections and 0 of 1058 on long-lived ones (3 declined and sent again);\
  \ during the failover, 34 of 1026 requests failed on new connections and 9 of 205\
  \ on long-lived ones, and clients waited at most 1 s"
- "standalone PostgreSQL 18: during the credential changes, 0 of 4087 requests failed\
  \ on new connections and 0 of 818 on long-lived ones (1 declined and sent again);\
  \ during the failover, 39 of 1044 requests failed on new connections and 6 of 209\
  \ on long-lived ones, and clients waited at most 1 s"
- "CloudNativePG with PostgreSQL 15: during the credential changes, 0 of 4526 requests\
  \ failed on new connections and 0 of 906 on long-lived ones (4 declined and sent\
  \ again); during the failover, 1213 of 2382 requests failed on new connections and\
  \ 175 of 476 on long-lived ones, and clients waited at most 29 s"
- "CloudNativePG with PostgreSQL 18: during the credential changes, 0 of 6354 requests\
  \ failed on new connections and 0 of 1271 on long-lived ones (4 declined and sent\
  \ again); during the failover, 1014 of 2221 requests failed on new connections and\
  \ 139 of 444 on long-lived ones, and clients waited at most 23 s"
problems: []
