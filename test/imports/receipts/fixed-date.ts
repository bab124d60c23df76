/**
 * Is loaded before a Rooftally process, and sets its clock back to one day. The current month is that of the earlier of
 * the process's and the database's clocks (ENG-19), so receipts do not depend on the day of the test.
 */
const realNow = Date.now;
const offsetMs = Date.parse(`${process.env.FIXED_DATE}T04:00:00Z`) - realNow();
Date.now = () => realNow() + offsetMs;
