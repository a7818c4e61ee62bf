- fault: "api → pay: POST /charges: late-reply"
  failed: "suite: test_a failed: [#]: want # charge, got #"
  reason: not yet fixed
