---
outcome: "FAILED"
commit: "7bbbfee3"
inputs: "0c8db4e404b0a08c"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 76
figures: []
problems:
- "Failed: `everyStepClass`: expected: 14L but was: 13L"
