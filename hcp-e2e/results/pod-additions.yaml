---
outcome: "PASSED"
commit: "19347e55"
inputs: "b361223581316774"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 63
figures:
- "the API server ran on the chosen node and read a file from an init container; a\
  \ node joined with `maxPods` 77; the plan showed no drift; removing the additions\
  \ from the spec removed them from the Deployment"
problems: []
