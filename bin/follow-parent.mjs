// Ends this process with SIGTERM when its parent is gone. A parent that is killed with kill -9 cannot end it.

const POLL_MS = 500;

const parent = process.ppid;
const timer = setInterval(() => {
  // A process whose parent has ended gets another parent.
  if (process.ppid === parent) return;
  clearInterval(timer);
  process.kill(process.pid, 'SIGTERM');
}, POLL_MS);
timer.unref();
