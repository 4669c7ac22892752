---
outcome: "PASSED"
commit: "ceb9bedd"
inputs: "8a483ff296dfa599"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 525
figures:
- "12 example programs and documentation snippets ran unchanged"
problems: []
