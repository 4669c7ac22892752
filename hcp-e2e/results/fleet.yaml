---
outcome: "FAILED"
commit: "d0beb653"
inputs: "86492b5854b7ce9c"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 207
figures:
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems:
- "Failed: `figures_agreeWithKernelAndLoad`: [histogram bucket of the reported p99\
  \ latency] Expecting actual: 7 to be close to: 9 by less than 1 but difference was\
  \ 2. (a difference of exactly 1 being considered valid)"
