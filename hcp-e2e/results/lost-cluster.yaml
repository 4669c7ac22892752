---
outcome: "PASSED"
commit: "857bc957"
inputs: "85cc7058f2426318"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 1385
figures:
- "20 tenants in 2 namespaces were ready at new addresses 401 s after one `recover`\
  \ command; their old kubeconfigs read all 500 acknowledged objects; a deleted tenant\
  \ was skipped; a second run changed nothing"
problems: []
