---
outcome: "PASSED"
commit: "afaa2d06"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "three members instead of one after 62 s; one lost: replaced in 34 s, no acknowledged write missing; all lost: 794 objects served again 45 s after one TenantOperation"
problems: []
