// Workers get no signal when the test run is killed. Without this handler, they and their servers would keep running.
function endWithRun(): never {
  process.exit(1);
}

// This file is loaded once per test file, but each worker needs only one listener.
if (!process.listeners('disconnect').some(({ name }) => name === endWithRun.name)) {
  process.once('disconnect', endWithRun);
}
