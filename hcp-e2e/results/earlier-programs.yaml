---
outcome: "PASSED"
commit: "a54abca3"
inputs: "593e3f9735e283f0"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 616
figures:
- "12 example programs and documentation snippets ran unchanged"
problems: []
