#!/usr/bin/env node
// A fake kubectl, which runs as a program or in the caller's process. It records each call in the file CALLS, and takes
// its replies from the file ANSWERS. See `Answers` in fake-kubectl.ts.
const { createHash } = require('node:crypto');
const { EventEmitter } = require('node:events');
const { appendFileSync, readFileSync, statSync } = require('node:fs');
const { PassThrough } = require('node:stream');
const { text } = require('node:stream/consumers');
const { finished } = require('node:stream/promises');

const isTargetFlag = (word) => /^--(namespace|context)$/.test(word);

async function answerTo(words, input, { ANSWERS, CALLS }) {
  const plain = words.filter((word, index) => !isTargetFlag(word) && !isTargetFlag(words[index - 1]));
  const stdin = plain.includes('-f') ? await text(input) : undefined;
  appendFileSync(CALLS, `${JSON.stringify({ words, stdin })}\n`);

  const answers = JSON.parse(readFileSync(ANSWERS, 'utf8'));
  const key = Object.keys(answers).find((begin) => plain.join(' ').startsWith(begin));
  if (key === undefined) return { err: `unexpected: kubectl ${plain.join(' ')}\n`, code: 99 };
  const queue = [answers[key]].flat();
  // Calls run in parallel, so each queue counts its own calls instead of rewriting the file of answers.
  const counter = `${ANSWERS}.${createHash('sha1')
    .update(JSON.stringify([key, queue]))
    .digest('hex')}`;
  appendFileSync(counter, '.');
  return queue[Math.min(statSync(counter).size, queue.length) - 1];
}

/** Replies without starting a process. Returns the parts of a `ChildProcess` that the CLI uses. */
function spawn(words, { stdio }, parent) {
  const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
  const child = Object.assign(new EventEmitter(), { stdin, stdout, stderr, kill: () => void exit(null) });
  const streams = stdio === 'inherit' ? parent : child;
  const exit = async (code) => {
    if (stdout.writableEnded) return;
    await Promise.all([stdout, stderr].map((stream) => finished(stream.end().resume())));
    // A loop of calls must not keep timers from firing.
    setImmediate(() => child.emit('close', code));
  };
  const reply = ({ out = '', err = '', code = 0, hang }) => {
    if (stdout.writableEnded) return;
    streams.stdout.write(out);
    streams.stderr.write(err);
    if (!hang) void exit(code);
  };
  answerTo(words, streams.stdin, parent.env).then(reply, (error) => child.emit('error', error));
  return child;
}

module.exports = { PATH: __filename, spawn };

if (require.main === module) {
  const keepAlive = setInterval(() => {}, 1000);
  spawn(process.argv.slice(2), { stdio: 'inherit' }, process).on('close', (code) => {
    clearInterval(keepAlive);
    process.exitCode = code;
  });
}
