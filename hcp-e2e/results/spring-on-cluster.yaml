---
outcome: "FAILED"
commit: "1068b8d8"
inputs: "50e1200f58ae5265"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 187
figures: []
problems:
- "Failed: `page_withoutAccessToSecrets_managesATenant`: this scenario needs chromium\
  \ on PATH"
