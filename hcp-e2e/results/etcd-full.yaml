---
outcome: "PASSED"
commit: "c160682a"
inputs: "unknown"
date: "2026-12-20"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "3 members of 64 MiB were full after 121 objects, and told; they took writes again 34 s after these were deleted; full once more, 43 s after 128 MiB were applied; 0 of 2172 reads failed"
problems: []
