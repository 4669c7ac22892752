---
outcome: "MISSED_GOAL"
commit: "b06665de"
inputs: "72d75f28e7190b52"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 803
figures:
- "idle: kubeadm 57 mCPU and 272 MiB, compact 36 mCPU and 187 MiB, standard 57 mCPU\
  \ and 258 MiB, large 57 mCPU and 401 MiB"
- "mixed: kubeadm took 17.4 to 22.8 s and 22.4 to 29.4 s of CPU, and its clients 6.8\
  \ s; compact has 0.77 times its throughput with 1.37 times its CPU, standard has\
  \ 0.95 times its throughput with 1.05 times its CPU, large has 1.07 times its throughput\
  \ with 0.89 times its CPU"
- "watched: kubeadm took 8.0 to 10.8 s and 9.7 to 13.9 s of CPU, and its clients 3.3\
  \ s; compact has 0.82 times its throughput with 1.26 times its CPU, standard has\
  \ 1.04 times its throughput with 0.91 times its CPU, large has 1.02 times its throughput\
  \ with 0.90 times its CPU"
- "pods that became unready under load: none"
- "in a rollout, of 60 quiet watches 56 listed again with compact, and 45 with standard"
problems:
- "`profiles.goal-large-time-ratio` is 0.93, the goal is 0.869"
- "`profiles.goal-large-time-ratio` is 0.98, the goal is 0.869"
