---
outcome: "PASSED"
commit: "0301fc64"
inputs: "be8733ce5d7136f2"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 363
figures:
- "20 tenants in 2 namespaces were ready at new addresses 133 s after one `recover`\
  \ command; their old kubeconfigs read all 500 acknowledged objects; a deleted tenant\
  \ was skipped; a second run changed nothing"
problems: []
