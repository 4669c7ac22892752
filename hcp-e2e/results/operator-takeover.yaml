---
outcome: "FAILED"
commit: "32eaaaaa"
inputs: "0e7855ddfea0b045"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 512
figures: []
problems:
- "Failed: `operator_tenantsOfTheFirstVersion_keepTheirPods`: Expecting all elements\
  \ of: [\"rolebindings/hcp-operator\", \"secrets/full-ca\", \"secrets/plain-ca\"\
  ] to match given predicate but these elements did not: [\"secrets/full-ca\", \"\
  secrets/plain-ca\"]"
