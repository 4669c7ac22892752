---
outcome: "PASSED"
commit: "03d14065"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "shown for its name alone, also after it was renewed"
problems: []
