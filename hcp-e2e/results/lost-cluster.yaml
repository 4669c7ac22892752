---
outcome: "PASSED"
commit: "ba037045"
inputs: "985d072876d1bdf7"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 456
figures:
- "20 tenants in 2 namespaces were ready at new addresses 146 s after one `recover`\
  \ command; their old kubeconfigs read all 500 acknowledged objects; a deleted tenant\
  \ was skipped; a second run changed nothing"
problems: []
