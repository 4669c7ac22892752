---
outcome: "FAILED"
commit: "170f9c44"
inputs: "2f50cbb6c651bb71"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 269
figures:
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems:
- "Failed: `figures_agreeWithKernelAndLoad`: [histogram bucket of the reported p99\
  \ latency] Expecting actual: 3 to be close to: 6 by less than 1 but difference was\
  \ 3. (a difference of exactly 1 being considered valid)"
