---
outcome: "PASSED"
commit: "d5ea3ff8"
inputs: "51a4d65909cd0784"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 47
figures:
- "the API server ran on the chosen node and read a file from an init container; a\
  \ node joined with `maxPods` 77; the plan showed no drift; removing the additions\
  \ from the spec removed them from the Deployment"
problems: []
