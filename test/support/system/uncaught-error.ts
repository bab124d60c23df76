/** Loaded before the program. Once the server is running, it throws an error with a secret, as libraries may do. */
const secret = process.env.TEST_SECRET;
const timer = setInterval(() => {
  // A listener for SIGTERM shows that the program is running.
  if (process.listenerCount('SIGTERM') === 0) return;
  clearInterval(timer);
  Promise.reject(Object.assign(new Error(`no user '${secret}'`), { command: { args: [secret] } }));
}, 20);
