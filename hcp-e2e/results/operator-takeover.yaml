---
outcome: "FAILED"
commit: "e80a1f68"
inputs: "18a3449a8903b601"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 990
figures: []
problems:
- "Failed: `operator_tenantsOfTheFirstVersion_keepTheirPods`: Expecting all elements\
  \ of: [\"rolebindings/hcp-operator\", \"secrets/full-ca\", \"secrets/plain-ca\"\
  , \"selfsubjectaccessreviews/null\"] to match given predicate but this element did\
  \ not: \"selfsubjectaccessre..."
