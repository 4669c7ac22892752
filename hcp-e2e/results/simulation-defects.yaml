---
outcome: "PASSED"
commit: "64eb4d17"
inputs: "16b71046c5de13dd"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 1966
figures:
- "the defect \"certificates issued by a wrong clock\" was found by random history\
  \ 18, which shrank to length 2"
- "the defect \"no last snapshot after a deletion in the foreground\" was found by\
  \ random history 289, which shrank to length 2"
- "the defect \"a restore from a backup runs again\" was found by random history 290,\
  \ which shrank to length 4"
- "the defect \"KMS is taken for no encryption\" was found by random history 6, which\
  \ shrank to length 2"
- "the defect \"an older custom resource replaces the keys\" was found by random history\
  \ 67, which shrank to length 5"
- "the defect \"older rotated keys are believed\" was found by random history 274,\
  \ which shrank to length 3"
problems: []
