---
outcome: "FAILED"
commit: "990d79ed"
inputs: "4b426a25d91dfab4"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 259
figures:
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems:
- "Failed: `figures_agreeWithKernelAndLoad`: [histogram bucket of the reported p99\
  \ latency] Expecting actual: 6 to be close to: 9 by less than 1 but difference was\
  \ 3. (a difference of exactly 1 being considered valid)"
