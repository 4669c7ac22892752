---
outcome: "PASSED"
commit: "5a734872"
inputs: "c43398c3eac5b6ce"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 551
figures:
- "20 tenants in 2 namespaces were ready at new addresses 184 s after one `recover`\
  \ command; their old kubeconfigs read all 500 acknowledged objects; a deleted tenant\
  \ was skipped; a second run changed nothing"
problems: []
