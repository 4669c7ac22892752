---
outcome: "PASSED"
commit: "b11b371d"
inputs: "e4b50dab3b525700"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 289
figures:
- "20 tenants in 2 namespaces were ready at new addresses 108 s after one `recover`\
  \ command; their old kubeconfigs read all 500 acknowledged objects; a deleted tenant\
  \ was skipped; a second run changed nothing"
problems: []
