---
outcome: "PASSED"
commit: "1187d529"
inputs: "18d6fda84dbffe26"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 76
figures:
- "the API server ran on the chosen node and read a file from an init container; a\
  \ node joined with `maxPods` 77; the plan showed no drift; removing the additions\
  \ from the spec removed them from the Deployment"
problems: []
