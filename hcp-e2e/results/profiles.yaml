---
outcome: "MISSED_GOAL"
commit: "1366d396"
inputs: "4f1d61c95d9bbb98"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 722
figures:
- "idle: kubeadm 48 mCPU and 271 MiB, compact 30 mCPU and 185 MiB, standard 49 mCPU\
  \ and 266 MiB, large 50 mCPU and 416 MiB"
- "mixed: kubeadm took 15.5 to 18.4 s and 20.3 to 24.0 s of CPU, and its clients 6.0\
  \ s; compact has 0.78 times its throughput with 1.36 times its CPU, standard has\
  \ 0.96 times its throughput with 1.05 times its CPU, large has 1.00 times its throughput\
  \ with 0.95 times its CPU"
- "watched: kubeadm took 5.5 to 6.9 s and 7.3 to 9.4 s of CPU, and its clients 2.5\
  \ s; compact has 0.77 times its throughput with 1.38 times its CPU, standard has\
  \ 0.94 times its throughput with 1.09 times its CPU, large has 1.05 times its throughput\
  \ with 0.94 times its CPU"
- "pods that became unready under load: none"
- "in a rollout, of 60 quiet watches 42 listed again with compact, and 43 with standard"
problems:
- "`profiles.goal-large-time-ratio` is 1.00, the goal is 0.869"
- "`profiles.goal-large-time-ratio` is 0.95, the goal is 0.869"
