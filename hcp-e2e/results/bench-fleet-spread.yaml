---
outcome: "MISSED_GOAL"
commit: "ad9e0282"
inputs: "aeb6528d1a27c418"
date: "2027-01-03"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 3108
figures:
- "applying and deleting 100 tenants took 1.11 times as long as a plain client that\
  \ sends the same requests, and 1.47 times as long as one that sends the fewest;\
  \ with 1000 tenants, each took 1.02 times as long as in the small fleet (plain client:\
  \ 1.10), with 1.00 times the requests and 0.99 times the heap"
- "applying alone took 1.20 times as long as with the plain client"
- "deleting alone took 1.06 times as long as with the plain client"
problems:
- "`bench-fleet-spread.goal-ratio-to-fewest-requests` is 1.47, the goal is 1.25"
