---
outcome: "PASSED"
commit: "5ba98859"
inputs: "b998c19175e3352f"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 131
figures:
- "0 of 2922 requests failed on new connections and 0 of 974 on long-lived ones (3\
  \ declined and sent again)"
problems: []
