---
outcome: "PASSED"
commit: "c075049e"
inputs: "b2430d7f5b8cf527"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 438
figures:
- "13 objects were repaired after an edit, and 13 after their deletion; 4 Secrets\
  \ with keys refuse edits, and block the tenant with a remedy when they are deleted"
problems: []
