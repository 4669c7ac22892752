---
outcome: "PASSED"
commit: "679d7582"
inputs: "ada19cde9134d7c5"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 311
figures:
- "13 objects were repaired after an edit, and 13 after their deletion; 4 Secrets\
  \ with keys refuse edits, and block the tenant with a remedy when they are deleted"
problems: []
