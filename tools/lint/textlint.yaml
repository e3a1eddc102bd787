# Wording to avoid in pages, comments and messages. tools/lint/prose.ts fails on any match.
plugins:
  '@textlint/markdown': true
  # Sources are read as plain text. The patterns are English phrases, so they match comments and strings.
  '@textlint/text':
    extensions: [.ts, .sh, .lua, .yaml]
rules:
  '@textlint-rule/pattern':
    patterns:
      - message: Start a docstring with a noun phrase or a verb. It must stand alone in a tooltip.
        pattern: /\/\*\* (Of|Whom|Whose|Whoever|Whereto|Likewise|The same|Absent|It|Its|They|Those|So|As|By|In it)\b/
      - message: Name the process, client or user that you mean.
        pattern: /\b(whoever|whom|nobody|somebody|anybody|everybody)\b/i
      - message: Write "if" or "when" for a condition.
        pattern: '/(?:[,;:.] |\bonly |\balso |@throws \w+ - )[Ww]here (it|there|they|one|none|no|a|an|the)\b/'
      - message: Name the timeout, interval or limit.
        pattern: /\bso (often|long|many|much)\b(?! (that|as))/i
      - message: Programs return, log, send and report. They do not say or tell.
        pattern: /\b(is|are|was|were|be|being) told\b|\btells? of\b|\btold of\b|\bis said\b/i
      - message: Write "instead of", "unsuccessfully", "again" or "unavailable".
        pattern: /\bin (the )?place of\b|\bin vain\b|\banew\b|\bnot to be had\b/i
      - message: Use the terms of replication, such as full sync, in sync, epoch and switchover.
        pattern: /\b(full cop(y|ies)|in step|reign)\b|(?<![-/])\bhand-overs?\b(?![-/]|\.\w)/i
      - message: Use the terms of migration, such as source, target, cutover, roll back and route.
        pattern: /\b(old side|new side|the way back|leads? to the (master|topology|replicas?)|led to)\b/i
      - message: Use the standard term, such as timeout, upload, disconnect, resume, stall, CPU or preflight check.
        pattern: /\b(time limits?|carr(y|ies|ied) off|sent away|put aside|go(es)? on|processors?|speaks against|stands? still)\b/i
