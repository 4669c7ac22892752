---
outcome: "PASSED"
commit: "8d0f1ee7"
inputs: "da6c649b9c8a0b73"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 58
figures:
- "the API server ran on the chosen node and read a file from an init container; a\
  \ node joined with `maxPods` 77; the plan showed no drift; removing the additions\
  \ from the spec removed them from the Deployment"
problems: []
