---
outcome: "PASSED"
commit: "b54faaeb"
inputs: "unknown"
date: "2026-12-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "takeover of the one that was stopped within 10.9 s, takeover of the one that was killed within 8.6 s, 196 drifts mended once each; 2976 looks of two versions, 0 writes"
problems: []
