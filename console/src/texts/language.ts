/** The language of the console: the user's choice, or else the first of the browser's languages that it has. */
import { createContext, useContext } from 'react';
import type { Texts } from './all.ts';

export type Language = 'zh' | 'en';

const STORAGE_KEY = 'rooftally.language';

export function readLanguage(): Language {
  const chosen = localStorage.getItem(STORAGE_KEY);
  if (chosen === 'zh' || chosen === 'en') return chosen;
  const preferred = navigator.languages.find((tag) => /^(zh|en)\b/i.test(tag)) ?? 'en';
  return preferred.toLowerCase().startsWith('zh') ? 'zh' : 'en';
}

export function saveLanguage(language: Language): void {
  localStorage.setItem(STORAGE_KEY, language);
}

export const LOCALES: Readonly<Record<Language, string>> = { zh: 'zh-CN', en: 'en-GB' };

interface LanguageState {
  readonly language: Language;
  readonly texts: Texts;
  readonly choose: (language: Language) => void;
}

export const LanguageContext = createContext<LanguageState | null>(null);

export function useLanguage(): LanguageState {
  const state = useContext(LanguageContext);
  if (state === null) throw new Error('useLanguage is used outside of the application');
  return state;
}

export function useTexts(): Texts {
  return useLanguage().texts;
}
