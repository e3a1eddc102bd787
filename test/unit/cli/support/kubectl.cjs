#!/usr/bin/env node
// Stands in for kubectl: notes how it is called, and answers as the file ANSWERS says, by the first words of the call. An
// answer is { out, err, code, hang }; of several, the next one each time, and then the last one for ever.
const { createHash } = require('node:crypto');
const { appendFileSync, readFileSync, statSync } = require('node:fs');

const { ANSWERS, CALLS } = process.env;
const words = process.argv.slice(2);
const plain = words.filter(
  (word, i) => !/^--(namespace|context)$/.test(word) && !/^--(namespace|context)$/.test(words[i - 1]),
);
const stdin = plain.includes('-f') ? readFileSync(0, 'utf8') : undefined;
appendFileSync(CALLS, `${JSON.stringify({ words, stdin })}\n`);

const answers = JSON.parse(readFileSync(ANSWERS, 'utf8'));
const key = Object.keys(answers).find((begin) => plain.join(' ').startsWith(begin));
if (key === undefined) {
  process.stderr.write(`unexpected: kubectl ${plain.join(' ')}\n`);
  process.exit(99);
}
const queue = [answers[key]].flat();
// Calls run in parallel, so each queue counts its own calls instead of rewriting the file of answers.
const counter = `${ANSWERS}.${createHash('sha1')
  .update(JSON.stringify([key, queue]))
  .digest('hex')}`;
appendFileSync(counter, '.');
const answer = queue[Math.min(statSync(counter).size, queue.length) - 1];
process.stdout.write(answer.out ?? '');
process.stderr.write(answer.err ?? '');
if (answer.hang) setInterval(() => {}, 1000);
else process.exitCode = answer.code ?? 0;
