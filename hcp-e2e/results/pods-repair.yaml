---
outcome: "PASSED"
commit: "d9124e1a"
inputs: "f35d4460c881029f"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 326
figures:
- "13 objects were repaired after an edit, and 13 after their deletion; 4 Secrets\
  \ with keys refuse edits, and block the tenant with a remedy when they are deleted"
problems: []
