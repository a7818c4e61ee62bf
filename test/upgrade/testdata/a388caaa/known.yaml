# To accept a finding for now, add its entry to a file that you name with --known-findings:
- fault: "api → pay: POST /charges: lose-reply"
  failed: "finally_charged_once: # was charged twice"
  reason: not yet fixed
