// Preloaded into a program. At each SIGUSR2, it prints the program's memory in MiB, and forces a garbage collection.
const { readFileSync } = require('node:fs');

process.on('SIGUSR2', () => {
  // The pages of the node binary are shared between the containers, and can be reclaimed.
  const resident = /RssAnon:\s+(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1] * 1024;
  globalThis.gc();
  globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  const [before, live] = [resident, heapUsed + external].map((bytes) => (bytes / 2 ** 20).toFixed(1));
  console.log(`memory probe: ${before} resident, ${live} live`);
});
