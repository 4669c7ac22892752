---
outcome: "PASSED"
commit: "298fb1b9"
inputs: "a385da97e3e5e43f"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 429
figures:
- "13 objects were repaired after an edit, and 13 after their deletion; 4 Secrets\
  \ with keys refuse edits, and block the tenant with a remedy when they are deleted"
problems: []
