/** Light or dark colours: the user's choice, or else the system's preference, which may change at any time. */
import { useEffect, useState } from 'react';
import type { Mode } from './theme.ts';

const STORAGE_KEY = 'rooftally.mode';
const PREFERS_DARK = '(prefers-color-scheme: dark)';

export function useMode(): [Mode, (mode: Mode) => void] {
  const [chosen, setChosen] = useState(() => readChosen());
  const [preferred, setPreferred] = useState<Mode>(() =>
    matchMedia(PREFERS_DARK).matches ? 'dark' : 'light',
  );
  useEffect(() => {
    const query = matchMedia(PREFERS_DARK);
    const follow = () => setPreferred(query.matches ? 'dark' : 'light');
    query.addEventListener('change', follow);
    return () => query.removeEventListener('change', follow);
  }, []);
  const choose = (mode: Mode) => {
    localStorage.setItem(STORAGE_KEY, mode);
    setChosen(mode);
  };
  return [chosen ?? preferred, choose];
}

function readChosen(): Mode | null {
  const chosen = localStorage.getItem(STORAGE_KEY);
  return chosen === 'light' || chosen === 'dark' ? chosen : null;
}
