---
outcome: "PASSED"
commit: "d0644f77"
inputs: "66450f23717ed37e"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 205
figures:
- "0 of 3763 requests failed on new connections and 0 of 1255 on long-lived ones (1\
  \ declined and sent again)"
problems: []
