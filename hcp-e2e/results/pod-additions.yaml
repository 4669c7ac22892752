---
outcome: "PASSED"
commit: "855bc384"
inputs: "f55561a104e39dc8"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 57
figures:
- "the API server ran on the chosen node and read a file from an init container; a\
  \ node joined with `maxPods` 77; the plan showed no drift; removing the additions\
  \ from the spec removed them from the Deployment"
problems: []
