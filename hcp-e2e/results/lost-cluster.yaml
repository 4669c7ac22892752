---
outcome: "PASSED"
commit: "c582f91b"
inputs: "f7e76dba63b2ff00"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 534
figures:
- "20 tenants in 2 namespaces were ready at new addresses 186 s after one `recover`\
  \ command; their old kubeconfigs read all 500 acknowledged objects; a deleted tenant\
  \ was skipped; a second run changed nothing"
problems: []
