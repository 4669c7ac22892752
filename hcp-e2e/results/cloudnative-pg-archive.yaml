---
outcome: "PASSED"
commit: "eec4d7f0"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "cnpg_collector_up 1, no collection error; a dead archive is in the DataStore's status 14 s after ContinuousArchiving turned false; built-in archive, then the plugin, an upgrade that failed and was taken back, then PostgreSQL 15 to 18: the tenant went back to a moment after the upgrade and to one before all changes, and was deleted"
problems: []
