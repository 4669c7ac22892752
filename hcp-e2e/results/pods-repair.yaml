---
outcome: "PASSED"
commit: "ceb9bedd"
inputs: "f0a48cbe362f826e"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 335
figures:
- "13 objects were repaired after an edit, and 13 after their deletion; 4 Secrets\
  \ with keys refuse edits, and block the tenant with a remedy when they are deleted"
problems: []
