---
outcome: "PASSED"
commit: "0e84359a"
inputs: "17d818691d077113"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 49
figures:
- "the API server ran on the chosen node and read a file from an init container; a\
  \ node joined with `maxPods` 77; the plan showed no drift; removing the additions\
  \ from the spec removed them from the Deployment"
problems: []
