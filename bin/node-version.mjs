// The oldest Node that runs Rooftally. Node 12 must be able to parse this file.

/** `engines` in package.json says the same. */
const NODE_MIN = 26;

export function isNodeTooOld() {
  return Number.parseInt(process.versions.node, 10) < NODE_MIN;
}

export function tooOldSentence() {
  const { LC_ALL, LC_MESSAGES, LANG } = process.env;
  return /^zh/i.test(LC_ALL || LC_MESSAGES || LANG || '')
    ? `需要 Node ${NODE_MIN} 或更高版本，当前版本是 ${process.versions.node}。`
    : `Node ${NODE_MIN} or later is needed, but this is Node ${process.versions.node}.`;
}
