---
outcome: "PASSED"
commit: "ff0b5ec8"
inputs: "unknown"
date: "2026-12-20"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "3 members of 64 MiB were full after 125 objects of one of two tenants; 95 s after these were deleted the other one's are taken again"
problems: []
