---
outcome: "PASSED"
commit: "ceb9bedd"
inputs: "44e93df97c69a30d"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 94
figures:
- "the API server ran on the chosen node and read a file from an init container; a\
  \ node joined with `maxPods` 77; the plan showed no drift; removing the additions\
  \ from the spec removed them from the Deployment"
problems: []
