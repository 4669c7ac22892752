---
outcome: "PASSED"
commit: "62b5c0e2"
inputs: "d4754af3e2d25bbf"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 3601
figures:
- "4057 random histories ran in 60 minutes, and violated 0 invariants"
problems: []
