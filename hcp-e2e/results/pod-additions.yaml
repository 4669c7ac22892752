---
outcome: "PASSED"
commit: "7d34f84e"
inputs: "53a24c17714b9cd4"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 52
figures:
- "the API server ran on the chosen node and read a file from an init container; a\
  \ node joined with `maxPods` 77; the plan showed no drift; removing the additions\
  \ from the spec removed them from the Deployment"
problems: []
