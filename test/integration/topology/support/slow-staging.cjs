// Stalls the agent's restore step before it copies the files, as a large copy does, until the test deletes the flag file.
const fs = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');

const flag = process.env.STAGING_FLAG;
const { mkdir } = fs.promises;

if (process.argv.includes('restore')) {
  fs.promises.mkdir = async (...args) => {
    fs.writeFileSync(flag, '');
    while (fs.existsSync(flag)) await sleep(50);
    return mkdir(...args);
  };
}
