---
outcome: "PASSED"
commit: "648dac93"
inputs: "b00aa2d4322ceda7"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 39
figures:
- "one tenant was upgraded from 1.34.4 to 1.37.2 and kept its CA and Secrets"
problems: []
