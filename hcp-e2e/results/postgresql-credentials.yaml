---
outcome: "PASSED"
commit: "3a14969a"
inputs: "d1618945eda52f39"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 988
figures:
- "standalone PostgreSQL 15: during the credential changes, 0 of 3953 requests failed\
  \ on new connections and 0 of 791 on long-lived ones (3 declined and sent again);\
  \ during the failover, 25 of 1023 requests failed on new connections and 5 of 205\
  \ on long-lived ones, and clients waited at most 0 s"
- "standalone PostgreSQL 18: during the credential changes, 0 of 3526 requests failed\
  \ on new connections and 0 of 706 on long-lived ones (1 declined and sent again);\
  \ during the failover, 21 of 1019 requests failed on new connections and 4 of 203\
  \ on long-lived ones, and clients waited at most 0 s"
- "CloudNativePG with PostgreSQL 15: during the credential changes, 0 of 3674 requests\
  \ failed on new connections and 0 of 735 on long-lived ones (2 declined and sent\
  \ again); during the failover, 760 of 1978 requests failed on new connections and\
  \ 120 of 396 on long-lived ones, and clients waited at most 20 s"
- "CloudNativePG with PostgreSQL 18: during the credential changes, 0 of 3677 requests\
  \ failed on new connections and 0 of 736 on long-lived ones (3 declined and sent\
  \ again); during the failover, 772 of 1965 requests failed on new connections and\
  \ 120 of 393 on long-lived ones, and clients waited at most 20 s"
problems: []
