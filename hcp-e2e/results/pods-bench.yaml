---
outcome: "FAILED"
commit: "1d424982"
inputs: "be839cb237ec1caf"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 639
figures:
- "creating a tenant took 1.16 times as long as applying its manifests at once, with\
  \ at most 1.67 requests per object"
problems:
- "Failed: `create_comparedWithApplyingItsManifestsAtOnce`: [ratio of medians] Expecting\
  \ actual: 1.160805743490252 to be less than or equal to: 1.15"
- "`pods-bench.goal-requests-per-object` is 1.67, the goal is 1.5"
