---
outcome: "PASSED"
commit: "a28869d3"
inputs: "b80e5af77467f5ab"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 144
figures:
- "0 of 2927 requests failed on new connections and 0 of 976 on long-lived ones (3\
  \ declined and sent again)"
problems: []
