---
outcome: "PASSED"
commit: "d643e66a"
inputs: "b38623c5b83ed504"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 360
figures:
- "all 20,015 writes were visible in the next list through another replica, at 68\
  \ writes/s; the slowest list took 3464 ms; 236 calls were retried; the database\
  \ crashed twice during the run"
problems: []
