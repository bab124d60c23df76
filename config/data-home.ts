/** The user's data directory, if the environment names one. */
export function givenDataHome(): string | undefined {
  return process.env.XDG_DATA_HOME;
}
