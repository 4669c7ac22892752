---
outcome: "PASSED"
commit: "64a4b277"
inputs: "d6258ddd3b436124"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 157
figures:
- "the API server ran on the chosen node and read a file from an init container; a\
  \ node joined with `maxPods` 77; the plan showed no drift; removing the additions\
  \ from the spec removed them from the Deployment"
problems: []
