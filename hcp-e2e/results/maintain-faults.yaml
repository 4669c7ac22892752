---
outcome: "PASSED"
commit: "ad5fba06"
inputs: "unknown"
date: "2026-12-17"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "8 classes of faults converge, with 1.43 of the requests at most"
problems: []
