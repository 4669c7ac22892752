---
outcome: "PASSED"
commit: "6bda60d5"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "tenant ready after 10 s (Maven), 13 s (Quarkus), 10 s (Gradle), 17 s (Spring Boot, killed and started again)"
problems: []
