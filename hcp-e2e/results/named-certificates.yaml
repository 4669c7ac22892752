---
outcome: "PASSED"
commit: "855bc384"
inputs: "57a09fc54fb77471"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 96
figures:
- "the certificate was served only for its host name, and its replacement was served\
  \ after the Secret changed"
problems: []
