import { useEffect } from 'react';

/** A browser prints the page's title, and offers it as the name of a PDF file. A sheet needs its own title there. */
export function useTitleInPrint(title: string): void {
  useEffect(() => {
    let onScreen = document.title;
    const listening = new AbortController();
    const before = () => {
      onScreen = document.title;
      document.title = title;
    };
    const after = () => {
      document.title = onScreen;
    };
    window.addEventListener('beforeprint', before, listening);
    window.addEventListener('afterprint', after, listening);
    return () => listening.abort();
  }, [title]);
}
