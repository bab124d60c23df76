/** Gives components the colour mode (light or dark) and a function that changes it. `application.tsx` provides both. */
import { createContext, useContext } from 'react';
import type { Mode } from '../theme.ts';

export const ModeContext = createContext<{ mode: Mode; choose: (mode: Mode) => void } | null>(null);

export function useColourMode() {
  const colours = useContext(ModeContext);
  if (colours === null) throw new Error('useColourMode is used outside of the application');
  return colours;
}
