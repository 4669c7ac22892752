---
outcome: "PASSED"
commit: "100fc7ea"
inputs: "c6cf4fdca0ecedcf"
date: "2027-01-05"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 1209
figures:
- "the defect \"certificates issued by a wrong clock\" was found by random history\
  \ 18, which shrank to length 2"
- "the defect \"no last snapshot after a deletion in the foreground\" was found by\
  \ random history 386, which shrank to length 1"
- "the defect \"a restore from a backup runs again\" was found by random history 268,\
  \ which shrank to length 15"
- "the defect \"KMS is taken for no encryption\" was found by random history 6, which\
  \ shrank to length 2"
- "the defect \"an older custom resource replaces the keys\" was found by random history\
  \ 2, which shrank to length 4"
- "the defect \"older rotated keys are believed\" was found by random history 2, which\
  \ shrank to length 10"
problems: []
