---
outcome: "PASSED"
commit: "c67270db"
inputs: "9f19909213b469d5"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 347
figures:
- "13 objects were repaired after an edit, and 13 after their deletion; 4 Secrets\
  \ with keys refuse edits, and block the tenant with a remedy when they are deleted"
problems: []
