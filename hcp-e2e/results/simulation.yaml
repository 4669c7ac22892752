---
outcome: "PASSED"
commit: "14085c6f"
inputs: "858562ab82ba6cdd"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 3601
figures:
- "6954 random histories ran in 60 minutes, and violated 0 invariants"
problems: []
