---
outcome: "PASSED"
commit: "8f54bc5f"
inputs: "unknown"
date: "2026-12-18"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "22 kills, each next JVM went on; 3003 keys of neighbours are what they were after both deletions"
problems: []
